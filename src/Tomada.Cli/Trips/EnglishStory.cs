using Tomada.Demo.Cars;
using Tomada.Ledger;

namespace Tomada.Cli.Trips;

/// <summary>English.</summary>
internal sealed class EnglishStory : IStoryWords
{
    public string Day => "d MMM yyyy";

    public string WaitedInVain => "It did not become free in time, so nothing was reserved.";

    public string OtherChoice =>
        "The first choice was taken, so another one of the driver's holds.";

    public string Longer(string firstUntil) => $"made longer; first until {firstUntil}";

    public string Expired =>
        "Not every owner of a station answered in time, so nothing was reserved.";

    public string TakenBack => "It was taken back before it was promised, at no cost.";

    public string EarlierStands => "The earlier trip that it was to replace is as it was.";

    public string TookItsPlace => "A later trip took its place.";

    public string UnknownPenalty =>
        "What is owed for a stop that its owner could not keep is not known to this node, and is "
        + "missing here.";

    public string ZoneOfAll(string zone) => $"All times are those of {zone}.";

    public string Asked(TripFacts trip, string at) =>
        $"On {at} the driver asked {trip.Company} for {Stops(trip)}"
        + (trip.IsInstead ? " in place of an earlier trip." : ".");

    public string Waited(string? servedAt) => "Somebody else had that time, so the trip waited."
        + (servedAt is null ? "" : $" It became free on {servedAt}.");

    public string StillWaits(string until) => $"It waits until {until} at the latest.";

    public string Promised(TripFacts trip, string at) =>
        $"{(trip.Stops.Length == 1 ? "It" : "Every stop")} was promised on {at}.";

    public string BeingAsked(string until) =>
        $"The owners of the stations are being asked, until {until} at the latest.";

    public string Refused(RefusalFacts refusal) =>
        $"Nothing was reserved, because {Why(refusal)}"
        + (refusal.Stop is { } stop ? $" (stop {stop})." : ".");

    public string Fate(StopFacts stop, string? charged) => stop switch
    {
        { State: LegState.Charging, Charge: { } charge } =>
            $"the car charges since {charged}, {CarText.Energy(charge.EnergyWh)} so far.",
        { Charge: { Price: { } price } charge } =>
            $"the car charged {CarText.Energy(charge.EnergyWh)} ({charged}) for {price}.",
        { State: LegState.Broken, Break: null } => $"{stop.Owner} could not keep it.",
        { Break: { } broken } => $"{stop.Owner} could not keep it, because {Why(broken.Reason)}, "
            + (broken.Penalty.Amount == 0 ? "and owes nothing for it."
                : $"and owes {broken.Penalty} for it."),
        { Missed: { } fee } => $"nobody came, which costs {fee.Penalty} by the price list.",
        { State: LegState.Unused } => "nobody came, at no cost.",
        { State: LegState.Canceled } => "taken back in time, at no cost.",
        { State: LegState.Replaced } => "a later trip took its place, at no cost.",
        _ => $"promised, for at most {stop.PriceCap}.",
    };

    public string Nothing(bool isOver) =>
        isOver ? "Nobody owes anything." : "Nobody owes anything so far.";

    public string Sum(string company, TripSum sum, bool isOver)
    {
        string when = isOver ? "In all" : "So far";
        string own = sum.OwnStops.Amount == 0
            ? "" : $" ({sum.OwnStops} of it to itself, at its own stations)";
        return sum switch
        {
            { Penalties.Amount: 0 } => $"{when} {company} pays {sum.Stops} for the stops{own}.",
            { Stops.Amount: 0 } => $"{when} {company} gets {sum.Penalties} in penalties.",
            _ => $"{when} {company} pays {sum.Stops} for the stops{own} and gets "
                + $"{sum.Penalties} in penalties: " + (sum.Left.Amount < 0
                    ? $"{-sum.Left} more than it pays."
                    : $"{sum.Left} are left to pay."),
        };
    }

    public string Settled(PeriodFacts[] periods, bool isOpen)
    {
        string numbers = string.Join(" and ", periods.Select(each => each.Number));
        string named = periods.Length == 1 ? $"period {numbers}" : $"periods {numbers}";
        return periods.Length == 0
            ? "This is still open: the next settlement period has it."
            : isOpen
            ? $"A part is in settlement {named}, the rest is still open."
            : periods.All(each => each.IsPaid)
            ? $"This is settled and paid, in {named}."
            : $"This is settled in {named}, whose payments have not all come yet.";
    }

    private static string Stops(TripFacts trip) =>
        trip.Stops.Length == 1 ? "one stop" : $"{trip.Stops.Length} stops";

    private static string Why(BreakReason reason) => reason switch
    {
        BreakReason.Occupied => "another car stood there",
        BreakReason.Faulted => "the station had a fault",
        BreakReason.Inoperative => "the station was switched off",
        _ => "the station could not be reached",
    };

    private static string Why(RefusalFacts refusal) => refusal switch
    {
        { ByOwner: RefusalReason.Occupied } => "another car stands there",
        { ByOwner: RefusalReason.Faulted } => "the station has a fault",
        { ByOwner: RefusalReason.Inoperative } => "the station is switched off",
        { ByOwner: RefusalReason.StationUnreachable } => "the station cannot be reached",
        { ByOwner: not null } => "the station refused",
        { ByRules: ReasonCode.WindowTaken } => "somebody else has that time",
        { ByRules: ReasonCode.EvseNotOffered or ReasonCode.EvseUnknown or ReasonCode.OwnerLeft } =>
            "the station is not offered",
        { ByRules: ReasonCode.SiteClosed } => "the place is closed then",
        { ByRules: ReasonCode.TariffChanged } => "its price had changed since the plan",
        { ByRules: ReasonCode.WindowBegan } => "that time had begun",
        { ByRules: ReasonCode.WindowTooFar } => "nobody reserves so far ahead",
        { ByRules: ReasonCode.CreditExceeded } => "the driver's company owes too much already",
        _ => $"the rules say no: {refusal.Text}",
    };
}
