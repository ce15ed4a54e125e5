using Tomada.Api.Control;
using Tomada.Charging;
using Tomada.Node.Roaming.Journal;
using Tomada.Primitives;

namespace Tomada.Node.Sessions;

/// <summary>Adds up the sessions that match a filter. Estimated amounts are left out.</summary>
internal static class SessionTotals
{
    private static readonly SumKind[] s_kinds =
    [
        SumKind.Sessions, SumKind.EnergyWh, SumKind.Estimates, SumKind.PlansMissing, SumKind.Billed,
        SumKind.Margin, SumKind.Receivable, SumKind.Payable,
    ];

    public static SessionTotalsAnswer None { get; } = new(0, 0, 0, 0, [], [], [], [], true);

    /// <summary>Reads the journal's sums. Returns null if they cannot answer the filter.</summary>
    public static async Task<SessionTotalsAnswer?> ReadAsync(
        Bookkeeper keeper, SessionSources sources, SessionQuery query, CancellationToken ct)
    {
        const long slot = JournalSum.SlotMs;
        (long from, long until) =
            (query.From?.UnixMs ?? 0, query.Until?.UnixMs ?? (long.MaxValue / slot * slot));
        if (query is not { Evse: null, Driver: null, State: null, Text: null or "" }
            || from % slot != 0 || until % slot != 0)
        {
            return null;
        }

        JournalTotals totals = await JournalTotals.OpenAsync(keeper, sources, from, until, ct);
        if (!totals.IsComplete)
        {
            return null;
        }

        ILookup<SumKind, JournalSum> sums = totals.Sum(s_kinds, from / slot, until / slot)[0]
            .Where(each => Matches(query, each)).ToLookup(each => each.Kind);
        return new(
            Count(SumKind.Sessions), Count(SumKind.EnergyWh), Count(SumKind.Estimates),
            Count(SumKind.PlansMissing), Amounts(SumKind.Billed), Amounts(SumKind.Margin),
            Amounts(SumKind.Receivable), Amounts(SumKind.Payable),
            sources.HasAll(query.From, query.Until));

        long Count(SumKind kind) => sums[kind].Sum(each => each.Value);

        Money[] Amounts(SumKind kind) => JournalSum.Amounts(sums[kind]);
    }

    /// <summary>Adds a page of rows, for all other filters.</summary>
    public static SessionTotalsAnswer Add(
        SessionTotalsAnswer sum, SessionHistoryAnswer page, CompanyId self)
    {
        SessionRowAnswer[] rows = page.Items;
        SessionRowAnswer[] priced =
            Array.FindAll(rows, each => each.State is not ("CHARGING" or "ENDED" or "HELD"));
        ILookup<string, SessionRowAnswer> by =
            priced.ToLookup(each => SessionQuery.DirectionOf(each, self));
        IEnumerable<SessionRowAnswer> own =
            by["own"].Concat(by["out"]).Where(each => each.Kind != "PENALTY");
        return new SessionTotalsAnswer(
            sum.Sessions + rows.Count(each => each is { Kind: "RESERVED" or "AD_HOC" }
                and not { State: "WRITTEN_OFF", EnergyWh: 0 }),
            sum.EnergyWh + rows.Sum(each => each.EnergyWh),
            sum.Estimates + rows.Length - priced.Length,
            sum.PlansMissing + rows.Count(each => each.PlanMissing),
            Add(sum.Billed, own.Select(each => each.Billed)),
            Add(sum.Margin, priced.Select(each => each.Retail?.Margin)),
            Add(sum.Receivable, by["in"].Select(each => each.Billed)),
            Add(sum.Payable, by["out"].Select(SessionDescriber.OwedOf)),
            sum.Complete && page.Complete);
    }

    private static bool Matches(SessionQuery query, JournalSum sum)
    {
        bool isPenalty = sum.Type == ChargeType.Penalty;
        string direction = sum.Role switch
        {
            ChargeRole.Own => "own",
            ChargeRole.Visitor => isPenalty ? "out" : "in",
            _ => isPenalty ? "in" : "out",
        };
        bool isListed = sum.Type == ChargeType.NoShow || isPenalty == query.IsFees;
        return isListed && (query.Direction ?? direction) == direction
            && !(query.IsOwnDrivers && sum.Role == ChargeRole.Visitor);
    }

    private static Money[] Add(Money[] sums, IEnumerable<Money?> more) =>
    [
        .. from each in sums.Concat(more.OfType<Money>())
           group each.Amount by each.Currency into same
           orderby same.Key
           select new Money(same.Sum(), same.Key),
    ];
}
