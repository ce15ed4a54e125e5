using Microsoft.Data.Sqlite;
using Tomada.Common;
using Tomada.Node.Backup;
using Tomada.Node.Backup.Shipping;
using Tomada.Node.Peers.Fencing;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage;
using Tomada.Primitives;

namespace Tomada.Node.Standby;

/// <summary>
/// Changes a directory for a new role. The role is written last, and every step before it can be
/// repeated, so a crash at any point leaves a directory that is still not active.
/// </summary>
internal static partial class Takeover
{
    private const string GatewayFolder = GatewayDatabase.Folder;

    public static string SegmentPath(PairNode node) =>
        Path.Combine(node.DataDirectory, EventReceiver.FileName);

    /// <summary>Returns whether a failure means that a segment cannot be stored or applied.
    /// </summary>
    public static bool IsUnusable(Exception failure) =>
        failure is InvalidDataException or InvariantBrokenException || Files.IsFailure(failure);

    /// <summary>Returns whether another process writes the gateway's folder.</summary>
    public static bool HasGateway(PairNode node) =>
        FindForeignFolders(node).Contains(GatewayFolder);

    /// <summary>Prepares each start of a standby.</summary>
    public static void StandBy(PairNode node)
    {
        using DataLock held = DataLock.Take(node.DataDirectory);
        InstanceFile.MarkStale(node.DataDirectory, node.Role.Generation);
        using Database file = node.Host.OpenFile();
        ChangeLog.RemoveAll(node.DataDirectory, exceptGateway: HasGateway(node));
        file.Write(new HistoryRecord(HistoryRecord.Inspect(node.DataDirectory)).Write);
        file.Write(Forfeit);
        TryApplyLeftover(node, file);
    }

    /// <summary>Applies the downloaded segment, and deletes it.</summary>
    /// <param name="node">The standby.</param>
    /// <param name="write">Runs one write of its node.db.</param>
    /// <param name="places">Receives the new places.</param>
    public static SegmentHeader ApplySegment(
        PairNode node, Func<Func<SqliteConnection, SegmentHeader>, SegmentHeader> write,
        CopiedPlaces places)
    {
        string[] foreign = FindForeignFolders(node);
        SegmentHeader header =
            write(db => EventReceiver.Apply(node.DataDirectory, db, foreign, places));
        File.Delete(SegmentPath(node));
        return header;
    }

    /// <summary>Completes a planned handover. The caller holds the directory's lock.</summary>
    public static Promoted Accept(PairNode node, HandoverTerms terms, DateTimeOffset until)
    {
        bool keepsKey;
        using (Database file = node.Host.OpenFile())
        {
            ApplyStopped(node, file);
            keepsKey = file.Write(db => VotingState.Accept(db, terms));
        }

        Activate(node, node.Role.Ticket);
        LogAccepted(node.Logger, terms.Height, keepsKey ? "stays valid" : "must be replaced");
        return new Promoted(IsPlanned: true, until, 0);
    }

    /// <summary>Takes over without the old node. The caller holds the directory's lock.</summary>
    /// <param name="node">The standby, or a released node.</param>
    /// <param name="promotion">The operator's command.</param>
    /// <param name="until">The directory has every change before this time.</param>
    /// <param name="wasCurrent">Whether the old node is known to have failed at that time. If not,
    /// the takeover suspends what a restore suspends.</param>
    public static Promoted Force(
        PairNode node, Promotion promotion, DateTimeOffset? until, bool wasCurrent)
    {
        promotion.Begin();
        bool isWhole;
        using (Database file = node.Host.OpenFile())
        {
            isWhole = TryApplyLeftover(node, file);
            file.Write(db =>
            {
                ChangeLog.LeavePlace(db);
                return Forfeit(db);
            });
        }

        DateTimeOffset now = node.Wall.GetUtcNow();
        bool isTrusted = isWhole && wasCurrent && !promotion.Request.Review;
        node.Host.RecordRestore(new RestoreRecord(now, until ?? now, isTrusted));
        if (!HasGateway(node))
        {
            RestoredNumbers.Skip(Path.Combine(node.DataDirectory, GatewayFolder), now);
        }

        File.Delete(SegmentPath(node));
        Activate(node, ticket: null);
        LogForced(node.Logger, until);
        return new Promoted(IsPlanned: false, until, 0, IsSuspended: !isTrusted);
    }

    private static bool Forfeit(SqliteConnection db)
    {
        VotingState.Forfeit(db);
        return true;
    }

    private static void Activate(PairNode node, string? ticket)
    {
        // The records describe the databases that this node had before it copied the other's.
        foreach (DatabaseSpec spec in
            Databases.All.Except(HasGateway(node) ? [GatewayDatabase.Spec] : []))
        {
            Revision.Forget(Path.Combine(node.DataDirectory, spec.FileName));
        }

        InstanceFile.MarkStale(node.DataDirectory, node.Role.Generation);
        InstanceFile begun = InstanceFile.Open(node.DataDirectory, takesOver: true, node.Wall);
        if (begun.Own.Generation <= node.Role.Generation || !begun.TrySave(node.DataDirectory))
        {
            throw new StoreFailedException(
                $"{Path.Combine(node.DataDirectory, InstanceFile.FileName)} cannot be written. "
                + "Free some space or replace the disk, then start the node again.");
        }

        node.Save(node.Role with
        {
            Role = PairRole.Active,
            Generation = begun.Own.Generation,
            Ticket = ticket,
            DataUntil = null,
        });
    }

    /// <summary>Finishes an interrupted segment. Returns false if it cannot.</summary>
    private static bool TryApplyLeftover(PairNode node, Database file)
    {
        try
        {
            if (File.Exists(SegmentPath(node)))
            {
                ApplyStopped(node, file);
            }

            return true;
        }
        catch (Exception failure) when (IsUnusable(failure))
        {
            LogLeftover(node.Logger, failure.Message);
            return false;
        }
    }

    private static void ApplyStopped(PairNode node, Database file)
    {
        // The segment may add blocks, and a start indexes the transactions of only the newest.
        new ChainStore(file).CompleteIndex();
        ApplySegment(node, work => file.Write(work), new CopiedPlaces());
    }

    /// <summary>Lists the folders whose files another program, or the other node, writes.</summary>
    private static string[] FindForeignFolders(PairNode node)
    {
        if (!node.Role.HasGateway && DataLock.IsLocked(
            Path.Combine(node.DataDirectory, GatewayFolder, GatewayDatabase.LockFileName)))
        {
            node.Save(node.Role with { HasGateway = true });
        }

        return
        [
            .. StandbyDirectory.SharedFolders.Where(name =>
                new DirectoryInfo(Path.Combine(node.DataDirectory, name)).LinkTarget is not null
                || (name == GatewayFolder && node.Role.HasGateway)),
        ];
    }

    [LoggerMessage(
        LogLevel.Information,
        "This node has taken over at block {Height}, with all local data. The voting key {Fate}.")]
    private static partial void LogAccepted(ILogger logger, long height, string fate);

    [LoggerMessage(
        LogLevel.Warning,
        "This node has taken over without the old one. Local changes after {Until:u} are lost, and "
            + "the voting key is retired.")]
    private static partial void LogForced(ILogger logger, DateTimeOffset? until);

    [LoggerMessage(LogLevel.Warning, "Cannot apply the last received events: {Why}")]
    private static partial void LogLeftover(ILogger logger, string why);
}
