using Tomada.Primitives.Encoding;

namespace Tomada.Ledger;

/// <summary>
/// The content of a transaction. Later releases can add kinds. The numbers of the kinds are never
/// reused.
/// </summary>
public abstract record Body
{
    // 1-19 membership, 20-39 stations, 40-59 trips, 60-79 charging, 80-99 clearing.
    private static readonly UnionCodec<Body> s_codec = new UnionCodec<Body>()
        .Case(1, ProposeMember.Codec)
        .Case(2, VoteMember.Codec)
        .Case(3, RotateKey.Codec)
        .Case(4, SetRules.Codec)
        .Case(5, Leave.Codec)
        .Case(6, Ready.Codec)
        .Case(7, ReportEquivocation.Codec)
        .Case(8, ReportTwoHeads.Codec)
        .Case(9, PublishPage.Codec)
        .Case(20, PutLocation.Codec)
        .Case(21, PutEvse.Codec)
        .Case(22, PutTariff.Codec)
        .Case(24, SetEvseAvailability.Codec)
        .Case(25, PutOcpiTariff.Codec)
        .Case(26, WithdrawEvse.Codec)
        .Case(27, WithdrawTariff.Codec)
        .Case(28, WithdrawLocation.Codec)
        .Case(40, ProposeTrip.Codec)
        .Case(41, AnswerLeg.Codec)
        .Case(42, CancelTrip.Codec)
        .Case(43, SnoozeTrip.Codec)
        .Case(44, BreakLeg.Codec)
        .Case(45, ExtendLeg.Codec)
        .Case(46, AcceptLegs.Codec)
        .Case(47, MoveLeg.Codec)
        .Case(60, StartSession.Codec)
        .Case(61, ReportMeter.Codec)
        .Case(62, EndSession.Codec)
        .Case(63, ReportCharge.Codec)
        .Case(64, RevokeCharge.Codec)
        .Case(65, UseLeg.Codec)
        .Case(66, ReportLeg.Codec)
        .Case(67, RestoreRecord.Codec)
        .Case(81, AcknowledgeCdr.Codec)
        .Case(82, AcceptCdr.Codec)
        .Case(87, ClosePeriod.Codec)
        .Case(89, ReportPayment.Codec)
        .Case(90, ConfirmPayment.Codec)
        .Case(80, SetCreditLimit.Codec)
        .Case(83, DisputeCdr.Codec)
        .Case(84, WithdrawDispute.Codec)
        .Case(85, CreditCdr.Codec)
        .Case(86, UpholdCdr.Codec)
        .Case(88, VoteDispute.Codec)
        .Case(91, DenyPayment.Codec)
        .Case(92, VotePayment.Codec)
        .Case(93, VoteWriteOff.Codec)
        .Case(94, WithdrawPaymentReport.Codec);

    private protected Body()
    {
    }

    public static Codec<Body> Codec => s_codec;

    /// <summary>Every kind there is, for tests that each is handled.</summary>
    public static IEnumerable<Type> Kinds => s_codec.Types;

    /// <summary>The kind's name, as in the API: "ProposeTrip".</summary>
    public string Kind => s_codec.CaseOf(this).Name;

    /// <summary>The kind's number, as in the encoding.</summary>
    public int KindNumber => s_codec.CaseOf(this).Number;

    internal bool IsAboutMembers => KindNumber < 20;

    /// <summary>The number of a kind that has this name.</summary>
    public static int NumberOf(string kind) =>
        s_codec.Cases.Single(each => each.Name == kind).Number;
}
