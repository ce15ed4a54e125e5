using System.Globalization;
using System.Text;
using Tomada.Consensus;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Replication;
using Tomada.Simulation.Cluster;
using Tomada.Transparency;

namespace Tomada.Audit.Tests.Mirrors;

/// <summary>The node is another folder, whose paths are a node's.</summary>
public sealed class MirrorUpdateTests : IDisposable
{
    private readonly TestMirror _copy = TestMirror.New();
    private readonly TestMirror _node = TestMirror.Of(Chains.Trip);
    private readonly List<string> _asked = [];

    public void Dispose()
    {
        _copy.Dispose();
        _node.Dispose();
    }

    [Fact]
    public async Task A_mirror_of_a_node_passes_every_check()
    {
        AuditReport report = await UpdateAsync(_node);
        Assert.Empty(report.Findings);
        Assert.Empty(_copy.Fsck().Findings);
        Assert.Empty(_copy.Replay().Findings);
    }

    [Fact]
    public async Task A_second_time_fetches_only_what_is_new()
    {
        using TestMirror earlier = TestMirror.Of(Chains.Trip with
        {
            Blocks = [.. Chains.Trip.Blocks.Take(9)],
        });
        Assert.Empty((await UpdateAsync(earlier)).Findings);
        Assert.Empty(_copy.Fsck().Findings);
        Assert.Empty((await UpdateAsync(_node)).Findings);
        Assert.Empty(_copy.Replay().Findings);
        _asked.Clear();
        Assert.Empty((await UpdateAsync(_node)).Findings);
        Assert.DoesNotContain(
            _asked, each => each.StartsWith("tile/entries", StringComparison.Ordinal));
        Assert.Equal(
            _copy.Files().Length - Directory.GetFiles(
                Path.Combine(_copy.Path, "certificate")).Length,
            _node.Files().Length - Directory.GetFiles(
                Path.Combine(_node.Path, "certificate")).Length);
    }

    [Fact]
    public async Task A_stopped_mirror_goes_on_where_it_was()
    {
        int left = 3;
        FetchFile stopping = (path, stop) => left-- > 0
            ? FromAsync(_node, path)
            : throw new LogUnreachableException("cut");
        await Assert.ThrowsAsync<LogUnreachableException>(
            () => new MirrorUpdate(_copy.Folder, stopping, TestMirror.Verify)
                .RunAsync(null, TestContext.Current.CancellationToken));
        Assert.False(File.Exists(_copy.Folder.FileOf(MirrorFolder.CheckpointName)));
        Assert.Empty((await UpdateAsync(_node)).Findings);
        Assert.Empty(_copy.Fsck().Findings);
    }

    [Fact]
    public async Task A_log_that_became_shorter_is_found_and_both_are_kept()
    {
        using TestMirror earlier = TestMirror.Of(Chains.Trip with
        {
            Blocks = [.. Chains.Trip.Blocks.Take(9)],
        });
        await UpdateAsync(_node);
        AuditReport report = await UpdateAsync(earlier);
        Assert.Equal(FindingClass.Rollback, (FindingClass)report.ExitCode);
        Assert.Single(Directory.GetFiles(Path.Combine(_copy.Path, "conflict")));
        Assert.Empty(_copy.Fsck().Findings);
        Assert.Empty((await UpdateAsync(_node)).Findings);
    }

    [Fact]
    public async Task A_log_that_is_another_one_is_found_and_both_are_kept()
    {
        Forger forger = Forger.After(Chains.Trip, 6);
        using TestMirror forked = forger.Mirror(forger.Decide(Forger.Reseal(
            Block.Codec.Decode(Chains.Trip.Blocks[6].Value),
            seal => seal with { Time = seal.Time.Plus(TimeSpan.FromMilliseconds(1)) })));
        using TestMirror before = TestMirror.Of(Chains.Trip with
        {
            Blocks = [.. Chains.Trip.Blocks.Take(7)],
        });
        await UpdateAsync(before);
        AuditReport report = await UpdateAsync(forked);
        Assert.Equal(FindingClass.Rollback, (FindingClass)report.ExitCode);
        Assert.Single(Directory.GetFiles(Path.Combine(_copy.Path, "conflict")));
        Assert.Empty(_copy.Fsck().Findings);

        Forger later = Forger.After(Chains.Trip, 6);
        Block other = Forger.Reseal(
            Block.Codec.Decode(Chains.Trip.Blocks[6].Value),
            seal => seal with { Time = seal.Time.Plus(TimeSpan.FromMilliseconds(2)) });
        using TestMirror longer = TestMirror.Of(
            Chains.Trip.Genesis,
            [
                .. later.Before, (later.Decide(other), other),
                .. Chains.Trip.Blocks.Skip(7).Select(
                    each => (each, Block.Codec.Decode(each.Value))),
            ]);
        AuditReport grown = await UpdateAsync(longer);
        Assert.Equal(FindingClass.Rollback, (FindingClass)grown.ExitCode);
        Assert.Contains("differ from the mirror", grown.Findings[0].What, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Another_network_than_the_expected_one_is_refused()
    {
        AuditReport report = await new MirrorUpdate(
            _copy.Folder, (path, _) => FromAsync(_node, path), TestMirror.Verify)
            .RunAsync(Digest.Zero, TestContext.Current.CancellationToken);
        Assert.Equal(FindingClass.Chain, (FindingClass)report.ExitCode);
    }

    [Fact]
    public async Task No_tile_or_bundle_that_does_not_fit_the_head_is_taken()
    {
        foreach (string file in _node.Files().Where(
            each => each.Contains($"{Path.DirectorySeparatorChar}tile", StringComparison.Ordinal)))
        {
            byte[] sound = File.ReadAllBytes(file);
            byte[] spoiled = [.. sound];
            spoiled[^1] ^= 1;
            File.WriteAllBytes(file, spoiled);
            using TestMirror fresh = TestMirror.New();
            AuditReport report = await new MirrorUpdate(
                fresh.Folder, (path, _) => FromAsync(_node, path), TestMirror.Verify)
                .RunAsync(null, TestContext.Current.CancellationToken);
            Assert.Equal(FindingClass.Log, (FindingClass)report.ExitCode);
            Assert.False(File.Exists(fresh.Folder.FileOf(MirrorFolder.CheckpointName)));
            File.WriteAllBytes(file, sound);
        }
    }

    [Fact]
    public async Task What_the_node_kept_of_a_heights_votes_is_fetched_when_it_is_asked_for()
    {
        AuditReport report = await UpdateAsync(_node, votesOf: 2);
        Assert.Equal(FindingClass.Missing, (FindingClass)report.ExitCode);
        byte[] kept = HeardVotes.Codec.Encode(new HeardVotes([new HeardHeight(2, Digest.Zero, [
            .. MessageVotes.Of(Chains.Trip.Blocks[1].Certificate),
        ])]));
        MirrorFolder.Write(Path.Combine(_node.Folder.VotesFolder(2), "kept"), kept);
        Assert.Empty((await UpdateAsync(_node, votesOf: 2)).Findings);
        Assert.Equal(kept, File.ReadAllBytes(
            Assert.Single(Directory.GetFiles(_copy.Folder.VotesFolder(2)))));
        Assert.Empty(_copy.Fsck().Findings);
    }

    [Fact]
    public async Task Of_a_block_above_ballot_0_the_votes_are_fetched_while_the_node_has_them()
    {
        using TestMirror node = TestMirror.Of(Chains.Members);
        long height = Chains.Members.Blocks.First(each => each.Certificate.Ballot > 0).Height;
        MirrorFolder.Write(
            Path.Combine(node.Folder.VotesFolder(height), "kept"),
            HeardVotes.Codec.Encode(new HeardVotes([new HeardHeight(height, Digest.Zero, [])])));
        Assert.Empty((await UpdateAsync(node)).Findings);
        Assert.Single(Directory.GetFiles(_copy.Folder.VotesFolder(height)));
        Assert.Single(Directory.GetDirectories(_copy.Folder.FileOf(MirrorFolder.VotesName)));
    }

    [Fact]
    public async Task A_mirror_without_a_token_goes_as_far_as_it_may_and_continues_later()
    {
        long whole = MirrorHead.Read(_node.Folder, null, TestMirror.Verify).Size;
        long had = 0;
        // Another node may have released less, and the mirror keeps what it has.
        foreach (int blocks in (int[])[0, 3, 9, 5, Chains.Trip.Blocks.Length])
        {
            long size = await UpdateUpToAsync(Chains.Trip, blocks);
            had = Math.Max(had, size);
            Assert.All([_copy.Fsck(), _copy.Replay()], report =>
            {
                Assert.Empty(report.Findings);
                Assert.Equal(had, report.Counts.Single(each => each.Id == "entries").Measured);
                Assert.Equal(
                    whole - had, report.Counts.Where(x => x.Id == "withheld").Sum(x => x.Measured));
                Assert.Equal(had < whole ? 1 : 0, report.Notes.Length);
            });
        }

        Assert.Equal(whole, had);
    }

    [Theory]
    [InlineData(0, true)]
    [InlineData(3, true)]
    [InlineData(0, false)]
    [InlineData(3, false)]
    public async Task A_checkpoint_after_withheld_entries_needs_an_honest_known_member(
        int blocks, bool isKnown)
    {
        await UpdateUpToAsync(Chains.Trip, blocks);
        MirrorHead head = MirrorHead.Read(_copy.Folder, null, TestMirror.Verify);
        int signers = Quorum.Faults(head.Genesis.Draft.Founders.Length) + 1;
        SignedNote note = TestMirror.Cosigned(head.Genesis.Draft.Founders.Take(signers).Select(
            each => isKnown
                ? each.Member
                : each.Member with { IdentityKey = each.Member.VotingKey }))(head.Head);
        MirrorFolder.Write(_copy.Folder.FileOf(MirrorFolder.CheckpointName), note.Encode());

        AuditReport report = _copy.Fsck();

        Assert.Equal(isKnown ? 0 : (int)FindingClass.Cosignature, report.ExitCode);
        Assert.Equal(isKnown, report.Notes[^1].Contains("not verified", StringComparison.Ordinal));
    }

    [Fact]
    public async Task The_entries_before_a_withheld_one_must_be_those_of_the_checkpoint()
    {
        await UpdateUpToAsync(Chains.Trip, 3);
        MirrorHead head = MirrorHead.Read(_copy.Folder, null, TestMirror.Verify);
        Checkpoint other = head.Head with { Root = Digest.Of([1]) };
        SignedNote note = TestMirror.Cosigned(
            head.Genesis.Draft.Founders.Select(each => each.Member))(other);
        MirrorFolder.Write(_copy.Folder.FileOf(MirrorFolder.CheckpointName), note.Encode());

        Assert.Equal(FindingClass.Log, Assert.Single(_copy.Fsck().Findings).Class);
    }

    /// <summary>Mirrors a node that serves all hashes, but only some blocks' entries.</summary>
    private async Task<long> UpdateUpToAsync(ClusterChain chain, int blocks)
    {
        using TestMirror whole = TestMirror.Of(chain);
        using TestMirror part = blocks == 0
            ? TestMirror.New()
            : TestMirror.Of(chain with { Blocks = [.. chain.Blocks.Take(blocks)] });
        long size = blocks == 0 ? 0 : MirrorHead.Read(part.Folder, null, TestMirror.Verify).Size;
        AuditReport report = await new MirrorUpdate(_copy.Folder, FetchAsync, TestMirror.Verify)
            .RunAsync(null, TestContext.Current.CancellationToken);
        Assert.Empty(report.Findings);
        return size;

        async Task<byte[]?> FetchAsync(string path, CancellationToken stop) =>
            path == "v1/log/readable"
                ? Encoding.ASCII.GetBytes(FormattableString.Invariant($"{{\"treeSize\":{size}}}"))
                : path.StartsWith("tile/entries", StringComparison.Ordinal)
                    ? await FromAsync(part, path)
                    : await FromAsync(whole, path) ?? await FromAsync(part, path);
    }

    private Task<AuditReport> UpdateAsync(
        TestMirror node, long? votesOf = null) => new MirrorUpdate(
        _copy.Folder,
        (path, _) =>
        {
            lock (_asked)
            {
                _asked.Add(path);
            }

            return FromAsync(node, path);
        },
        TestMirror.Verify).RunAsync(null, TestContext.Current.CancellationToken, votesOf);

    private static Task<byte[]?> FromAsync(TestMirror node, string path)
    {
        string[] parts = path.Split('/');
        byte[]? bytes = parts switch
        {
            ["v1", "network", "genesis"] => MirrorFolder.TryRead(
                node.Folder.FileOf(MirrorFolder.GenesisName)),
            ["v1", "blocks", var height, "certificate"] => Json(MirrorFolder.TryRead(
                node.Folder.FileOf(Path.Combine(MirrorFolder.CertificatesName, height)))),
            ["v1", "blocks", var height, "votes"] => Votes(
                node.Folder.VotesFolder(long.Parse(height, CultureInfo.InvariantCulture))),
            ["v1", ..] => null,
            _ => MirrorFolder.TryRead(node.Folder.FileOf(path)),
        };
        return Task.FromResult(bytes);
    }

    private static byte[]? Votes(string folder) => Directory.Exists(folder)
        ? HeardVotes.Codec.EncodeJson(
            HeardVotes.Codec.Decode(File.ReadAllBytes(Directory.GetFiles(folder)[0])))
        : null;

    /// <summary>As the API gives it.</summary>
    private static byte[]? Json(byte[]? bytes) => bytes is null
        ? null
        : BlockProof.Codec.EncodeJson(BlockProof.Codec.Decode(bytes));
}
