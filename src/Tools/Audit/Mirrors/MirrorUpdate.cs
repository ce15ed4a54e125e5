using System.Globalization;
using System.Text;
using System.Text.Json;
using Tomada.Consensus;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Replication;
using Tomada.Transparency;

namespace Tomada.Audit;

/// <summary>
/// Makes a mirror of a node's public log, or brings one up to date: the only part of the verifier
/// that asks anybody. What was mirrored before is never overwritten by something else: a log that
/// became shorter or another one is a finding, its head is kept under <c>conflict/</c>, and the
/// mirror stays as it was. It may be stopped at any time and goes on where it was.
/// </summary>
/// <param name="mirror">The folder.</param>
/// <param name="fetch">Reads the node's files.</param>
/// <param name="verify">Checks signatures.</param>
/// <param name="progress">Told after each file.</param>
public sealed class MirrorUpdate(
    MirrorFolder mirror,
    FetchFile fetch,
    VerifySignature verify,
    IProgress<AuditProgress>? progress = null)
{
    private readonly FindingList _findings = new();

    /// <summary>Fetches what is new.</summary>
    /// <param name="network">The network that is expected; null takes the node's word.</param>
    /// <param name="stop">Ends it.</param>
    /// <param name="votesOf">
    /// A height whose votes are wanted too, as the node kept them; null for none.
    /// </param>
    /// <exception cref="LogUnreachableException">The node does not answer.</exception>
    public async Task<AuditReport> RunAsync(
        Digest? network, CancellationToken stop, long? votesOf = null)
    {
        try
        {
            Genesis genesis = await GenesisAsync(network, stop);
            if (votesOf is { } height && !await VotesAsync(height, stop))
            {
                _findings.Add(FindingClass.Missing, string.Create(
                    CultureInfo.InvariantCulture,
                    $"the node has no votes for height {height}; nodes keep votes for only a day"));
            }

            byte[] note = await NeedAsync("checkpoint", stop);
            if (!MirrorHead.TryParse(
                note, out SignedNote? signed, out Checkpoint? head, out string? why))
            {
                throw new MirrorException(FindingClass.Encoding, $"checkpoint: {why}");
            }

            if (head.Origin != Checkpoint.OriginOf(genesis.NetworkId))
            {
                throw new MirrorException(
                    FindingClass.Log, $"checkpoint: its origin {head.Origin} is not this network");
            }

            MirrorHead? before = HeadBefore(genesis);
            if (before is null || await FollowsAsync(before.Head, head, note, stop))
            {
                Reach old = new(before?.Size ?? 0, before?.Head.Size ?? 0);
                Reach now = new(
                    Math.Clamp(await ReadableAsync(stop), old.Entries, head.Size), head.Size);
                await TakeAsync(old, now, head, stop);
                await BesideAsync(stop);
                Save(signed, old, now);
                RemoveOutgrown(old.Entries, now);
                RemoveOutgrown(old.Hashes, now);
                _findings.Count("entries", now.Entries, "entries");
                _findings.Count("new", now.Entries - old.Entries, "entries");
                _findings.NoteWithheld(now.Entries, now.Hashes - now.Entries);
            }
        }
        catch (MirrorException wrong)
        {
            _findings.Add(wrong.Class, wrong.Message);
        }

        return _findings.ToReport();
    }

    private async Task<byte[]> NeedAsync(string path, CancellationToken stop) =>
        await fetch(path, stop)
            ?? throw new MirrorException(FindingClass.Missing, $"the node does not serve {path}");

    private async Task<Genesis> GenesisAsync(Digest? network, CancellationToken stop)
    {
        string file = mirror.FileOf(MirrorFolder.GenesisName);
        if (!File.Exists(file))
        {
            byte[] bytes = await NeedAsync("v1/network/genesis", stop);
            MirrorFolder.Write(file, ControlJson.Bytes(bytes, Genesis.Codec, "genesis"));
        }

        return MirrorHead.ReadGenesis(mirror, network, verify);
    }

    /// <summary>Asks how many entries this reader may download.</summary>
    private async Task<long> ReadableAsync(CancellationToken stop)
    {
        const string Path = "v1/log/readable";
        try
        {
            return await fetch(Path, stop) is { } json
                ? JsonElement.Parse(json).GetProperty("treeSize").GetInt64()
                : long.MaxValue;
        }
        catch (Exception wrong) when (wrong is JsonException or FormatException
            or KeyNotFoundException or InvalidOperationException)
        {
            throw new MirrorException(FindingClass.Encoding, $"{Path}: {wrong.Message}");
        }
    }

    /// <summary>Writes in an order that leaves a valid mirror after each step.</summary>
    private void Save(SignedNote checkpoint, Reach before, Reach now)
    {
        string withheld = mirror.FileOf(MirrorFolder.WithheldName);
        MirrorFolder.Write(withheld, Line(before.Entries));
        MirrorFolder.Write(mirror.FileOf(MirrorFolder.CheckpointName), checkpoint.Encode());
        if (now.Entries < now.Hashes)
        {
            MirrorFolder.Write(withheld, Line(now.Entries));
        }
        else
        {
            File.Delete(withheld);
        }

        static byte[] Line(long index) =>
            Encoding.ASCII.GetBytes(FormattableString.Invariant($"{index}\n"));
    }

    private MirrorHead? HeadBefore(Genesis genesis) =>
        File.Exists(mirror.FileOf(MirrorFolder.CheckpointName))
            ? MirrorHead.Read(mirror, genesis.NetworkId, verify)
            : null;

    /// <summary>Whether the new head's log begins with the one that is here.</summary>
    private async Task<bool> FollowsAsync(
        Checkpoint before, Checkpoint head, byte[] note, CancellationToken stop)
    {
        string? wrong = null;
        if (head.Size < before.Size)
        {
            ReadNode own = Tiles.NodesOf(before.Size, mirror.TileReader());
            wrong = MerkleTree.Root(head.Size, own) == head.Root
                ? $"the node's log shrank from {before.Size} to {head.Size} entries. They match "
                    + "the mirror, so the node was restored from a backup or is behind"
                : $"the node's log has {head.Size} entries, which are not a prefix of the "
                    + $"{before.Size} in the mirror";
        }
        else
        {
            Dictionary<TileId, byte[]> tiles = [];
            foreach (TileId tile in RightEdge(before.Size, head.Size))
            {
                tiles[tile] = await NeedAsync(tile.Path, stop);
            }

            ReadNode theirs = Tiles.NodesOf(head.Size, tile => tiles[tile]);
            if (MerkleTree.Root(head.Size, theirs) != head.Root)
            {
                throw new MirrorException(
                    FindingClass.Log, "the node's tiles do not match its checkpoint");
            }

            wrong = MerkleTree.Root(before.Size, theirs) == before.Root
                ? null
                : $"the node's first {before.Size} entries differ from the mirror";
        }

        if (wrong is null)
        {
            return true;
        }

        string kept = mirror.FileOf(Path.Combine(
            MirrorFolder.ConflictsName, $"{head.Size}-{head.Root.ToShortString()}"));
        MirrorFolder.Write(kept, note);
        _findings.Add(new Finding(
            FindingClass.Rollback,
            $"{wrong}. The mirror is unchanged, and the node's checkpoint is saved in {kept}. To "
                + "find out who signed both, mirror the node into a new folder and run 'tomada "
                + "audit compare'",
            "I14"));
        return false;
    }

    /// <summary>The tiles that the roots of both sizes are made of.</summary>
    private static HashSet<TileId> RightEdge(long before, long size)
    {
        HashSet<TileId> tiles = [];
        ReadNode note = (level, index) =>
        {
            tiles.Add(TileId.OfNode(level, index, size));
            return default;
        };
        _ = MerkleTree.Root(before, note);
        _ = MerkleTree.Root(size, note);
        return tiles;
    }

    private async Task TakeAsync(Reach before, Reach now, Checkpoint head, CancellationToken stop)
    {
        TileId[] wanted = [.. TileId.Between(before.Entries, now.Entries)
            .Union(TileId.Between(before.Hashes, now.Hashes)
                .Where(tile => tile.Level != TileId.Entries))
            .Where(tile => tile.Level == TileId.Entries || !IsHere(tile))];
        TileId[] hashes = [.. wanted.Where(each => each.Level != TileId.Entries)];
        TileId[] bundles = [.. wanted.Where(each => each.Level == TileId.Entries)];
        long done = 0;
        async ValueTask Fetch(TileId tile, CancellationToken token)
        {
            await TakeAsync(tile, token);
            progress?.Report(new AuditProgress(
                "fetch", Interlocked.Increment(ref done), wanted.Length));
        }

        ParallelOptions options = new()
        {
            CancellationToken = stop,
            MaxDegreeOfParallelism = AuditLimits.RequestsAtOnce,
        };
        await Parallel.ForEachAsync(hashes, options, Fetch);
        ReadNode nodes = Tiles.NodesOf(head.Size, mirror.TileReader());
        if (MerkleTree.Root(head.Size, nodes) != head.Root)
        {
            throw new MirrorException(
                FindingClass.Log, "the node's tiles do not match its checkpoint");
        }

        await Parallel.ForEachAsync(bundles, options, Fetch);
        foreach (TileId bundle in bundles)
        {
            await CertificatesAsync(bundle, before.Entries, now.Entries, stop);
        }
    }

    private bool IsHere(TileId tile) => File.Exists(mirror.FileOf(tile));

    private async Task TakeAsync(TileId tile, CancellationToken stop)
    {
        if (IsHere(tile))
        {
            return;
        }

        byte[] bytes = await NeedAsync(tile.Path, stop);
        if (tile.Level == TileId.Entries)
        {
            CheckBundle(tile, bytes);
        }
        else if (!Tiles.TryParse(tile, bytes, out _, out string? why))
        {
            throw new MirrorException(FindingClass.Encoding, why);
        }

        MirrorFolder.Write(mirror.FileOf(tile), bytes);
    }

    private void CheckBundle(TileId bundle, byte[] bytes)
    {
        if (!EntryBundle.TryParse(bundle, bytes, out var entries, out string? why))
        {
            throw new MirrorException(FindingClass.Encoding, why);
        }

        byte[] hashes = MirrorFolder.Read(mirror.FileOf(bundle with { Level = 0 }));
        for (int i = 0; i < entries.Length; i++)
        {
            Digest leaf = MerkleTree.LeafHash(entries[i].Span);
            if (leaf != new Digest(hashes.AsSpan(i * Digest.Size, Digest.Size)))
            {
                throw new MirrorException(
                    FindingClass.Log,
                    $"{bundle}: entry {bundle.Start + i} does not match its hash in the tile");
            }
        }
    }

    /// <summary>
    /// Fetches what no seal holds: justifications above ballot 0, and the certificates of the tip
    /// and of a recovery block's parent. Also notes the new recovery blocks.
    /// </summary>
    private async Task CertificatesAsync(
        TileId bundle, long from, long size, CancellationToken stop)
    {
        byte[] bytes = MirrorFolder.Read(mirror.FileOf(bundle));
        if (!EntryBundle.TryParse(bundle, bytes, out var entries, out _))
        {
            return;
        }

        for (int i = 0; i < entries.Length; i++)
        {
            if (!Entry.Codec.TryDecode(entries[i], out Entry? entry, out _)
                || entry is not Seal seal)
            {
                continue;
            }

            if (seal.Certificate is null && bundle.Start + i >= from
                && AuditRecovery.Find(mirror, size, seal, entries[i]) is { } recovery)
            {
                _findings.Add(recovery);
            }

            if (seal.Certificate is { } before
                ? Certificate.Codec.TryDecode(before, out Certificate? one, out _) && one.Ballot > 0
                : seal.Height > 1)
            {
                await CertificateAsync(seal.Height - 1, stop);
            }

            if (bundle.Start + i == size - 1)
            {
                await CertificateAsync(seal.Height, stop);
            }
        }
    }

    private async Task CertificateAsync(long height, CancellationToken stop)
    {
        string file = mirror.CertificateFile(height);
        if (File.Exists(file))
        {
            return;
        }

        string path = $"v1/blocks/{height}/certificate";
        byte[] bytes = ControlJson.Bytes(await NeedAsync(path, stop), BlockProof.Codec, path);
        if (BlockProof.Codec.Decode(bytes).Certificate.Ballot > 0)
        {
            // Who hid a lock in a ballot between is shown by no certificate. Members keep the
            // proof for a day only, and whether it is needed is known when two logs are compared.
            await VotesAsync(height, stop);
        }

        MirrorFolder.Write(file, bytes);
    }

    /// <summary>Fetches the votes that the node kept of a height; false when it has none.</summary>
    private async Task<bool> VotesAsync(long height, CancellationToken stop)
    {
        string path = $"v1/blocks/{height}/votes";
        if (await fetch(path, stop) is not { } answer)
        {
            return false;
        }

        byte[] bytes = ControlJson.Bytes(answer, HeardVotes.Codec, path);
        MirrorFolder.Write(
            Path.Combine(mirror.VotesFolder(height), Digest.Of(bytes).ToShortString()), bytes);
        return true;
    }

    /// <summary>
    /// The policy and the evidence as the node tells them; nothing here believes either.
    /// </summary>
    private async Task BesideAsync(CancellationToken stop)
    {
        if (await fetch("v1/network/policy", stop) is { } policy)
        {
            MirrorFolder.Write(mirror.FileOf(MirrorFolder.PolicyName), policy);
        }

        if (await fetch("v1/evidence", stop) is { } evidence
            && EvidenceFile.TryParse(evidence, out var items, out _) && items.Count > 0)
        {
            MirrorFolder.Write(
                mirror.FileOf(Path.Combine(MirrorFolder.EvidenceName, "network.json")), evidence);
        }
    }

    /// <summary>A partial tile that a wider one stands for is needed no more.</summary>
    private void RemoveOutgrown(long before, Reach now)
    {
        for (int level = TileId.Entries; before > 0 && level <= TileId.LevelMax; level++)
        {
            long count = before >> (TileId.Height * Math.Max(level, 0));
            if (TileId.At(level, count / TileId.WidthMax, before) is { IsPartial: true } old
                && !old.IsIn(now.Entries) && !old.IsIn(now.Hashes))
            {
                File.Delete(mirror.FileOf(old));
            }
        }
    }

    /// <summary>How many entries a mirror has, and of how many it has the hashes.</summary>
    private readonly record struct Reach(long Entries, long Hashes);
}

/// <summary>A record as a node's API gives it: its bytes, or the JSON form.</summary>
internal static class ControlJson
{
    /// <summary>The canonical bytes.</summary>
    /// <exception cref="MirrorException">It is neither.</exception>
    public static byte[] Bytes<T>(
        byte[] answer, Primitives.Encoding.Codec<T> codec, string what)
        where T : notnull
    {
        if (answer is not [(byte)'{', ..])
        {
            return codec.TryDecode(answer, out _, out string? wrong)
                ? answer
                : throw new MirrorException(FindingClass.Encoding, $"{what}: {wrong}");
        }

        try
        {
            using JsonDocument document = JsonDocument.Parse(answer);
            JsonElement root = document.RootElement;
            return codec.TryReadJson(root, out T? value, out string? why)
                ? codec.Encode(value)
                : throw new MirrorException(FindingClass.Encoding, $"{what}: {why}");
        }
        catch (JsonException malformed)
        {
            throw new MirrorException(FindingClass.Encoding, $"{what}: {malformed.Message}");
        }
    }
}
