namespace Tomada.Ledger;

/// <summary>
/// The part of <see cref="ReasonMessages"/> about trips and charging sessions.
/// </summary>
internal static class TripMessages
{
    private static readonly (ReasonCode, string)[] s_trips =
    [
        (ReasonCode.DecisionTooLong,
            "The trip gives the operators {asked} ms to respond, and the limit is {most} ms. "
            + "Lower decideWithinMs."),
        (ReasonCode.ReplacedUnknown,
            "The trip or leg to replace is not on the ledger. Check its ID, or reserve a new "
            + "trip."),
        (ReasonCode.ReplacedOfOther, "Only {home}, which reserved the trip, can replace it."),
        (ReasonCode.ReplacedNotConfirmed,
            "Only a confirmed trip can be replaced, and this one is {state}. Reserve a new trip "
            + "instead."),
        (ReasonCode.WindowOffGrid,
            "Leg {leg}: the window {window} must start and end on a multiple of {minutes} "
            + "minutes. Round both times."),
        (ReasonCode.WindowBegan,
            "Leg {leg}: the window {window} must start after {now}. Plan the trip again."),
        (ReasonCode.WindowTooFar,
            "Leg {leg}: the window {window} ends more than {days} days from now. Reserve closer "
            + "to the date."),
        (ReasonCode.LegsOverlap,
            "Leg {leg}: the window {window} starts before leg {before} ends. Put the legs in "
            + "order, without overlap."),
        (ReasonCode.EvseUnknown,
            "Leg {leg}: the EVSE {evse} is not on the ledger. Check the ID, or choose another "
            + "EVSE."),
        (ReasonCode.OwnerLeft,
            "Leg {leg}: the operator {owner} is no longer a member of the network. Choose "
            + "another operator's EVSE."),
        (ReasonCode.EvseNotOffered,
            "Leg {leg}: the EVSE {evse} is not available for reservation. Its last published "
            + "status is valid until {until}. Choose another EVSE."),
        (ReasonCode.TariffChanged,
            "Leg {leg}: the tariff of {evse} has changed to {tariff}. Plan the trip again to "
            + "get the current price."),
        (ReasonCode.PriceCapWrong,
            "Leg {leg}: the price cap {cap} is in the wrong currency or is negative. Set a cap "
            + "in {currency}, the currency of the EVSE's tariff."),
        (ReasonCode.WindowTaken,
            "Leg {leg}: the EVSE {evse} is already reserved for all or part of {window}. Choose "
            + "another time or EVSE."),
        (ReasonCode.CreditExceeded,
            "{company} owes {owed}, including reservations. Another {asked} would exceed the "
            + "network's credit limit of {limit}. The company must settle its debts first."),
        (ReasonCode.LegUnknown,
            "The leg is not on the ledger. Check the trip ID and the leg number."),
        (ReasonCode.LegOfOther,
            "Leg {leg}: only {owner}, which operates the EVSE, can take this step."),
        (ReasonCode.LegDecided,
            "Leg {leg} is not waiting for a response: the trip is {trip} and the leg is "
            + "{state}. No action is needed."),
        (ReasonCode.AnsweredTooLate,
            "Leg {leg}: the response came after the trip expired at {at}. The driver must "
            + "reserve again."),
        (ReasonCode.TripUnknown,
            "The trip or leg is not on the ledger. Check the trip ID and the leg number."),
        (ReasonCode.TripOfOther, "Only {home}, which reserved the trip, can change or cancel it."),
        (ReasonCode.CanceledAsWhole,
            "A single leg cannot be canceled before the trip is confirmed. Cancel the whole "
            + "trip instead."),
        (ReasonCode.CanceledTooLate, "The trip expired at {at}, so there is nothing to cancel."),
        (ReasonCode.LegNotCancelable,
            "Leg {leg} is {state} and cannot be canceled or replaced now. That is possible only "
            + "for a confirmed leg before its lead time starts."),
        (ReasonCode.TripNotCancelable,
            "The trip is {state} and has no leg that can be canceled now. That is possible only "
            + "for a confirmed leg before its lead time starts."),
        (ReasonCode.BrokenElsewhere,
            "Leg {leg} is reserved at {evse}. Report the failure for that EVSE."),
        (ReasonCode.BrokenAfterGrace,
            "Leg {leg}: the grace period after its window has ended, so a failure can no longer "
            + "be reported."),
        (ReasonCode.BrokenWhileHeld,
            "Leg {leg} is not confirmed yet, so a failure cannot be reported. Reject the leg "
            + "with AnswerLeg instead."),
        (ReasonCode.BrokenWhileAccepted,
            "Leg {leg} is not confirmed yet, because other operators have not responded. Report "
            + "the failure after the trip is confirmed."),
        (ReasonCode.BrokenWhileCharging,
            "Leg {leg} has a running session. To report the failure, end the session with the "
            + "reason FAULT."),
        (ReasonCode.BrokenAfterEnd,
            "Leg {leg} has already ended ({state}), so a failure can no longer be reported."),
        (ReasonCode.BrokenBeforeTrip,
            "The failure is dated {at}, before the trip was proposed at {proposed}. Check the "
            + "charging station's clock."),
        (ReasonCode.SignedUnreachable,
            "The report marks the charging station as unreachable, but the station signed it. "
            + "Remove the signature or use another reason."),
        (ReasonCode.ConnectorUnknown,
            "Leg {leg}: the EVSE {evse} has no connector {connector}. Choose one of its "
            + "published connectors."),
        (ReasonCode.SiteClosed,
            "Leg {leg}: the location {site} is closed at {at}. Choose another time or location."),
        (ReasonCode.ChoicesDiffer,
            "Each alternative must have as many legs as the trip ({most}), but one has {legs}. "
            + "Correct or remove it."),
        (ReasonCode.WaitingExceeded,
            "{company} already has {count} trips on the waiting list for {evse}, which is the "
            + "limit. Cancel one, or choose another EVSE."),
        (ReasonCode.CannotSnooze,
            "The trip is {state} and cannot be snoozed. Only a waiting trip can be snoozed, to "
            + "a time before {until}."),
        (ReasonCode.NotUsedByRules,
            "This no-show cannot be reported. The ledger records it automatically after the "
            + "reservation has expired."),
        (ReasonCode.EmergenciesExceeded,
            "{company} has used all of today's emergency reservations. Reserve with normal "
            + "priority."),
        (ReasonCode.LegNotExtendable,
            "Leg {leg} cannot be extended ({state}). Only a confirmed or charging leg can be. "
            + "Make a new reservation instead."),
        (ReasonCode.ExtendedTooLate,
            "Leg {leg} cannot be extended, because its window ended at {until}. Make a new "
            + "reservation instead."),
        (ReasonCode.NothingMore,
            "Leg {leg}: an extension must raise the end time, the energy or the price cap, and "
            + "must lower none of them."),
        (ReasonCode.LegNamedTwice, "The leg {leg} is listed twice. List each leg once."),
        (ReasonCode.ReplacementAcceptedAlone,
            "The leg {leg} belongs to a trip that replaces another, so it cannot be accepted in "
            + "a batch. Accept it with AnswerLeg."),
        (ReasonCode.PriceCapTooLow,
            "Leg {leg}: the price cap {cap} is too low, because the reserved energy and time "
            + "can cost {price}. Raise the cap or reserve less."),
        (ReasonCode.WindowTooLong,
            "Leg {leg}: the window {window} is longer than {hours} hours. Choose a shorter "
            + "window."),
        (ReasonCode.NoShowTooEarly,
            "Leg {leg}: the driver can still arrive until {until}. Try again after that time."),
        (ReasonCode.TripTooComplex,
            "The trip takes too much work to check. Send fewer legs or alternatives."),
    ];

    private static readonly (ReasonCode, string)[] s_charging =
    [
        (ReasonCode.TimeAhead,
            "The time {at} is ahead of the ledger's time, {now}. Check the charging station's "
            + "clock."),
        (ReasonCode.NotByStation,
            "The signature does not match the station key published for {evse}. Check the "
            + "stationKey of the EVSE."),
        (ReasonCode.SessionWithoutLeg,
            "The session's reservation is not on the ledger. Check the session ID, or reserve "
            + "first."),
        (ReasonCode.SessionAtOther,
            "Only {owner}, which operates the reserved EVSE, can start this session."),
        (ReasonCode.SessionElsewhere,
            "The reservation is for {evse}. Start the session at that EVSE."),
        (ReasonCode.SessionOfLegNotConfirmed,
            "A session needs a confirmed leg, and this one is {state}. Make a new reservation."),
        (ReasonCode.SessionAfterGrace,
            "The session reached the ledger after the grace period of its reservation, so it "
            + "cannot be billed. Check the charging station's connection."),
        (ReasonCode.AttemptWrong,
            "The session is numbered as attempt {asked}, but the next attempt is {next}. Send "
            + "it with that number."),
        (ReasonCode.SecretWrong,
            "The secret does not match the reservation. Use the secret that was issued for this "
            + "leg."),
        (ReasonCode.StartOutsideWindow,
            "The session starts at {at}, outside the reservation window {window}. Start within "
            + "the window, or check the charging station's clock."),
        (ReasonCode.PlugInUse,
            "The EVSE still has a running session, for leg {leg} of trip {trip}. End that "
            + "session first."),
        (ReasonCode.PlugWasInUse,
            "The session starts before the EVSE's previous session ended at {at}. Check the "
            + "charging station's clock."),
        (ReasonCode.SessionOfOther,
            "Only {owner}, which operates the EVSE, can report on this session."),
        (ReasonCode.SessionEnded,
            "The session has already ended and accepts no more readings. No action is needed."),
        (ReasonCode.SequenceGap,
            "Reading {asked} does not follow reading {last}. Send each reading once, in order."),
        (ReasonCode.MeterFell,
            "The meter value {meterWh} Wh is lower than the previous one, {last} Wh. Check the "
            + "meter."),
        (ReasonCode.TooMuchEnergy,
            "The session has {energyWh} Wh, and the limit is {most} Wh. Check the meter and its "
            + "unit."),
        (ReasonCode.SessionUnknown,
            "The session is not on the ledger. Check its ID, and send its start first."),
        (ReasonCode.NotLater,
            "The time {at} must be later than the previous reading at {last}. Check the "
            + "charging station's clock."),
    ];

    public static IEnumerable<(ReasonCode Code, string Text)> All =>
        [.. s_trips, .. s_charging];
}
