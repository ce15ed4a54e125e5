using System.Globalization;
using System.Text.Json;
using Tomada.Api.Public;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Demo.Trips;

/// <summary>What hangs on a trip: places, companies, charges, penalties, periods.</summary>
internal sealed class StoryParts(PublicNode node)
{
    /// <summary>Periods that are looked at for a penalty of long ago.</summary>
    private const int PeriodsMax = 8;

    private const int PeriodPagesMax = 50;

    private readonly Dictionary<string, string> _companies = new(StringComparer.Ordinal);
    private readonly Dictionary<string, PutLocation?> _sites = new(StringComparer.Ordinal);
    private readonly Dictionary<int, PeriodFacts> _periods = [];

    public static T Enum<T>(JsonElement json)
        where T : struct => Enum<T>(json.GetString()!);

    /// <summary>A name as it is spelled outside C#.</summary>
    public static T Enum<T>(string name)
        where T : struct => System.Enum.TryParse(
            name.Replace("_", "", StringComparison.Ordinal), true, out T value)
            ? value
            : throw UserException.Failed(
                $"The node returned the unknown value {name}. Use the same version as the node.");

    /// <summary>As it calls itself.</summary>
    public async Task<string> CompanyAsync(CompanyId id, CancellationToken stop)
    {
        if (!_companies.TryGetValue(id.Value, out string? name))
        {
            JsonElement? company = await node.FindAsync($"/v1/companies/{id}", stop);
            _companies[id.Value] = name = company?.GetProperty("name").GetString() ?? id.Value;
        }

        return name;
    }

    public async Task<StopFacts> StopAsync(
        TripId trip, CompanyId home, JsonElement leg, Timestamp askedAt, CancellationToken stop)
    {
        EvseId evse = EvseId.Parse(leg.GetProperty("evse").GetString()!);
        PutLocation? site = leg.TryGetProperty("location", out JsonElement location)
            ? await SiteAsync(location.GetString()!, stop)
            : null;
        int number = leg.GetProperty("number").GetInt32();
        LegState state = Enum<LegState>(leg.GetProperty("state"));
        BreakFacts? notKept = state is LegState.Broken or LegState.Unused
            ? await BreakAsync(new LegId(trip, number), askedAt, stop)
            : null;
        return new StopFacts(
            number,
            site is null ? evse.ToString() : PlaceOf(site),
            site?.TimeZone ?? "UTC",
            await CompanyAsync(evse.Company, stop),
            PublicNode.Read(TimeWindow.Codec, leg.GetProperty("window")),
            leg.GetProperty("energyWh").GetInt64(),
            PublicNode.Read(Money.Codec, leg.GetProperty("priceCap")),
            state)
        {
            IsOwn = evse.Company == home,
            ReplacedBy = leg.TryGetProperty("replacedBy", out JsonElement by)
                ? new TripId(Digest.Parse(by.GetString()!))
                : null,
            Charge = leg.TryGetProperty("session", out JsonElement session)
                ? await ChargeAsync(leg, session, stop)
                : null,
            Break = state == LegState.Broken ? notKept : null,
            Missed = state == LegState.Unused ? notKept : null,
        };
    }

    /// <summary>Many a site has its city in its name.</summary>
    private static string PlaceOf(PutLocation site) =>
        site.Name.Contains(site.City, StringComparison.OrdinalIgnoreCase)
            ? site.Name
            : $"{site.Name}, {site.City}";

    private async Task<PutLocation?> SiteAsync(string id, CancellationToken stop)
    {
        if (!_sites.TryGetValue(id, out PutLocation? site))
        {
            _sites[id] = site =
                await node.RowAsync(Tables.Locations.Name, id, PutLocation.Codec, null, stop);
        }

        return site;
    }

    private async Task<ChargeFacts> ChargeAsync(
        JsonElement leg, JsonElement session, CancellationToken stop)
    {
        bool isPriced = leg.TryGetProperty("cdr", out JsonElement cdr);
        JsonElement whole = isPriced && Enum<CdrState>(cdr.GetProperty("state")) == CdrState.Settled
            ? await node.GetAsync($"/v1/cdrs/{cdr.GetProperty("id").GetString()}", stop)
            : default;
        return new ChargeFacts(
            Timestamp.Parse(session.GetProperty("startedAt").GetString()!),
            session.TryGetProperty("endedAt", out JsonElement end)
                ? Timestamp.Parse(end.GetString()!)
                : null,
            session.GetProperty("energyWh").GetInt64(),
            isPriced ? PublicNode.Read(Money.Codec, cdr.GetProperty("total")) : null,
            whole.ValueKind == JsonValueKind.Object
                ? await PeriodAsync(
                    int.Parse(
                        whole.GetProperty("settledIn").GetString()!, CultureInfo.InvariantCulture),
                    stop)
                : null);
    }

    private async Task<BreakFacts?> BreakAsync(
        LegId leg, Timestamp askedAt, CancellationToken stop) =>
        await BrokenAsync(leg, askedAt, stop) is { } broken
            ? new BreakFacts(
                broken.Reason,
                broken.Penalty,
                broken.SettledIn is { } period ? await PeriodAsync(period, stop) : null)
            : null;

    /// <summary>
    /// The penalty stands in the state as long as the trip does. Later it is read from the state at
    /// the end of the period that netted it, which nodes keep.
    /// </summary>
    private async Task<BrokenLeg?> BrokenAsync(
        LegId leg, Timestamp askedAt, CancellationToken stop)
    {
        if (await RowAsync(leg, null, stop) is { } broken)
        {
            return broken;
        }

        List<string> closings = [];
        await foreach (JsonElement each in node.ListAsync("/v1/settlements", PeriodPagesMax, stop))
        {
            if (each.TryGetProperty("until", out JsonElement until)
                && Timestamp.Parse(until.GetString()!) < askedAt)
            {
                break;
            }

            closings.AddRange(each.TryGetProperty("transaction", out JsonElement closing)
                ? [closing.GetString()!]
                : []);
        }

        foreach (string closing in closings.AsEnumerable().Reverse().Take(PeriodsMax))
        {
            if (await node.FindAsync($"/v1/transactions/{closing}", stop) is { } block
                && await RowAsync(leg, block.GetProperty("height").GetInt64(), stop) is { } found)
            {
                return found;
            }
        }

        return null;
    }

    private Task<BrokenLeg?> RowAsync(LegId leg, long? height, CancellationToken stop) =>
        node.RowAsync(Tables.BrokenLegs.Name, leg.ToString(), BrokenLeg.Codec, height, stop);

    private async Task<PeriodFacts> PeriodAsync(int number, CancellationToken stop)
    {
        if (!_periods.TryGetValue(number, out PeriodFacts? period))
        {
            JsonElement read = await node.GetAsync(
                string.Create(CultureInfo.InvariantCulture, $"/v1/settlements/{number}"), stop);
            _periods[number] = period = new PeriodFacts(
                number, Enum<PeriodState>(read.GetProperty("state")) == PeriodState.Final);
        }

        return period;
    }
}
