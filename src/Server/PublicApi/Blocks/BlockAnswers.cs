using Tomada.Api.Public;
using Tomada.Ledger;
using Tomada.Node.PublicApi.Privacy;
using Tomada.Node.Storage.History;
using Tomada.Primitives;
using Tomada.Replication;

namespace Tomada.Node.PublicApi.Blocks;

/// <summary>Answers about blocks and transactions.</summary>
internal static class BlockAnswers
{
    public static BlockSummaryAnswer Summary(BlockCounts block, BlockProof proof)
    {
        Seal seal = block.Seal;
        return new(
            seal.Height,
            block.Digest,
            seal.Time,
            seal.Proposer,
            proof.Certificate.Ballot,
            seal.Count + 1,
            block.Transactions,
            block.Refused,
            seal.StateRoot,
            seal.TransactionRoot,
            seal.Previous,
            [.. proof.Certificate.Seals.Select(each => each.Company)],
            proof.Certificate.Recovery);
    }

    public static BlockAnswer Whole(BlockView block, BlockProof proof, Visitor? visitor)
    {
        BlockSummaryAnswer summary = Summary(BlockCounts.Of(block), proof);
        return new(summary)
        {
            FirstIndex = block.Seal.FirstIndex,
            Log = block.Entries.Select(each => Entry(block, each, visitor)),
            Seal = LedgerRecord.Of(Seal.Codec, block.Seal),
        };
    }

    /// <param name="block">Its block.</param>
    /// <param name="entry">Its entry.</param>
    /// <param name="visitor">The reader, if it may not see everything.</param>
    /// <param name="isExport">Whether it is a row of an export: verifiers of every release compare
    /// those byte by byte, so nothing is ever added to them.</param>
    public static TransactionAnswer Transaction(
        BlockView block, EntryView entry, Visitor? visitor, bool isExport = false)
    {
        Transaction content = entry.Transaction!.Content;
        WithheldAnswer? withheld = visitor?.Withhold(block, entry);
        OutcomeAnswer outcome = Outcome(entry.Outcome!, isExport);
        return new(
            entry.Transaction.Id,
            block.Seal.Height,
            entry.Index,
            content.Company,
            content.Body.Kind,
            content.Lane,
            content.Number,
            content.ValidUntil,
            withheld is null ? outcome : new(outcome.Code, null, outcome.ReasonCode, null),
            block.Seal.Time,
            withheld is null ? LedgerRecord.Of(content.Body) : BodyRecord.Empty,
            withheld is null ? Effects(((TransactionEntry)entry.Entry).Effects) : [],
            withheld);
    }

    private static IEnumerable<LedgerRecord<Effect>> Effects(IEnumerable<Effect> effects) =>
        effects.Select(each => LedgerRecord.Of(Effect.Codec, each));

    /// <summary>
    /// What became of a transaction; of a refusal the rule's code for programs, and its sentence in
    /// each language.
    /// </summary>
    private static OutcomeAnswer Outcome(Outcome outcome, bool isExport) =>
        isExport || ReasonSentences.Of(outcome) is not { } reason
            ? new(outcome.Code, outcome.Detail, null, null)
            : new(
                outcome.Code,
                outcome.Detail,
                reason.Code,
                new(ReasonSentences.English(reason), ReasonSentences.Portuguese(reason)),
                new(ReasonMessages.Of(outcome), ReasonMessages.Of(outcome, Language.Portuguese)));

    private static EntryAnswer Entry(BlockView block, EntryView entry, Visitor? visitor) =>
        entry.Entry switch
        {
            TransactionEntry => new(
                entry.Index, EntryType.Transaction, Transaction(block, entry, visitor)),
            RuleEntry when visitor?.Withhold(block, entry) is { } withheld =>
                new(entry.Index, EntryType.Rule, Effects: [], Withheld: withheld),
            RuleEntry rule => new(entry.Index, EntryType.Rule, Effects: Effects(rule.Effects)),
            Seal => new(entry.Index, EntryType.Seal),
            _ => throw new System.Diagnostics.UnreachableException(
                $"entry {entry.Entry.GetType().Name}"),
        };
}
