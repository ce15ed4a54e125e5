using System.Text;
using System.Text.Json.Nodes;
using Microsoft.Data.Sqlite;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Ocpi.Feed;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Node.Sqlite;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Bookings;

/// <summary>An EVSE that can be booked, or once could.</summary>
internal sealed record BookingLocationRow(
    long Number, EvseId Evse, LocationId Location, DateTimeOffset Updated);

/// <summary>
/// Serves and pushes one booking location for each reservable EVSE. The table holds only the time
/// and a hash of each one's last change; the content comes from the ledger.
/// </summary>
internal sealed class BookingLocations(OcpiContext context)
{
    public const string OutboxKind = "booking-location";
    public const string Segment = "booking_locations";

    private const string Columns =
        "SELECT number, evse, location, updated FROM booking_locations ";

    private const string Visible =
        "WHERE updated >= ?1 AND updated < ?2 AND instr(?3, company) = 0 ";

    private static readonly TimeWindow s_always = new(new(0), new(long.MaxValue));

    private readonly TaskCompletionSource _wanted =
        new(TaskCreationOptions.RunContinuationsAsynchronously);

    private readonly TaskCompletionSource _ready =
        new(TaskCreationOptions.RunContinuationsAsynchronously);

    public static StoreExtension Tables { get; } = new("booking-locations", [
        """
        CREATE TABLE booking_locations (
            number INTEGER PRIMARY KEY, id TEXT NOT NULL UNIQUE COLLATE NOCASE,
            evse TEXT NOT NULL, location TEXT NOT NULL, company TEXT NOT NULL,
            updated INTEGER NOT NULL, hash BLOB NOT NULL);
        CREATE TABLE booking_receivers (connection TEXT PRIMARY KEY, settings TEXT NOT NULL);
        """,
    ]);

    private HandlerLedger Ledger => context.Ledger;

    /// <summary>Keeps the table current, once a backend uses it.</summary>
    public async Task RunAsync(CancellationToken ct)
    {
        await _wanted.Task.WaitAsync(ct);
        LedgerFollower follower = new(Ledger, (_, _) => ScanAsync(), FollowAsync);
        await Task.WhenAll(
            context.Work.RunLoopAsync(
                "booking locations", follower.RunAsync, follower.CheckCaughtUp, ct),
            context.Work.RunEveryAsync(
                "booking calendars", BookingLimits.LocationScan, _ => ScanAsync(), ct));
    }

    /// <summary>Pushes all booking locations to a backend that is new or has new settings.
    /// </summary>
    public async Task IntroduceAsync(OcpiPartner partner, CancellationToken ct)
    {
        OcpiConnection connection = partner.Connection;
        bool isReceiver = BookingsModule.IsReceiver(partner);
        string settings = !isReceiver ? "" : string.Join(
            ' ', connection.UrlOf(ModuleIds.Bookings, OcpiSide.Receiver), connection.Party,
            connection.IsHub, connection.Get(OcpiSettings.LeaveOut));
        if (isReceiver)
        {
            await WaitUntilReadyAsync(ct);
        }

        string known = context.Database.Read(db => db.Select(
            "SELECT settings FROM booking_receivers WHERE connection = ?1",
            row => row.GetString(0), partner.Name)).FirstOrDefault("");
        if (known == settings)
        {
            return;
        }

        List<BookingLocationRow> all =
            isReceiver ? context.Database.Read(db => db.Select(Columns, Read)) : [];
        foreach (BookingLocationRow[] rows in all.Chunk(BookingLimits.BatchMax))
        {
            ct.ThrowIfCancellationRequested();
            await context.Database.WriteAsync(
                db => Array.ForEach(rows, row => Mark(db, partner, row.Evse)));
        }

        await context.Database.WriteAsync(db => db.Execute(
            "INSERT OR REPLACE INTO booking_receivers VALUES (?1, ?2)", partner.Name, settings));
    }

    public static void Forget(SqliteConnection db, string connection) =>
        db.Execute("DELETE FROM booking_receivers WHERE connection = ?1", connection);

    public async Task<OcpiReply> ListAsync(OcpiRequest request, CancellationToken ct)
    {
        PageQuery page = request.ReadPage();
        long after = request.ReadCursorNumber();
        LedgerState state = Ledger.State();
        TimeWindow within = new(
            ReadTime(request, state, "timeslot_from") ?? s_always.From,
            ReadTime(request, state, "timeslot_to") ?? s_always.Until);
        await WaitUntilReadyAsync(ct);
        OcpiConnection connection = request.Partner.Connection;
        long from = page.From?.ToUnixTimeMilliseconds() ?? 0;
        long to = page.To?.ToUnixTimeMilliseconds() ?? long.MaxValue;
        string hidden = connection.Get(OcpiSettings.LeaveOut);
        string only = connection.MemberOf(request.To)?.Value ?? "";
        (List<BookingLocationRow> rows, long total) = context.Database.Read(db => (
            db.Select(
                Columns + Visible
                    + "AND ?4 IN ('', company) AND number > ?5 ORDER BY number LIMIT ?6 OFFSET ?7",
                Read, from, to, hidden, only, after, page.Limit + 1, page.Offset),
            db.Select(
                "SELECT count(*) FROM booking_locations " + Visible + "AND ?4 IN ('', company)",
                row => row.GetInt64(0), from, to, hidden, only)[0]));
        BookingJson json = new(Ledger.State(), connection, Ledger.Self);
        return OcpiReply.Page(
            rows.Take(page.Limit).Select(row => json.WriteLocation(row, Ledger.Now(), within)),
            total,
            rows.Count > page.Limit ? BookingsModule.KeyOf(rows[page.Limit - 1].Number) : null);
    }

    /// <summary>Returns one booking location, or its calendar.</summary>
    public async Task<OcpiReply> GetAsync(OcpiRequest request, CancellationToken ct)
    {
        await WaitUntilReadyAsync(ct);
        if (Find(request.Partner.Connection, request.Path["id"]) is not { Json: var location })
        {
            return OcpiReply.UnknownLocation("The booking location is unknown.");
        }

        if (!request.Path.TryGetValue("calendar_id", out string? calendar))
        {
            return OcpiReply.Ok(location);
        }

        return calendar == BookingJson.CalendarId && location["calendars"]?[0] is { } found
            ? OcpiReply.Ok(found.DeepClone())
            : OcpiReply.NotFound("The calendar is unknown, or the EVSE has no free time.");
    }

    public async Task<OcpiResponse?> SendAsync(OutboxItem item, CancellationToken ct)
    {
        OcpiConnection connection = item.Partner.Connection;
        if (!BookingsModule.IsReceiver(item.Partner)
            || Find(connection, item.Key) is not var (company, location))
        {
            return null;
        }

        OcpiParty party = connection.PartyOf(company);
        return await item.Partner.SendAsync(
            new OcpiCall(
                HttpMethod.Put, ModuleIds.Bookings, OcpiSide.Receiver,
                party.CountryCode, party.PartyId, Segment, item.Key)
            {
                Body = location,
                BodyKind = ObjectKind.BookingLocation,
                From = party,
            },
            ct);
    }

    private static Timestamp? ReadTime(OcpiRequest request, LedgerState state, string name) =>
        request.QueryValue(name) is not { } text ? null : BookingTimes.ToLedger(
            state,
            OcpiJson.ParseTime(text) ?? OcpiJson.ParseTime(text.Replace(' ', '+'))
                ?? throw new OcpiFieldException(
                    name, "must be a time such as 2027-01-31T18:30:00Z"));

    private static BookingLocationRow Read(SqliteDataReader row) => new(
        row.GetInt64(0), EvseId.Parse(row.GetString(1)), LocationId.Parse(row.GetString(2)),
        DateTimeOffset.FromUnixTimeMilliseconds(row.GetInt64(3)));

    /// <summary>Hashes everything that a booking location shows, except the current time.</summary>
    private static byte[] Hash(LedgerState state, Evse evse, Timestamp now)
    {
        PutEvse published = evse.Published;
        IEnumerable<Digest> tariffs = published.Connectors.Select(each => each.Tariff)
            .Append(published.Tariff).OfType<TariffId>()
            .Select(each => state.TariffHashes.GetValueOrDefault(each));
        string text = string.Join(
            ' ',
            [
                state.Rules.Version, BookingJson.CalendarEnd(state, now), .. tariffs,
                .. state.Calendar.GetValueOrDefault(published.Evse, []).Select(x => x.Window),
            ]);
        return Digest.Of(
        [
            .. PutEvse.Codec.Encode(published),
            .. PutLocation.Codec.Encode(state.Locations[published.Location]),
            .. Encoding.UTF8.GetBytes(text),
        ]).ToArray();
    }

    private Task WaitUntilReadyAsync(CancellationToken ct)
    {
        _wanted.TrySetResult();
        return _ready.Task.WaitAsync(ct);
    }

    private (CompanyId Company, JsonObject Json)? Find(OcpiConnection connection, string id) =>
        context.Database.Read(db => db.Select(Columns + "WHERE id = ?1", Read, id)) is [var row]
        && !connection.LeavesOut(row.Evse.Company)
            ? (row.Evse.Company, new BookingJson(Ledger.State(), connection, Ledger.Self)
                .WriteLocation(row, Ledger.Now(), s_always))
            : null;

    private async Task ScanAsync()
    {
        LedgerState state = Ledger.State();
        Timestamp now = Ledger.Now();
        List<EvseId> listed = context.Database.Read(db => db.Select(
            "SELECT evse FROM booking_locations WHERE length(hash) > 0",
            row => EvseId.Parse(row.GetString(0))));
        await UpdateAsync(state.Evses.Values.Where(evse => IsBookable(state, evse, now))
            .Select(evse => evse.Published.Evse)
            .Concat(listed.Where(id =>
                state.Evses.GetValueOrDefault(id) is not { } evse
                || !IsBookable(state, evse, now))));
        _ready.TrySetResult();
    }

    private Task FollowAsync(AppliedBlock block, CancellationToken ct)
    {
        Body[] bodies = [.. block.Transactions.Select(each => each?.Content.Body).OfType<Body>()];
        HashSet<LocationId> sites = [.. bodies.OfType<PutLocation>().Select(x => x.Location)];
        sites.RemoveWhere(x => !block.After.Of(Tomada.Ledger.Tables.SiteEvses).ContainsKey(x));
        HashSet<EvseId> changed =
        [
            .. bodies.OfType<PutEvse>().Select(each => each.Evse),
            .. bodies.OfType<WithdrawEvse>().Select(each => each.Evse),
            .. bodies.OfType<SetEvseAvailability>().Select(each => each.Evse),
            .. HandlerLedger.EffectsOf(block).OfType<LegMoved>().Select(each => each.From),
            .. HandlerLedger.ListChangedTrips(block).SelectMany(trip => trip.Legs)
                .Select(leg => leg.Request.Evse),
            .. (sites.Count == 0 ? [] : block.After.Evses.Values)
                .Where(each => sites.Contains(each.Published.Location))
                .Select(each => each.Published.Evse),
        ];
        return UpdateAsync(changed);
    }

    private bool IsBookable(LedgerState state, Evse evse, Timestamp now) =>
        state.IsOffered(evse, now)
        && !(evse.Published.Evse.Company == Ledger.Self && evse.Published.IsAtBackend);

    private async Task UpdateAsync(IEnumerable<EvseId> evses)
    {
        foreach (EvseId[] batch in evses.Chunk(BookingLimits.BatchMax))
        {
            await context.Database.WriteAsync(db => Array.ForEach(batch, id => Update(db, id)));
        }
    }

    private void Update(SqliteConnection db, EvseId id)
    {
        LedgerState state = Ledger.State();
        Timestamp now = Ledger.Now();
        long updated = context.Clock.GetUtcNow().ToUnixTimeSeconds() * 1_000;
        int changed = state.Evses.GetValueOrDefault(id) is { } evse && IsBookable(state, evse, now)
            ? db.Execute(
                """
                INSERT INTO booking_locations VALUES (NULL, ?1, ?2, ?3, ?4, ?5, ?6)
                ON CONFLICT DO UPDATE SET location = ?3, updated = max(updated, ?5), hash = ?6
                WHERE hash != ?6
                """,
                OutgoingIds.Of(id), id.ToString(), evse.Published.Location.ToString(),
                id.Company.Value, updated, Hash(state, evse, now))
            : db.Execute(
                """
                UPDATE booking_locations SET updated = max(updated, ?2), hash = x''
                WHERE id = ?1 AND length(hash) > 0
                """,
                OutgoingIds.Of(id), updated);
        foreach (OcpiPartner partner in changed == 0 ? [] : context.Partners.All)
        {
            Mark(db, partner, id);
        }
    }

    private void Mark(SqliteConnection db, OcpiPartner partner, EvseId evse)
    {
        if (BookingsModule.IsReceiver(partner) && !partner.Connection.LeavesOut(evse.Company))
        {
            context.Outbox.Mark(
                db, partner.Name, OutboxKind, OutgoingIds.Of(evse), OutboxPriority.Bulk);
        }
    }
}
