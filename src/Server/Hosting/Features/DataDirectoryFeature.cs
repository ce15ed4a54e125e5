using Tomada.Api;
using Tomada.Common;
using Tomada.Node.Backup;
using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Node.Keys;
using Tomada.Node.Storage;

namespace Tomada.Node.Hosting.Features;

/// <summary>Reports a repaired database, and keeps <c>endpoints.json</c> current.</summary>
internal sealed partial class DataDirectoryFeature : NodeFeature
{
    private readonly NodeSettings _settings;
    private readonly NodeStore _store;
    private readonly Started<ReplicationLoop> _loop;
    private readonly ILogger _logger;

    // The keys are loaded first, so that a directory without them gets no database.
    public DataDirectoryFeature(
        NodeSettings settings, NodeKeys keys, NodeStore store, Started<ReplicationLoop> loop,
        ILogger<NodeStore> logger)
    {
        ArgumentNullException.ThrowIfNull(keys);
        (_settings, _store, _loop, _logger) = (settings, store, loop, logger);
    }

    /// <summary>The addresses that are bound so far.</summary>
    public NodeEndpoints Endpoints { get; private set; } = new(null, null, null, null);

    /// <summary>Whether to write a snapshot after all other features have stopped.</summary>
    public bool WritesSnapshotAtStop { get; set; }

    // This feature is disposed last, while the databases are still open.
    public override ValueTask DisposeAsync()
    {
        if (WritesSnapshotAtStop)
        {
            WritesSnapshotAtStop = false;
            _loop.Require().WriteSnapshotAtStop();
        }

        return base.DisposeAsync();
    }

    public override Task StartAsync(CancellationToken cancellationToken)
    {
        // The database holds the directory's lock, so this file is left from a killed process.
        Unpublish();
        RestrictEarlierFiles();
        HistoryRecord.Begin(
            _store, _settings.Config is { Standby: not null } or { Backup.ShipTo: not null });
        if (_store.Salvaged is { } salvaged)
        {
            LogSalvaged(_logger, salvaged.Why, salvaged.Folder, salvaged.Rows);
        }

        if (_store.VoteLogProblem is { } problem)
        {
            LogVoteLog(_logger, problem);
        }

        return Task.CompletedTask;
    }

    public void Unpublish() => NodeEndpoints.Remove(_settings.DataDirectory);

    public void Publish(NodeEndpoints endpoints)
    {
        Endpoints = endpoints;
        endpoints.Save(_settings.DataDirectory);
    }

    /// <summary>Earlier versions left some files with secrets readable by everyone.</summary>
    private void RestrictEarlierFiles()
    {
        foreach (string folder in ((string[])["keys", "ocpp", Salvage.FolderName])
            .Select(name => Path.Combine(_settings.DataDirectory, name))
            .Where(Directory.Exists))
        {
            EnumerationOptions all = new()
            {
                RecurseSubdirectories = true,
                AttributesToSkip = FileAttributes.ReparsePoint,
            };
            foreach (string path in Directory.GetFileSystemEntries(folder, "*", all).Append(folder))
            {
                PrivateFiles.Restrict(path);
            }
        }
    }

    [LoggerMessage(
        Level = LogLevel.Error,
        Message = "node.db was malformed ({Why}) and has been moved to {Folder}. {Rows} rows were "
            + "recovered. Missing blocks are fetched from peers, and the voting key is treated as "
            + "lost.")]
    private static partial void LogSalvaged(ILogger logger, string why, string folder, long rows);

    [LoggerMessage(
        Level = LogLevel.Error,
        Message = "The vote log {Problem}. Votes may be missing, so the voting key is treated as "
            + "lost. Check the disk, and always copy this file together with node.db.")]
    private static partial void LogVoteLog(ILogger logger, string problem);
}
