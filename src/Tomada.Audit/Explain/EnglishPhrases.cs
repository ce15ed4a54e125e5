using System.Globalization;
using Tomada.Ledger;
using Tomada.Primitives;
using static Tomada.Common.Display;

namespace Tomada.Audit;

/// <summary>English.</summary>
/// <param name="about">The trip that the reader is following; its id is left out.</param>
internal sealed class EnglishPhrases(TripId? about) : IPhrases
{
    public string Applied(string company, Deed deed, string effects) =>
        $"{company} {deed.Did} {deed.Rest}{(effects.Length == 0 ? "" : $": {effects}")}.";

    public string Refused(string company, Deed deed, string reason, string? detail) =>
        $"{company} tried to {deed.Do} {deed.Rest}, but this was rejected because "
            + $"{reason}{(detail is null ? "" : $" ({detail})")}.";

    public string ByRules(string effects) =>
        $"A deadline passed: {effects}.";

    public string SealOf(Seal seal) => string.Create(
        CultureInfo.InvariantCulture,
        $"{seal.Proposer} proposed block {seal.Height} with "
            + $"{Count(seal.Count, "entry", "entries")} at {Time(seal.Time)}.");

    private Deed? TripDeedOf(Body body) => body switch
    {
        ProposeTrip each => new("asked", "ask", ProposalOf(each)),
        AnswerLeg { Accepted: true } each => new("accepted", "accept", LegOf(each.Leg)),
        AnswerLeg each => new(
            "rejected", "reject", $"{LegOf(each.Leg)} because {ReasonOf(each.Refused!.Value)}"),
        AcceptLegs each => new(
            "accepted", "accept",
            string.Join(", ", each.Legs.Select(LegOf))),
        CancelTrip each => new(
            "canceled", "cancel", each.Leg is { } leg
                ? LegOf(new LegId(each.Trip, leg))
                : TripOf(each.Trip)),
        SnoozeTrip each => new(
            "snoozed", "snooze", $"{TripOf(each.Trip)} until {Time(each.Until)}"),
        ExtendLeg each => new("extended", "extend", $"{LegOf(each.Leg)} until {Time(each.Until)}"),
        MoveLeg each => new("moved", "move", $"{LegOf(each.Leg)} to {each.Evse}"),
        BreakLeg { Break: { Reason: BreakReason.NotUsed } each } => new(
            "freed", "free",
            $"{each.Evse} because the driver did not show up for {LegOf(each.Leg)}"),
        BreakLeg { Break: var each } => new(
            "could not honor", "withdraw from",
            $"{LegOf(each.Leg)} at {each.Evse} because {ReasonOf(each.Reason)}"),
        _ => null,
    };

    private static string? WithdrawnBy(Body body) => body switch
    {
        WithdrawEvse each => $"the EVSE {each.Evse}",
        WithdrawTariff each => $"the tariff {each.Id}",
        WithdrawLocation each => $"the location {each.Location}",
        _ => null,
    };

    public Deed? DeedOf(Body body) => body switch
    {
        ProposeMember each => new("proposed", "propose", $"to {ChangeOf(each.Change)}"),
        VoteMember { Approves: true } each => new(
            "voted", "vote", $"for membership change {each.Proposal.ToShortString()}"),
        VoteMember each => new(
            "withdrew", "withdraw",
            $"its vote for membership change {each.Proposal.ToShortString()}"),
        RotateKey { Key: KeyChange.IdentityKey or KeyChange.RecoveryKey } each =>
            new("announced", "announce", $"a new {KeyOf(each.Key)}"),
        RotateKey each => new("changed", "change", $"its {KeyOf(each.Key)}"),
        Leave => new("asked", "ask", "to leave the network"),
        PublishPage each => new(
            "announced", "announce", $"that its web address is {PlaceOf(each)}"),
        Ready each => new(
            "announced", "announce",
            $"that it is ready for membership change {each.Proposal.ToShortString()}"),
        SetRules each => new(
            "voted", "vote", $"for version {each.Rules.Version} of the network's rules"),
        ReportEquivocation each => new(
            "submitted", "submit",
            $"evidence that {each.Evidence.Guilty} signed conflicting votes at height "
                + $"{each.Evidence.Height}"),
        ReportTwoHeads each => new(
            "submitted", "submit",
            $"evidence that {each.Evidence.Guilty} cosigned conflicting checkpoints of "
                + $"{each.Evidence.First.Size} and {each.Evidence.Second.Size} entries"),
        PutLocation each => new(
            "published", "publish", $"the location {each.Location}, {each.Name} in {each.City}"),
        PutEvse each => new(
            "published", "publish",
            $"the EVSE {each.Evse} with {Count(each.Connectors.Length, "connector")}"
                + (each.IsAtBackend ? ", operated by its backend" : null)),
        PutTariff each => new("published", "publish", $"the tariff {each.Id}"),
        PutOcpiTariff each => new("published", "publish", $"the tariff {each.Id}"),
        SetEvseAvailability { Availability: Availability.Available, Reservable: false } each =>
            new("paused", "pause", $"new reservations of the EVSE {each.Evse}"),
        SetEvseAvailability each => new(
            "declared", "declare",
            $"the EVSE {each.Evse} {StateOf(each.Availability)} until {Time(each.ValidUntil)}"),
        _ when WithdrawnBy(body) is { } what => new("withdrew", "withdraw", what),
        _ when TripDeedOf(body) is { } deed => deed,
        StartSession each => new(
            "started", "start",
            SessionOf(each.Start.Session)),
        ReportMeter each => new(
            "reported", "report",
            $"a meter reading of {each.Reading.MeterWh} Wh at {Time(each.Reading.At)} for "
                + SessionOf(each.Reading.Session)),
        EndSession each => new(
            "ended", "end",
            $"{SessionOf(each.End.Session)} with a meter reading of {each.End.MeterWh} Wh"),
        _ => ClearingDeedOf(body),
    };

    private static string PlaceOf(PublishPage said) =>
        said.Page is { } page ? page.ToString() : "no longer public";

    private Deed? ClearingDeedOf(Body body) => body switch
    {
        ReportCharge each => new(
            "reported", "report",
            $"the ad hoc session {each.Session} at {each.Evse}, with a voucher of "
                + $"{each.Voucher.Voucher.Home} for up to {each.Voucher.Voucher.Cap}"),
        UseLeg each => new(
            "reported", "report", $"that charging for {LegOf(each.Leg)} began at {Time(each.At)}"),
        ReportLeg each => new(
            "reported", "report",
            $"the session of {LegOf(each.Session.Leg)}, which ended at {Time(each.End)}"),
        RevokeCharge each => new("revoked", "revoke", $"the CDR for {SubjectOf(each.Session)}"),
        RestoreRecord each => new(
            "restored", "restore", $"the archived record {each.Id.Digest.ToShortString()}"),
        AcknowledgeCdr each => new(
            "acknowledged", "acknowledge", $"the CDR for {SubjectOf(each.Session)}"),
        AcceptCdr each => new("accepted", "accept", $"the CDR for {SubjectOf(each.Session)}"),
        ClosePeriod each => new("closed", "close", $"settlement period {each.Period}"),
        ReportPayment each => new(
            "reported", "report",
            $"that it sent payment {each.Number} of period {each.Period}"),
        ConfirmPayment each => new(
            "confirmed", "confirm",
            $"that it received payment {each.Number} of period {each.Period}"),
        SetCreditLimit { Limit: { } most } each => new(
            "set", "set",
            $"a credit limit of {new Money(most, each.Currency)} for {each.Debtor}"),
        SetCreditLimit each => new(
            "removed", "remove", $"its {each.Currency} credit limit for {each.Debtor}"),
        DisputeCdr each => new(
            "disputed", "dispute",
            $"the charge for {SubjectOf(each.Session)} because {ReasonOf(each.Reason)}, admitting "
                + $"{each.Admitted}"),
        WithdrawDispute each => new(
            "withdrew", "withdraw", $"its dispute of the charge for {SubjectOf(each.Session)}"),
        CreditCdr { Owed: { } owed } each => new(
            "lowered", "lower", $"the charge for {SubjectOf(each.Session)} to {owed}"),
        CreditCdr each => new("credited", "credit", $"the charge for {SubjectOf(each.Session)}"),
        UpholdCdr each => new("upheld", "uphold", $"the charge for {SubjectOf(each.Session)}"),
        VoteDispute { Upholds: true } each => new(
            "voted", "vote", $"to uphold the charge for {SubjectOf(each.Session)}"),
        VoteDispute each => new(
            "voted", "vote", $"to credit the charge for {SubjectOf(each.Session)}"),
        WithdrawPaymentReport each => new(
            "withdrew", "withdraw",
            $"its report that it sent payment {each.Number} of period {each.Period}"),
        DenyPayment each => new(
            "denied", "deny", $"that it received payment {each.Number} of period {each.Period}"),
        VotePayment { IsPaid: true } each => new(
            "voted", "vote", $"that payment {each.Number} of period {each.Period} was made"),
        VotePayment each => new(
            "voted", "vote", $"that payment {each.Number} of period {each.Period} was not made"),
        VoteWriteOff { Approves: true } each => new(
            "voted", "vote", $"to write off payment {each.Number} of period {each.Period}"),
        VoteWriteOff each => new(
            "withdrew", "withdraw",
            $"its vote to write off payment {each.Number} of period {each.Period}"),
        _ => null,
    };

    public string? EffectOf(Effect effect) => effect switch
    {
        RulesChanged each => $"version {each.Rules.Version} of the rules is now in force",
        MemberProposed => "the change is open for votes",
        MemberApproved => "a quorum approved the change",
        MembersChanged { Concluded.Change: MemberChange.Recover each } => RecoveryOf(each.Plan),
        MembersChanged each => $"the change to {ChangeOf(each.Concluded.Change)} took effect",
        DeadlineRan => "a scheduled task ran",
        WorkParked each => $"a scheduled task failed and is suspended: {each.Work}",
        WorkReleased each => $"a suspended task is scheduled again: {each.Work}",
        MemberChangeWaits => "the change is waiting until enough members are ready",
        MemberProposalEnded each => $"the proposal ended as {each.End}",
        EquivocationProven each => $"{each.Guilt.Guilty} is proven faulty",
        TripWaits each => $"a window is taken, so the trip waits until {Time(each.Until)}",
        TripServed each => $"{TripOf(each.Trip)} got the windows that it was waiting for",
        TripHeld each => $"every leg is held until {Time(each.DecideBy)}",
        TripConfirmed => "the trip is confirmed",
        TripRefused each =>
            $"the trip is rejected at leg {each.Leg.Number}, and every leg is released",
        TripExpired => "the trip expired and every leg is released",
        LegEnded each =>
            $"leg {each.Leg.Number} was {EndOf(each.End)}",
        LegPassedOver each => $"leg {each.Leg.Number} no longer needed a response",
        LegGivenUp each =>
            $"leg {each.Leg.Number} is canceled late, and its CPO may free the EVSE",
        LegMoved each => $"leg {each.Leg.Number} is no longer at {each.From}",
        LegExtended each => $"leg {each.Leg.Number} now ends at {Time(each.Window.Until)}",
        LegBroken { Broken: { Penalty.Amount: 0 } each } =>
            $"{each.Owner} owes nothing for leg {each.Leg.Number}",
        LegBroken { Broken: var each } =>
            $"{each.Claim.Debtor} owes {each.Claim.Creditor} {each.Penalty} "
                + $"for leg {each.Leg.Number}",
        TripEnded { End: TripState.Completed } => "the trip is completed",
        TripEnded { End: TripState.Canceled } => "the trip is canceled",
        TripEnded => "the trip is partly completed",
        AttemptFailed => "the attempt failed, and the reservation remains",
        SessionStarted each => $"charging began at {each.Evse}",
        CdrIssued { Cdr: { ReverseChargedTax: not null } cdr } =>
            $"{cdr.EnergyWh} Wh cost {cdr.Total} before tax, which {cdr.Home} owes {cdr.Owner} "
                + "under reverse charge",
        CdrIssued each =>
            $"{each.Cdr.EnergyWh} Wh cost {each.Cdr.Total}, which {each.Cdr.Home} owes "
                + $"{each.Cdr.Owner}",
        CdrPriced each =>
            $"the price has {Count(each.Price.Lines.Length, "line item")} and is "
                + $"{each.Price.BeforeTaxes} before taxes and {each.Price.AfterTaxes} after taxes",
        CdrAccepted each => $"the CDR for {SubjectOf(each.Session)} is accepted",
        Posted each => $"the accounts got {Count(each.Postings.Length, "posting")}",
        PeriodClosed each =>
            $"period {each.Period.Number} closed, and "
                + $"{Count(each.Period.Positions.Length, "position")} netted to "
                + $"{Count(each.Period.Payments.Length, "payment")}",
        PaymentConfirmed each => $"payment {each.Number} of period {each.Period} is complete",
        PeriodFinal each => $"period {each.Period} is final",
        _ => ClearingEffectOf(effect),
    };

    private string? ClearingEffectOf(Effect effect) => effect switch
    {
        Heartbeat => "the network is idle and can decide",
        OutageRecorded each =>
            $"the network was down from {Time(each.Gap.From)}, which extends its deadlines",
        DeadlineExtended each => $"after an outage, a deadline moved to {Time(each.Until)}",
        PaymentSetOff each =>
            $"{each.Payments[^1].Amount} of period {each.Period} is set off against a debt in "
                + "the other direction",
        ChargeRevoked => "nothing is owed for the revoked CDR",
        CreditNearLimit each =>
            $"{each.Debtor} owes {each.Creditor} {new Money(each.Owed, each.Limit.Currency)}, near "
                + $"the limit of {each.Limit}",
        DisputeWaits { State: DisputeState.AwaitsOwner } each =>
            $"the charge is credited unless the creditor responds by {Time(each.Until)}",
        DisputeWaits each =>
            "the charge is upheld unless the other members vote to credit it by "
                + $"{Time(each.Until)}",
        DisputeEnded { End: DisputeState.Credited } each =>
            $"the charge for {SubjectOf(each.Session)} is credited, and {each.Owed} is owed "
                + "instead",
        DisputeEnded each =>
            $"the dispute of the charge for {SubjectOf(each.Session)} ended, and {each.Owed} is "
                + "owed",
        PeriodCutOff each => $"period {each.Period} is cut off, and the next blocks net it",
        PaymentDenied each =>
            $"payment {each.Number} of period {each.Period} counts as unpaid unless the other "
                + $"members vote that it was made by {Time(each.Until)}",
        PaymentWrittenOff each =>
            $"payment {each.Number} of period {each.Period} is written off, unpaid",
        LossesReturned each =>
            $"the unpaid amounts of period {each.Period} become losses of the original creditors, "
                + $"settled by {Count(CountOf(each), "payment")}",
        PaymentLate { State: PaymentState.Overdue } each =>
            $"payment {each.Number} of period {each.Period} is overdue",
        PaymentLate each =>
            $"payment {each.Number} of period {each.Period} was reported but not confirmed",
        _ => null,
    };

    private static int CountOf(LossesReturned returned) =>
        returned.Payments.Count(each => each.IsOpen);

    public string? WhyOf(OutcomeCode code) => code switch
    {
        OutcomeCode.Applied => "it was applied",
        OutcomeCode.NotAllowed => "the company is not permitted to do it",
        OutcomeCode.NotFound => "a record that it refers to does not exist",
        OutcomeCode.AlreadyExists => "the record already exists with different content",
        OutcomeCode.WrongState => "a record that it refers to is in the wrong state",
        OutcomeCode.OutOfRules => "a value is outside the network's rules",
        OutcomeCode.WindowTaken => "the window is taken",
        OutcomeCode.NotAvailable => "the EVSE is not available",
        OutcomeCode.TariffChanged => "the EVSE's tariff has changed",
        OutcomeCode.LimitExceeded => "it would exceed a limit",
        OutcomeCode.WrongSecret => "the secret does not match the leg",
        OutcomeCode.WrongStationSignature => "the station's signature is invalid",
        OutcomeCode.NotMonotonic => "a meter or a clock ran backwards",
        _ => null,
    };

    private static string ChangeOf(MemberChange change) => change switch
    {
        MemberChange.Admit each => $"admit {each.Member.Member.Company}",
        MemberChange.Suspend each => $"suspend {each.Company}",
        MemberChange.Remove each => $"remove {each.Company}",
        MemberChange.Replace each =>
            $"replace {each.Company} with {each.Successor.Member.Company}",
        MemberChange.Recover each => $"recover with {string.Join(", ", each.Plan.Companies())}",
        MemberChange.Depart each => $"let {each.Company} leave",
        MemberChange.Rotate each => $"give {each.Company} a new {KeyOf(each.Key)}",
        MemberChange.ReplaceKeys { IsOwnWill: true } each =>
            $"replace all keys of {each.Company} with the approval of its recovery key",
        MemberChange.ReplaceKeys each => $"replace all keys of {each.Company}",
        _ => change.Kind,
    };

    private static string RecoveryOf(RecoveryPlan plan) =>
        string.Join(", ", plan.Participants.Select(each => each.Company))
        + (plan.Kind == RecoveryKind.Resume ? " resumed voting" : " continued after a break")
        + (plan.Removed.IsEmpty ? "" : $", without {string.Join(", ", plan.Removed)}");

    private static string KeyOf(KeyChange key) => key switch
    {
        KeyChange.IdentityKey => "identity key",
        KeyChange.VotingKey => "voting key",
        KeyChange.RecoveryKey => "recovery key",
        _ => "TLS key",
    };

    private static string StateOf(Availability state) => state switch
    {
        Availability.Available => "available",
        Availability.Inoperative => "inoperative",
        _ => "out of order",
    };

    private static string EndOf(LegState end) => end switch
    {
        LegState.Fulfilled => "fulfilled",
        LegState.Broken => "not honored",
        LegState.Canceled => "canceled",
        LegState.Replaced => "replaced",
        _ => "not used",
    };

    private string TripOf(TripId trip) => trip == about ? "the trip" : $"trip {trip}";

    private string LegOf(LegId leg) => leg.Trip == about ? $"leg {leg.Number}" : $"leg {leg}";

    private string SessionOf(SessionId session) =>
        session.Leg.Trip == about ? $"the session of {LegOf(session.Leg)}" : $"session {session}";

    private string SubjectOf(ChargeId charge) =>
        charge.Leg.Trip == about ? LegOf(charge.Leg) : charge.ToString();

    private string ProposalOf(ProposeTrip each) =>
        $"to reserve {Count(each.Legs.Length, "leg")}: "
            + string.Join(", ", each.Legs.Select(leg => $"{leg.Evse} at {Time(leg.Window.From)}"))
            + (each.Replaces is { } old ? $" instead of {TripOf(old)}" : "")
            + (each.Wait is { } wait ? $", or to wait until {Time(wait.Until)}" : "");

    private static string ReasonOf(DisputeReason reason) => reason switch
    {
        DisputeReason.LessEnergy => "the car received less energy",
        DisputeReason.LessTime => "the car was there for less time",
        DisputeReason.CableLocked => "the station did not release the cable",
        DisputeReason.OtherDriver => "another driver charged",
        DisputeReason.WrongPrice => "its price is wrong",
        DisputeReason.OtherSide => "the other company caused it",
        _ => "the driver paid at the station",
    };

    private static string ReasonOf(BreakReason reason) => reason switch
    {
        BreakReason.Occupied => "another car occupied the EVSE",
        BreakReason.Faulted => "the EVSE had a fault",
        BreakReason.Inoperative => "the EVSE was switched off",
        BreakReason.NotUsed => "the driver did not show up",
        _ => "the station was unreachable",
    };

    private static string ReasonOf(RefusalReason reason) => reason switch
    {
        RefusalReason.Occupied => "the EVSE was occupied",
        RefusalReason.Faulted => "the EVSE had a fault",
        RefusalReason.Inoperative => "the EVSE was inoperative",
        RefusalReason.StationUnreachable => "the station was unreachable",
        _ => "the station declined",
    };
}
