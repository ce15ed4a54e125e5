using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Emsp;

/// <summary>Chooses the tariffs that a voucher accepts.</summary>
internal static class VoucherTariffs
{
    /// <summary>Lists the tariffs of all connectors that share the first one's currency.</summary>
    /// <param name="state">The ledger.</param>
    /// <param name="rows">The store.</param>
    /// <param name="evses">The EVSEs.</param>
    /// <param name="startedAt">If present, the tariffs of that start replace today's.</param>
    /// <param name="earlier">A voucher with the same id. Its tariffs stay accepted.</param>
    public static TariffContent[] List(
        LedgerState state, SessionRows rows, PutEvse[] evses, Timestamp? startedAt,
        Voucher? earlier)
    {
        // The CPO chose the tariff of a voucher that it wrote under a standing one.
        IEnumerable<Digest> kept = earlier is { Standing: null } ? earlier.Tariffs : [];
        TariffContent[] all =
        [
            .. VersionsOf(state, rows, evses, startedAt).Select(each => each.Tariff)
                .Concat(kept.Select(rows.ReadTariff))
                .DistinctBy(each => each.Hash()),
        ];
        return [.. all.Where(x => x.Currency == all[0].Currency).Take(VoucherLimits.TariffsMax)];
    }

    /// <summary>Lists the tariffs whose agreed price per kWh is above a plan's ceiling.</summary>
    public static HashSet<Digest> AboveCeiling(
        LedgerState state, SessionRows rows, PutEvse[] evses, Timestamp? startedAt,
        PinnedPlan plan, AgreedRules agreed) =>
    [
        .. from evse in evses
           from tariff in VersionsOf(state, rows, [evse], startedAt).Select(each => each.Tariff)
           let cpo = evse.Evse.Company
           let discount = PriceRule.Find(
               agreed(cpo, null), cpo, tariff.Currency, PriceRule.CurrentOf(evse))
           let rule = plan.RuleAt(evse.Evse, tariff.Currency)
           where !new RetailTariff(rule, tariff, discount).IsAllowed
           select tariff.Hash(),
    ];

    /// <summary>Lists the tariffs that cannot show a plan, so that an outside eMSP never got them.
    /// </summary>
    public static HashSet<Digest> Withheld(
        LedgerState state, SessionRows rows, PutEvse[] evses, Timestamp? startedAt,
        RetailPlan? plan) =>
    [
        .. from each in VersionsOf(state, rows, evses, startedAt)
           where ForGuests(state, plan, each.Id, each.Tariff).FindFault() is not null
           select each.Tariff.Hash(),
    ];

    /// <summary>Applies a plan to a tariff, by the current of the EVSEs that use it.</summary>
    public static GuestTariff ForGuests(
        LedgerState state, RetailPlan? plan, TariffId id, TariffContent tariff) => GuestTariff.Of(
        plan, id.Company, tariff,
        from evse in state.Evses.Values
        where evse.Published.Evse.Company == id.Company && !evse.IsWithdrawn
        where TariffHistory.TariffsOf(evse.Published).Contains(id)
        select PriceRule.CurrentOf(evse.Published));

    private static IEnumerable<(TariffId Id, TariffContent Tariff)> VersionsOf(
        LedgerState state, SessionRows rows, PutEvse[] evses, Timestamp? startedAt)
    {
        if (startedAt is not { } start)
        {
            return from id in evses.SelectMany(TariffHistory.TariffsOf).Distinct()
                   let tariff = TariffHistory.FindCurrent(state, id)
                   where tariff is not null
                   select (id, tariff);
        }

        // The CPO pins a tariff when the card is presented, which is some time before the start.
        int factor = state.Clock.Factor;
        long beforeMs = (long)EmspLimits.StartWithin.TotalMilliseconds * factor;
        TimeWindow time = new(
            new Timestamp(Math.Max(0, start.UnixMs - beforeMs)),
            start.Plus(ChargingLimits.ClockSlack * factor));
        return evses.SelectMany(each => TariffHistory.During(rows, each, time))
            .SelectMany(TariffHistory.TariffsOf).Distinct()
            .SelectMany(id => TariffHistory.During(state, rows, id, time),
                (id, each) => (id, each));
    }
}
