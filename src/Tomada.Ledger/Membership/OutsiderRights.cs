using System.Collections.Immutable;
using Tomada.Primitives;

namespace Tomada.Ledger;

/// <summary>
/// What who is no member may ask of the ledger. A company that was one: what brings its open legs,
/// sessions, CDRs and payments to their end, as long as there are any. A company that an approved
/// change would make a member: that it is ready. Nobody else anything.
/// </summary>
internal sealed class OutsiderRights(
    ImmutableSortedDictionary<CompanyId, MemberRecord> members,
    ImmutableSortedDictionary<CompanyId, Party> parties,
    ImmutableSortedDictionary<Digest, MemberProposal> proposals,
    Func<CompanyId, bool> hasObligations)
{
    /// <summary>Whose key must have signed; null with a reason when the company may not.</summary>
    public (MemberRecord? Signer, string? Why) SignerOf(CompanyId company, Body body)
    {
        if (body is Ready ready)
        {
            return proposals.TryGetValue(ready.Proposal, out MemberProposal? proposal)
                && proposal.Change.Joining is { } joining && joining.Member.Company == company
                && MemberChanges.IsApproved(members, proposal)
                    ? (joining.Member, null)
                    : (null, $"company: {company} is not a member, nor about to be one");
        }

        if (!parties.TryGetValue(company, out Party? party))
        {
            return (null, $"company: {company} is not a member");
        }

        if (!EndsSomething(body))
        {
            return (
                null,
                $"company: {company} is a member no more; it may only end what is open");
        }

        return hasObligations(company)
            ? (party.Member, null)
            : (null, $"company: {company} is a member no more and has nothing open");
    }

    public static OutsiderRights Of(LedgerState state) => new(
        state.Members,
        state.Parties,
        state.Proposals,
        company => Obligations.Has(state, company));

    public static OutsiderRights Of(Working state) => new(
        state.Members.Rows,
        state.Parties.Rows,
        state.Proposals.Rows,
        company => Obligations.Has(state, company));

    private static bool EndsSomething(Body body) => body
        is AnswerLeg or AcceptLegs or BreakLeg or StartSession or ReportMeter or EndSession
        or AcknowledgeCdr or AcceptCdr or ReportPayment or ConfirmPayment or DenyPayment
        or WithdrawPaymentReport or UseLeg or ReportLeg
        or DisputeCdr or WithdrawDispute or CreditCdr or UpholdCdr or ReportCharge or RevokeCharge;
}
