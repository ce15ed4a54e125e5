using System.Text;
using Microsoft.Data.Sqlite;
using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Node.Ocpi.Cpo.Matching;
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
/// <param name="IsInConflict">Whether another session's CDR may be for the same energy.</param>
internal sealed record Charge(
    MessageId Key, OcpiParty Party, string? Session, EvseId Evse, LocationId Location,
    int? Connector, string Token, string? Reference, DateTimeOffset StartedAt,
    DateTimeOffset LastAt, bool IsEnded, CompanyId? Home = null, string? Payer = null,
    LegSecret? LegKey = null, TimeSpan Shift = default, TimeSpan Doubt = default,
    bool IsInConflict = false)
{
    /// <summary>The start by the node's clock.</summary>
    public DateTimeOffset Start => StartedAt + Shift;

    /// <summary>The ID of its session in the node's billing.</summary>
    public Digest SessionId => CpoSession.IdOf(Evse, Key.ToString());

    /// <summary>The key depends only on the backend's object, so a restored node derives it again.
    /// </summary>
    public static Charge Create(
        OcpiParty party, ChargeFields given, BackendEvse evse, string token, int attempt)
    {
        string name = given.Session is { } id ? $"{party} session {id}" : $"{party} cdr {given.Id}";
        name += attempt > 1 ? $" {given.Id} {evse.Id} {OcpiJson.Time(given.Start)}" : "";
        name += attempt > 2 ? $" {attempt}" : "";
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

    public override string ToString() => Key.ToString();
}

/// <summary>Stores the sessions at the backends' EVSEs, and finds them again. Thread-safe.
/// </summary>
internal sealed class Charges(OcpiContext context)
{
    private const int NeighborsMax = 8;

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

    /// <summary>
    /// Lists the charges that an object may belong to or conflict with: those with its session ID,
    /// those that it overlaps, and those of its card that may lack its session object or CDR.
    /// A distant charge is left out if it has both, and they match by more than a guess.
    /// </summary>
    public static IEnumerable<Charge> ListNear(SqliteConnection db, ChargeObject given)
    {
        (ChargeFields fields, string evse) = (given.Fields, $"{given.Evse}");
        long startMs = given.Start.ToUnixTimeMilliseconds();
        long distanceMs = (long)BackendChargingLimits.StartDistanceMax.TotalMilliseconds;
        List<Charge> named = db.Select(
            Select + "party = ?1 AND session = ?2 AND (evse = ?3 OR started_at = ?4 "
            + "OR token = ?6 AND abs(started_at - ?4) <= ?7) "
            + "ORDER BY abs(started_at - ?4) LIMIT ?5",
            Read, $"{given.Stored!.Party}", fields.Session ?? fields.Id, evse, startMs,
            NeighborsMax, given.Token, distanceMs);
        return named.Concat(db.Select(
            Select + """
                evse = ?1 AND (started_at BETWEEN ?2 - ?4 AND ?3 + ?4) AND (
                    started_at < ?3 AND last_at > ?2
                    OR token = ?5 AND (started_at = ?2
                        OR started_at + shift_ms < ?3 AND last_at + shift_ms > ?2
                        OR may_repeat AND abs(started_at - ?2) <= ?9
                        OR (?6 OR ?7 AND session IS NOT NULL) AND (abs(started_at - ?2) <= ?9
                            OR (SELECT max(is_cdr) AND max(NOT is_cdr AND rule <= ?10)
                                FROM cpo_objects WHERE charge = key) IS NOT 1)))
                ORDER BY min(abs(started_at - ?2), abs(started_at + shift_ms - ?2)) LIMIT ?8
                """,
            Read, evse, startMs, given.End.ToUnixTimeMilliseconds(), distanceMs, given.Token,
            !fields.IsCdr, fields.Session is null, NeighborsMax,
            (long)BackendChargingLimits.CdrStartDistanceMax.TotalMilliseconds,
            (int)MatchRule.Start));
    }

    /// <summary>
    /// Lists the charges at an EVSE that ended after a time, without those that were reported with
    /// an end in the future.
    /// </summary>
    public List<Charge> ListEndedAfter(EvseId evse, DateTimeOffset time) => Read(
        """
        evse = ?1 AND started_at BETWEEN ?2 - ?3 AND ?2 + ?3 AND is_ended
        AND last_at + shift_ms > ?2 AND last_at + shift_ms <= changed_at + ?4
        """,
        $"{evse}", time.ToUnixTimeMilliseconds(),
        (long)BackendChargingLimits.StartDistanceMax.TotalMilliseconds,
        (long)BackendChargingLimits.ClockAheadMax.TotalMilliseconds);

    /// <summary>Creates an object's charge with an unused key, without storing it.</summary>
    public Charge Create(ChargeObject given, BackendEvse evse) => Enumerable.Range(1, int.MaxValue)
        .Select(at => Charge.Create(given.Stored!.Party, given.Fields, evse, given.Token, at))
        .First(each => Find(each.Key) is null);

    /// <summary>
    /// Finds the charge of a mere meter update: it is running, has a payer, and has no other object
    /// than this session.
    /// </summary>
    public static Charge? FindMetered(
        SqliteConnection db, ReceivedObject session, ChargeFields given)
    {
        if (given.IsEnded || !given.HasStarted || session.Charge is null)
        {
            return null;
        }

        long startMs = given.Start.ToUnixTimeMilliseconds();
        return db.Select(
            Select + "key = ?1 AND is_ended = 0 AND payer IS NOT NULL "
            + "AND (SELECT min(number = ?2) FROM cpo_objects WHERE charge = ?1)",
            Read, $"{session.Charge}", session.Number)
            .Find(each => each.StartedAt.ToUnixTimeMilliseconds() == startMs);
    }

    /// <summary>Stores the time of a running charge's latest values.</summary>
    public static void SaveLastAt(
        SqliteConnection db, Charge charge, DateTimeOffset lastAt, long nowMs) => db.Execute(
        "UPDATE cpo_charges SET last_at = ?2, changed_at = ?3 WHERE key = ?1",
        $"{charge.Key}", lastAt.ToUnixTimeMilliseconds(), nowMs);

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
        charge.IsInConflict);

    private static Charge Read(SqliteDataReader row) => new(
        MessageId.Parse(row.GetString(0)), OcpiParty.Parse(row.GetString(1)), row.TextOrNull(2),
        EvseId.Parse(row.GetString(3)), LocationId.Parse(row.GetString(4)),
        (int?)row.NumberOrNull(5), row.GetString(6), row.TextOrNull(7), row.TimeOrNull(8)!.Value,
        row.TimeOrNull(9)!.Value, row.GetBoolean(10),
        row.TextOrNull(11) is { } home ? CompanyId.Parse(home) : null, row.TextOrNull(12),
        Tickets.ReadKey(row, 13), TimeSpan.FromMilliseconds(row.GetInt64(14)),
        TimeSpan.FromMilliseconds(row.GetInt64(15)), row.GetBoolean(16));

    private List<Charge> Read(string where, params object[] values) =>
        context.Database.Read(db => db.Select(Select + where, Read, values));
}
