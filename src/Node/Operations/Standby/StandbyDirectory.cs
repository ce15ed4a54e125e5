using System.Net;
using Microsoft.Data.Sqlite;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Node.Backup;
using Tomada.Node.Common;
using Tomada.Node.Configuration;
using Tomada.Node.Peers.Fencing;

namespace Tomada.Node.Standby;

/// <summary>What commands do with the data directory of one node of a pair.</summary>
public static class StandbyDirectory
{
    /// <summary>The folders that may be links to a folder that both nodes use.</summary>
    internal static string[] SharedFolders { get; } = ["ocpp", "broker"];

    /// <summary>Turns an unpacked backup into a standby, and moves it into place.</summary>
    /// <param name="restoration">The unpacked backup.</param>
    /// <param name="dataDirectory">Its target.</param>
    /// <returns>Whether the directory had a <c>tomada.json</c>, which is then kept.</returns>
    /// <exception cref="UserException">The backup has no network, or the disk fails.</exception>
    public static bool Install(Restoration restoration, string dataDirectory)
    {
        if (restoration.Manifest.NetworkId is null)
        {
            throw UserException.Configuration(
                "The backup is from before the node was in a network, so a standby cannot follow "
                + "it. Make a new backup. Nothing was changed.");
        }

        string config = Path.Combine(dataDirectory, NodeConfig.FileName);
        bool hasConfig = File.Exists(config);
        try
        {
            if (hasConfig)
            {
                AtomicFile.Replace(
                    Path.Combine(restoration.Staging, NodeConfig.FileName),
                    File.ReadAllBytes(config));
            }

            KeepLinks(dataDirectory, restoration.Staging);
            InstanceFile.MarkStale(restoration.Staging, 0);
            new RoleFile(PairRole.Standby).Save(restoration.Staging);
        }
        catch (Exception failure) when (Files.IsFailure(failure) || failure is SqliteException)
        {
            throw new UserException(
                ExitCodes.Disk,
                $"Cannot create the standby: {failure.Message} Check the free space. Nothing was "
                + "changed.");
        }

        restoration.Install();
        return hasConfig;
    }

    /// <summary>Asks the running node of a directory for its status.</summary>
    /// <exception cref="UserException">It has no standby settings or does not respond.</exception>
    public static Task<PairStatus> StatusAsync(string dataDirectory, CancellationToken stop) =>
        CallAsync(dataDirectory, (_, status) => Task.FromResult(status), stop);

    /// <summary>Asks the running standby of a directory for its health checks.</summary>
    /// <exception cref="UserException">It does not respond.</exception>
    public static Task<HealthAnswer> HealthAsync(string dataDirectory, CancellationToken stop) =>
        CallAsync(dataDirectory, (node, _) => node.HealthAsync(stop), stop);

    /// <summary>Makes the running node of a directory active, and waits until it serves.</summary>
    /// <exception cref="UserException">It does not respond, or cannot take over.</exception>
    public static Task<Promoted> PromoteAsync(
        string dataDirectory, PromoteRequest request, CancellationToken stop) =>
        CallAsync(dataDirectory, (node, _) => node.PromoteAsync(request, stop), stop);

    /// <summary>Promotes the standby on another machine, with the key of a directory.</summary>
    /// <exception cref="UserException">It does not respond, or cannot take over.</exception>
    internal static async Task<Promoted> PromoteAtAsync(
        string keyDirectory, string address, PromoteRequest request, CancellationToken stop)
    {
        using PairKey key = new(keyDirectory);
        using PairClient node = new(key, address, StandbyLimits.CommandWaitMax);
        try
        {
            return await node.PromoteAsync(request, stop);
        }
        catch (PairRejectedException rejected)
        {
            throw UserException.Failed(rejected.Message);
        }
        catch (Exception failure) when (PairClient.IsSilence(failure))
        {
            throw UserException.Unreachable(
                $"The standby does not respond at {address}: {PairClient.Explain(failure)} Run "
                + "'tomada standby status' on its machine.");
        }
    }

    /// <summary>Rejects a standby's directory for a start without standby settings.</summary>
    internal static void RequireActive(string dataDirectory)
    {
        if (RoleFile.Read(dataDirectory).Role != PairRole.Active)
        {
            throw new DataDirectoryException(
                $"{dataDirectory} is a standby, but its tomada.json has no 'standby' settings. Set "
                + "standby.listen and standby.partner; see docs/how-to/standby.md.");
        }
    }

    private static void KeepLinks(string dataDirectory, string staging)
    {
        foreach (string name in SharedFolders)
        {
            if (new DirectoryInfo(Path.Combine(dataDirectory, name)).LinkTarget is { } target)
            {
                PrivateFiles.DeleteDirectory(Path.Combine(staging, name));
                Directory.CreateSymbolicLink(
                    Path.Combine(staging, name),
                    Path.GetFullPath(target, Path.GetFullPath(dataDirectory)));
            }
        }
    }

    private static async Task<T> CallAsync<T>(
        string dataDirectory, Func<PairClient, PairStatus, Task<T>> call, CancellationToken stop)
    {
        IPEndPoint address = FindListener(dataDirectory);
        using PairKey key = new(dataDirectory);
        using PairClient node = new(key, address.ToString(), StandbyLimits.CommandWaitMax);
        try
        {
            // Both nodes have the same key, and a new standby has the active node's addresses.
            PairStatus status = await node.StatusAsync(stop);
            return status.Process == RoleFile.Read(dataDirectory).Process
                ? await call(node, status)
                : throw UserException.Unreachable(
                    $"The node of {dataDirectory} is not running, and the company's other node "
                    + $"responds at {address}. Set this machine's addresses in "
                    + $"{NodeConfig.FileName}, including standby.listen and standby.partner, then "
                    + "start 'tomada node'. Nothing was changed.");
        }
        catch (PairRejectedException rejected)
        {
            throw UserException.Failed(rejected.Message);
        }
        catch (Exception failure) when (PairClient.IsSilence(failure))
        {
            throw UserException.Unreachable(
                $"The node of {dataDirectory} does not respond at {address}: "
                + $"{PairClient.Explain(failure)} Check that 'tomada node' is running.");
        }
    }

    /// <summary>The node's own record comes first, because its environment may differ.</summary>
    private static IPEndPoint FindListener(string dataDirectory)
    {
        if (!IPEndPoint.TryParse(RoleFile.Read(dataDirectory).Listen ?? "", out IPEndPoint? listen))
        {
            listen = NodeConfig.TryLoad(dataDirectory, out NodeConfig? config, out string? why)
                ? config.Standby?.Listen ?? throw UserException.Configuration(
                    $"{Path.Combine(dataDirectory, NodeConfig.FileName)} has no 'standby' "
                    + "settings. See docs/how-to/standby.md.")
                : throw UserException.Configuration(why);
        }

        return HttpServer.LocalOf(listen);
    }
}
