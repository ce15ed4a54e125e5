using Tomada.Ledger;

namespace Tomada.Node.Control.Staff;

/// <summary>Who of the staff may say what on the ledger.</summary>
internal static class TransactionRoles
{
    /// <summary>
    /// The role that a transaction needs. What the node says by itself, of trips, charges, keys and
    /// proofs, is for the token alone.
    /// </summary>
    public static StaffRole Of(Type body) =>
        s_operate.Contains(body) ? StaffRole.Operate
        : s_money.Contains(body) ? StaffRole.Money
        : s_govern.Contains(body) ? StaffRole.Govern
        : StaffRole.Token;

    private static readonly HashSet<Type> s_govern =
    [
        typeof(ProposeMember), typeof(VoteMember), typeof(SetRules),
    ];

    private static readonly HashSet<Type> s_operate =
    [
        typeof(PublishPage),
        typeof(PutLocation), typeof(PutEvse), typeof(PutTariff), typeof(PutOcpiTariff),
        typeof(SetEvseAvailability),
        typeof(WithdrawEvse), typeof(WithdrawTariff), typeof(WithdrawLocation),
    ];

    private static readonly HashSet<Type> s_money =
    [
        typeof(ClosePeriod), typeof(ReportPayment), typeof(ConfirmPayment), typeof(SetCreditLimit),
        typeof(AcknowledgeCdr), typeof(AcceptCdr), typeof(WithdrawPaymentReport),
        typeof(DisputeCdr), typeof(WithdrawDispute), typeof(CreditCdr), typeof(UpholdCdr),
        typeof(VoteDispute), typeof(DenyPayment), typeof(VotePayment), typeof(VoteWriteOff),
    ];
}
