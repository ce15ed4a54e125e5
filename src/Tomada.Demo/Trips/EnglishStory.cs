using Tomada.Demo.Cars;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Demo.Trips;

/// <summary>The story in English.</summary>
internal sealed class EnglishStory : IStoryLanguage
{
    public string Day => "d MMM yyyy";

    public string WaitExpired => "It did not become free in time, so nothing was reserved.";

    public string OtherChoice =>
        "The first choice was taken, so the driver got one of their alternatives.";

    public string Extended(string firstUntil) => $"extended; originally until {firstUntil}";

    public string Expired =>
        "An operator did not respond in time, so nothing was reserved.";

    public string Canceled => "It was canceled before it was confirmed, at no cost.";

    public string EarlierUnchanged => "The trip that it would have replaced is unchanged.";

    public string Replaced => "A later trip replaced it.";

    public string UnknownPenalty =>
        "This node does not have the penalty for a stop that was not honored, so the total "
        + "omits it.";

    public string ZoneOfAll(string zone) => $"All times are local to {zone}.";

    public string Asked(TripFacts trip, string at) =>
        $"On {at} the driver asked {trip.Company} for {Stops(trip)}"
        + (trip.IsInstead ? " to replace an earlier trip." : ".");

    public string Waited(string? servedAt) =>
        "That time was taken, so the trip joined the waiting list."
        + (servedAt is null ? "" : $" It became free on {servedAt}.");

    public string StillWaits(string until) => $"It waits until {until} at the latest.";

    public string Confirmed(TripFacts trip, string at) =>
        $"{(trip.Stops.Length == 1 ? "It" : "Every stop")} was confirmed on {at}.";

    public string AwaitsOperators(string until) =>
        $"The operators have until {until} to respond.";

    public string Refused(RefusalFacts refusal) =>
        $"Nothing was reserved, because {Why(refusal)}"
        + (refusal.Stop is { } stop ? $" (stop {stop})." : ".");

    public string Outcome(StopFacts stop, string? charged) => stop switch
    {
        { State: LegState.Charging, Charge: { } charge } =>
            $"the car has been charging since {charged}, {CarText.Energy(charge.EnergyWh)} so far.",
        { Charge: { Price: { } price } charge } =>
            $"the car charged {CarText.Energy(charge.EnergyWh)} ({charged}) for {price}.",
        { State: LegState.Broken, Break: null } => $"{stop.Owner} could not honor it.",
        { Break: { } broken } => $"{stop.Owner} could not honor it because {Why(broken.Reason)}, "
            + (broken.Penalty.Amount == 0 ? "and owes no penalty."
                : $"and owes {broken.Penalty} as a penalty."),
        { Missed.Penalty.Amount: 0, Credit: not null } => "it was not used, at no cost.",
        { Missed: { } fee } => $"the driver did not show up, which costs {fee.Penalty}.",
        { State: LegState.Unused } => "the driver did not show up, at no cost.",
        { State: LegState.Canceled } => "canceled in time, at no cost.",
        { State: LegState.Replaced } => "replaced by a later trip, at no cost.",
        _ => $"confirmed, for at most {stop.PriceCap}.",
    };

    public string Credited(Money credit) => $"That is after a credit of {credit}.";

    public string Nothing(bool isOver) =>
        isOver ? "Nobody owes anything." : "Nobody owes anything so far.";

    public string Sum(string company, TripSum sum, bool isOver)
    {
        string when = isOver ? "In total," : "So far,";
        string own = sum.OwnStops.Amount == 0
            ? "" : $" ({sum.OwnStops} of it to itself, at its own stations)";
        return sum switch
        {
            { Penalties.Amount: 0 } => $"{when} {company} pays {sum.Stops} for the stops{own}.",
            { Stops.Amount: 0 } => $"{when} {company} gets {sum.Penalties} in penalties.",
            _ => $"{when} {company} pays {sum.Stops} for the stops{own} and gets "
                + $"{sum.Penalties} in penalties: " + (sum.Left.Amount < 0
                    ? $"{-sum.Left} more than it pays."
                    : $"{sum.Left} remains to be paid."),
        };
    }

    public string Settled(PeriodFacts[] periods, bool isOpen)
    {
        string numbers = string.Join(" and ", periods.Select(each => each.Number));
        string named = periods.Length == 1 ? $"period {numbers}" : $"periods {numbers}";
        return periods.Length == 0
            ? "This will be settled when the current period closes."
            : isOpen
            ? $"Part of this was netted in {named}; the rest is not settled yet."
            : periods.All(each => each.IsPaid)
            ? $"This was settled and paid in {named}."
            : $"This was netted in {named}, and some payments are still outstanding.";
    }

    private static string Stops(TripFacts trip) =>
        trip.Stops.Length == 1 ? "one stop" : $"{trip.Stops.Length} stops";

    private static string Why(BreakReason reason) => reason switch
    {
        BreakReason.Occupied => "another car was blocking it",
        BreakReason.Faulted => "the station had a fault",
        BreakReason.Inoperative => "the station was switched off",
        _ => "the station could not be reached",
    };

    private static string Why(RefusalFacts refusal) => refusal switch
    {
        { ByOwner: RefusalReason.Occupied } => "another car is blocking the EVSE",
        { ByOwner: RefusalReason.Faulted } => "the station has a fault",
        { ByOwner: RefusalReason.Inoperative } => "the station is switched off",
        { ByOwner: RefusalReason.StationUnreachable } => "the station cannot be reached",
        { ByOwner: not null } => "the station rejected it",
        { ByRules: ReasonCode.WindowTaken } => "that time is already reserved",
        { ByRules: ReasonCode.EvseNotOffered or ReasonCode.EvseUnknown or ReasonCode.OwnerLeft } =>
            "the EVSE is not available",
        { ByRules: ReasonCode.SiteClosed } => "the location is closed then",
        { ByRules: ReasonCode.TariffChanged } => "the tariff changed after the trip was planned",
        { ByRules: ReasonCode.WindowBegan } => "that time had already started",
        { ByRules: ReasonCode.WindowTooFar } => "that time is too far ahead",
        { ByRules: ReasonCode.CreditExceeded } => "the driver's company is at its credit limit",
        _ => $"the ledger rejected it: {refusal.Text}",
    };
}
