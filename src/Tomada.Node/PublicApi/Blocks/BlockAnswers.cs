using Tomada.Api.Public;
using Tomada.Ledger;
using Tomada.Node.Storage.History;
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

    public static BlockAnswer Whole(BlockView block, BlockProof proof)
    {
        BlockSummaryAnswer summary = Summary(BlockCounts.Of(block), proof);
        return new(summary)
        {
            FirstIndex = block.Seal.FirstIndex,
            Log = block.Entries.Select(each => Entry(block, each)),
            Seal = LedgerRecord.Of(Seal.Codec, block.Seal),
        };
    }

    /// <param name="block">Its block.</param>
    /// <param name="entry">Its entry.</param>
    /// <param name="isExport">Whether it is a row of an export: verifiers of every release compare
    /// those byte by byte, so nothing is ever added to them.</param>
    public static TransactionAnswer Transaction(
        BlockView block, EntryView entry, bool isExport = false)
    {
        Transaction content = entry.Transaction!.Content;
        return new(
            entry.Transaction.Id,
            block.Seal.Height,
            entry.Index,
            content.Company,
            content.Body.Kind,
            content.Lane,
            content.Number,
            content.ValidUntil,
            Outcome(entry.Outcome!, isExport),
            block.Seal.Time,
            LedgerRecord.Of(content.Body),
            Effects(((TransactionEntry)entry.Entry).Effects));
    }

    public static IEnumerable<LedgerRecord<Effect>> Effects(IEnumerable<Effect> effects) =>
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
                new(ReasonSentences.English(reason), ReasonSentences.Portuguese(reason)));

    private static EntryAnswer Entry(BlockView block, EntryView entry) => entry.Entry switch
    {
        TransactionEntry => new(
            entry.Index, EntryType.Transaction, Transaction: Transaction(block, entry)),
        RuleEntry rule => new(entry.Index, EntryType.Rule, Effects: Effects(rule.Effects)),
        Seal => new(entry.Index, EntryType.Seal),
        _ => throw new System.Diagnostics.UnreachableException(
            $"entry {entry.Entry.GetType().Name}"),
    };
}
