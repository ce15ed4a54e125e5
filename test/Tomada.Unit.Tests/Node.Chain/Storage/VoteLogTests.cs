using Microsoft.Data.Sqlite;
using Tomada.Ledger;
using Tomada.Node.Sqlite;
using Tomada.Node.Standby;
using Tomada.Node.Storage;
using Tomada.Primitives;

namespace Tomada.Node.Chain.Tests.Storage;

/// <summary>A copy of the files of an open store is what a killed process leaves.</summary>
public sealed class VoteLogTests : IDisposable
{
    private const int Sector = VoteLogFile.SectorBytes;

    private readonly TempDirectory _live = new();
    private readonly TempDirectory _copy = new();
    private NodeStore _store;

    public VoteLogTests() => _store = Open(_live);

    private string Log => Path.Combine(_copy.Path, VoteLogFile.Name);

    public void Dispose()
    {
        _store.Dispose();
        _live.Dispose();
        _copy.Dispose();
    }

    [Fact]
    public void A_kill_after_any_step_keeps_what_direct_writes_keep()
    {
        using TempDirectory plain = new();
        using NodeStore direct = NodeStore.Open(plain.Path);
        Random random = new(7);
        // The log fills up several times, and some batches bypass it.
        for (int step = 0; step < 40; step++)
        {
            long next = direct.Chain.TipHeight + 1;
            StoreBatch batch = (random.Next(3) == 0 ? Decide(next) : Vote(next, step)) with
            {
                PendingAdded = [Pending(random.Next(5)), Pending(random.Next(5))],
                PendingRemoved = [Pending(random.Next(5)).Id],
                Meta = step == 25 ? [new MetaRecord("other", [1])] : [],
            };
            direct.Write(batch);
            _store.Append(batch);
            Assert.All(
                Enumerable.Range(0, 5).Select(each => Pending(each).Id),
                id => Assert.Equal(direct.IsPending(id), _store.IsPending(id)));
            CopyDatabase();
            CopyLog();
            Assert.Equal(Dump(direct), Replay(isLost: false));
        }
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_kill_keeps_the_notes_that_preceded_a_transaction(bool bypassesLog)
    {
        _store.VoteLog.Notes.Add("released");
        _store.VoteLog.Notes.Add("older");
        _store.Append(Vote(1, 0));
        _store.VoteLog.Notes.Release(["released"]);
        _store.VoteLog.Close();
        _store.VoteLog.Notes.Add("newer");

        _store.Append(new StoreBatch
        {
            PendingAdded = [Pending(1)],
            Meta = bypassesLog ? [new MetaRecord("other", [1])] : [],
        });

        CopyDatabase();
        CopyLog();
        using NodeStore replayed = Open(_copy);
        Assert.Equal(["newer", "older"], replayed.VoteLog.Notes.List().Order());
    }

    [Fact]
    public void A_vote_does_not_write_to_the_database()
    {
        _store.Append(Vote(1, 0));
        string wal = Path.Combine(_live.Path, StoreFile.Name + "-wal");
        byte[] before = OpenFile.Read(wal);
        _store.Append(Vote(1, 1) with { PendingAdded = [Pending(1)] });
        Assert.Equal(before, OpenFile.Read(wal));
    }

    [Fact]
    public void Only_the_writes_that_the_log_covers_skip_the_sync()
    {
        List<long> levels = [];
        void Note(SqliteConnection db) =>
            levels.Add(db.Select("PRAGMA synchronous", row => row.GetInt64(0))[0]);
        _store.Append(Decide(1) with { Expendable = Note });
        _store.Append(Decide(2) with { Also = Note });
        _store.Append(Decide(3) with { Expendable = Note });
        _store.Write(new StoreBatch { Also = Note });
        Assert.Equal([1, 2, 1, 2], levels);
    }

    [Fact]
    public void Blocks_that_a_power_cut_takes_from_the_database_come_back_from_the_log()
    {
        _store.Append(Decide(1));
        CopyDatabase();
        _store.Append(Decide(2));
        _store.Append(Decide(3));
        _store.Append(Vote(4, 0));
        CopyLog();
        Assert.Equal(Dump(_store), Replay(isLost: false));
    }

    [Fact]
    public void A_torn_last_record_does_not_cost_the_key()
    {
        _store.Append(Vote(1, 0));
        _store.Append(new StoreBatch { Votes = [new(1, 2, 0, new byte[Sector])] });
        CopyDatabase();
        CopyLog();
        EditLog(log => [.. log[..(3 * Sector)], .. new byte[log.Length - (3 * Sector)]]);
        Assert.Equal(["vote 1/0 00"], Replay(isLost: false));
    }

    [Theory]
    [InlineData("missing", "is missing")]
    [InlineData("truncated", "has 7680 bytes instead of 8192")]
    [InlineData("flipped", "is damaged at byte 1536")]
    [InlineData("before a block", "ends at block 0, but node.db at 1")]
    [InlineData("before a restart", "another copy of node.db")]
    [InlineData("foreign", "another copy of node.db")]
    [InlineData("damaged mark", "node.db-votes")]
    public void A_log_that_may_lack_a_synced_record_marks_the_votes_as_lost(
        string fault, string problem)
    {
        _store.Append(Vote(1, 0));
        CopyLog();
        if (fault == "before a restart")
        {
            _store.VoteLog.Close();
        }
        else if (fault == "foreign")
        {
            Restart();
        }

        _store.Append(Decide(1));
        _store.Append(Vote(2, 0));
        if (fault == "damaged mark")
        {
            _store.Write(db => db.Execute("UPDATE meta SET bytes = x'00' WHERE key = 'vote-log'"));
        }

        CopyDatabase();
        if (fault is "truncated" or "flipped" or "damaged mark")
        {
            CopyLog();
        }

        EditLog(log => fault switch
        {
            "missing" => null,
            "truncated" => log[..^Sector],
            "flipped" => [.. log[..(3 * Sector)], 0xff, .. log[((3 * Sector) + 1)..]],
            _ => log,
        });
        using (NodeStore replayed = Open(_copy))
        {
            Assert.Contains(problem, replayed.VoteLogProblem, StringComparison.Ordinal);
        }

        // The mark outlives the file.
        Assert.Contains("block 1", Replay(isLost: true));
    }

    [Theory]
    [InlineData("closed log", true)]
    [InlineData("genesis", true)]
    [InlineData("nothing", false)]
    public void A_database_that_is_older_than_its_log_marks_the_votes_as_lost_unless_it_is_empty(
        string content, bool isLost)
    {
        if (content == "closed log")
        {
            _store.Append(Vote(1, 0));
            _store.VoteLog.Close();
        }
        else if (content == "genesis")
        {
            _store.Write(new StoreBatch { Meta = [new(MetaRecord.GenesisKey, [1])] });
        }

        CopyDatabase();
        _store.Append(Vote(1, 1));
        CopyLog();
        Replay(isLost);
    }

    [Fact]
    public void A_start_syncs_the_database_before_it_deletes_a_closed_log()
    {
        _store.Append(Vote(1, 0));
        _store.VoteLog.Close();
        CopyDatabase();
        CopyLog();
        string wal = Path.Combine(_copy.Path, StoreFile.Name + "-wal");
        byte[] before = OpenFile.Read(wal);

        // SQLite syncs only a write that changes a page.
        using NodeStore replayed = Open(_copy);
        Assert.NotEqual(before, OpenFile.Read(wal));
    }

    [Fact]
    public void The_log_stays_if_the_write_that_opens_it_fails()
    {
        // A write whose sync has failed may still be in the database at the next start.
        _store.Write(db => db.Execute("PRAGMA query_only = ON"));
        Assert.Throws<StoreFailedException>(() => _store.Append(Vote(1, 0)));
        _store.Dispose();
        Assert.True(File.Exists(Path.Combine(_live.Path, VoteLogFile.Name)));
        _store = Open(_live);
        Assert.Null(_store.VoteLogProblem);
    }

    [Fact]
    public void A_kill_while_the_log_is_being_opened_does_not_cost_the_key()
    {
        _store.Append(Vote(1, 0));
        _store.VoteLog.Close();
        byte[] closed = OpenFile.Read(Path.Combine(_live.Path, VoteLogFile.Name));
        CopyDatabase();
        _store.Append(Vote(1, 1));
        CopyLog();
        // The header has its new stamp, but the database does not have it yet.
        EditLog(log => [.. log[..Sector], .. closed[Sector..]]);
        Assert.Equal(["vote 1/0 00"], Replay(isLost: false));
    }

    [Theory]
    [InlineData(0)]
    [InlineData(100)]
    [InlineData(64 * Sector)]
    public void Garbage_in_place_of_a_closed_log_is_ignored(int length)
    {
        _store.Append(Vote(1, 0));
        _store.VoteLog.Close();
        CopyDatabase();
        File.WriteAllBytes(
            Log, [.. Enumerable.Range(0, length).Select(at => (byte)(at % 8 == 7 ? 0x80 : 1))]);
        Assert.Equal(["vote 1/0 00"], Replay(isLost: false));
    }

    [Fact]
    public void A_vote_is_written_once_whether_the_first_is_in_the_table_or_in_the_log()
    {
        _store.Write(Vote(1, 0));
        _store.Append(Vote(1, 1));
        _store.Append(Vote(1, 1));
        foreach (int ballot in (int[])[0, 1, 2])
        {
            StoreBatch other = new() { Votes = [new(1, 1, 2, [2]), new(1, 1, ballot, [9])] };
            Assert.Throws<InvariantBrokenException>(() => _store.Append(other));
            Assert.Throws<InvariantBrokenException>(() => _store.Write(other));
        }

        CopyDatabase();
        CopyLog();
        Assert.Equal(["vote 1/0 00", "vote 1/1 01"], Replay(isLost: false));
    }

    [Fact]
    public void A_stopped_node_has_everything_in_the_database()
    {
        _store.Append(Vote(1, 0) with { PendingAdded = [Pending(3)] });
        _store.Dispose();
        Assert.False(File.Exists(Path.Combine(_live.Path, VoteLogFile.Name)));
        _store = Open(_live);
        Assert.Null(_store.ReadMeta(Salvage.VotesLostKey));
        Assert.Equal(["vote 1/0 00", "pending 3"], Dump(_store));
    }

    [Fact]
    public void The_votes_of_an_earlier_release_survive_the_upgrade_and_a_kill()
    {
        _store.Write(Vote(1, 0) with { PendingAdded = [Pending(3)] });
        _store.Write(db => db.Execute("UPDATE parts SET version = 2 WHERE name = 'core'"));
        Restart();
        // Earlier releases reject any version above 2.
        Assert.Equal([3], _store.Read(db => db.Select(
            "SELECT version FROM parts WHERE name = 'core'", row => row.GetInt32(0))));
        _store.Append(Vote(1, 1));
        CopyDatabase();
        CopyLog();
        Assert.Equal(["vote 1/0 00", "vote 1/1 01", "pending 3"], Replay(isLost: false));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_node_that_was_killed_during_a_handover_releases_the_votes_of_its_log(bool hasLog)
    {
        _store.Append(Vote(1, 0));
        CopyDatabase();
        CopyLog();
        EditLog(log => hasLog ? log : null);
        VotingState.Release(_copy.Path, "ticket", () => NodeStore.OpenFile(_copy.Path, []));

        using SqliteConnection db = SqliteFiles.Connect(
            Path.Combine(_copy.Path, StoreFile.Name), SqliteOpenMode.ReadWrite);
        Assert.Equal(hasLog, VotingState.ReadTerms(db, "ticket").HasAllVotes);
        Assert.Equal(hasLog ? 1 : 0, VoteRows.ReadUnchecked(db).Count);
    }

    [Fact]
    public void A_log_that_cannot_be_written_stops_every_writer()
    {
        Directory.CreateDirectory(Path.Combine(_live.Path, VoteLogFile.Name));
        StoreFailedException failed =
            Assert.Throws<StoreFailedException>(() => _store.Append(Vote(1, 0)));
        Assert.Contains("node.db-votes cannot be", failed.Message, StringComparison.Ordinal);
        Assert.True(_store.Failed.IsFaulted);
        Assert.Throws<StoreFailedException>(() => _store.Write(Vote(1, 0)));
    }

    private static NodeStore Open(TempDirectory directory)
    {
        NodeStore store = NodeStore.Open(directory.Path);
        store.VoteLog.FileBytes = 16 * Sector;
        return store;
    }

    private static StoreBatch Vote(long height, int ballot) =>
        new() { Votes = [new(height, 1, ballot, [(byte)ballot])] };

    private static StoreBatch Decide(long height) => new()
    {
        Blocks = [new(height, height, Block.Codec.Encode(new Block([[1]])), [2], [])],
        PruneVotesBelow = height,
    };

    private static PendingTransaction Pending(int number) =>
        new(new TransactionId(Digest.Of([(byte)number])), [(byte)number]);

    private static string[] Dump(NodeStore store) =>
    [
        .. store.Chain.ReadBlocks(1, 100).Select(each => $"block {each.Height}"),
        .. store.ReadVotes(0).Select(
            each => $"vote {each.Height}/{each.Ballot} {Convert.ToHexString(each.Bytes)}"),
        .. store.ReadPending().Select(each => $"pending {each.Bytes[0]}"),
    ];

    private string[] Replay(bool isLost)
    {
        using NodeStore replayed = Open(_copy);
        Assert.Equal(isLost, replayed.ReadMeta(Salvage.VotesLostKey) is not null);
        Assert.False(File.Exists(Log));
        return Dump(replayed);
    }

    private void Restart()
    {
        _store.Dispose();
        _store = Open(_live);
    }

    private void CopyDatabase()
    {
        Copy(StoreFile.Name);
        Copy(StoreFile.Name + "-wal");
    }

    private void CopyLog() => Copy(VoteLogFile.Name);

    private void Copy(string name) => File.WriteAllBytes(
        Path.Combine(_copy.Path, name), OpenFile.Read(Path.Combine(_live.Path, name)));

    private void EditLog(Func<byte[], byte[]?> change)
    {
        byte[]? changed = change(File.ReadAllBytes(Log));
        File.Delete(Log);
        if (changed is not null)
        {
            File.WriteAllBytes(Log, changed);
        }
    }
}
