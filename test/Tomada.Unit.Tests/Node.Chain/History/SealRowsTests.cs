using Tomada.Ledger;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage.History;
using Tomada.Primitives;

namespace Tomada.Node.Chain.Tests.History;

/// <summary>A list of blocks tells of a large one what its entries say.</summary>
public sealed class SealRowsTests : IDisposable
{
    private const int Applied = 100;
    private const int Refused = 7;
    private static readonly CompanyId s_company = CompanyId.Parse("br-aaa");

    private readonly TempDirectory _directory = new();
    private readonly HistoryIndex _index;

    public SealRowsTests() => _index = HistoryIndex.Open(_directory.Path);

    public void Dispose()
    {
        _index.Dispose();
        _directory.Dispose();
    }

    [Fact]
    public void A_large_block_is_counted_when_it_comes()
    {
        BlockView block = Block(height: 5, Applied, Refused);
        _index.Fill([block]);
        BlockCounts read = Read(5)!;
        Assert.Equal((Applied + Refused, Refused), (read.Transactions, read.Refused));
        Assert.Equal(block.Digest, read.Digest);
        Assert.Equal(Entry.Codec.Encode(block.Seal), Entry.Codec.Encode(read.Seal));
    }

    [Fact]
    public void A_small_block_takes_no_room()
    {
        _index.Fill([Block(height: 5, applied: 2, refused: 1)]);
        Assert.Null(Read(5));
    }

    [Fact]
    public void A_flipped_count_costs_the_file_and_nothing_is_told_wrongly()
    {
        _index.Fill([Block(height: 5, Applied, Refused)]);
        _index.Read(connection => connection.Execute("UPDATE seals SET refused = 0"));
        Assert.Null(Read(5));
        Assert.NotNull(_index.Hole(HistoryPart.Marks, 5));
    }

    private static BlockView Block(long height, int applied, int refused)
    {
        EntryView[] entries =
        [
            .. Enumerable.Range(0, applied).Select(i => Transaction(i, Outcome.Applied)),
            .. Enumerable.Range(applied, refused).Select(
                i => Transaction(i, Outcome.Refused(OutcomeCode.WrongState, "no"))),
            new EntryView(applied + refused, new RuleEntry([]), null),
        ];
        Seal seal = new(
            height, Digest.Zero, 0, entries.Length, Digest.Zero, Digest.Zero, Digest.Zero,
            new Timestamp(1), s_company, null);
        return new BlockView(
            Digest.Of(Entry.Codec.Encode(seal)),
            seal,
            [.. entries, new EntryView(entries.Length, seal, null)]);
    }

    private static EntryView Transaction(int index, Outcome outcome)
    {
        SignedTransaction transaction = SignedTransaction.Sign(
            new Transaction(
                Digest.Zero, s_company, 0, index + 1, new Timestamp(1), new ClosePeriod(1)),
            _ => new byte[64]);
        return new EntryView(
            index, new TransactionEntry(transaction.Bytes.ToArray(), outcome, []), transaction);
    }

    private BlockCounts? Read(long height) =>
        _index.Read(connection => SealRows.Read(connection, height));
}
