using Tomada.Api.Control;
using Tomada.Ledger;
using Tomada.Node.Chain.Log;
using Tomada.Node.Storage;
using Tomada.Node.Storage.History;
using Tomada.Primitives;

namespace Tomada.Node.Statements;

/// <summary>Finds the entries that made a claim, so that each can be proven.</summary>
internal sealed class MoneyProofs(PublicLog log, ChainStore chain)
{
    /// <summary>
    /// Returns the log's size and root after a period's last block, or now for the open period.
    /// The block is found by time, because the rules can close a period without a transaction.
    /// </summary>
    /// <returns>Null if this node does not have the block.</returns>
    public LogHeadAnswer? HeadOf(HistoryView history, Period period)
    {
        LogView view = log.View;
        long? size = period.Until is { } until
            ? BlockAt(until)?.Entries[^1].Index + 1
            : Math.Min(view.Size, history.State.Size);
        return size <= view.Size ? new LogHeadAnswer(size.Value, view.RootAt(size.Value)) : null;
    }

    /// <summary>Returns what this node's history has of a company's claims.</summary>
    public PeriodCoverage CoverageOf(HistoryView history, CompanyId company) =>
        new(history, chain, company);

    /// <summary>Log index of the entry that issued the CDR; null where it is not kept.</summary>
    /// <param name="cdr">The CDR.</param>
    /// <param name="steps">Of its trip: they know where sessions ended, unless the rules ended one
    /// of the leg's.</param>
    public long? IndexOf(Cdr cdr, TripSteps steps)
    {
        TripStep[] ends =
        [
            .. steps.All.Where(each =>
                each.Kind == StepKind.Ends && each.Leg == cdr.Session.Leg.Number),
        ];
        return cdr.Session.Attempt == 1 && ends.Length == 1
            ? ends[0].Index
            : IndexOf(cdr.IssuedAt, effect =>
                effect is CdrIssued issued && issued.Cdr.Session == cdr.Session);
    }

    /// <summary>Log index of the entry that ended the leg; null where it is not kept.</summary>
    public long? IndexOf(BrokenLeg broken) => IndexOf(
        broken.At, effect => effect is LegBroken ended && ended.Broken.Leg == broken.Leg);

    /// <summary>
    /// Log index of the entry that ended the dispute, or that opened it for its undisputed part.
    /// Null where it is not kept.
    /// </summary>
    public long? IndexOf(Dispute dispute) => dispute.EndedAt is { } at
        ? IndexOf(at, effect => dispute.Session == effect switch
        {
            DisputeEnded ended => ended.Session,
            DisputeWaits waits => waits.Session,
            _ => (ChargeId?)null,
        })
        : null;

    private long? IndexOf(Timestamp at, Func<Effect, bool> isIt) => BlockAt(at)?.Entries
        .FirstOrDefault(each => Entry.EffectsOf(each.Entry).Any(isIt))?.Index;

    /// <summary>Finds a block by binary search; block times strictly increase.</summary>
    private BlockView? BlockAt(Timestamp time)
    {
        long low = chain.KeptHeight;
        long high = chain.TipHeight;
        while (low <= high)
        {
            long middle = low + ((high - low) / 2);
            if (chain.ReadBlock(middle) is not { } stored)
            {
                return null;
            }

            // Decoding every entry of each block on the way would dominate a statement.
            Seal seal = (Seal)Entry.Codec.Decode(stored.Decode().Entries[^1]);
            switch (seal.Time.CompareTo(time))
            {
                case 0:
                    return BlockView.Of(stored);
                case < 0:
                    low = middle + 1;
                    break;
                default:
                    high = middle - 1;
                    break;
            }
        }

        return null;
    }
}
