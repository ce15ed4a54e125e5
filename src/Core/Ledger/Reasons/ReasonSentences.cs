using System.Collections.Frozen;

namespace Tomada.Ledger;

/// <summary>
/// Reasons as people read them. Nothing here is ever hashed, but the English texts stand in exports
/// too, whose rows verifiers of every release compare byte by byte: they stay as they are, and a
/// better sentence for a page goes beside them.
/// </summary>
public static class ReasonSentences
{
    /// <summary>
    /// Reasons of edition 2, except those about money: <see cref="ClearingReasons"/>.
    /// </summary>
    private static readonly FrozenDictionary<ReasonCode, ReasonForm> s_later =
        new Dictionary<ReasonCode, ReasonForm>
        {
            [ReasonCode.EditionSkipped] = new(
                OutcomeCode.OutOfRules, "edition: {asked} does not follow {edition}"),
            [ReasonCode.EvseWithdrawn] = new(OutcomeCode.WrongState, "evse: {evse} is withdrawn"),
            [ReasonCode.HoursReversed] = new(
                OutcomeCode.OutOfRules,
                "hours: minute {from} to {until} of {day} ends before it begins; "
                    + "over midnight it takes two days"),
            [ReasonCode.TariffInUse] = new(
                OutcomeCode.WrongState, "tariff: {tariff} is the price at {count} EVSEs"),
            [ReasonCode.SiteInUse] = new(
                OutcomeCode.WrongState,
                "location: {site} has {count} EVSEs; it leaves with the last of them"),
            [ReasonCode.ConnectorUnknown] = new(
                OutcomeCode.NotFound, "leg {leg}: {evse} has no connector {connector}"),
            [ReasonCode.SiteClosed] = new(
                OutcomeCode.NotAvailable, "leg {leg}: {site} is closed at {at}"),
            [ReasonCode.ChoicesDiffer] = new(
                OutcomeCode.OutOfRules, "wait: a choice has {legs} legs, the trip {most}"),
            [ReasonCode.WaitingExceeded] = new(
                OutcomeCode.LimitExceeded, "wait: {company} has {count} trips waiting for {evse}"),
            [ReasonCode.CannotSnooze] = new(
                OutcomeCode.WrongState,
                "trip: it is {state}; only a trip that waits may snooze, and only before {until}"),
            [ReasonCode.NotUsedByRules] = new(
                OutcomeCode.OutOfRules, "reason: only the rules say that nobody came"),
            [ReasonCode.EmergenciesExceeded] = new(
                OutcomeCode.LimitExceeded,
                "priority: {company} has claimed all its emergencies of today"),
            [ReasonCode.LegNamedTwice] = new(OutcomeCode.OutOfRules, "legs: {leg} is named twice"),
            [ReasonCode.ReplacementAcceptedAlone] = new(
                OutcomeCode.OutOfRules,
                "legs: the trip of {leg} replaces another; accept it by AnswerLeg"),
            [ReasonCode.LegNotExtendable] = new(
                OutcomeCode.WrongState,
                "leg {leg}: it is {state}; more can be had of one that is confirmed or charging"),
            [ReasonCode.ExtendedTooLate] = new(
                OutcomeCode.WrongState, "leg {leg}: its window ended at {until}"),
            [ReasonCode.NothingMore] = new(
                OutcomeCode.OutOfRules,
                "leg {leg}: it has as much already; time, energy and price cap only grow"),
        }.ToFrozenDictionary();

    public static string English(Reason reason) => reason.Fill(FormOf(reason.Code).Text);

    public static string Portuguese(Reason reason) =>
        reason.Fill(ReasonMessages.Texts[reason.Code].Portuguese);

    /// <summary>
    /// The reason of any refusal: of edition 1, whose blocks have a text alone, found again by that
    /// text. Null for what was applied, or when the text is no rule's.
    /// </summary>
    public static Reason? Of(Outcome outcome) =>
        outcome.Reason
        ?? (outcome.Text is { } text ? FirstEditionReader.Read(outcome.Code, text) : null);

    internal static ReasonForm FormOf(ReasonCode code) =>
        s_later.GetValueOrDefault(code)
        ?? ReasonMessages.Texts.GetValueOrDefault(code)?.Form
        ?? ClearingReasons.Forms.GetValueOrDefault(code)
        ?? FirstEdition.Forms[code];
}
