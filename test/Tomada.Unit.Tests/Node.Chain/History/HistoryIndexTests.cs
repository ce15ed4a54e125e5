using System.Collections.Immutable;
using Tomada.Ledger;
using Tomada.Node.Chain.Tests.States;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage;
using Tomada.Node.Storage.History;
using Tomada.Node.Storage.States;
using Tomada.Primitives;

namespace Tomada.Node.Chain.Tests.History;

public sealed class HistoryIndexTests
{
    private const int Height = 12;
    private readonly ImmutableArray<AppliedBlock> _blocks = Grow();

    [Fact]
    public void Blocks_count_once_in_whatever_order_they_come()
    {
        using TempDirectory directory = new();
        using HistoryIndex index = HistoryIndex.Open(directory.Path);
        Assert.Equal(new MissingBlocks(1, Height), index.Hole(HistoryPart.Entries, Height));

        Offer(index, 5, 7);
        Offer(index, 10, Height);
        Assert.Equal(new MissingBlocks(1, 4), index.Hole(HistoryPart.Entries, Height));
        Assert.Equal(10, index.From(HistoryPart.Entries));

        index.Fill([.. _blocks.Take(4).Select(BlockView.Of)]);
        Assert.Equal(new MissingBlocks(8, 9), index.Hole(HistoryPart.Entries, Height));
        Assert.Equal(new MissingBlocks(1, 4), index.Hole(HistoryPart.Retired, Height));

        index.Fill(new MissingBlocks(1, 4), []);

        // The writer waits for the file with the repeated block, so the others become one batch.
        index.Write(_ => _blocks.Prepend(_blocks[^1]).ToList().ForEach(each => index.Offer(each)));
        index.WaitUntilWritten();

        // Later blocks skip the charges that began in a gap, so the table is filled again.
        Assert.Equal(new MissingBlocks(1, Height), index.Hole(HistoryPart.Charges, Height));
        index.CompleteCharges(Height);
        HistoryPart[] ofArchive = [HistoryPart.Batches, HistoryPart.LostBatches];
        Assert.All(Enum.GetValues<HistoryPart>().Except(ofArchive), part =>
        {
            Assert.Null(index.Hole(part, Height));
            Assert.Equal(1, index.From(part));
        });
        // Each block closed a period; a second time would have been refused by nobody.
        Assert.Equal(Height, ClosingsOf(index).Distinct().Count());
    }

    [Fact]
    public void A_view_has_the_blocks_that_wait_for_the_next_batch()
    {
        using TempDirectory directory = new();
        using HistoryIndex index = HistoryIndex.Open(directory.Path);
        foreach (AppliedBlock block in _blocks)
        {
            index.Offer(block);
            Assert.NotNull(new HistoryView(block.After, index).Closing((int)block.Seal.Height));
        }
    }

    [Fact]
    public void A_killed_writer_leaves_whole_blocks_and_the_rest_comes_again()
    {
        using TempDirectory directory = new();
        using TempDirectory killed = new();
        using HistoryIndex index = HistoryIndex.Open(directory.Path);
        Offer(index, 1, 6);
        index.Sync();
        Offer(index, 7, Height);
        foreach (string file in Directory.GetFiles(directory.Path, HistoryIndex.FileName + "*"))
        {
            File.Copy(file, Path.Combine(killed.Path, Path.GetFileName(file)));
        }

        // The system had written half of the last page.
        string log = Path.Combine(killed.Path, HistoryIndex.FileName + "-wal");
        using (FileStream torn = File.OpenWrite(log))
        {
            torn.SetLength(torn.Length - 50);
        }

        using HistoryIndex again = HistoryIndex.Open(killed.Path);
        MissingBlocks lost = again.Hole(HistoryPart.Entries, Height)!.Value;
        Assert.InRange(lost.From, 7, Height);
        Assert.Equal(lost, again.Hole(HistoryPart.Retired, Height));
        Offer(again, 7, Height);
        Assert.Null(again.Hole(HistoryPart.Entries, Height));
        Assert.Equal(ClosingsOf(index), ClosingsOf(again));
    }

    [Fact]
    public void A_flipped_row_costs_the_file_and_nothing_is_told_wrongly()
    {
        using TempDirectory directory = new();
        using HistoryIndex index = HistoryIndex.Open(directory.Path);
        Offer(index, 1, Height);
        index.Read(connection => connection.Execute(
            "UPDATE closings SET id = zeroblob(32) WHERE period = 3"));

        Assert.NotNull(Closing(index, 2));
        Assert.Null(Closing(index, 3));
        Assert.Equal(new MissingBlocks(1, Height), index.Hole(HistoryPart.Entries, Height));
        Offer(index, 1, Height);
        Assert.NotNull(Closing(index, 3));
    }

    private static ImmutableArray<AppliedBlock> Grow()
    {
        using TempDirectory directory = new();
        using StateHistory states = StateHistory.Open(directory.Path);
        GrowingState chain = new();
        for (int i = 0; i < Height; i++)
        {
            chain.ClosePeriod(states);
        }

        return [.. chain.Blocks];
    }

    private static TransactionId? Closing(HistoryIndex index, int period) =>
        index.Read(connection => HistoryRows.ReadClosing(connection, period));

    private static TransactionId[] ClosingsOf(HistoryIndex index) =>
        [.. Enumerable.Range(1, Height).Select(period => Closing(index, period)!.Value)];

    private void Offer(HistoryIndex index, int first, int last)
    {
        foreach (AppliedBlock block in _blocks[(first - 1)..last])
        {
            index.Offer(block, isPatient: true);
        }

        index.WaitUntilWritten();
    }
}
