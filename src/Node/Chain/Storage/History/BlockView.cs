using System.Collections.Immutable;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Node.Storage.History;

/// <summary>
/// An entry of a block with its place in the log. It is decoded when somebody looks at it, and its
/// transaction likewise: most readers want one of thousands, or how they all ended.
/// </summary>
internal sealed class EntryView
{
    private readonly byte[]? _bytes;

    // Two readers at once may both decode, and find the same.
    private Entry? _entry;
    private SignedTransaction? _transaction;

    /// <param name="index">Log index.</param>
    /// <param name="entry">What the log has there.</param>
    /// <param name="transaction">The transaction when it is one.</param>
    public EntryView(long index, Entry entry, SignedTransaction? transaction) =>
        (Index, _entry, _transaction) = (index, entry, transaction);

    /// <param name="index">Log index.</param>
    /// <param name="bytes">What the log has there, checked by the store.</param>
    public EntryView(long index, byte[] bytes) => (Index, _bytes) = (index, bytes);

    public long Index { get; }

    public Entry Entry => _entry ??= Entry.Codec.Decode(_bytes);

    /// <summary>Null for other entries.</summary>
    public SignedTransaction? Transaction =>
        _bytes is null ? _transaction : _transaction ??= TransactionIn(Entry);

    /// <summary>How the transaction ended; null for other entries.</summary>
    public Outcome? Outcome => (Entry as TransactionEntry)?.Outcome;

    private static SignedTransaction? TransactionIn(Entry entry)
    {
        if (entry is not TransactionEntry each)
        {
            return null;
        }

        bool ok = SignedTransaction.TryDecode(
            each.Transaction, out SignedTransaction? transaction, out string? why);
        Invariant.Require(ok, $"a logged transaction decodes ({why})");
        return transaction;
    }
}

/// <summary>A block read for people.</summary>
/// <param name="Digest">Of its seal.</param>
/// <param name="Seal">Its last entry.</param>
/// <param name="Entries">All, the seal last.</param>
/// <param name="After">The state after it; null when it was only read.</param>
internal sealed record BlockView(
    Digest Digest, Seal Seal, ImmutableArray<EntryView> Entries, LedgerState? After = null)
{
    /// <summary>Reads a block that the store has checked.</summary>
    public static BlockView Of(StoredBlock stored)
    {
        Block block = stored.Decode();
        ImmutableArray<EntryView> entries =
        [
            .. block.Entries.Select((bytes, i) => new EntryView(stored.FirstIndex + i, bytes)),
        ];
        return new BlockView(block.Digest, (Seal)entries[^1].Entry, entries);
    }

    /// <summary>Takes a block that was just executed, as it stands.</summary>
    public static BlockView Of(AppliedBlock applied)
    {
        long first = applied.Seal.FirstIndex;
        return new BlockView(
            applied.Digest,
            applied.Seal,
            [
                .. applied.Entries.Select((entry, i) =>
                    new EntryView(first + i, entry, applied.Transactions[i])),
                new EntryView(first + applied.Entries.Length, applied.Seal, null),
            ],
            applied.After);
    }
}
