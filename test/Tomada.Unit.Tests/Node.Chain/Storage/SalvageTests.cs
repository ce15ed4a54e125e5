using Microsoft.Extensions.Logging.Abstractions;
using Tomada.Ledger;
using Tomada.Node.Common;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage;
using Tomada.Primitives;

namespace Tomada.Node.Chain.Tests.Storage;

/// <summary>Files whose pages contradict each other.</summary>
public sealed class SalvageTests
{
    private const int BlockCount = 200;
    private static readonly byte[] s_entry = Entry.Codec.Encode(
        new Seal(
            1, default, 0, 0, default, default, default, default, CompanyId.Parse("br-aaa"), null));

    [Fact]
    public void What_can_be_read_of_a_malformed_file_is_taken_over_and_the_votes_are_lost()
    {
        using TempDirectory directory = new();
        Fill(directory.Path);
        TornFile.BreakLeaf(directory.Path, "blocks");
        using (NodeStore store = NodeStore.Open(directory.Path))
        {
            Assert.NotNull(store.Salvaged);
            Assert.True(File.Exists(
                Path.Combine(directory.Path, Salvage.FolderName, "1", StoreFile.Name)));
            MissingBlocks hole = Assert.Single(store.Chain.ReadMissing());
            Assert.Equal(1, hole.From);
            Assert.InRange(hole.Count, 1, BlockCount - 1);
            Assert.Equal(BlockCount, store.Chain.TipHeight);
            Assert.Equal(
                [BlockCount & 255, 1], store.Chain.ReadCertificate(BlockCount)!.Select(Number));
            Assert.Null(store.Chain.ReadCertificate(hole.From));
            Assert.Equal([20], Assert.Single(store.ReadPending()).Bytes);
            Assert.Equal([1, 2, 3], store.ReadMeta("genesis")!);
            Assert.Empty(store.ReadVotes(0));
            Assert.NotNull(store.ReadMeta(Salvage.VotesLostKey));
        }

        using NodeStore again = NodeStore.Open(directory.Path);
        Assert.Null(again.Salvaged);
        Assert.NotNull(again.ReadMeta(Salvage.VotesLostKey));
    }

    [Fact]
    public void Without_a_genesis_nothing_is_changed_and_the_message_says_what_to_do()
    {
        using TempDirectory directory = new();
        Fill(directory.Path);
        TornFile.BreakLeaf(directory.Path, "meta");
        string path = Path.Combine(directory.Path, StoreFile.Name);
        byte[] before = File.ReadAllBytes(path);
        for (int i = 0; i < 2; i++)
        {
            DataDirectoryException refused = Assert.Throws<DataDirectoryException>(
                () => NodeStore.Open(directory.Path));
            Assert.Contains("with a backup, or move", refused.Message, StringComparison.Ordinal);
        }

        Assert.Equal(before, File.ReadAllBytes(path));
    }

    [Fact]
    public void A_crash_between_two_moves_loses_neither_file()
    {
        using TempDirectory directory = new();
        Fill(directory.Path);
        string path = Path.Combine(directory.Path, StoreFile.Name);
        string made = Path.Combine(directory.Path, Salvage.NewName);
        File.WriteAllText(made, "half");
        NodeStore.Open(directory.Path).Dispose();
        Assert.False(File.Exists(made));

        File.Move(path, made);
        using NodeStore store = NodeStore.Open(directory.Path);
        Assert.Equal(BlockCount, store.Chain.TipHeight);
        Assert.False(File.Exists(made));
    }

    [Fact]
    public void A_running_node_that_finds_its_file_malformed_ends_and_mends_it_at_the_next_start()
    {
        using TempDirectory directory = new();
        Fill(directory.Path);
        using (NodeStore store = NodeStore.Open(directory.Path))
        {
            TornFile.BreakLeaf(directory.Path, "blocks");
            Assert.Throws<StoreCorruptException>(() => store.Chain.ReadBlock(1));
            Assert.True(store.Failed.IsFaulted);
        }

        using NodeStore mended = NodeStore.Open(directory.Path);
        Assert.NotNull(mended.Salvaged);
    }

    [Fact]
    public void A_disk_that_fails_again_and_again_is_not_trusted_any_more()
    {
        using TempDirectory directory = new();
        for (int i = 1; i <= NodeLimits.SetAsideMax; i++)
        {
            Directory.CreateDirectory(Path.Combine(directory.Path, Salvage.FolderName, $"{i}"));
        }

        Fill(directory.Path);
        TornFile.BreakLeaf(directory.Path, "blocks");
        DataDirectoryException refused = Assert.Throws<DataDirectoryException>(
            () => NodeStore.Open(directory.Path));
        Assert.Contains("disk is probably failing", refused.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("blocks", false)]
    [InlineData("sessions", false)]
    [InlineData("votes", true)]
    public async Task After_a_crash_a_large_chain_is_checked_behind_the_start(
        string table, bool isFoundAtStart)
    {
        using TempDirectory directory = new();
        StoreExtension history = new("history", ["CREATE TABLE sessions (id INTEGER PRIMARY KEY);"])
        {
            LargeTables = ["sessions"],
        };
        Fill(directory.Path);
        OpenLarge(out _).Dispose();
        TornFile.BreakLeaf(directory.Path, table);
        File.WriteAllBytes(Path.Combine(directory.Path, StoreFile.Name + "-wal"), []);

        using (Database file = OpenLarge(out Salvaged? atStart))
        {
            Assert.Equal(isFoundAtStart, atStart is not null);
            await StoreFile.CreateCheck(directory.Path, file, () => 0, checkedBytesMax: 0).RunAsync(
                TimeProvider.System, NullLogger.Instance, TestContext.Current.CancellationToken);
            Assert.Equal(!isFoundAtStart, file.Failed.IsFaulted);
        }

        using Database again = OpenLarge(out Salvaged? later);
        Assert.Equal(!isFoundAtStart, later is not null);

        Database OpenLarge(out Salvaged? salvaged) => StoreFile.Open(
            directory.Path,
            [EvidenceStore.Extension, HeadStore.Extension, RestoreHolds.Extension, history],
            out salvaged, checkedBytesMax: 0);
    }

    [Fact]
    public void A_stop_interrupts_the_check_and_marks_nothing()
    {
        using TempDirectory directory = new();
        Fill(directory.Path);
        using NodeStore store = NodeStore.Open(directory.Path);
        using CancellationTokenSource stop = new();

        Assert.Throws<OperationCanceledException>(() => store.Read(db =>
        {
            SqliteFiles.Check(db, stop.Cancel, stop.Token);
            return true;
        }));
        Assert.False(store.Failed.IsCompleted);
    }

    private static int Number(byte each) => each;

    private static void Fill(string directory)
    {
        using NodeStore store = NodeStore.Open(directory);
        store.Write(new StoreBatch
        {
            Blocks =
            [
                .. Enumerable.Range(1, BlockCount).Select(height => new AppendedBlock(
                    height,
                    height - 1,
                    Block.Codec.Encode(new Block([s_entry])),
                    [(byte)(height & 255), 1],
                    [])),
            ],
            Votes = [new(BlockCount + 1, 1, 0, [7])],
            PendingAdded = [new(new TransactionId(Digest.Zero), [20])],
            Meta = [new("genesis", [1, 2, 3]), new("founding", [4])],
        });
    }
}
