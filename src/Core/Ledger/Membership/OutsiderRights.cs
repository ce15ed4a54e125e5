using Tomada.Primitives;

namespace Tomada.Ledger;

/// <summary>
/// What who is no member may ask of the ledger. A company that was one: what brings its open legs,
/// sessions, CDRs and payments to their end, as long as there are any. A company that an approved
/// change would make a member: that it is ready. Nobody else anything.
/// </summary>
internal sealed class OutsiderRights(Working state)
{
    /// <summary>Whose key must have signed; null with a reason when the company may not.</summary>
    public (MemberRecord? Signer, string? Why) SignerOf(CompanyId company, Body body)
    {
        if (body is Ready ready)
        {
            return state.Proposals.TryGet(ready.Proposal, out MemberProposal? proposal)
                && proposal.Change.Joining is { } joining && joining.Member.Company == company
                && MemberChanges.IsApproved(state.Members.Rows, proposal)
                    ? (joining.Member, null)
                    : (null, $"company: {company} is not a member, nor about to be one");
        }

        if (!state.Parties.TryGet(company, out Party? party))
        {
            return (null, $"company: {company} is not a member");
        }

        if (!EndsSomething(body))
        {
            return (
                null,
                $"company: {company} is a member no more; it may only end what is open");
        }

        if (GivesAway(body) && FormerMembers.IsFrozen(state, company))
        {
            return (null, $"company: {company} is suspended, so it cannot give up a claim");
        }

        return Obligations.Has(state, company) || (MayComeLater(body) && HasLeftLately(party))
            ? (party.Member, null)
            : (null, $"company: {company} is a member no more and has nothing open");
    }

    public static OutsiderRights Of(LedgerState state, Timestamp blockTime) =>
        new(new Working(state, state.Edition.LimitsFormerMembers ? blockTime : state.Time));

    public static OutsiderRights Of(Working state) => new(state);

    // A session that is not reported yet is no open matter, and neither is a charge that was paid.
    private static bool MayComeLater(Body body) =>
        body is ReportCharge or ReportLeg or DisputeCdr or RestoreRecord;

    private bool HasLeftLately(Party party)
    {
        Timestamp last = new(party.Since.UnixMs + VoucherLimits.ExtraReportMs + Rules.ReportMostMs);
        return state.Edition.LimitsFormerMembers
            && state.Time <= Outages.Extend(state, party.Since, last);
    }

    private bool GivesAway(Body body) => AdmitsMore(body) || body
        is ConfirmPayment or WithdrawPaymentReport or WithdrawDispute or CreditCdr or RevokeCharge
        or ReportCharge { Replaces: true } or ReportLeg { Replaces: true };

    private bool AdmitsMore(Body body) => body is DisputeCdr again
        && state.Of(Tables.Disputes).TryGet(again.Session, out Dispute? known)
        && known.IsOpen;

    private static bool EndsSomething(Body body) => body
        is AnswerLeg or AcceptLegs or BreakLeg or StartSession or ReportMeter or EndSession
        or AcknowledgeCdr or AcceptCdr or ReportPayment or ConfirmPayment or DenyPayment
        or WithdrawPaymentReport or UseLeg or ReportLeg or RestoreRecord
        or DisputeCdr or WithdrawDispute or CreditCdr or UpholdCdr or ReportCharge or RevokeCharge;
}
