using Microsoft.Data.Sqlite;
using Microsoft.Extensions.Time.Testing;
using Tomada.Common;
using Tomada.Consensus;
using Tomada.Ledger;
using Tomada.Node.Backup;
using Tomada.Node.Chain;
using Tomada.Node.Keys;
using Tomada.Node.Peers;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage;
using Tomada.Primitives;
using Tomada.Replication;
using AppendedBlock = Tomada.Node.Storage.AppendedBlock;

namespace Tomada.Node.Operations.Tests.Backup;

/// <summary>When a backup leaves out old blocks, and what it still holds.</summary>
public sealed class LargeChainTests : IDisposable
{
    private const int BlockBytes = 4_000;

    private static readonly CompanyId s_keeper = CompanyId.Parse("br-kkk");
    private static readonly CompanyId s_self = CompanyId.Parse("br-mmm");
    private static readonly NodeProgram s_full = NodeProgram.Own with { KeepsAllBlocks = true };

    private readonly BackupSite _site = new();
    private readonly FakeTimeProvider _wall = new();
    private readonly NodeStore _store;
    private readonly Governance _members;

    public LargeChainTests()
    {
        _store = NodeStore.Open(_site.Data);
        using NodeKeys keys = NodeKeys.Load(_site.Data);
        GenesisDraft draft = new(
            "test", [keys.SignedMember(SampleConfig.Example.Company, "Alone")], Rules.Default,
            Timestamp.Parse("2026-11-23T12:00:00Z"), Simulated: false);
        Genesis genesis = new(draft, [keys.SignIdentity(draft.SignedMessage())]);
        _members = Governance.Of(LedgerState.FromGenesis(genesis).Members);
        _store.Write(new StoreBatch
        {
            Meta = [new(MetaRecord.GenesisKey, Genesis.Codec.Encode(genesis))],
        });
        Report((s_keeper, s_full));
    }

    public void Dispose()
    {
        _store.Dispose();
        _site.Dispose();
    }

    [Fact]
    public void A_backup_neither_holds_nor_reads_the_blocks_below_its_snapshots()
    {
        Grow(30);
        BackupManifest first = BackUp();
        Grow(300);
        DamageBlock(100);
        BackupManifest second = BackUp();

        Assert.Equal(new OmittedBlocks(1, 289, s_keeper), second.Omitted);
        Assert.InRange(second.Bytes, 0, first.Bytes + (4 * BlockBytes));
        Assert.Equal(second, _site.Restore().Manifest);
        using NodeStore restored = NodeStore.Open(_site.Target);
        Assert.Equal([new MissingBlocks(1, 289)], restored.Chain.ReadMissing());
        Assert.Equal(300, restored.Chain.TipHeight);
        Assert.False(restored.Chain.HasAllBlocks());

        // The damage is real: a backup that reads that block fails.
        Assert.Throws<UserException>(() => BackUp(copiesAll: true));
    }

    [Fact]
    public void Everything_but_the_old_blocks_is_copied_exactly()
    {
        Grow(30);
        _store.Write(db => db.Execute(
            """
            CREATE TABLE counted (number INTEGER PRIMARY KEY AUTOINCREMENT, "order" ANY) STRICT;
            CREATE TABLE keyless (number INTEGER REFERENCES counted (number));
            CREATE INDEX ordered ON counted ("order");
            CREATE TRIGGER noted AFTER INSERT ON counted
                BEGIN INSERT INTO keyless VALUES (new.number); END;
            INSERT INTO counted ("order")
                VALUES (0), (NULL), (x''), (''), (1.5), ('é'), (x'00'), (7);
            DELETE FROM keyless WHERE number IN (1, 8);
            DELETE FROM counted WHERE number IN (1, 8);
            """));
        Assert.NotNull(BackUp().Omitted);

        using Restoration staged =
            Restoration.Stage(_site.Archive, null, _site.Target, false, BackupSite.Silent);
        Assert.Equal(Dump(_site.Data), Dump(staged.Staging));
        using SqliteConnection copy = ShippingNode.Connect(staged.Staging, StoreFile.Name);
        Assert.False(UnusedSpace.IsClear(copy));
    }

    [Fact]
    public void A_backup_of_a_node_that_still_fetches_blocks_warns_of_them()
    {
        Grow(30);
        Assert.Empty(_site.BackUp().Warnings);
        BackUp();
        _site.Restore();

        BackupMaker again = new(_site.Target, BackupSite.Silent, _wall) { CopiesAllBlocks = true };
        again.Run(_site.Archive, null);
        Assert.Contains("lacks 19 blocks", Assert.Single(again.Warnings), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("nothing", true)]
    [InlineData("keeper offline", true)]
    [InlineData("keeper seen again", true)]
    [InlineData("keeper offline for a day", false)]
    [InlineData("keeper prunes", false)]
    [InlineData("keeper has left", false)]
    [InlineData("keeper has a later ID", false)]
    [InlineData("no snapshot", false)]
    [InlineData("small chain", false)]
    [InlineData("all blocks", false)]
    public void Blocks_are_left_out_only_if_another_member_keeps_them(string change, bool omits)
    {
        Grow(30, hasSnapshots: change != "no snapshot");
        _wall.Advance(change is "keeper offline for a day" or "keeper seen again"
            ? BackupLimits.OtherCopyAgeMax + TimeSpan.FromMinutes(1)
            : TimeSpan.Zero);
        Report(change switch
        {
            "keeper offline" or "keeper offline for a day" => [(s_keeper, null)],
            "keeper prunes" => [(s_keeper, NodeProgram.Own)],
            "keeper has left" => [],
            "keeper has a later ID" => [(CompanyId.Parse("br-zzz"), s_full)],
            _ => [(s_keeper, s_full)],
        });

        BackupManifest backup = BackUp(change == "all blocks", change == "small chain");

        _site.Restore();
        using NodeStore restored = NodeStore.Open(_site.Target);
        Assert.Equal(omits, backup.Omitted is not null);
        Assert.Equal(omits, restored.Chain.ReadBlock(1) is null);
    }

    /// <summary>Lists the schema and the rows, except those that differ on purpose.</summary>
    private static List<string> Dump(string directory)
    {
        using SqliteConnection db =
            SqliteFiles.Connect(Path.Combine(directory, StoreFile.Name), SqliteOpenMode.ReadOnly);
        List<string> lines = db.Select(
            "SELECT name || ifnull(sql, '') FROM sqlite_schema WHERE name <> ?1 ORDER BY 1",
            x => x.GetString(0), UnusedSpace.Mark);
        foreach (string query in (string[])
        [
            """SELECT number || quote("order") FROM counted""",
            "SELECT rowid || ' ' || number FROM keyless",
            "SELECT name || seq FROM sqlite_sequence",
            "SELECT name || version FROM parts",
            $"SELECT key || hex(bytes) FROM meta WHERE key <> '{ChainStore.GaplessKey}'",
            "SELECT height || hex(bytes) || hex(sha256) FROM certificates WHERE height >= 20",
        ])
        {
            lines.AddRange(db.Select(query, row => row.GetString(0)));
        }

        return lines;
    }

    private static byte[] BlockAt(long height) => Block.Codec.Encode(
        new Block([[.. BitConverter.GetBytes(~height), .. new byte[BlockBytes]]]));

    private void Report(params (CompanyId, NodeProgram?)[] others) =>
        OtherCopy.Update(_store, s_self, others, new(_wall.GetUtcNow().ToUnixTimeMilliseconds()));

    /// <summary>Adds blocks up to a height, and snapshots ten and five blocks below it.</summary>
    private void Grow(int tip, bool hasSnapshots = true)
    {
        int next = (int)_store.Chain.TipHeight + 1;
        _store.Write(new StoreBatch
        {
            Blocks =
            [
                .. Enumerable.Range(next, tip - next + 1)
                    .Select(height => new AppendedBlock(height, height, BlockAt(height), [2], [])),
            ],
        });
        Assert.Empty(_store.Chain.FindGaps());
        LeaderTerm term = LeaderTerm.AtGenesis(MemberSets.Of(_members), default);
        foreach (int height in hasSnapshots ? [tip - 10, tip - 5] : Array.Empty<int>())
        {
            _store.Snapshots.WritePart(height, 0, [1]);
            _store.Snapshots.WriteHead(new SnapshotHead(height, Digest.Zero, 1, 1, term, _members));
        }
    }

    /// <summary>Overwrites the page of node.db on which a block begins.</summary>
    private void DamageBlock(long height)
    {
        const int pageBytes = 4_096;
        string path = Path.Combine(_site.Data, StoreFile.Name);
        using (SqliteConnection db = SqliteFiles.Connect(path, SqliteOpenMode.ReadWrite))
        {
            db.RunScript("PRAGMA wal_checkpoint(TRUNCATE)");
        }

        int at = OpenFile.Read(path).AsSpan().IndexOf(BlockAt(height).AsSpan(0, 32));
        using FileStream file = new(path, FileMode.Open, FileAccess.Write, FileShare.ReadWrite);
        file.Position = at - (at % pageBytes);
        file.Write(new byte[pageBytes]);
    }

    private BackupManifest BackUp(bool copiesAll = false, bool isSmall = false) =>
        new BackupMaker(_site.Data, BackupSite.Silent, _wall)
        {
            CopiesAllBlocks = copiesAll,
            WholeChainBytesMax = isSmall ? BackupLimits.WholeChainBytesMax : 0,
        }.Run(_site.Archive, null);
}
