using System.Collections.Immutable;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Ledger;

/// <summary>
/// A member other than the debtor votes to write off an open payment, or withdraws that vote.
/// </summary>
/// <param name="Period">The number of a closed period.</param>
/// <param name="Number">The payment's number in that period.</param>
/// <param name="Approves">True to write off the payment, false to withdraw the member's
/// vote.</param>
public sealed record VoteWriteOff(int Period, int Number, bool Approves) : Body
{
    public static new Codec<VoteWriteOff> Codec { get; } = RecordCodec<VoteWriteOff>.Versioned(1)
        .Field(1, "period", x => x.Period, Codecs.Int(1, LedgerLimits.PeriodMax))
        .Field(2, "number", x => x.Number, Codecs.Int(1, LedgerLimits.MembersMax * 10))
        .Field(3, "approves", x => x.Approves, Codecs.Bool);
}

/// <summary>A quorum wrote off a payment. It was not paid, and it is no longer open.</summary>
public sealed record PaymentWrittenOff(int Period, int Number) : Effect
{
    public static new Codec<PaymentWrittenOff> Codec { get; } =
        RecordCodec<PaymentWrittenOff>.Part()
        .Field(1, "period", x => x.Period, Codecs.Int(1, LedgerLimits.PeriodMax))
        .Field(2, "number", x => x.Number, Codecs.Int(1, LedgerLimits.MembersMax * 10));
}

/// <summary>The members that voted to write off a payment.</summary>
/// <param name="Companies">Ordered by company.</param>
public sealed record WriteOffVotes(ImmutableArray<CompanyId> Companies)
{
    public static Codec<WriteOffVotes> Codec { get; } = RecordCodec<WriteOffVotes>.Versioned(1)
        .Field(
            1,
            "companies",
            x => x.Companies,
            Codecs.List(CompanyId.Codec, 1, LedgerLimits.MembersMax));
}

/// <summary>
/// A quorum ends a payment that will never be made, for example because its debtor is bankrupt or
/// its creditor has left. The debtor's vote does not count, and the creditor bears the loss. From
/// edition 4 on, the quorum first shares a loss that belongs to others, and then votes on
/// the shares.
/// </summary>
internal static class WriteOffRules
{
    public static Outcome Apply(Working state, TransactionContext context, VoteWriteOff body)
    {
        Outcome? refusal =
            PeriodRules.Find(state, body.Period, body.Number, out var period, out var payment)
            ?? Refuse(state, context.Sender, body, payment!);
        if (refusal is not null)
        {
            return refusal;
        }

        PaymentId id = new(body.Period, body.Number);
        WorkingTable<PaymentId, WriteOffVotes> table = state.Of(Tables.WriteOffVotes);
        ImmutableArray<CompanyId> before =
            table.TryGet(id, out WriteOffVotes? row) ? row.Companies : [];
        IEnumerable<CompanyId> others =
            before.Where(each => each != context.Sender && state.Members.Contains(each));
        ImmutableArray<CompanyId> votes =
            [.. (body.Approves ? others.Append(context.Sender) : others).Order()];
        state.Work.Add(votes.Length);
        if (votes.IsEmpty)
        {
            table.Remove(id);
        }
        else if (votes.Length < VotesNeeded(state, payment!))
        {
            table.Put(id, new WriteOffVotes(votes));
        }
        else if (state.Edition.SharesEveryLoss
            && LossReturning.TryShare(state, period!, payment!) is { } shared)
        {
            PaymentWindow.Store(state, period!, shared);
            PaymentWindow.Keep(state, state.Periods.Get(id.Period));
        }
        else
        {
            SetOffs.RememberWriteOff(state, payment!);
            PeriodRules.Finish(
                state,
                period!,
                payment! with { State = PaymentState.WrittenOff },
                new PaymentWrittenOff(id.Period, id.Number));
        }

        return Outcome.Applied;
    }

    // Of two members, the quorum is both, but the debtor has no vote.
    private static int VotesNeeded(Working state, Payment payment)
    {
        int members = state.Members.Rows.Count;
        int voters = state.Members.Contains(payment.From) ? members - 1 : members;
        return Math.Min(Governance.QuorumOf(members), voters);
    }

    private static Outcome? Refuse(
        Working state, CompanyId sender, VoteWriteOff vote, Payment payment)
    {
        if (sender == payment.From)
        {
            return Outcome.Refused(ReasonCode.WriteOffByDebtor, sender);
        }

        if (PeriodRules.RefuseUnlessOpen(payment) is { } ended)
        {
            return ended;
        }

        // One member alone must not end a payment that is not due yet, and set it off later.
        bool isHasty = payment.State == PaymentState.Instructed && VotesNeeded(state, payment) == 1;
        if (state.Edition.SharesEveryLoss && !isHasty)
        {
            return null;
        }

        // Otherwise the voters could leave their own shares of the loss to this creditor.
        bool mayBeShared = payment.State == PaymentState.Instructed
            || LossReturning.MayReturn(payment);
        Timestamp? next =
            Deadlines.Find(state, DeadlineKind.PeriodPayments, PeriodClosing.IdOf(vote.Period));

        // A vote can outlast the report that allowed it, and its member can always withdraw it.
        return vote.Approves && mayBeShared && next is { } until
            ? Outcome.Refused(ReasonCode.WriteOffTooEarly, until)
            : null;
    }
}
