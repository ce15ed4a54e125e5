using System.Collections.Immutable;
using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Replication;
using Tomada.Routing;

namespace Tomada.Node.Handlers.Plans;

/// <summary>
/// What a plan is made of at one moment: the ledger's offers, calendar and tariffs, what this
/// company's own EVSEs show, and what the other companies say of theirs.
/// </summary>
/// <param name="State">The ledger.</param>
/// <param name="Now">Its clock.</param>
/// <param name="Self">The company that plans.</param>
/// <param name="Shown">What each EVSE of its stations shows.</param>
public sealed record PlanWorld(
    LedgerState State,
    Timestamp Now,
    CompanyId Self,
    ImmutableSortedDictionary<EvseId, EvseStatus> Shown)
{
    /// <summary>Windows that are not to be planned with, beside the calendar.</summary>
    public ImmutableArray<(EvseId Evse, TimeWindow Window)> Removed { get; init; } = [];

    /// <summary>What owners say; null where nobody asks them: the ledger's word counts.</summary>
    public OutlookView? Told { get; init; }

    /// <summary>Owners that did not answer just now: nothing that they said is sure.</summary>
    public ImmutableSortedSet<CompanyId> Silent { get; init; } = [];

    /// <summary>Owners whose nodes are away: nobody there could accept a reservation.</summary>
    public ImmutableSortedSet<CompanyId> Away { get; init; } = [];

    /// <summary>The driver's retail plan; null for list prices.</summary>
    public RetailPlan? Retail { get; init; }

    /// <summary>What the driver's eMSP pays ad hoc; null if no eMSP is known.</summary>
    public SessionsConfig? AdHocLimits { get; init; }

    /// <summary>The asking car's legs that its request names, with their retail plans.</summary>
    public ImmutableDictionary<LegId, PinnedPlan?> OwnLegs { get; init; } = [];

    /// <summary>Plans as if nothing were reserved, because a wait reveals a reservation.</summary>
    public bool HidesReservations { get; init; }

    /// <summary>The planner's view of it.</summary>
    public PlannerView View()
    {
        // A plan asks for the same site hundreds of times.
        Dictionary<LocationId, ImmutableArray<TimeWindow>> closed = [];
        Dictionary<EvseId, List<TimeWindow>> busy = [];
        AdHocPayment? adHoc = AdHocLimits is null ? null : new(State, Now, Self, AdHocLimits);
        Estimates prices = new(State, Retail);
        return new PlannerView(
            evse => busy.GetValueOrDefault(evse)
                ?? (busy[evse] = [.. Busy(evse, closed), .. prices.ListUnpriced(evse, Now)]),
            Price)
        {
            Outlook = OutlookOf,
            IsLocked = IsLocked,
            IsReservable = IsReservable,
            PriceAtPlug = (evse, plug, energyWh, charging) =>
                PlannedPlug.Of(State, evse, plug).Tariff is var tariff
                && (IsReservable(evse) || adHoc?.Covers(evse, tariff, charging, energyWh) != false)
                    ? prices.At(evse, charging, energyWh, tariff)
                    : null,
            PriceFloorPerKwh = evse => PriceFloorPerKwh(evse, prices),
        };
    }

    /// <summary>Returns whether an EVSE rejects other drivers during a reservation.</summary>
    public bool IsLocked(EvseId evse) =>
        State.Evses[evse].Published.Guarantee == ReservationGuarantee.Locked;

    /// <summary>What the published price lists charge in, the most common first.</summary>
    public IReadOnlyList<Currency> Currencies() =>
    [
        .. State.TariffHashes.Values
            .Select(hash => State.Tariffs.TryGetValue(hash, out Tariff? tariff)
                ? tariff.Currency
                : State.OcpiTariffs[hash].Currency)
            .CountBy(each => each)
            .OrderByDescending(each => each.Value)
            .ThenBy(each => each.Key.ToString(), StringComparer.Ordinal)
            .Select(each => each.Key),
    ];

    /// <summary>Returns whether an EVSE's prices, status and free times are unchanged.</summary>
    public bool IsSameAt(EvseId evse, PlanWorld before) =>
        ReferenceEquals(State.Evses.GetValueOrDefault(evse), before.State.Evses[evse])
        && ReferenceEquals(State.TariffHashes, before.State.TariffHashes)
        && OutlookOf(evse) == before.OutlookOf(evse)
        && Busy(evse, []).SequenceEqual(before.Busy(evse, []));

    private static bool IsOccupied(EvseStatus status) =>
        status is EvseStatus.Charging or EvseStatus.Blocked;

    private bool IsReservable(EvseId evse) => State.Evses[evse].IsOffered(Now);

    private List<TimeWindow> Busy(
        EvseId evse, Dictionary<LocationId, ImmutableArray<TimeWindow>> closed)
    {
        LocationId site = State.Evses[evse].Published.Location;
        if (!closed.TryGetValue(site, out ImmutableArray<TimeWindow> shut))
        {
            shut = ClosedAt(State.Locations[site]);
            closed.Add(site, shut);
        }

        List<TimeWindow> busy = [.. shut];
        if (HidesReservations)
        {
            return Told?.Of(evse).Taken.Any(each => each.Contains(Now)) == true
                ? [.. busy, new TimeWindow(Now, Now.Plus(TripPlanLimits.OccupiedAssumed))]
                : busy;
        }

        if (State.Calendar.TryGetValue(evse, out ImmutableArray<Booking> booked))
        {
            // A car without a reservation must make way when the next one's lead time begins.
            long leadMs = IsReservable(evse) ? 0 : State.Rules.LeadMs;
            busy.AddRange(booked.Select(booking => booking.Window with
            {
                From = AdHocPolicy.LeaveBy(booking.Window, leadMs, own: null),
            }));
        }

        if (evse.Company != Self && Told is { } told)
        {
            busy.AddRange(told.Of(evse).Taken);
        }

        busy.AddRange(Removed.Where(each => each.Evse == evse).Select(each => each.Window));
        if (Shown.TryGetValue(evse, out EvseStatus status) && IsOccupied(status))
        {
            busy.Add(new TimeWindow(Now, Now.Plus(TripPlanLimits.OccupiedAssumed)));
        }

        return busy;
    }

    /// <summary>The ledger refuses windows at a closed site.</summary>
    private ImmutableArray<TimeWindow> ClosedAt(PutLocation site) => site.Hours is { } hours
        ? [.. ClosedTimes.Of(
            hours,
            site.TimeZone,
            State.Edition,
            new TimeWindow(Now, Now.Plus(TimeSpan.FromMilliseconds(State.Rules.HorizonMs, 0))))]
        : [];

    private Outlook OutlookOf(EvseId evse)
    {
        if (!State.IsInService(evse, Now) || !State.Members.ContainsKey(evse.Company)
            || Away.Contains(evse.Company))
        {
            return Outlook.Unusable;
        }

        return evse.Company != Self
            ? OutlookOf(Told?.Of(evse).Condition ?? EvseCondition.Working, evse.Company)
            : Shown.GetValueOrDefault(evse) switch
            {
                EvseStatus.Inoperative or EvseStatus.OUTOFORDER => Outlook.Unusable,
                EvseStatus.Unknown => Outlook.Unknown,
                _ => Outlook.Good,
            };
    }

    private Outlook OutlookOf(EvseCondition condition, CompanyId owner) => condition switch
    {
        EvseCondition.Unusable => Outlook.Unusable,
        EvseCondition.Working when !Silent.Contains(owner) => Outlook.Good,
        _ => Outlook.Unknown,
    };

    private Money Price(EvseId evse, long energyWh, TimeWindow charging) =>
        TariffBook.Estimate(State, evse, charging, energyWh);

    /// <summary>Of a simple tariff its energy price; others have too many ways to be cheap, and so
    /// have plugs with prices of their own.</summary>
    private decimal PriceFloorPerKwh(EvseId evse, Estimates prices)
    {
        PutEvse published = State.Evses[evse].Published;
        if (!State.Tariffs.TryGetValue(State.TariffHashes[published.Tariff], out Tariff? tariff)
            || published.Connectors.Any(each => each.Tariff is not null))
        {
            return 0;
        }

        decimal micros = tariff.Elements.SelectMany(element => element.Components)
            .Where(component => component.Type == TariffDimension.Energy)
            .Sum(component => (decimal)component.PriceMicros);
        if (prices.RetailAt(evse) is { } retail)
        {
            micros = retail.Fees.PerKwh + retail.Show().Elements.SelectMany(each => each.Components)
                .Where(each => each.Type == PriceDimension.Energy).Sum(each => each.PriceMicros);
        }

        decimal minorPerUnit = tariff.Currency.Exponent switch { 0 => 1, 2 => 100, _ => 1_000 };
        return tariff.Elements.Length == 1 ? micros * minorPerUnit / 1_000_000 : 0;
    }
}
