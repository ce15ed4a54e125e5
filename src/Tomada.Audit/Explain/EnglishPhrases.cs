using System.Globalization;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Audit;

/// <summary>English.</summary>
internal sealed class EnglishPhrases : IPhrases
{
    public string Applied(string company, Deed deed, string effects) =>
        $"{company} {deed.Did} {deed.Rest}{(effects.Length == 0 ? "" : $": {effects}")}.";

    public string Refused(string company, Deed deed, string reason, string? detail) =>
        $"{company} tried to {deed.Do} {deed.Rest}, which was refused because {reason}"
            + $"{(detail is null ? "" : $" ({detail})")}.";

    public string ByRules(string effects) =>
        $"By the rules alone, as a deadline had passed: {effects}.";

    public string SealOf(Seal seal) => string.Create(
        CultureInfo.InvariantCulture,
        $"{seal.Proposer} made block {seal.Height} of {seal.Count} entries at {seal.Time}.");

    private static Deed? TripDeedOf(Body body) => body switch
    {
        ProposeTrip each => new("asked", "ask", TripOf(each)),
        AnswerLeg { Accepted: true } each => new("accepted", "accept", $"the leg {each.Leg}"),
        AnswerLeg each => new(
            "refused", "refuse", $"the leg {each.Leg}, as {ReasonOf(each.Refused!.Value)}"),
        AcceptLegs each => new(
            "accepted", "accept",
            $"the {(each.Legs.Length == 1 ? "leg" : "legs")} {string.Join(", ", each.Legs)}"),
        CancelTrip each => new(
            "canceled", "cancel", each.Leg is { } leg
                ? $"leg {leg} of the trip {each.Trip}"
                : $"the trip {each.Trip}"),
        SnoozeTrip each => new(
            "snoozed", "snooze", $"the waiting trip {each.Trip} until {each.Until}"),
        ExtendLeg each => new("extended", "extend", $"the leg {each.Leg} until {each.Until}"),
        BreakLeg { Break: { Reason: BreakReason.NotUsed } each } => new(
            "freed", "free", $"{each.Evse}, because nobody came for the leg {each.Leg}"),
        BreakLeg { Break: var each } => new(
            "broke", "break",
            $"the leg {each.Leg} at {each.Evse}, as {ReasonOf(each.Reason)}"),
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
            "voted", "vote", $"for the change {each.Proposal.ToShortString()} of the members"),
        VoteMember each => new(
            "took back", "take back",
            $"its vote for the change {each.Proposal.ToShortString()} of the members"),
        RotateKey each => new("changed", "change", $"its {KeyOf(each.Key)}"),
        Leave => new("asked", "ask", "to leave the members"),
        PublishPage each => new("said", "say", $"that its pages are {PlaceOf(each)}"),
        Ready each => new(
            "said", "say",
            $"that it is ready for the change {each.Proposal.ToShortString()} of the members"),
        SetRules each => new(
            "voted", "vote", $"for version {each.Rules.Version} of the network's rules"),
        ReportEquivocation each => new(
            "brought", "bring",
            $"evidence that {each.Evidence.Guilty} contradicted itself at height "
                + $"{each.Evidence.Height}"),
        ReportTwoHeads each => new(
            "brought", "bring",
            $"evidence that {each.Evidence.Guilty} cosigned two heads that cannot be of one log, "
                + $"of {each.Evidence.First.Size} and {each.Evidence.Second.Size} entries"),
        PutLocation each => new(
            "published", "publish", $"the location {each.Location}, {each.Name} in {each.City}"),
        PutEvse each => new(
            "published", "publish",
            $"the EVSE {each.Evse} with {each.Connectors.Length} connectors"),
        PutTariff each => new("published", "publish", $"the tariff {each.Id}"),
        PutOcpiTariff each => new("published", "publish", $"the tariff {each.Id}"),
        SetEvseAvailability each => new(
            "declared", "declare",
            $"the EVSE {each.Evse} {StateOf(each.Availability)} until {each.ValidUntil}"),
        _ when WithdrawnBy(body) is { } what => new("withdrew", "withdraw", what),
        _ when TripDeedOf(body) is { } deed => deed,
        StartSession each => new(
            "started", "start",
            $"the session {each.Start.Session} at {each.Start.Evse} on the car's secret"),
        ReportMeter each => new(
            "reported", "report",
            $"the meter of session {each.Reading.Session}: {each.Reading.MeterWh} Wh at "
                + $"{each.Reading.At}"),
        EndSession each => new(
            "ended", "end", $"the session {each.End.Session} at {each.End.MeterWh} Wh"),
        _ => ClearingDeedOf(body),
    };

    private static string PlaceOf(PublishPage said) =>
        said.Page is { } page ? $"at {page}" : "nowhere any more";

    private static Deed? ClearingDeedOf(Body body) => body switch
    {
        AcknowledgeCdr each => new("acknowledged", "acknowledge", $"the CDR of {each.Session}"),
        AcceptCdr each => new("accepted", "accept", $"the CDR of {each.Session}"),
        ClosePeriod each => new("closed", "close", $"the settlement period {each.Period}"),
        ReportPayment each => new(
            "reported", "report",
            $"that it has paid payment {each.Number} of period {each.Period}"),
        ConfirmPayment each => new(
            "confirmed", "confirm",
            $"that payment {each.Number} of period {each.Period} has come"),
        SetCreditLimit { Limit: { } most } each => new(
            "let", "let",
            $"{each.Debtor} owe it at most {new Money(most, each.Currency)}"),
        SetCreditLimit each => new(
            "lifted", "lift", $"its own limit of what {each.Debtor} may owe it in {each.Currency}"),
        DisputeCdr each => new(
            "disputed", "dispute",
            $"the charge for {each.Session}, as {ReasonOf(each.Reason)}, and admits "
                + $"{each.Admitted}"),
        WithdrawDispute each => new(
            "withdrew", "withdraw", $"its dispute about the charge for {each.Session}"),
        CreditCdr each => new("credited", "credit", $"the charge for {each.Session}"),
        UpholdCdr each => new("stood", "stand", $"by the charge for {each.Session}"),
        VoteDispute { Upholds: true } each => new(
            "voted", "vote", $"that the charge for {each.Session} stands"),
        VoteDispute each => new("voted", "vote", $"that the charge for {each.Session} is credited"),
        DenyPayment each => new(
            "denied", "deny", $"that payment {each.Number} of period {each.Period} has come"),
        VotePayment { IsPaid: true } each => new(
            "voted", "vote", $"that payment {each.Number} of period {each.Period} was done"),
        VotePayment each => new(
            "voted", "vote", $"that payment {each.Number} of period {each.Period} was not done"),
        VoteWriteOff { Approves: true } each => new(
            "voted", "vote", $"to write off payment {each.Number} of period {each.Period}"),
        VoteWriteOff each => new(
            "withdrew", "withdraw",
            $"its vote to write off payment {each.Number} of period {each.Period}"),
        _ => null,
    };

    public string? EffectOf(Effect effect) => effect switch
    {
        RulesChanged each => $"version {each.Rules.Version} of the rules holds from here on",
        MemberProposed => "the change is open for votes",
        MemberApproved => "a quorum stands behind the change",
        MembersChanged each => $"the members changed, {ChangeOf(each.Concluded.Change)}",
        DeadlineRan => "scheduled work of the rules ran",
        WorkParked each => $"scheduled work failed and is parked: {each.Work}",
        WorkReleased each => $"parked work is due again: {each.Work}",
        MemberChangeWaits => "the change waits until enough are ready",
        MemberProposalEnded each => $"the proposal ended as {each.End}",
        EquivocationProven each => $"{each.Guilt.Guilty} is proven guilty",
        TripWaits each => $"its time is taken, and the trip waits until {each.Until}",
        TripServed each => $"the trip {each.Trip} has the time it waited for",
        TripHeld each => $"every leg is held until {each.DecideBy}",
        TripConfirmed => "the trip is confirmed on all its legs",
        TripRefused each =>
            $"the trip is refused at leg {each.Leg.Number} and every leg is released",
        TripExpired => "the trip expired and every leg is released",
        LegEnded each =>
            $"leg {each.Leg.Number} ended {EndOf(each.End)}",
        LegPassedOver each => $"leg {each.Leg.Number} waited for no answer any more",
        LegGivenUp each =>
            $"nobody comes to leg {each.Leg.Number}; its owner may free it",
        LegExtended each => $"leg {each.Leg.Number} has the time until {each.Window.Until}",
        LegBroken { Broken: { Penalty.Amount: 0 } each } =>
            $"{each.Owner} owes nothing for leg {each.Leg.Number}",
        LegBroken { Broken: var each } =>
            $"{each.Claim.Debtor} owes {each.Claim.Creditor} {each.Penalty} "
                + $"for leg {each.Leg.Number}",
        TripEnded { End: TripState.Completed } => "the trip ended completed",
        TripEnded { End: TripState.Canceled } => "the trip ended canceled",
        TripEnded => "the trip ended in part",
        SessionStarted each => $"the session runs at {each.Evse}",
        CdrIssued each =>
            $"the rules price {each.Cdr.EnergyWh} Wh at {each.Cdr.Total}, which {each.Cdr.Home} "
                + $"owes {each.Cdr.Owner}",
        CdrPriced each =>
            $"the tariff's {each.Price.Lines.Length} lines make {each.Price.BeforeTaxes} before "
                + $"taxes and {each.Price.AfterTaxes} with them",
        CdrAccepted each => $"the CDR of {each.Session} is accepted",
        Posted each => $"{each.Postings.Length} postings move the money",
        PeriodClosed each =>
            $"{each.Period.Positions.Length} positions net to {each.Period.Payments.Length} "
                + "payments",
        PaymentConfirmed each => $"payment {each.Number} of period {each.Period} is done",
        PeriodFinal each => $"period {each.Period} is final",
        _ => ClearingEffectOf(effect),
    };

    private static string? ClearingEffectOf(Effect effect) => effect switch
    {
        CreditNearLimit each =>
            $"{each.Debtor} owes {each.Creditor} {new Money(each.Owed, each.Limit.Currency)}, near "
                + $"the limit of {each.Limit}",
        DisputeWaits { State: DisputeState.AwaitsOwner } each =>
            $"the creditor may answer until {each.Until}, and its silence credits",
        DisputeWaits each =>
            $"members that are no party may vote until {each.Until}, and without them the "
                + "charge stands",
        DisputeEnded { End: DisputeState.Credited } each =>
            $"the charge for {each.Session} is credited, and {each.Owed} is owed instead",
        DisputeEnded each =>
            $"the dispute about the charge for {each.Session} is over, and {each.Owed} is owed",
        PeriodCutOff each => $"period {each.Period} is cut off, and the next blocks net it",
        PaymentDenied each =>
            $"members that are no party may vote until {each.Until}, and without them payment "
                + $"{each.Number} of period {each.Period} counts as not done",
        PaymentWrittenOff each =>
            $"payment {each.Number} of period {each.Period} is written off, unpaid",
        LossesReturned each =>
            $"what was not paid of period {each.Period} is the loss of those to whom its debtors "
                + $"had owed it, and {CountOf(each)} payments stand for it",
        PaymentLate { State: PaymentState.Overdue } each =>
            $"payment {each.Number} of period {each.Period} is overdue",
        PaymentLate each =>
            $"payment {each.Number} of period {each.Period} was reported, and nobody confirmed it",
        _ => null,
    };

    private static int CountOf(LossesReturned returned) =>
        returned.Payments.Count(each => each.IsOpen);

    public string? WhyOf(OutcomeCode code) => code switch
    {
        OutcomeCode.Applied => "it was applied",
        OutcomeCode.NotAllowed => "the company may not do it",
        OutcomeCode.NotFound => "what it names does not exist",
        OutcomeCode.AlreadyExists => "it exists with other content",
        OutcomeCode.WrongState => "what it names is not in a state that allows it",
        OutcomeCode.OutOfRules => "a value lies outside the network's rules",
        OutcomeCode.WindowTaken => "the window is taken",
        OutcomeCode.NotAvailable => "the EVSE is not offered",
        OutcomeCode.TariffChanged => "the pinned tariff is not the EVSE's",
        OutcomeCode.LimitExceeded => "a limit does not cover it",
        OutcomeCode.WrongSecret => "the secret is not the leg's",
        OutcomeCode.WrongStationSignature => "the station did not sign it",
        OutcomeCode.NotMonotonic => "a meter or a clock ran backwards",
        _ => null,
    };

    private static string ChangeOf(MemberChange change) => change switch
    {
        MemberChange.Admit each => $"admit {each.Member.Member.Company}",
        MemberChange.Suspend each => $"suspend {each.Company}",
        MemberChange.Remove each => $"remove {each.Company}",
        MemberChange.Replace each =>
            $"replace {each.Company} by {each.Successor.Member.Company}",
        MemberChange.Depart each => $"let {each.Company} go",
        MemberChange.Rotate each => $"give {each.Company} a new {KeyOf(each.Key)}",
        _ => change.Kind,
    };

    private static string KeyOf(KeyChange key) => key switch
    {
        KeyChange.IdentityKey => "identity key",
        KeyChange.VotingKey => "voting key",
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
        LegState.Broken => "broken",
        LegState.Canceled => "canceled",
        LegState.Replaced => "replaced",
        _ => "unused",
    };

    private static string TripOf(ProposeTrip each) =>
        $"for a trip of {each.Legs.Length} stops: "
            + string.Join(", ", each.Legs.Select(leg => $"{leg.Evse} from {leg.Window.From}"))
            + (each.Replaces is { } old ? $" instead of the trip {old}" : "")
            + (each.Wait is { } wait ? $", or to wait until {wait.Until}" : "");

    private static string ReasonOf(DisputeReason reason) => reason switch
    {
        DisputeReason.LessEnergy => "the car got less",
        DisputeReason.LessTime => "the car was there for less time",
        DisputeReason.CableLocked => "the station did not let the car go",
        DisputeReason.OtherDriver => "somebody else charged",
        DisputeReason.OtherSide => "the other company caused it",
        _ => "the driver paid at the station",
    };

    private static string ReasonOf(BreakReason reason) => reason switch
    {
        BreakReason.Occupied => "another car stands there",
        BreakReason.Faulted => "it has a fault",
        BreakReason.Inoperative => "it was switched off",
        BreakReason.NotUsed => "nobody came",
        _ => "the station cannot be reached",
    };

    private static string ReasonOf(RefusalReason reason) => reason switch
    {
        RefusalReason.Occupied => "it is occupied",
        RefusalReason.Faulted => "it is faulted",
        RefusalReason.Inoperative => "it is inoperative",
        RefusalReason.StationUnreachable => "the station cannot be reached",
        _ => "the station refused",
    };
}
