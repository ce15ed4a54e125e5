using Tomada.Ledger;
using static Tomada.Testing.Driver.BackendMoves;
using static Tomada.Testing.Driver.ChargingMoves;
using static Tomada.Testing.Driver.ClearingMoves;
using static Tomada.Testing.Driver.CrowdMoves;
using static Tomada.Testing.Driver.MemberMoves;
using static Tomada.Testing.Driver.OutageMoves;
using static Tomada.Testing.Driver.StationMoves;
using static Tomada.Testing.Driver.TimeMoves;
using static Tomada.Testing.Driver.TripMoves;
using static Tomada.Testing.Driver.VoucherMoves;

namespace Tomada.Testing.Driver;

/// <summary>
/// Sequences of moves that lead to deep states. To cover a new transaction kind, write a move for
/// it, and add the move to a script and to <see cref="Disturbances"/>.
/// </summary>
internal static class Scripts
{
    public static Move[] Station { get; } = [PublishLocation, PublishTariff, PublishEvse, Offer];

    public static Func<Dice, Move[]>[] All { get; } =
    [
        Charge, Charge, Wait, Replace, Fail, Dispute, Dispute, Settle, Settle, Default,
        ChangeStation, ChangeMembers, ChangeRules, Govern, Idle, AdHoc, AdHoc, Backend, Backend,
        Interrupt, Amend, Amend,
    ];

    /// <summary>Moves that may come at any moment, in the same block as a script's move.</summary>
    public static Move[] Disturbances { get; } =
    [
        PublishLocation, PublishTariff, PublishEvse, Offer, SetAvailability, RemoveEvse,
        RemoveTariff, RemoveLocation, Propose, ProposeWaiting, ProposeReplacement, Accept, Reject,
        Cancel, Snooze, Extend, Break, FreeNoShow, Start, Meter, End, Acknowledge, Approve,
        OpenDispute, DropDispute, Credit, Uphold, JudgeDispute, Close, Pay, Confirm, Deny,
        Unreport, ConfirmEarly,
        JudgePayment, WriteOff, LimitCredit, ProposeChange, VoteOnChange, GetReady, VoteOnRules,
        Rotate, Accuse, SetPage, ToDeadline, ToLegBoundary, ReportAdHoc, ReportAgain, Revoke,
        FailAttempt, RecoverKeys, PublishSpare, Relocate, HandToBackend, Use,
        ReportUsed, RevokeUsed, Outage, Park, Lower, Correct,
    ];

    public static Move[] Charge(Dice dice) =>
        [.. Reserve, .. Session(dice), .. Some(dice, Acknowledge, Approve)];

    /// <summary>More penalties than one block can net.</summary>
    public static Move[] CrowdedPeriod(Dice dice) =>
    [
        PublishLocations, PublishEvses, Offer, ProposeToNet, AcceptAll, BreakAll, Close, Restart,
        ToDeadline, .. Settle(dice),
    ];

    /// <summary>More waiting trips than one block can serve.</summary>
    public static Move[] CrowdedList() =>
        [PublishLocations, PublishEvses, Offer, ProposeToServe, WaitForAll, Restart];

    /// <summary>Raises the edition to the newest, with whatever is open.</summary>
    public static Move[] Upgrade { get; } =
        [.. Enumerable.Repeat<Move>(RaiseEdition, Edition.Newest.Number)];

    /// <summary>What honest companies do to pay all that they owe.</summary>
    public static Move[] SettleAll { get; } = [YearAhead, Close, PayAll, ConfirmAll, WriteOffAll];

    public static Move[] Reserve => [Offer, Propose, Accept];

    public static Move[] Session(Dice dice) =>
    [
        .. Some(dice, Extend), ToWindow, Start,
        .. dice.Mostly<Move[]>([], [FailAttempt, Start], [FailAttempt]),
        .. Some(dice, Meter, Extend, Meter),
        dice.Mostly<Move>(End, ToOwnDeadline),
    ];

    private static Move[] Wait(Dice dice) =>
    [
        Offer, Propose, .. Some(dice, Accept), ProposeWaiting,
        .. Some(dice, ProposeWaiting, Snooze, ToDeadline),
        dice.Of<Move>(Cancel, Cancel, Reject, Break), Accept, .. Session(dice),
    ];

    private static Move[] Replace(Dice dice) =>
    [
        .. Reserve, .. Some(dice, dice.Of<Move>(Break, ToLegBoundary)), ProposeReplacement, Accept,
        .. Session(dice),
    ];

    public static Move[] Fail(Dice dice) => dice.Of<Move[]>(
        [Offer, Propose, dice.Of<Move>(Reject, Cancel, ToOwnDeadline), Accept],
        [.. Reserve, ToLegBoundary, Cancel, FreeNoShow],
        [.. Reserve, ToLegBoundary, FreeNoShow, ToOwnDeadline],
        [.. Reserve, .. Some(dice, Extend, ToLegBoundary), Break]);

    private static Move[] Dispute(Dice dice) =>
    [
        .. dice.OneIn(3) ? [.. Reserve, Break] : Charge(dice),
        .. dice.OneIn(3) ? new Move[] { Close } : [],
        OpenDispute,
        .. dice.Of<Move[]>(
            [DropDispute], [OpenDispute, Credit], [ToOwnDeadline], [Uphold, JudgeDispute],
            [Uphold, JudgeDispute, ToOwnDeadline]),
    ];

    /// <summary>An ad hoc session, which is revoked or reported again at any stage.</summary>
    private static Move[] AdHoc(Dice dice) =>
    [
        .. dice.Mostly<Move[]>([], [Rotate], [Depart, GetReady]),
        ReportAdHoc,
        .. Some(dice, Acknowledge, Approve, dice.Of<Move>(Close, RemoveEvse, PublishTariff)),
        .. dice.Of<Move[]>(
            [], [], [OpenDispute], [OpenDispute, DropDispute], [OpenDispute, Credit],
            [OpenDispute, Uphold, JudgeDispute], [ToVoucherEnd]),
        .. Some(dice, Revoke, ReportAgain),
        .. dice.Mostly<Move[]>([], [Revoke, ReportAgain], [Close, ToVoucherEnd, ReportAdHoc]),
    ];

    /// <summary>A reserved session at a backend, which is reported late, twice or never.</summary>
    private static Move[] Backend(Dice dice) =>
    [
        .. Reserve, .. Some(dice, ToLegBoundary), PublishSpare, Offer,
        .. Some(dice, Relocate, Relocate), ToWindow,
        .. dice.Mostly<Move[]>([], [Start, FailAttempt], [ToOwnDeadline]),
        HandToBackend, Use,
        .. dice.Of<Move[]>([], [], [Extend], [ToOwnDeadline], [ToOwnDeadline, RemoveEvse, Close]),
        .. dice.Mostly<Move[]>([ReportUsed], [], [ToReportEnd, ReportUsed]),
        .. Some(dice, Acknowledge, Approve, dice.Of<Move>(Close, PublishTariff, ReportUsed)),
        .. dice.Of<Move[]>(
            [], [], [OpenDispute], [OpenDispute, Credit], [OpenDispute, Uphold, JudgeDispute],
            [ToReportEnd]),
        .. Some(dice, RevokeUsed, ReportUsed),
        .. dice.Mostly<Move[]>([], [RevokeUsed, Close, ReportUsed]),
        .. Station,
    ];

    /// <summary>One charge is lowered, replaced and disputed again and again, across periods.
    /// </summary>
    private static Move[] Amend(Dice dice) =>
    [
        .. dice.Mostly<Move[]>([ReportAdHoc], [.. Reserve, Break], Charge(dice)),
        .. Dice.List(dice.Int(3, 10), () => dice.Of<Move[]>(
            [Acknowledge, Approve], [Close], [Close], [Close, PayAll, ConfirmAll], [Lower], [Lower],
            [Correct], [Correct], [OpenDispute], [OpenDispute], [DropDispute], [Credit],
            [Uphold, JudgeDispute], [Revoke, ReportAgain], [ToDeadline])).SelectMany(each => each),
    ];

    private static Move[] Settle(Dice dice) =>
    [
        Acknowledge, Approve, dice.Mostly<Move>(Close, ToDeadline), Pay,
        .. dice.Of<Move[]>(
            [Confirm], [Confirm], [ToPaymentDeadline, JudgePayment, ToPaymentDeadline],
            [.. Some(dice, ToPaymentDeadline, Deny, JudgePayment, WriteOff), Unreport,
                .. Some(dice, Pay, ToPaymentDeadline, JudgePayment, Unreport, ConfirmEarly)],
            [Deny, JudgePayment, ToPaymentDeadline, Pay, .. Some(dice, Deny, JudgePayment)]),
        .. Some(dice, dice.Of<Move>(PayAll, WriteOff), ConfirmAll),
    ];

    /// <summary>Several companies owe each other, and a payment is never made.</summary>
    private static Move[] Default(Dice dice) =>
    [
        .. Reserve, Break, .. Reserve, Break, .. Reserve, Break, Close, ToPaymentDeadline,
        ToPaymentDeadline, .. Some(dice, ToPaymentDeadline, Pay, Deny, WriteOff), PayAll,
        ConfirmAll,
    ];

    private static Move[] ChangeStation(Dice dice) => dice.Of<Move[]>(
        Station,
        Station,
        [.. Reserve, PublishTariff, PublishLocation, PublishEvse, .. Session(dice)],
        [SetAvailability, RemoveEvse, RemoveTariff, RemoveLocation],
        [PublishSpares, RemoveSpares]);

    private static Move[] ChangeMembers(Dice dice) =>
    [
        .. dice.OneIn(2) ? Reserve : [],
        .. dice.Of<Move[]>(
            [Depart, GetReady],
            [ProposeChange, VoteOnChange, GetReady],
            [ProposeChange, VoteOnChange, dice.Of<Move>(GetReady, ToDeadline)],
            [ProposeChange, VoteOnChange, Depart, GetReady, FarAhead]),
        .. Station,
    ];

    /// <summary>The rules change, often while a leg, a session or a CDR is open.</summary>
    private static Move[] ChangeRules(Dice dice)
    {
        Move[] charge = Charge(dice);
        int at = dice.Int(0, charge.Length);
        Move[] rest = dice.OneIn(2) ? charge[at..] : [];
        return [.. charge[..at], .. Some(dice, VoteOnRules), VoteOnRules, .. rest];
    }

    private static Move[] Govern(Dice dice) =>
    [
        dice.Of<Move>(Rotate, RotateAll, SetRecoveryKey),
        .. Some(dice, ToDeadline, SetRecoveryKey, RecoverKeys, Accuse, SetPage, LimitCredit),
    ];

    /// <summary>The network stops, or a deadline is parked, while a matter is open.</summary>
    private static Move[] Interrupt(Dice dice)
    {
        Move[] script = dice.Of<Func<Dice, Move[]>>(Charge, Dispute, Settle, AdHoc, Backend)(dice);
        int at = dice.Int(1, script.Length);
        Move[] incident =
            dice.Of<Move[]>([Outage], [LongOutage], [Recover], [Park, ToDeadline, ToDeadline]);
        return [.. script[..at], .. incident, .. script[at..], Release];
    }

    private static Move[] Idle(Dice dice) => [ToDeadline, .. Some(dice, ToDeadline, FarAhead)];

    public static Move[] Some(Dice dice, params Move[] moves) =>
        [.. moves.Where(_ => !dice.OneIn(3))];
}
