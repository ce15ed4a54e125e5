using System.Text;
using Microsoft.Data.Sqlite;
using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Node.Ocpi.Sites;
using Tomada.Node.Roaming.Cards;
using Tomada.Node.Sqlite;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Cpo;

/// <summary>
/// One physical session at a backend's EVSE. The backend's session and its CDRs all refer to it.
/// Times are wall times. It does not print its token.
/// </summary>
/// <param name="Key">The session's ID in the node's list of sessions.</param>
/// <param name="Party">The backend's party.</param>
/// <param name="Session">The backend's ID of the session, if it is known.</param>
/// <param name="Evse">The EVSE.</param>
/// <param name="Location">Its location.</param>
/// <param name="Connector">The connector's number, if it is known.</param>
/// <param name="Token">The ID of the card or token.</param>
/// <param name="Reference">The <c>authorization_reference</c>, if the backend gave one.</param>
/// <param name="StartedAt">The start.</param>
/// <param name="LastAt">The end, or the time of the latest values.</param>
/// <param name="IsEnded">Whether it has ended.</param>
/// <param name="Home">The eMSP, if one pays.</param>
/// <param name="Payer">The ID of the node's authorization, or of the reservation's leg.</param>
/// <param name="LegKey">Present if a reservation pays.</param>
/// <param name="Shift">Corrects the charging station's clock. It is added to all times.</param>
/// <param name="Doubt">The times are taken as they are, but may be this much too early.</param>
/// <param name="MayRepeat">Whether another session's CDR may be for the same energy.</param>
internal sealed record Charge(
    MessageId Key, OcpiParty Party, string? Session, EvseId Evse, LocationId Location,
    int? Connector, string Token, string? Reference, DateTimeOffset StartedAt,
    DateTimeOffset LastAt, bool IsEnded, CompanyId? Home = null, string? Payer = null,
    LegSecret? LegKey = null, TimeSpan Shift = default, TimeSpan Doubt = default,
    bool MayRepeat = false)
{
    /// <summary>The start by the node's clock.</summary>
    public DateTimeOffset Start => StartedAt + Shift;

    /// <summary>The ID of its session in the node's billing.</summary>
    public Digest SessionId => CpoSession.IdOf(Evse, Key.ToString());

    /// <summary>The key depends only on the backend's object, so a restored node derives it again.
    /// </summary>
    public static Charge Create(
        OcpiParty party, ChargeFields given, BackendEvse evse, string token, bool isIdTaken = false)
    {
        string name = given.Session is { } id ? $"{party} session {id}" : $"{party} cdr {given.Id}";
        name += isIdTaken ? $" {given.Id} {evse.Id} {OcpiJson.Time(given.Start)}" : "";
        byte[] bytes = Digest.Tagged(
            "tomada/v1/backend-session", Encoding.UTF8.GetBytes(name.ToUpperInvariant()))
            .ToArray()[..16];

        // A message ID must have the version and the variant of a UUID of version 7.
        bytes[6] = (byte)((bytes[6] & 0x0F) | 0x70);
        bytes[8] = (byte)((bytes[8] & 0x3F) | 0x80);
        return new Charge(
            new MessageId(new Guid(bytes, bigEndian: true)), party, given.Session, evse.Id,
            evse.Location, null, token, given.Token.Reference, given.Start, given.End, false);
    }

    /// <summary>Returns it with the values of a newer session or CDR.</summary>
    public Charge Update(ChargeFields given, BackendEvse evse) => this with
    {
        Session = given.Session ?? Session,
        Connector = (given.Connector is { } id && evse.Id == Evse ? evse.ConnectorNumber(id) : null)
            ?? Connector,
        LastAt = given.IsCdr || !IsEnded ? given.End : LastAt,
        IsEnded = IsEnded || given.IsEnded,
    };

    /// <summary>Returns the shift for an object. The backend may have corrected it itself.
    /// </summary>
    public TimeSpan ShiftOf(ChargeFields given) =>
        (given.Start - Start).Duration() < (given.Start - StartedAt).Duration()
            ? TimeSpan.Zero
            : Shift;

    /// <summary>Returns whether an object with this session's ID is this session. Some backends
    /// count their IDs for each charging station, or use them again.</summary>
    public bool IsNamedBy(
        ChargeFields given, EvseId evse, string token, Func<Charge, long> findEnergyWh)
    {
        if (evse != Evse)
        {
            return token == Token && given.Start == StartedAt;
        }

        // By a wrong clock, the next driver's session can overlap one that has ended.
        bool isNext = !given.IsCdr && IsEnded && token != Token;
        if (given.Start == StartedAt || (!isNext && given.Start < LastAt && given.End > StartedAt))
        {
            return true;
        }

        // A session's first update does not overlap a CDR that has a slightly later start.
        bool isFirstUpdate =
            (given.Start - StartedAt).Duration() <= BackendChargingLimits.ClockSlack
            && (given.Start < StartedAt ? IsEnded && !given.IsEnded : !IsEnded && given.IsCdr);
        return token == Token && (HasReferenceOf(given) ?? (isFirstUpdate
            || (given.Kwh > 0 && findEnergyWh(this) == ChargePeriods.EnergyWhOf(given))));
    }

    /// <summary>Returns whether a session or CDR without a matching ID is this session.</summary>
    public bool IsSameAs(ChargeFields given, string token)
    {
        bool? hasReference = HasReferenceOf(given);
        if (!(hasReference ?? Token == token))
        {
            return false;
        }

        // A charging station that repeats its start can get a second session from its backend.
        if (Session is not null && given.Session is not null)
        {
            return given.Start == StartedAt;
        }

        // One EVSE charges one car at a time, so two sessions cannot mostly overlap.
        if (IsEnded && given.IsEnded)
        {
            TimeSpan overlap =
                new[] { LastAt, given.End }.Min() - new[] { StartedAt, given.Start }.Max();
            return given.Start == StartedAt
                || 2 * overlap > new[] { LastAt - StartedAt, given.End - given.Start }.Min();
        }

        // A running session may have ended long before its last update, so only its start counts.
        (DateTimeOffset running, DateTimeOffset from, DateTimeOffset until) =
            IsEnded ? (given.Start, StartedAt, LastAt) : (StartedAt, given.Start, given.End);
        return running >= from - BackendChargingLimits.ClockSlack
            && running <= (hasReference is null ? from + ((until - from) / 2) : until);
    }

    public override string ToString() => Key.ToString();

    public bool? HasReferenceOf(ChargeFields given) =>
        Reference is null || given.Token.Reference is null
            ? null
            : Reference.Equals(given.Token.Reference, StringComparison.OrdinalIgnoreCase);
}

/// <summary>Stores the sessions at the backends' EVSEs, and finds them again. Thread-safe.
/// </summary>
internal sealed class Charges(OcpiContext context)
{
    private const int NeighborsMax = 8;
    private const long NeighborsWithinMs = 24 * 60 * 60 * 1_000;

    private const string Select =
        "SELECT key, party, session, evse, location, connector, token, reference, started_at, "
        + "last_at, is_ended, home, payer, leg_key, shift_ms, doubt_ms, may_repeat "
        + "FROM cpo_charges WHERE ";

    public static Charge? Find(SqliteConnection db, MessageId key) =>
        db.Select(Select + "key = ?1", Read, key.ToString()).FirstOrDefault();

    public Charge? Find(MessageId key) => context.Database.Read(db => Find(db, key));

    /// <summary>Finds the latest session of an authorization or a leg.</summary>
    public Charge? FindByPayer(string payer) =>
        Read("payer = ?1 ORDER BY started_at DESC, is_ended LIMIT 1", payer).FirstOrDefault();

    public Charge? FindLatest(EvseId evse) =>
        Read("evse = ?1 ORDER BY started_at DESC, is_ended LIMIT 1", $"{evse}").FirstOrDefault();

    /// <summary>Finds the session of a CDR, or the reverse, by ID, reference, token and time.
    /// </summary>
    public Charge? Match(
        OcpiParty party, ChargeFields given, EvseId evse, string token,
        Func<Charge, long> findEnergyWh)
    {
        // Without a session ID, a CDR often has the ID of its session.
        Charge? named = Read(
                "party = ?1 AND session = ?2 AND (evse = ?3 OR started_at = ?4) "
                + "ORDER BY abs(started_at - ?4), changed_at DESC LIMIT ?5",
                party.ToString(), given.Session ?? given.Id, evse.ToString(),
                given.Start.ToUnixTimeMilliseconds(), NeighborsMax)
            .Find(each => each.IsNamedBy(given, evse, token, findEnergyWh));
        if (named is not null && (given.Session is not null || named.Token == token))
        {
            return named;
        }

        DateTimeOffset latest =
            given.IsEnded ? given.End : given.Start + BackendChargingLimits.ClockSlack;
        return Read(
                "evse = ?1 AND started_at <= ?2 ORDER BY started_at DESC LIMIT ?3",
                evse.ToString(), latest.ToUnixTimeMilliseconds(), NeighborsMax)
            .Where(each => each.IsSameAs(given, token))
            .MinBy(each => (each.StartedAt - given.Start).Duration());
    }

    /// <summary>
    /// Returns whether a CDR may be another session than the one that it matches. A wrong clock can
    /// make two sessions with one card or one ID overlap.
    /// </summary>
    public bool MayBeAnother(Charge charge, ChargeFields cdr, string token)
    {
        bool hasItsId = cdr.Session is not null
            && cdr.Session.Equals(charge.Session, StringComparison.OrdinalIgnoreCase);
        if ((hasItsId && token == charge.Token) || charge.HasReferenceOf(cdr) == true)
        {
            return false;
        }

        // A CDR with the session's own start corrects an earlier one that was slightly off.
        TimeSpan slack = cdr.Start == charge.StartedAt && token == charge.Token
            ? BackendChargingLimits.ClockSlack
            : TimeSpan.Zero;
        return ListCdrs(charge).Exists(
            each => each.Kwh != cdr.Kwh && (each.Start - cdr.Start).Duration() > slack);
    }

    /// <summary>
    /// Returns whether a new session's CDR has come before it, and was taken for that of another
    /// session. Both sessions would then bill the same energy.
    /// </summary>
    public bool IsBilledElsewhere(DateTimeOffset start, EvseId evse, string token)
    {
        List<Charge> near = Read(
            "evse = ?1 AND started_at BETWEEN ?2 - ?3 AND ?2 + ?3 "
            + "ORDER BY abs(started_at - ?2) LIMIT ?4",
            $"{evse}", start.ToUnixTimeMilliseconds(), NeighborsWithinMs, NeighborsMax);
        return near.Exists(each => each.Token == token
            && ListCdrs(each).Exists(cdr => FitsBetter(cdr, start, each)));
    }

    /// <summary>Lists the other sessions that overlap one and have a CDR that counts.</summary>
    public List<Charge> ListBilledDuring(Charge charge) => Read(
            "evse = ?1 AND started_at < ?2 AND key != ?3 ORDER BY started_at DESC LIMIT ?4",
            $"{charge.Evse}", charge.LastAt.ToUnixTimeMilliseconds(), $"{charge.Key}", NeighborsMax)
        .FindAll(each => each.LastAt > charge.StartedAt && ListCdrs(each).Count > 0);

    /// <summary>Moves a second CDR to a new session. Returns why it cannot move, or null.</summary>
    public string? Move(SqliteConnection db, ReceivedObject cdr, Charge to)
    {
        // The first CDR may have been credited since staff saw the problem.
        List<CdrStanding> all = cdr.Charge is { } key && Find(db, key) is { } old
            ? CdrStanding.ListOf(db, old)
            : [];
        if (!all.Exists(each => each.Stored.Number == cdr.Number && !each.IsVoid)
            || CdrStanding.FindBilled(all)!.Stored.Number == cdr.Number)
        {
            return $"{cdr.Name} is no longer a second CDR. Dismiss the problem.";
        }

        if (Find(db, to.Key) is not null)
        {
            return $"{cdr.Name} already has its own session. Use 'tomada session bill'.";
        }

        Save(db, to);
        ReceivedObjects.Link(db, ReceivedObjects.Save(db, cdr, context.Clock.NowMs()), to.Key);
        return null;
    }

    /// <summary>Lists the EVSEs that had a running session within a time.</summary>
    public List<EvseId> RunningSince(DateTimeOffset since) => context.Database.Read(db => db.Select(
        "SELECT evse FROM cpo_charges WHERE changed_at >= ?1 AND is_ended = 0",
        row => EvseId.Parse(row.GetString(0)), since.ToUnixTimeMilliseconds()));

    public void Save(SqliteConnection db, Charge charge) => db.Execute(
        """
        INSERT INTO cpo_charges
        VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9, ?10, ?11, ?12, ?13, ?14, ?15, ?16, ?17, ?18)
        ON CONFLICT DO UPDATE SET session = ?3, connector = ?6, started_at = ?9, last_at = ?10,
            is_ended = ?11, home = ?12, payer = ?13, leg_key = ?14, changed_at = ?15,
            shift_ms = ?16, doubt_ms = ?17, may_repeat = ?18
        """,
        charge.Key.ToString(), charge.Party.ToString(), CardTables.OrNull(charge.Session),
        charge.Evse.ToString(), charge.Location.ToString(), CardTables.OrNull(charge.Connector),
        charge.Token, CardTables.OrNull(charge.Reference),
        charge.StartedAt.ToUnixTimeMilliseconds(), charge.LastAt.ToUnixTimeMilliseconds(),
        charge.IsEnded, CardTables.OrNull(charge.Home?.Value), CardTables.OrNull(charge.Payer),
        Tickets.WriteKey(charge.LegKey), context.Clock.NowMs(),
        (long)charge.Shift.TotalMilliseconds, (long)charge.Doubt.TotalMilliseconds,
        charge.MayRepeat);

    private static Charge Read(SqliteDataReader row) => new(
        MessageId.Parse(row.GetString(0)), OcpiParty.Parse(row.GetString(1)), row.TextOrNull(2),
        EvseId.Parse(row.GetString(3)), LocationId.Parse(row.GetString(4)),
        (int?)row.NumberOrNull(5), row.GetString(6), row.TextOrNull(7), row.TimeOrNull(8)!.Value,
        row.TimeOrNull(9)!.Value, row.GetBoolean(10),
        row.TextOrNull(11) is { } home ? CompanyId.Parse(home) : null, row.TextOrNull(12),
        Tickets.ReadKey(row, 13), TimeSpan.FromMilliseconds(row.GetInt64(14)),
        TimeSpan.FromMilliseconds(row.GetInt64(15)), row.GetBoolean(16));

    /// <summary>Returns whether a CDR that bills something is nearer to a start than to that of
    /// the session that it was matched with.</summary>
    private static bool FitsBetter(ChargeFields cdr, DateTimeOffset start, Charge matched)
    {
        TimeSpan distance = (cdr.Start - start).Duration();
        return cdr.Session is null
            && (cdr.Kwh > 0 || cdr.Total!.Amount != 0)
            && cdr.End > start
            && distance <= BackendChargingLimits.ClockSlack
            && distance < (cdr.Start - matched.StartedAt).Duration();
    }

    /// <summary>Lists a session's CDRs that were not credited.</summary>
    private List<ChargeFields> ListCdrs(Charge charge) =>
    [
        .. from each in context.Database.Read(db => CdrStanding.ListOf(db, charge))
           where !each.IsVoid
           select each.Fields,
    ];

    private List<Charge> Read(string where, params object[] values) =>
        context.Database.Read(db => db.Select(Select + where, Read, values));
}
