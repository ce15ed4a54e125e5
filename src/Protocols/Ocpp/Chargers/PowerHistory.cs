using System.Collections.Immutable;
using Tomada.DeviceApi;

namespace Tomada.Ocpp;

/// <summary>Whether a car can charge. If sources differ, the highest value counts.</summary>
internal enum PowerOffer
{
    /// <summary>Power is on offer, and the car is not known to decline it.</summary>
    Offered = 0,

    /// <summary>If the meter does not move, the cause is unknown.</summary>
    Unsure = 1,

    /// <summary>The car takes no power, or its charging is over.</summary>
    Declined = 2,

    /// <summary>No power is on offer, or the car may be gone.</summary>
    Withheld = 3,
}

/// <summary>Where a <see cref="PowerOffer"/> is known from.</summary>
internal enum OfferSource
{
    ChargingState = 0,
    Connector = 1,
    Station = 2,
    PowerLimit = 3,
    Staff = 4,
    Clock = 5,
}

/// <summary>What one source shows from a time on, by the gateway's clock.</summary>
internal sealed record OfferChange(DateTimeOffset At, OfferSource Source, PowerOffer Offer);

/// <summary>
/// Divides the time between two readings into charging, parking and unbilled time. It is immutable
/// and does no IO.
/// </summary>
/// <param name="Changes">In order of time, from the newest reading on.</param>
internal sealed record PowerHistory(ImmutableArray<OfferChange> Changes)
{
    public static PowerHistory Empty { get; } = new([]);

    /// <summary>Returns what a status shows. OCPP 2.0.1 reports the charging state elsewhere.
    /// </summary>
    public static PowerOffer Of(ConnectorState? status) => status switch
    {
        ConnectorState.SuspendedEV or ConnectorState.Finishing => PowerOffer.Declined,
        ConnectorState.SuspendedEVSE or ConnectorState.Faulted or ConnectorState.Available =>
            PowerOffer.Withheld,

        // A station that is switched off can show this while it still finishes a transaction.
        ConnectorState.Unavailable => PowerOffer.Unsure,
        _ => PowerOffer.Offered,
    };

    /// <summary>Returns what a chargingState of OCPP 2.0.1 shows.</summary>
    public static PowerOffer Of(string chargingState) => chargingState switch
    {
        "Charging" => PowerOffer.Offered,
        "SuspendedEV" => PowerOffer.Declined,
        "SuspendedEVSE" or "Idle" => PowerOffer.Withheld,
        _ => PowerOffer.Unsure,
    };

    public PowerOffer OfferAt(DateTimeOffset at, OfferSource source) =>
        Changes.LastOrDefault(each => each.Source == source && each.At <= at)?.Offer ?? default;

    /// <summary>Returns the offer between two times, or null if it changes.</summary>
    public PowerOffer? OfferDuring(DateTimeOffset from, DateTimeOffset to) =>
        ListParts(from, to, PowerOffer.Offered) is [var only] ? only.Offer : null;

    /// <summary>Adds a change. At the limit, only one that stops the billing is added.</summary>
    public PowerHistory With(DateTimeOffset at, OfferSource source, PowerOffer offer) =>
        OfferAt(at, source) == offer
        || (Changes.Length >= OcppLimits.OfferChangesMax && offer != PowerOffer.Withheld)
            ? this
            : new(Changes.Insert(Changes.Count(each => each.At <= at), new(at, source, offer)));

    public PowerHistory Shifted(TimeSpan by) =>
        new([.. Changes.Select(each => each with { At = each.At + by })]);

    public PowerHistory WithoutStatusesAt(IReadOnlySet<DateTimeOffset> times) =>
        new(Changes.RemoveAll(each => times.Contains(each.At)
            && each.Source is OfferSource.Connector or OfferSource.Station));

    /// <summary>Drops the changes that no longer apply at a time.</summary>
    public PowerHistory From(DateTimeOffset at) => new([.. Changes.Where((each, i) =>
        !Changes.Skip(i + 1).Any(next => next.Source == each.Source && next.At <= at))]);

    /// <summary>
    /// Returns a reading for each change between two readings, and then the second one. The ledger
    /// never prices time with energy as parking, so the little that a parked car draws is left to a
    /// later reading, together with a moment for it.
    /// </summary>
    /// <param name="from">The previous reading.</param>
    /// <param name="to">The new reading.</param>
    /// <param name="least">What applies to all of this time, whatever was reported.</param>
    /// <param name="powerMaxW">The most that the EVSE can deliver.</param>
    /// <param name="hasState">See <see cref="OcppTransaction.HasState"/>.</param>
    /// <param name="declinedAt">The time of the first SuspendedEV that arrived after an outage.
    /// </param>
    /// <param name="stepWh">The rise of the meter with this reading alone.</param>
    public ImmutableArray<LateReading> Split(
        LateReading from, LateReading to, PowerOffer least, long powerMaxW, bool hasState,
        DateTimeOffset? declinedAt = null, long stepWh = 0)
    {
        List<(DateTimeOffset From, PowerOffer Offer)> parts = ListParts(from.At, to.At, least);
        if (parts is [(_, PowerOffer.Declined)] && least == PowerOffer.Offered
            && to.FlowedWh - from.FlowedWh is > 0 and < OcppLimits.ParkedDrawWh
            && (stepWh - 1) * TimeSpan.TicksPerHour / OcppLimits.ParkedDrawW
                < (to.At - from.At).Ticks
            && to.At - from.At > 2 * MeterLimits.SameMoment)
        {
            return [new(to.At - MeterLimits.SameMoment, from.FlowedWh, TimeUse.Parking)];
        }

        DateTimeOffset[] ends = [.. parts.Skip(1).Select(each => each.From), to.At];
        long[] ticks = [.. parts.Select((part, i) =>
            part.Offer <= PowerOffer.Unsure ? (ends[i] - part.From).Ticks : 0)];
        bool isWithheld = parts.Exists(each => each.Offer == PowerOffer.Withheld);
        List<LateReading> readings = [];
        for (int i = 0; i < parts.Count; i++)
        {
            // The energy flowed while the car could charge, or else before that ended.
            long wh = ticks.Sum() == 0 ? to.FlowedWh : from.FlowedWh + (long)(
                (Int128)(to.FlowedWh - from.FlowedWh) * ticks.Take(i + 1).Sum() / ticks.Sum());
            LateReading before = i == 0 ? from : readings[^1];
            bool mayPark = !hasState && !isWithheld && ends[i] - before.At > MeterLimits.SameMoment;

            // A state from before an outage may have ended at any time during it.
            bool isOutdated = (parts[i].Offer, least) is (PowerOffer.Declined, PowerOffer.Unsure)
                && !(parts[i].From >= declinedAt);
            PowerOffer offer = isOutdated ? PowerOffer.Unsure : parts[i].Offer;
            LateReading next = new(ends[i], wh, UseOf(offer, wh > before.FlowedWh, mayPark));
            readings.AddRange(
                offer == PowerOffer.Unsure ? Certain(before, next, powerMaxW) : [next]);
        }

        return [.. readings];
    }

    private List<(DateTimeOffset From, PowerOffer Offer)> ListParts(
        DateTimeOffset from, DateTimeOffset to, PowerOffer least)
    {
        // A status and the reading for the same event arrive a moment apart.
        List<(DateTimeOffset From, PowerOffer Offer)> parts = [];
        foreach (DateTimeOffset at in Changes.Select(each => each.At)
            .Where(at => at > from && at < to - MeterLimits.SameMoment).Prepend(from))
        {
            PowerOffer offer = Enum.GetValues<OfferSource>()
                .Select(source => OfferAt(at, source)).Append(least).Max();
            if (parts.Count == 0 || parts[^1].Offer != offer)
            {
                parts.Add((at, offer));
            }
        }

        return parts;
    }

    /// <summary>Of a long time without news, only what its energy needs is certain.</summary>
    private static LateReading[] Certain(LateReading from, LateReading to, long powerMaxW)
    {
        TimeSpan length = to.At - from.At;
        long wh = to.FlowedWh - from.FlowedWh;
        TimeSpan needed = TimeSpan.FromHours((double)wh / Math.Max(1, powerMaxW));
        return wh <= 0 || length - needed <= MeterLimits.UnmeteredMax
            ? [to]
            : [
                new(from.At + needed, from.FlowedWh + Math.Max(1, (long)(wh * (needed / length)))),
                to with { Time = TimeUse.Unbilled },
            ];
    }

    /// <summary>Returns null where the energy decides between charging and parking.</summary>
    private static TimeUse? UseOf(PowerOffer offer, bool hasFlowed, bool mayPark) =>
        offer switch
        {
            PowerOffer.Withheld => TimeUse.Unbilled,
            _ when hasFlowed => null,
            PowerOffer.Declined => TimeUse.Parking,
            PowerOffer.Offered when mayPark => null,
            _ => TimeUse.Unbilled,
        };
}
