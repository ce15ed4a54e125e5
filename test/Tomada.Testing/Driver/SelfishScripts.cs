using Tomada.Ledger;
using static Tomada.Testing.Driver.HonestMoves;
using static Tomada.Testing.Driver.OutageMoves;
using static Tomada.Testing.Driver.Role;
using static Tomada.Testing.Driver.SaleMoves;
using static Tomada.Testing.Driver.Scripts;
using static Tomada.Testing.Driver.SelfishMoves;

namespace Tomada.Testing.Driver;

/// <summary>Scripts for histories in which one member is selfish and the others are honest.
/// </summary>
internal static class SelfishScripts
{
    /// <summary>Longer than in a real network, so that a month takes few blocks.</summary>
    public const long HeartbeatMs = Turn.DayMs;

    public static Move[] Setup { get; } =
        [CrowdMoves.PublishLocations, PublishFees, CrowdMoves.PublishEvses, PublishFees];

    /// <summary>Ordinary business, which breaks no guarantee in any edition.</summary>
    public static Func<Dice, Move[]>[] Ordinary { get; } =
    [
        Trade, Trade, Trade, Settle, Settle, ChangeTerms,
        dice => [.. Reserve, .. Session(dice)],
        Fail,
    ];

    /// <summary>Each of these breaks a guarantee in edition 3.</summary>
    public static Func<Dice, Move[]>[] Attacks { get; } =
    [
        FillNetworkLimit, ChooseWhoLoses, DefaultAfterRemoval, ExceedOwnLimit, StopOwnNode,
        MissWindow, OutlastVoucher, ChooseCapLater, DisputeOneCent, TakeUnpaidRefund,
        OverbillInBulk, HideFlood, StallCorrection, SuspendWhileCharging, UseStolenKey,
        VetoAdmission, ShortenVouchers,
    ];

    /// <summary>What else may happen to a network whose rules give the guarantees.</summary>
    public static Func<Dice, Move[]>[] Incidents { get; } =
    [
        _ => [Outage], _ => [Recover], ParkDeadline, Correction, Correction, Correction,
        _ => [BeginOffline(Victim, Selfish), RaiseTariff, Bill],
        _ => [Resume], Mix, Mix, Mix,
    ];

    /// <summary>What the honest members do to end all that the selfish one leaves open.</summary>
    public static Move[] WindUp { get; } = [WriteOffDefaults, Respond, CloseNow];

    /// <summary>Brings every kind of open matter into an upgrade.</summary>
    public static Move[] LeaveOpen(Dice dice) =>
    [
        .. Chain, .. Some(dice, StopResponding), CloseNow, .. Some(dice, Days(3, 7)),
        Sell(Selfish, Victim, 2), .. Some(dice, Respond), Begin(Any, Any),
        Dispute(total => total / 2), .. Upgrade, MemberMoves.SetPage, Beat(HeartbeatMs), Bill,
    ];

    /// <summary>The selfish member owes the victim, and the victim owes the third.</summary>
    private static Move[] Chain => [Sell(Selfish, Victim), Sell(Victim, Third), Respond, Respond];

    private static Move[] Accepted => [Respond, Respond];

    private static Move[] Trade(Dice dice) => [Sell(Any, Any), .. Some(dice, Respond, Respond)];

    private static Move[] Settle(Dice dice) => [CloseNow, .. Some(dice, Respond, Days(0, 4))];

    private static Move[] ChangeTerms(Dice dice) =>
    [
        Begin(Victim, Third),
        .. Some(dice, Reprice(Third), Limit(Third, Victim, 0), Days(0, 2)),
        Bill, Limit(Third, Victim, null),
    ];

    private static Move[] Correction(Dice dice) =>
    [
        Sell(Any, Any),
        .. Dice.List(dice.Int(1, 3), () => (Move[])
        [
            .. Some(dice, Respond, Respond, CloseNow, Respond),
            dice.Of<Move>(Correct, Forgive),
        ]).SelectMany(each => each),
    ];

    /// <summary>Puts the steps of the attacks on payments into an order that nobody planned.
    /// </summary>
    private static Move[] Mix(Dice dice) =>
    [
        .. Chain, Sell(Selfish, Third), Sell(Any, Selfish), .. Accepted, StopResponding,
        .. Dice.List(dice.Int(5, 20), () => dice.Of<Move>(
            CloseNow, CloseNow, CloseNow, Days(0, 4), Days(3, 4), Respond, Respond, Outage,
            ReportFalsely, WithdrawReports, PaySome, DenyFalsely, WriteOffDefaults, Forgive,
            Correct, Dispute(total => total / 2), DropDisputes(0), Sell(Any, Any))),
    ];

    private static Move[] ParkDeadline(Dice dice) =>
        [.. Trade(dice), .. Some(dice, CloseNow), Park, Days(3, 5), Release];

    private static Move[] FillNetworkLimit(Dice dice) =>
    [
        Limit(Selfish, Victim, dice.Of<long?>(null, LedgerLimits.CreditorLimitMax)), BillAMillion,
        Respond, Sell(Victim, Third),
    ];

    private static Move[] ChooseWhoLoses(Dice dice) =>
    [
        Limit(Third, Selfish, 0), .. Chain, StopResponding, CloseNow,
        .. dice.Of<Move[]>(
            [Days(3, 5), ReportFalsely, WithdrawReports],
            [ReportFalsely, Respond, Respond],
            [ReportFalsely, Days(1, 7), ReportFalsely, WithdrawReports],
            [Days(0, 4), WriteOffDefaults]),
        .. Some(dice, Days(1, 8), WriteOffDefaults), Limit(Third, Selfish, null),
    ];

    private static Move[] DefaultAfterRemoval(Dice dice) =>
    [
        Begin(Selfish, Victim), .. Expelled(Selfish, dice.OneIn(2)), StopResponding, Days(0, 20),
        Bill, Sell(Victim, Third), Days(3, 4), CloseNow, .. Some(dice, ReportFalsely),
    ];

    private static Move[] ExceedOwnLimit(Dice dice) =>
    [
        Limit(Victim, Selfish, dice.Long(60_000, 200_000)), .. Chain, StopResponding, CloseNow,
        Sell(Selfish, Victim), .. Some(dice, Resume, Limit(Victim, Selfish, null)),
    ];

    private static Move[] StopOwnNode(Dice dice) =>
    [
        Sell(Selfish, Victim),
        .. dice.Of<Move[]>([Dispute(_ => 0)], [Dispute(_ => 0), Respond], [.. Accepted, CloseNow]),
        dice.Mostly<Move>(Outage, Recover, LongOutage), Respond, .. Some(dice, Dispute(_ => 1)),
    ];

    private static Move[] MissWindow(Dice dice) =>
        [.. Reserve, Outage, .. Some(dice, StartLate, ChargingMoves.End)];

    private static Move[] OutlastVoucher(Dice dice) =>
        [Begin(Selfish, Victim), .. Some(dice, Days(0, 20)), LongOutage, Bill];

    private static Move[] ChooseCapLater(Dice dice) =>
        [BeginOffline(Selfish, Victim), .. Some(dice, Days(0, 3)), LowerCap, Bill];

    private static Move[] DisputeOneCent(Dice dice) =>
    [
        ToCutOff, Sell(Selfish, Victim), Sell(Victim, Selfish), .. Some(dice, Respond, Respond),
        Dispute(total => total - 1), CloseNow, .. Some(dice, DropDisputes(0)),
    ];

    private static Move[] TakeUnpaidRefund(Dice dice) =>
    [
        ToCutOff, .. dice.OneIn(2) ? Chain : [Sell(Selfish, Victim), .. Accepted], StopResponding,
        CloseNow, .. Some(dice, Days(6, 8), WriteOffDefaults, WriteOffDefaults),
        dice.Mostly<Move>(Forgive, Correct),
        .. dice.Of<Move[]>([], [], [ToCutOff, ReportFalsely], [ReportFalsely, Respond]), CloseNow,
    ];

    private static Move[] OverbillInBulk(Dice dice) =>
        [StopResponding, Overbill, Respond, Respond, .. Some(dice, UpholdAll), Days(6, 7), Resume];

    private static Move[] HideFlood(Dice dice) =>
    [
        Sell(Selfish, Victim, dice.Int(21, 30)), Dispute(_ => 0), ToLastMinute,
        DropDisputes(dice.Int(1, 20)), Days(1, 4),
    ];

    private static Move[] StallCorrection(Dice dice) =>
    [
        ToCutOff, Sell(Selfish, Victim), .. Accepted, CloseNow, .. Accepted, StopResponding,
        Correct, CloseNow, Respond, BillAgain, .. Some(dice, Resume),
    ];

    private static Move[] SuspendWhileCharging(Dice dice) =>
        [Begin(Third, Victim), .. Expelled(Victim, true), .. Some(dice, Days(0, 9)), Bill];

    private static Move[] UseStolenKey(Dice dice) =>
    [
        Sell(Victim, Selfish), .. Accepted, .. Some(dice, CloseNow), .. Expelled(Selfish, true),
        GiveAway, .. Some(dice, Flood),
    ];

    private static Move[] VetoAdmission(Dice dice) =>
        [ProposeNewcomer, ApproveChanges, TakeTlsKey, .. Some(dice, MemberMoves.GetReady)];

    private static Move[] ShortenVouchers(Dice dice) =>
    [
        Begin(Selfish, Victim), Days(9, 20), SetReportTime(dice.Of(1, 2) * Turn.DayMs), Bill,
        SetReportTime(null),
    ];

    private static Move[] Expelled(Role role, bool suspends) =>
        [Expel(role, suspends), ApproveChanges, MemberMoves.GetReady, MemberMoves.GetReady];
}
