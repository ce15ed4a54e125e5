using Tomada.Ledger;
using Tomada.Node.Chain.Tests.States;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage;
using Tomada.Node.Storage.States;

namespace Tomada.Node.Chain.Tests.Storage;

public sealed class WaitingPlacesTests : IDisposable
{
    private const int Blocks = 6;
    private const int PerBlock = 100;
    private static readonly AppliedBlock[] s_chain = Grow();
    private readonly TempDirectory _directory = new();

    public void Dispose() => _directory.Dispose();

    /// <param name="gap">Entries of the log from one block to the next.</param>
    [Theory]
    [InlineData(PerBlock + 1)]
    [InlineData(WaitingPlaces.RoundEntries / 3)]
    [InlineData(WaitingPlaces.RoundEntries - 1)]
    [InlineData(WaitingPlaces.RoundEntries)]
    public void Every_transaction_is_found_after_every_block_and_after_every_start(int gap)
    {
        for (int count = 1; count <= Blocks; count++)
        {
            using NodeStore store = NodeStore.Open(_directory.Path);
            AssertFound(store, count - 1, gap);
            store.Write(new StoreBatch { Blocks = [Stored(count - 1, gap)] });
            AssertFound(store, count, gap);
        }
    }

    [Fact]
    public void A_large_block_writes_no_place_of_its_own_and_a_round_later_none_waits()
    {
        using NodeStore store = NodeStore.Open(_directory.Path);
        store.Write(new StoreBatch { Blocks = [Stored(0, WaitingPlaces.RoundEntries)] });
        Assert.Equal(0, Indexed(store));
        store.Write(new StoreBatch { Blocks = [Stored(1, WaitingPlaces.RoundEntries)] });
        Assert.Equal(PerBlock, Indexed(store));
    }

    [Fact]
    public void Blocks_of_one_write_that_span_more_than_a_round_are_found_after_a_start()
    {
        const int gap = WaitingPlaces.RoundEntries;
        using (NodeStore store = NodeStore.Open(_directory.Path))
        {
            store.Write(new StoreBatch { Blocks = [Stored(0, gap), Stored(1, gap)] });
        }

        using NodeStore again = NodeStore.Open(_directory.Path);
        AssertFound(again, 2, gap);
    }

    [Fact]
    public void A_block_that_is_set_aside_takes_its_places_along_and_brings_them_back()
    {
        const int gap = PerBlock + 1;
        using NodeStore store = NodeStore.Open(_directory.Path);
        store.Write(new StoreBatch { Blocks = [Stored(0, gap)] });
        store.Write(new StoreBatch { Blocks = [Stored(1, gap)] });
        store.Chain.Suspect(1);
        Assert.Equal([1], store.Chain.SetDamagedAside());
        Assert.All(
            Stored(0, gap).Transactions, each => Assert.Null(store.Chain.FindTransaction(each.Id)));
        store.Chain.WriteMissing([Stored(0, gap)]);
        AssertFound(store, 2, gap);
    }

    [Fact]
    public void A_start_after_a_crash_decodes_the_newest_blocks_only_once()
    {
        const int gap = PerBlock + 1;
        using NodeStore store = NodeStore.Open(_directory.Path);
        for (int at = 0; at < Blocks; at++)
        {
            store.Write(new StoreBatch { Blocks = [Stored(at, gap)] });
        }

        store.VoteLog.FileBytes = 8_192;
        store.Append(new StoreBatch { Votes = [new(Blocks + 1, 1, 0, [0])] });
        using TempDirectory crashed = Copy(StoreFile.Name + "-wal", VoteLogFile.Name);
        store.VoteLog.Close();
        using TempDirectory stopped = Copy(StoreFile.Name + "-wal");

        long once = CountAllocated(stopped);
        Assert.InRange(CountAllocated(crashed), 0, once * 3 / 2);

        static long CountAllocated(TempDirectory directory)
        {
            long before = GC.GetAllocatedBytesForCurrentThread();
            NodeStore.Open(directory.Path).Dispose();
            return GC.GetAllocatedBytesForCurrentThread() - before;
        }
    }

    [Fact]
    public void Blocks_that_only_the_vote_log_had_are_found_after_a_start()
    {
        const int gap = PerBlock + 1;
        using NodeStore store = NodeStore.Open(_directory.Path);
        store.Append(new StoreBatch { Blocks = [Stored(0, gap)] });
        using TempDirectory crashed = Copy(StoreFile.Name + "-wal");
        store.Append(new StoreBatch { Blocks = [Stored(1, gap)] });
        store.Append(new StoreBatch { Blocks = [Stored(2, gap)] });
        CopyTo(crashed, VoteLogFile.Name);

        using NodeStore again = NodeStore.Open(crashed.Path);

        Assert.Equal((3, null), (again.Chain.TipHeight, again.VoteLogProblem));
        AssertFound(again, 3, gap);
    }

    private TempDirectory Copy(params string[] besideDatabase)
    {
        TempDirectory copy = new();
        Array.ForEach([StoreFile.Name, .. besideDatabase], name => CopyTo(copy, name));
        return copy;
    }

    private void CopyTo(TempDirectory copy, string name) => File.WriteAllBytes(
        Path.Combine(copy.Path, name), OpenFile.Read(Path.Combine(_directory.Path, name)));

    private static void AssertFound(NodeStore store, int blocks, int gap)
    {
        foreach (AppendedBlock block in Enumerable.Range(0, blocks).Select(at => Stored(at, gap)))
        {
            Assert.All(block.Transactions, each => Assert.Equal(
                new TransactionPlace(block.Height, each.Index),
                store.Chain.FindTransaction(each.Id)));
        }
    }

    private static int Indexed(NodeStore store) => store.Read(connection => connection.Select(
        "SELECT count(*) FROM transactions", row => row.GetInt32(0))[0]);

    private static AppendedBlock Stored(int at, int gap) => new(
        at + 1,
        at * gap,
        Block.Codec.Encode(s_chain[at].Block),
        [1],
        [.. s_chain[at].Transactions.Select(
            (each, number) => new IndexedTransaction(each!.Id, (at * gap) + number))]);

    private static AppliedBlock[] Grow()
    {
        using TempDirectory directory = new();
        using StateHistory states = StateHistory.Open(directory.Path);
        GrowingState chain = new();
        chain.Put(states, Blocks * PerBlock);
        return [.. chain.Blocks];
    }
}
