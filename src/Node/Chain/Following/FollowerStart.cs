using Tomada.Common;
using Tomada.Ledger;
using Tomada.Node.Common;
using Tomada.Node.Configuration;
using Tomada.Node.Keys;
using Tomada.Node.Peers.Bootstrap;
using Tomada.Node.Storage;
using Tomada.Primitives;

namespace Tomada.Node.Following;

/// <summary>
/// Checks the directory and the sources before a follower writes anything, so that a wrong command
/// changes nothing.
/// </summary>
internal static class FollowerStart
{
    /// <summary>A file that every audit mirror has, and no data directory.</summary>
    private const string MirrorFileName = "genesis";

    /// <summary>Returns the network's genesis, or null if no source responds.</summary>
    /// <exception cref="DataDirectoryException">The directory is a company's, or the directory, the
    /// sources and the options name different networks.</exception>
    /// <exception cref="UserException">It is the first start, and no source works.</exception>
    public static async Task<Genesis?> CheckAsync(
        FollowerOptions options, SourceList sources, CancellationToken stop)
    {
        string directory = options.DataDirectory;
        Digest? stored = options.IsCompanyDirectory ? null : ReadRole(directory);
        if (stored is { } own && options.Network is { } named && own != named)
        {
            throw new DataDirectoryException(
                $"{directory} holds network {own}, but --network is {named}. Correct --network, or "
                + "use a new data directory. Nothing was changed.");
        }

        (Digest Id, string Origin)? expected = stored is { } id ? (id, $"{directory} holds")
            : options.Network is { } wanted ? (wanted, "--network is")
            : null;
        Contact[] contacts =
            await Task.WhenAll(sources.All.Select(each => ContactAsync(each, sources, stop)));
        foreach ((FollowSource source, Genesis? genesis, _) in contacts)
        {
            if (genesis is null)
            {
                continue;
            }

            expected ??= (genesis.NetworkId, $"{source.Name} serves");
            if (genesis.NetworkId != expected.Value.Id)
            {
                throw new DataDirectoryException(
                    $"{source.Name} serves network {genesis.NetworkId}, but "
                    + $"{expected.Value.Origin} network {expected.Value.Id}. Correct --follow"
                    + (stored is null && options.Network is not null ? " or --network" : "")
                    + ". Nothing was changed.");
            }
        }

        if (stored is null && !options.IsCompanyDirectory
            && contacts.All(each => each.Failure is not null))
        {
            throw UserException.Unreachable(
                string.Concat(contacts.Select(x => $"{x.Source.Name} {x.Failure!.Message}. "))
                + "A follower needs a working source for its first start. Nothing was changed.");
        }

        foreach (Contact failed in contacts.Where(each => each.Failure is not null))
        {
            sources.Fail(failed.Source, failed.Failure!);
        }

        sources.Use(contacts.OrderBy(each => each.Failure is not null).First().Source);
        return contacts.Select(each => each.Genesis).FirstOrDefault(each => each is not null);
    }

    /// <summary>Returns the stored genesis. At the first start, it stores the fetched one.
    /// </summary>
    public static Genesis Keep(NodeStore store, Genesis? fetched)
    {
        if (FoundingService.ReadGenesis(store) is { } stored)
        {
            return fetched is null || fetched.NetworkId == stored.NetworkId
                ? stored
                : throw new DataDirectoryException(
                    $"The sources serve network {fetched.NetworkId}, but {store.DataDirectory} "
                    + $"holds network {stored.NetworkId}. Correct the addresses of the sources.");
        }

        Genesis genesis = fetched ?? throw UserException.Unreachable(
            $"{store.DataDirectory} holds no blocks yet, and no source responds. Check the "
            + "addresses of the sources, then start again.");
        store.Write(new StoreBatch
        {
            Meta = [new MetaRecord(MetaRecord.GenesisKey, Genesis.Codec.Encode(genesis))],
        });
        return genesis;
    }

    /// <summary>Returns the network of a follower's directory; null for a new directory.</summary>
    private static Digest? ReadRole(string directory)
    {
        if (FollowerMark.Read(directory) is { } network)
        {
            return network;
        }

        if (File.Exists(Path.Combine(directory, MirrorFileName)))
        {
            throw new DataDirectoryException(
                $"{directory} holds an audit mirror, so a follower cannot use it. Give the "
                + "follower a new directory with --data.");
        }

        return File.Exists(Path.Combine(directory, NodeConfig.FileName))
            || File.Exists(Path.Combine(directory, StoreFile.Name))
                ? throw new DataDirectoryException(
                    $"{directory} belongs to a company's node, so a follower cannot use it. Give "
                    + "the follower a new directory with --data, or omit --follow.")
                : null;
    }

    private static async Task<Contact> ContactAsync(
        FollowSource source, SourceList sources, CancellationToken stop)
    {
        Genesis? genesis = null;
        try
        {
            Genesis sent = await source.GenesisAsync(stop);
            genesis = sent.IsValid(Ed25519.Verify)
                ? sent
                : throw new SourceException(
                    "sent a genesis that its founders did not sign", isInvalid: true);
            sources.FirstProbes[source] = await source.ProbeAsync(stop);
            return new(source, genesis, null);
        }
        catch (SourceException failure)
        {
            return new(source, genesis, failure);
        }
    }

    private sealed record Contact(FollowSource Source, Genesis? Genesis, SourceException? Failure);
}
