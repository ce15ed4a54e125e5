using System.Text;
using System.Text.Json.Nodes;
using Microsoft.Data.Sqlite;
using Tomada.Charging;
using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Node.Sqlite;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Feed;

/// <summary>
/// Sends changed locations and tariffs to eMSP backends through the outbox. A location and its
/// statuses share one mark, so a PATCH never overtakes a PUT.
/// </summary>
internal sealed class FeedPusher
{
    // feed_sent has a row for each location that a backend may have, with the version that it has
    // confirmed. Version 0 means that its copy is uncertain.
    public const string Schema =
        """
        CREATE TABLE feed_sent (
            location TEXT NOT NULL, connection TEXT NOT NULL, version INTEGER NOT NULL,
            PRIMARY KEY (location, connection)) WITHOUT ROWID;
        CREATE TABLE feed_backends (connection TEXT PRIMARY KEY, setup TEXT NOT NULL) WITHOUT ROWID;
        """;

    private const string LocationKind = "location";
    private const string TariffKind = "tariff";

    /// <summary>The key is the party and the tariff, with a space between them.</summary>
    private const string PartyTariffKind = "party-tariff";

    // Each change adds at least a second, so a time that a restore has lost may be in the future.
    private const long LostAheadSeconds = 60;

    private readonly OcpiContext _context;

    public FeedPusher(OcpiContext context)
    {
        _context = context;
        context.Outbox.Register(LocationKind, SendLocationAsync);
        context.Outbox.Register(TariffKind, SendTariffAsync);
        context.Outbox.Register(PartyTariffKind, SendPartyTariffAsync);
    }

    /// <summary>Marks a changed location, unless it is private to the company's backends.</summary>
    public void MarkLocation(SqliteConnection db, LocationId id, bool isPrivate, bool isStatus)
    {
        foreach (OcpiPartner partner in ReceiversOf(ModuleIds.Locations, id.Company, isPrivate))
        {
            // The first PUT of a location waits behind the tariffs, also if a status has changed.
            bool isLive = isStatus && SentVersion(db, partner.Name, id) is not null;
            _context.Outbox.Mark(
                db, partner.Name, LocationKind, id.ToString(),
                isLive ? OutboxPriority.Live : OutboxPriority.Bulk);
        }
    }

    /// <summary>Marks a changed tariff, unless it is private to the company's backends.</summary>
    public void MarkTariff(SqliteConnection db, TariffId id, bool isPrivate)
    {
        foreach (OcpiPartner partner in ReceiversOf(ModuleIds.Tariffs, id.Company, isPrivate))
        {
            _context.Outbox.Mark(db, partner.Name, TariffKind, id.ToString(), OutboxPriority.Live);
        }

        _context.Partners.All.FindAll(each => each.Connection.GuestsOf == id.Company)
            .ForEach(each => GuestPrices.Review(_context, db, each.Connection, id));
    }

    /// <summary>Marks the company's tariffs after a change of its EVSEs, if a plan takes their
    /// prices from the current of those.</summary>
    public void MarkByCurrent(SqliteConnection db)
    {
        if (_context.Partners.All.Select(each => each.Connection).Any(to => !to.IsOwnBackend
            && _context.PartyPlansOf(to).Values.Prepend(_context.PlanOf(to))
                .Any(plan => plan?.Rules.Any(rule => rule.Current is not null) == true)))
        {
            Touch(db, _context.Ledger.Self).ForEach(
                id => MarkTariff(db, id, FeedRows.FindTariff(db, id)!.IsFromBackend));
        }
    }

    /// <summary>
    /// Marks everything if the backend is new, has done a new handshake, leaves out other
    /// members or modules than before, or has another plan. A restore can revert a provider's plan
    /// together with the record of what was sent, so it counts as a change too.
    /// </summary>
    public async Task StartAsync(OcpiPartner partner, CancellationToken ct)
    {
        OcpiConnection connection = partner.Connection;

        // The default adds nothing, so that an upgrade does not send everything again.
        string skipped = connection.Get(OcpiSettings.NoPush).Replace(
            OcpiSettings.NoPush.Default, "", StringComparison.Ordinal);
        string parties = string.Concat(
            _context.PartyPlansOf(connection).Select(x => $"{x.Key}{x.Value?.Hash()}"));
        string prices = !connection.IsOwnBackend
            ? FormattableString.Invariant(
                $"{_context.PlanOf(connection)?.Hash()}{_context.Loss.Id}{parties}")
            : "";
        string setup = Digest.Of(Encoding.UTF8.GetBytes(string.Join(
            ' ', connection.Tokens.Outgoing, connection.Version, connection.IsHub, connection.Party,
            connection.Get(OcpiSettings.LeaveOut) + skipped + prices))).ToString();
        string? before = _context.Database.Read(db => db.Select(
            "SELECT setup FROM feed_backends WHERE connection = ?1", row => row.GetString(0),
            partner.Name)).FirstOrDefault();
        if (before == setup)
        {
            return;
        }

        // The read comes after a write, so that it includes every change that missed this backend.
        await _context.Database.WriteAsync(db =>
            db.Execute("UPDATE feed_sent SET version = 0 WHERE connection = ?1", partner.Name));
        if (connection.GuestsOf is { } self)
        {
            await _context.Database.WriteAsync(db =>
                Touch(db, self).ForEach(id => GuestPrices.Review(_context, db, connection, id)));
        }

        await MarkAllAsync(partner, ModuleIds.Tariffs, isNew: before is null, ct);
        await MarkAllAsync(partner, ModuleIds.Locations, isNew: before is null, ct);
        await _context.Database.WriteAsync(db => db.Execute(
            "INSERT OR REPLACE INTO feed_backends VALUES (?1, ?2)", partner.Name, setup));
    }

    public static void Forget(SqliteConnection db, LocationId location) =>
        db.Execute("DELETE FROM feed_sent WHERE location = ?1", location.ToString());

    public static void Forget(SqliteConnection db, OcpiPartner partner)
    {
        db.Execute("DELETE FROM feed_sent WHERE connection = ?1", partner.Name);
        db.Execute("DELETE FROM feed_backends WHERE connection = ?1", partner.Name);
    }

    private static bool Receives(OcpiPartner partner, string module) =>
        partner.IsEmsp && partner.IsRegistered && partner.Offers(module, OcpiSide.Receiver);

    /// <summary>A provider would ignore new prices with the old time, and never pull them.
    /// </summary>
    private List<TariffId> Touch(SqliteConnection db, CompanyId self) => db.Select(
        "UPDATE feed_tariffs SET updated = max(updated + 1, ?2) WHERE company = ?1 "
            + "RETURNING ledger_id",
        row => TariffId.Parse(row.GetString(0)), self.Value,
        Math.Max(
            _context.Clock.GetUtcNow().ToUnixTimeSeconds(),
            (_context.Loss.UntilMs / 1_000) + LostAheadSeconds ?? 0));

    private IEnumerable<OcpiPartner> ReceiversOf(string module, CompanyId cpo, bool isPrivate) =>
        _context.Partners.All.Where(each =>
            !isPrivate && Receives(each, module) && !each.Connection.LeavesOut(cpo));

    /// <summary>A backend that is not new may have objects of a member that is now left out.
    /// </summary>
    private async Task MarkAllAsync(
        OcpiPartner partner, string module, bool isNew, CancellationToken ct)
    {
        (string table, string kind, OutboxPriority priority) = module == ModuleIds.Tariffs
            ? ("feed_tariffs", TariffKind, OutboxPriority.Live)
            : ("feed_locations", LocationKind, OutboxPriority.Bulk);
        if (!Receives(partner, module))
        {
            return;
        }

        List<string> keys = _context.Database.Read(db => db.Select(
            $"SELECT ledger_id FROM {table} WHERE NOT from_backend AND instr(?1, company) = 0 "
                + "AND ?2 IN ('', company)",
            row => row.GetString(0), isNew ? partner.Connection.Get(OcpiSettings.LeaveOut) : "",
            partner.Connection.GuestsOf?.Value ?? ""));
        foreach (string[] part in keys.Chunk(FeedLimits.RowsPerWriteMax))
        {
            ct.ThrowIfCancellationRequested();
            await _context.Database.WriteAsync(db => Array.ForEach(
                part, key => _context.Outbox.Mark(db, partner.Name, kind, key, priority)));
        }
    }

    private async Task<OcpiResponse?> SendTariffAsync(OutboxItem item, CancellationToken ct)
    {
        if (!Receives(item.Partner, ModuleIds.Tariffs))
        {
            return null;
        }

        TariffId id = TariffId.Parse(item.Key);
        OcpiConnection connection = item.Partner.Connection;
        FeedView view = new(
            connection, plan: _context.PlanOf(connection), state: _context.Ledger.State());
        TariffRow? row = _context.Database.Read(db => FeedRows.FindTariff(db, id));
        JsonObject? body =
            row is not null && view.Shows(id.Company, row.IsFromBackend) ? view.Write(row) : null;
        OcpiResponse response = await SendAsync(
            item.Partner, body is null ? HttpMethod.Delete : HttpMethod.Put,
            body is null ? ObjectKind.None : ObjectKind.Tariff, id.Company, [OutgoingIds.Of(id)],
            body, ct);
        if (response.IsSuccess && _context.PartyPlansOf(connection) is { Count: > 0 } plans)
        {
            // The hub has passed this price to everyone, so the parties' own prices follow it.
            await _context.Database.WriteAsync(db => plans.Keys.ToList().ForEach(party =>
                _context.Outbox.Mark(
                    db, connection.Name, PartyTariffKind, $"{party} {id}", OutboxPriority.Bulk)));
        }

        return body is null && response.IsNotFound ? null : response;
    }

    private async Task<OcpiResponse?> SendPartyTariffAsync(OutboxItem item, CancellationToken ct)
    {
        OcpiConnection hub = item.Partner.Connection;
        string[] key = item.Key.Split(' ');
        (OcpiParty party, TariffId id) = (OcpiParty.Parse(key[0]), TariffId.Parse(key[1]));
        RetailPlan? plan = _context.FindPlan(hub, party);
        TariffRow? row = _context.Database.Read(db => FeedRows.FindTariff(db, id));
        if (hub.Version < OcpiVersion.V221 || row is not { IsFromBackend: false }
            || !Receives(item.Partner, ModuleIds.Tariffs)
            || new FeedView(hub, plan: plan, state: _context.Ledger.State()).Write(row)
                is not { } body)
        {
            return null;
        }

        body["last_updated"] = FeedJson.Time(row.Updated + 1);
        body.With("target_operator_country_code", hub.IsGireve ? party.CountryCode : null)
            .With("target_operator_party_id", hub.IsGireve ? party.PartyId : null);
        OcpiCall call = new(
            HttpMethod.Put, ModuleIds.Tariffs, OcpiSide.Receiver, hub.Party.CountryCode,
            hub.Party.PartyId, OutgoingIds.Of(id));
        return await item.Partner.SendAsync(
            call with { Body = body, BodyKind = ObjectKind.Tariff, To = party }, ct);
    }

    private async Task<OcpiResponse?> SendLocationAsync(OutboxItem item, CancellationToken ct)
    {
        OcpiPartner partner = item.Partner;
        LocationId id = LocationId.Parse(item.Key);
        (LocationRow? row, List<EvseRow> evses, long? sent) = _context.Database.Read(db =>
            FeedRows.FindLocation(db, OutgoingIds.Of(id)) is { } found
                ? (found, FeedRows.EvsesAt(db, found.Number), SentVersion(db, partner.Name, id))
                : default);
        if (row is null || !Receives(partner, ModuleIds.Locations))
        {
            return null;
        }

        if (!new FeedView(partner.Connection).Shows(id.Company, row.IsFromBackend))
        {
            return sent is null ? null : await RetractAsync(partner, row, evses, ct);
        }

        List<EvseRow> changed = evses.FindAll(each => each.Version > sent);
        OcpiResponse? response = null;
        bool isPatched = item.Failures == 0 && sent >= row.ContentVersion
            && changed.Count <= FeedLimits.PatchesMax;
        foreach (EvseRow evse in changed.OrderBy(each => each.Version).TakeWhile(_ => isPatched))
        {
            response = await PatchAsync(partner, id, evse, ct);
            isPatched = response.IsSuccess;
        }

        if (!isPatched && response?.Outcome != OcpiOutcome.Unavailable)
        {
            response = await PutAsync(partner, row, evses, ct);
        }

        await _context.Database.WriteAsync(db => db.Execute(
            "INSERT OR REPLACE INTO feed_sent VALUES (?1, ?2, ?3)", item.Key, partner.Name,
            response?.IsSuccess == false ? 0 : row.Version));
        return response;
    }

    /// <summary>OCPI cannot delete a location, so all its EVSEs become REMOVED.</summary>
    private async Task<OcpiResponse> RetractAsync(
        OcpiPartner partner, LocationRow row, List<EvseRow> evses, CancellationToken ct)
    {
        long now = Math.Max(row.Updated, _context.Clock.GetUtcNow().ToUnixTimeSeconds());
        OcpiResponse response = await PutAsync(
            partner, row with { Updated = now },
            evses.Select(each => each with { Status = EvseRow.Removed, Updated = now }), ct);
        if (!response.IsSuccess)
        {
            return response;
        }

        await _context.Database.WriteAsync(db =>
        {
            // If the location returns, it must be newer than its removal, or it would be ignored.
            db.Execute(
                "UPDATE feed_locations SET updated = max(updated, ?2) WHERE number = ?1",
                row.Number, now + 1);
            db.Execute(
                "UPDATE feed_evses SET updated = max(updated, ?2) WHERE location = ?1",
                row.Number, now + 1);
            db.Execute(
                "DELETE FROM feed_sent WHERE location = ?1 AND connection = ?2",
                row.Id.ToString(), partner.Name);
        });
        return response;
    }

    private static Task<OcpiResponse> PutAsync(
        OcpiPartner partner, LocationRow row, IEnumerable<EvseRow> evses, CancellationToken ct) =>
        SendAsync(
            partner, HttpMethod.Put, ObjectKind.Location, row.Id.Company, [OutgoingIds.Of(row.Id)],
            new FeedView(partner.Connection).Write(row, evses), ct);

    private static Task<OcpiResponse> PatchAsync(
        OcpiPartner partner, LocationId location, EvseRow evse, CancellationToken ct) => SendAsync(
            partner, HttpMethod.Patch, ObjectKind.Evse, location.Company,
            [OutgoingIds.Of(location), OutgoingIds.Of(evse.Id)],
            new JsonObject
            {
                ["status"] = evse.Status,
                ["last_updated"] = FeedJson.Time(evse.Updated),
            },
            ct);

    private static Task<OcpiResponse> SendAsync(
        OcpiPartner partner, HttpMethod method, ObjectKind kind, CompanyId cpo, string[] ids,
        JsonObject? body, CancellationToken ct)
    {
        OcpiParty party = partner.Connection.PartyOf(cpo);
        string module = kind is ObjectKind.Location or ObjectKind.Evse
            ? ModuleIds.Locations
            : ModuleIds.Tariffs;
        return partner.SendAsync(
            new OcpiCall(
                method, module, OcpiSide.Receiver, [party.CountryCode, party.PartyId, .. ids])
            {
                Body = body,
                BodyKind = kind,
                From = party,
            },
            ct);
    }

    private static long? SentVersion(SqliteConnection db, string connection, LocationId id) =>
        db.Select(
            "SELECT version FROM feed_sent WHERE location = ?1 AND connection = ?2",
            row => (long?)row.GetInt64(0), id.ToString(), connection).FirstOrDefault();
}
