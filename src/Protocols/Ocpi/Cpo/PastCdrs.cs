using System.Text.Json.Nodes;
using Tomada.Ledger;
using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Node.Ocpi.Sites;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Cpo;

/// <summary>How the ledger would have priced one of a backend's past CDRs.</summary>
/// <param name="Id">The CDR's ID.</param>
/// <param name="Tariff">The ID of its tariff, if it is known.</param>
/// <param name="Comparison">Null if the CDR cannot be priced.</param>
/// <param name="Why">Why it cannot.</param>
internal sealed record PastCdr(string Id, string? Tariff, CdrComparison? Comparison, string? Why);

/// <summary>Prices a backend's past CDRs by the ledger's rules. It stores and bills nothing.
/// </summary>
internal sealed class PastCdrs(OcpiContext context, SitesModule sites, OcpiPartner partner)
{
    private readonly Dictionary<(OcpiParty?, string), string> _timeZones = [];
    private readonly Dictionary<LocationId, SitePlan?> _plans = [];

    public List<PastCdr> Results { get; } = [];

    /// <summary>Fills <see cref="Results"/>. Returns why the list could not be read, or null.
    /// </summary>
    public async Task<string?> ReadAsync(TimeSpan lookBack, CancellationToken ct)
    {
        using CancellationTokenSource enough = CancellationTokenSource.CreateLinkedTokenSource(ct);
        try
        {
            return await partner.CrawlAsync(
                ModuleIds.Cdrs, ObjectKind.Cdr, context.Clock.GetUtcNow() - lookBack, TakeAsync,
                enough.Token);
        }
        catch (OperationCanceledException) when (!ct.IsCancellationRequested)
        {
            return null;
        }

        async Task TakeAsync(IReadOnlyList<JsonObject> page)
        {
            int room = BackendChargingLimits.CheckedCdrsMax - Results.Count;
            foreach (JsonObject json in page.Take(room))
            {
                if (await PriceAsync(new OcpiFields(json), ct) is { } result)
                {
                    Results.Add(result);
                }
            }

            if (Results.Count == BackendChargingLimits.CheckedCdrsMax)
            {
                await enough.CancelAsync();
            }
        }
    }

    private async Task<PastCdr?> PriceAsync(OcpiFields fields, CancellationToken ct)
    {
        string id = OcpiJson.TextOf(fields.Json, "id") ?? "without an ID";
        try
        {
            if (ChargeFields.ReadCredited(fields) is not null
                || ChargeFields.ReadCdr(fields) is not { HasStarted: true } cdr)
            {
                return null;
            }

            OcpiParty? party = fields.OptionalParty();
            if (FindTariff(party, cdr) is not { } tariff)
            {
                return new PastCdr(id, cdr.Tariff, null, "its tariff is unknown or unsupported");
            }

            ReportedPeriods periods =
                ChargePeriods.Of(cdr, time => new Timestamp(time.ToUnixTimeMilliseconds()));
            string zone = await FindTimeZoneAsync(party, cdr.Location, ct);
            return new PastCdr(
                id, cdr.Tariff, CdrComparison.Of(cdr.Total!, tariff, zone, periods), null);
        }
        catch (OcpiFieldException invalid)
        {
            return new PastCdr(id, null, null, invalid.Message);
        }
    }

    /// <summary>The ledger uses the connector's tariff, which may not be published yet.
    /// </summary>
    private TariffContent? FindTariff(OcpiParty? party, ChargeFields cdr)
    {
        LedgerState state = context.Ledger.State();
        if (sites.Evses.Find(partner.Name, party, cdr.Location, cdr.Evse) is { } evse)
        {
            int? connector = evse.ConnectorNumber(cdr.Connector ?? "");
            if (Vouchers.TariffOf(state, evse.Id, connector) is { } hash)
            {
                return TariffContent.Find(state, hash);
            }

            if (!_plans.TryGetValue(evse.Location, out SitePlan? plan))
            {
                _plans[evse.Location] = plan = sites.Publisher.FindPlan(evse.Location);
            }

            if (plan?.PricesAt(evse.Id, connector) is { } planned)
            {
                return new TariffContent(null, planned);
            }
        }

        return cdr.Tariff is { } id && sites.PricesOf(partner.Connection, party, id) is { } prices
            ? new TariffContent(null, prices)
            : null;
    }

    private async Task<string> FindTimeZoneAsync(OcpiParty? party, string id, CancellationToken ct)
    {
        if (sites.Evses.FindLocation(partner.Name, party, id) is { } published
            && context.Ledger.State().Locations.GetValueOrDefault(published) is { } location)
        {
            return location.TimeZone;
        }

        if (!_timeZones.TryGetValue((party, id), out string? zone))
        {
            OcpiResponse response = await partner.SendAsync(
                new OcpiCall(HttpMethod.Get, ModuleIds.Locations, OcpiSide.Sender, id)
                {
                    DataKind = ObjectKind.Location,
                    To = party,
                },
                ct);
            _timeZones[(party, id)] = zone = OcpiJson.TextOf(response.Object, "time_zone") ?? "UTC";
        }

        return zone;
    }
}
