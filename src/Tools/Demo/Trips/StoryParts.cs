using System.Globalization;
using Tomada.Api.Public;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Demo.Trips;

/// <summary>Reads what a trip refers to: locations, companies, CDRs, penalties, periods.</summary>
internal sealed class StoryParts(PublicClient node)
{
    /// <summary>The periods after a trip that are searched for its penalty.</summary>
    private const int PeriodsMax = 8;

    /// <summary>How far back the list of periods is read to find those.</summary>
    private const int ListedPeriodsMax = 5_000;

    private readonly Dictionary<CompanyId, string> _companies = [];
    private readonly Dictionary<string, PutLocation?> _sites = new(StringComparer.Ordinal);
    private readonly Dictionary<int, PeriodFacts> _periods = [];

    /// <summary>Rejects a value that only a newer node knows: the story would be wrong.</summary>
    public static T Known<T>(T value)
        where T : struct, Enum => Enum.IsDefined(value)
            ? value
            : throw UserException.Failed(
                $"The node returned an unknown {typeof(T).Name}. Use the same version of Tomada "
                + "as the node.");

    /// <summary>Returns a company's name.</summary>
    public async Task<string> CompanyAsync(CompanyId id, CancellationToken stop)
    {
        if (!_companies.TryGetValue(id, out string? name))
        {
            _companies[id] = name = (await node.FindCompanyAsync(id, stop))?.Name ?? id.Value;
        }

        return name;
    }

    public async Task<StopFacts> StopAsync(
        TripId trip, CompanyId home, LegAnswer leg, Timestamp askedAt, CancellationToken stop)
    {
        PutLocation? site = leg.Location is null ? null : await SiteAsync(leg.Location, stop);
        LegState state = Known(leg.State);
        BreakFacts? notKept = state is LegState.Broken or LegState.Unused
            ? await BreakAsync(new LegId(trip, leg.Number), askedAt, stop)
            : null;
        if (notKept is not null && leg.Fee?.Remaining is { } remaining)
        {
            notKept = notKept with { Penalty = remaining };
        }

        return new StopFacts(
            leg.Number,
            site is null ? leg.Evse.ToString() : PlaceOf(site),
            site?.TimeZone ?? "UTC",
            await CompanyAsync(leg.Evse.Company, stop),
            leg.Window,
            leg.EnergyWh,
            leg.PriceCap,
            state)
        {
            IsOwn = leg.Evse.Company == home,
            ReplacedBy = leg.ReplacedBy,
            Charge = leg.Session is null ? null : await ChargeAsync(leg.Session, leg.Cdr, stop),
            Break = state == LegState.Broken ? notKept : null,
            Missed = state == LegState.Unused ? notKept : null,
            Credit = leg.Cdr is { } cdr
                ? cdr.Total - cdr.Remaining
                : leg.Fee?.Total - leg.Fee?.Remaining,
        };
    }

    /// <summary>Adds the city unless the location's name already contains it.</summary>
    private static string PlaceOf(PutLocation site) =>
        site.Name.Contains(site.City, StringComparison.OrdinalIgnoreCase)
            ? site.Name
            : $"{site.Name}, {site.City}";

    private async Task<PutLocation?> SiteAsync(string id, CancellationToken stop)
    {
        if (!_sites.TryGetValue(id, out PutLocation? site))
        {
            _sites[id] = site =
                await node.FindStateAsync(Tables.Locations.Name, id, PutLocation.Codec, null, stop);
        }

        return site;
    }

    private async Task<ChargeFacts> ChargeAsync(
        LegSessionAnswer session, LegCdrAnswer? cdr, CancellationToken stop)
    {
        PeriodFacts? period = null;
        if (cdr is not null && Known(cdr.State) == CdrState.Settled)
        {
            string settledIn = (await node.CdrAsync(cdr.Id, stop)).SettledIn!;
            period = await PeriodAsync(int.Parse(settledIn, CultureInfo.InvariantCulture), stop);
        }

        return new ChargeFacts(
            session.StartedAt, session.EndedAt, session.EnergyWh, cdr?.Remaining ?? cdr?.Total,
            period);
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
    /// Finds a leg's penalty. It stays in the state for as long as the trip does. After that it is
    /// read from the state at the end of the period that netted it, which nodes keep.
    /// </summary>
    private async Task<BrokenLeg?> BrokenAsync(
        LegId leg, Timestamp askedAt, CancellationToken stop)
    {
        if (await PenaltyAsync(leg, null, stop) is { } broken)
        {
            return broken;
        }

        List<SettlementAnswer> later = await node.Settlements(ListedPeriodsMax)
            .TakeWhile(each => each.Until is null || each.Until >= askedAt).ToListAsync(stop);
        foreach (TransactionId closing in later.Select(each => each.Transaction)
            .OfType<TransactionId>().Reverse().Take(PeriodsMax))
        {
            if (await node.FindTransactionAsync(closing, stop) is { } closed
                && await PenaltyAsync(leg, closed.Height, stop) is { } found)
            {
                return found;
            }
        }

        return null;
    }

    private Task<BrokenLeg?> PenaltyAsync(LegId leg, long? height, CancellationToken stop) =>
        node.FindStateAsync(Tables.BrokenLegs.Name, leg.ToString(), BrokenLeg.Codec, height, stop);

    private async Task<PeriodFacts> PeriodAsync(int number, CancellationToken stop)
    {
        if (!_periods.TryGetValue(number, out PeriodFacts? period))
        {
            PeriodState state = Known((await node.SettlementAsync(number, stop)).State);
            _periods[number] = period = new PeriodFacts(number, state == PeriodState.Final);
        }

        return period;
    }
}
