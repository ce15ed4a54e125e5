using System.Diagnostics;
using System.Globalization;
using System.Security.Cryptography;
using Microsoft.Extensions.Logging.Abstractions;
using Tomada.Consensus;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Node.Configuration;
using Tomada.Node.Devices;
using Tomada.Node.Keys;
using Tomada.Node.Peers.Bootstrap;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage;
using Tomada.Primitives;
using Tomada.Replication;

namespace Tomada.Node.Hosting;

/// <summary>What can be deleted because it follows from something else.</summary>
[Flags]
public enum RebuildParts
{
    /// <summary>The state: snapshots, past states, and what left it. From the blocks.</summary>
    State = 1,

    /// <summary>Where each transaction stands. From the blocks.</summary>
    Index = 2,

    /// <summary>Credentials, replies and reservations. From the log of local truth.</summary>
    Devices = 4,

    /// <summary>All of these.</summary>
    All = State | Index | Devices,
}

/// <summary>What a rebuild found.</summary>
/// <param name="Part">One part.</param>
/// <param name="IsIdentical">Whether what was made is what was deleted.</param>
/// <param name="Detail">What was compared, or how it differs, for people.</param>
public sealed record Rebuilt(RebuildParts Part, bool IsIdentical, string Detail);

/// <summary>
/// Deletes what a stopped node can make again from its blocks and its log of local truth, makes it
/// again, and compares. Keys, votes, blocks and the log are only read. Whenever it is stopped, the
/// directory is one that a node starts from: the state's parts are caches, and the others are
/// replaced in one write.
/// </summary>
public static class Rebuild
{
    /// <summary>Rebuilds parts of a data directory.</summary>
    /// <param name="dataDirectory">Of a node that does not run.</param>
    /// <param name="parts">Which.</param>
    /// <param name="progress">Told (part, done, of); often.</param>
    /// <exception cref="DataDirectoryException">It is in use, or holds no network.</exception>
    /// <exception cref="StoreCorruptException">A block is damaged: start the node, which mends
    /// it from its peers, then rebuild again.</exception>
    public static IReadOnlyList<Rebuilt> Run(
        string dataDirectory, RebuildParts parts, Action<RebuildParts, long, long> progress)
    {
        if (!NodeConfig.TryLoad(dataDirectory, out NodeConfig? config, out string? why))
        {
            throw new DataDirectoryException(why);
        }

        using NodeStore store = NodeHost.OpenStore(dataDirectory);
        List<Rebuilt> results = [];
        if (parts.HasFlag(RebuildParts.Index))
        {
            (Digest before, Digest after, int rows) = store.Chain.RebuildIndex(
                height => progress(RebuildParts.Index, height, store.Chain.TipHeight));
            results.Add(Compare(RebuildParts.Index, before, after, rows));
        }

        if (parts.HasFlag(RebuildParts.Devices))
        {
            (Digest before, Digest after, int rows) = new DeviceStore(store).Rebuild();
            progress(RebuildParts.Devices, rows, rows);
            results.Add(Compare(RebuildParts.Devices, before, after, rows));
        }

        if (parts.HasFlag(RebuildParts.State))
        {
            Genesis genesis = FoundingService.ReadGenesis(store)
                ?? throw new DataDirectoryException(
                    $"{dataDirectory} has not joined a network, so it has no state to rebuild.");
            results.Add(State(store, genesis, config.Company, progress));
        }

        return results;
    }

    internal static Rebuilt State(
        NodeStore store,
        Genesis genesis,
        CompanyId self,
        Action<RebuildParts, long, long> progress)
    {
        if (WhyNotState(store) is { } why)
        {
            return new Rebuilt(RebuildParts.State, false, why);
        }

        long? oldest = store.States.Oldest;
        SortedDictionary<long, Digest> snapshots = TakeSnapshots(store);
        store.States.Clear();
        store.History.Clear();
        Replicator replicator = new(
            // It is never started, so it never votes.
            new ReplicatorOptions(self, _ => throw new UnreachableException(), Ed25519.Verify),
            genesis);
        List<string> differences = [];
        StartPoint? storable = null;
        foreach (AppliedBlock applied in Execute(store, replicator))
        {
            long height = applied.Seal.Height;
            store.States.OfferPatiently(applied);
            store.History.Offer(applied, isPatient: true);
            if (snapshots.TryGetValue(height, out Digest before)
                && before != DigestOf(StatePart.Of(applied.After).Select(StatePart.Codec.Encode)))
            {
                differences.Add($"the state after block {height} does not match its snapshot");
            }

            storable = applied.After.CanBeStored ? replicator.StartPoint : storable;
            progress(RebuildParts.State, height, store.Chain.TipHeight);
        }

        if (storable is not null)
        {
            new SnapshotKeeper(store, NullLogger.Instance).Write(storable);
        }

        differences.AddRange(Unwritten(store, oldest));
        return new Rebuilt(
            RebuildParts.State,
            differences.Count == 0,
            differences.Count > 0
                ? string.Join("; ", differences)
                : string.Create(
                    CultureInfo.InvariantCulture,
                    $"{replicator.State.Height} blocks executed to state root "
                    + $"{replicator.State.StateRoot}, {snapshots.Count} snapshots compared"));
    }

    /// <summary>Which blocks are not there that the state follows from; null: all are.</summary>
    internal static string? WhyNotState(NodeStore store) =>
        store.Chain.KeptHeight > 1
            ? string.Create(
                CultureInfo.InvariantCulture,
                $"this node keeps blocks from {store.Chain.KeptHeight} on, ")
                + "but a rebuild needs all blocks; nothing was deleted. If its snapshots are "
                + "damaged, restore snapshots.db from a backup, or join the network again."
        : store.Chain.ReadMissing() is [var hole, ..]
            ? string.Create(
                CultureInfo.InvariantCulture,
                $"blocks {hole.From} to {hole.To} are missing; nothing was deleted. ")
                + "Start the node to fetch them from its peers."
        : null;

    /// <summary>What of the past is not there again.</summary>
    private static IEnumerable<string> Unwritten(NodeStore store, long? oldest)
    {
        store.States.WaitUntilWritten();
        store.History.WaitUntilWritten();
        if (store.History.Failure is { } lost)
        {
            yield return $"the history index was not written: {lost}";
        }

        if (store.States.Failure is { } failure)
        {
            yield return $"the state history was not written: {failure}";
        }
        else if (oldest is { } first && !store.States.Has(first))
        {
            yield return $"the state after block {first} can no longer be proven";
        }
    }

    /// <summary>Removes the snapshots; what each said.</summary>
    private static SortedDictionary<long, Digest> TakeSnapshots(NodeStore store)
    {
        SortedDictionary<long, Digest> snapshots = [];
        foreach (SnapshotHead head in store.Snapshots.ReadHeads())
        {
            snapshots[head.Height] = DigestOf(Enumerable.Range(0, head.Parts)
                .Select(number => store.Snapshots.ReadPart(head.Height, number) ?? []));
            store.Snapshots.Remove(head.Height);
        }

        return snapshots;
    }

    private static IEnumerable<AppliedBlock> Execute(NodeStore store, Replicator replicator)
    {
        while (replicator.State.Height < store.Chain.TipHeight)
        {
            long height = replicator.State.Height + 1;
            ConsensusMessage.Decided block = ChainRows.Read(store, height)
                ?? throw new StoreCorruptException(
                    "blocks", height.ToString(CultureInfo.InvariantCulture));
            yield return replicator.Restore(block) ?? throw new StoreCorruptException(
                replicator.Halt?.Text
                ?? $"Stored block {height} does not follow from the previous block.");
        }
    }

    private static Rebuilt Compare(RebuildParts part, Digest before, Digest after, int rows) => new(
        part,
        before == after,
        before == after
            ? string.Create(CultureInfo.InvariantCulture, $"{rows} rows")
            : string.Create(
                CultureInfo.InvariantCulture,
                $"{rows} rows; their digest changed from {before} to {after}"));

    private static Digest DigestOf(IEnumerable<byte[]> parts)
    {
        using IncrementalHash hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        foreach (byte[] part in parts)
        {
            hash.AppendData(part);
        }

        return new Digest(hash.GetHashAndReset());
    }
}
