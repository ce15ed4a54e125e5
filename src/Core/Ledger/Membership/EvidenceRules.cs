using Tomada.Primitives;
using Tomada.Transparency;

namespace Tomada.Ledger;

/// <summary>Evidence against members is checked and kept; nothing else follows from it.</summary>
internal static class EvidenceRules
{
    public static Outcome Apply(Working state, TransactionContext context, ReportEquivocation body)
    {
        Evidence evidence = body.Evidence;
        if (GuiltId.Of(evidence) is not { } id)
        {
            return Outcome.Refused(ReasonCode.VotesInHarmony);
        }

        if (state.Guilts.TryGet(id, out _))
        {
            return Outcome.Refused(ReasonCode.GuiltKnown, id.ToString());
        }

        if (Count(state, id.Guilty) >= LedgerLimits.GuiltsPerCompanyMax)
        {
            return Outcome.Refused(ReasonCode.GuiltsExceeded, id.Guilty);
        }

        if (VotingKeyHistory.At(state, id.Guilty, id.Height) is not { } key)
        {
            return Outcome.Refused(ReasonCode.NoVotingKeyThen, id.Guilty);
        }

        if (evidence.FlawOf(state.Network, key, context.Verify) is { } flaw)
        {
            return Refuse(flaw, ReasonCode.VotesOfOtherNetwork, ReasonCode.VotesInHarmony);
        }

        state.Guilts.Put(id, new Guilt(evidence, key, context.Sender, state.Time));
        state.Emit(new EquivocationProven(id));
        return Outcome.Applied;
    }

    public static Outcome Apply(Working state, TransactionContext context, ReportTwoHeads body)
    {
        TwoHeads evidence = body.Evidence;
        GuiltId id = GuiltId.Of(evidence);
        if (state.HeadGuilts.TryGet(id, out _))
        {
            return Outcome.Refused(ReasonCode.GuiltKnown, id.ToString());
        }

        if (Count(state, id.Guilty) >= LedgerLimits.GuiltsPerCompanyMax)
        {
            return Outcome.Refused(ReasonCode.GuiltsExceeded, id.Guilty);
        }

        if (!IdentityKeyHistory.Of(state, id.Guilty).Contains(body.IdentityKey))
        {
            return Outcome.Refused(ReasonCode.NeverItsKey, id.Guilty);
        }

        if (evidence.FlawOf(state.Network, body.IdentityKey, context.Verify) is { } flaw)
        {
            return Refuse(flaw, ReasonCode.HeadsOfOtherNetwork, ReasonCode.HeadsInHarmony);
        }

        state.HeadGuilts.Put(
            id, new HeadGuilt(evidence, body.IdentityKey, context.Sender, state.Time));
        state.Emit(new EquivocationProven(id));
        return Outcome.Applied;
    }

    private static Outcome Refuse(
        EvidenceFlaw flaw, ReasonCode otherNetwork, ReasonCode inHarmony) =>
        Outcome.Refused(flaw switch
        {
            EvidenceFlaw.OtherNetwork => otherNetwork,
            EvidenceFlaw.InHarmony => inHarmony,
            EvidenceFlaw.FirstNotSigned => ReasonCode.FirstNotSigned,
            EvidenceFlaw.SecondNotSigned => ReasonCode.SecondNotSigned,
            _ => throw new System.Diagnostics.UnreachableException(flaw.ToString()),
        });

    private static int Count(Working state, CompanyId guilty) =>
        state.Guilts.Rows.Keys.Count(each => each.Guilty == guilty)
        + state.HeadGuilts.Rows.Keys.Count(each => each.Guilty == guilty);
}
