using Microsoft.Data.Sqlite;
using Tomada.Node.Configuration;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage;
using Tomada.Primitives;

namespace Tomada.Node.Backup;

/// <summary>What one copy of a data directory is to another.</summary>
internal enum Kinship
{
    /// <summary>An earlier or equal state of the same data. Only such a copy may be deleted.
    /// </summary>
    Ancestor,

    /// <summary>A copy of the same node that may have other changes or other keys.</summary>
    Relative,

    /// <summary>It has the same names in another network, as after a second init.</summary>
    Namesake,

    /// <summary>It belongs to another company, or to a network of another name.</summary>
    Foreign,
}

/// <summary>Where a copy of a data directory comes from. Backup, restore and recover compare it.
/// </summary>
/// <param name="Company">The company.</param>
/// <param name="Network">The network's name.</param>
/// <param name="NetworkId">Null if it has no network yet, or if its database is lost.</param>
/// <param name="Height">Its newest block.</param>
/// <param name="IdentityKey">Null if it is not known.</param>
/// <param name="History">Null if it is not known.</param>
internal sealed record Lineage(
    CompanyId Company, string Network, Digest? NetworkId = null, long Height = 0,
    PublicKey? IdentityKey = null, DataHistory? History = null)
{
    /// <summary>The time of a backup.</summary>
    public DateTimeOffset? CreatedAt { get; private init; }

    /// <summary>The latest restore of this data.</summary>
    public RestoreRecord? Restore { get; init; }

    /// <summary>The mark of a backup; null if its history counts every change.</summary>
    public string? Mark { get; init; }

    /// <summary>The <see cref="BackupMarks"/> of the backups that this data has continued.
    /// </summary>
    public IReadOnlyList<string> Marks { get; init; } = [];

    /// <summary>The history's last branch and the mark, as a backup file stores them.</summary>
    public string Comment => $"{History?.Tip} {Mark}".TrimEnd();

    public static Lineage Of(BackupManifest backup, DataHistory? history = null) => new(
        backup.Company, backup.Network, backup.NetworkId, backup.Height, backup.IdentityKey,
        history)
    {
        CreatedAt = backup.CreatedAt.ToDateTimeOffset(),
    };

    /// <summary>Describes a backup file by its manifest and its <see cref="Comment"/>.</summary>
    public static Lineage Parse(BackupManifest backup, string? comment) =>
        comment?.Split(' ') is [var history, .. var mark]
            ? Of(backup, DataHistory.Parse(history)) with { Mark = mark.FirstOrDefault() }
            : Of(backup);

    /// <summary>Reads the owner of a directory, without its keys and history.</summary>
    public static Lineage Of(string directory, NodeConfig config)
    {
        try
        {
            (Digest? network, long height) = DatabaseSnapshot.ReadChain(directory);
            return new(config.Company, config.Network.Name, network, height);
        }
        catch (Exception damaged) when (damaged is SqliteException or StoreCorruptException)
        {
            // A damaged database is a usual reason for a restore.
            return new(config.Company, config.Network.Name);
        }
    }

    public Kinship KinshipOf(Lineage other)
    {
        if (Company != other.Company || Network != other.Network)
        {
            return Kinship.Foreign;
        }

        if (other.NetworkId is not null && NetworkId != other.NetworkId)
        {
            return NetworkId is null ? Kinship.Relative : Kinship.Namesake;
        }

        // A history can count a whole run as one change, so it misses what a restore gave up.
        if (Restore?.DataAt < other.CreatedAt && other.CreatedAt <= Restore?.At)
        {
            return Kinship.Relative;
        }

        if (other.Mark is { } mark && !Marks.Contains(mark))
        {
            return Kinship.Relative;
        }

        return Height >= other.Height && Continues(other) ? Kinship.Ancestor : Kinship.Relative;
    }

    public override string ToString() => $"{Company} in the network '{Network}'"
        + (NetworkId is { } id ? $" ({id.ToShortString()})" : "");

    /// <summary>Where the histories cannot decide, at least the key must survive.</summary>
    private bool Continues(Lineage other) =>
        other.History is { Position: > 0 } earlier && History?.HasForgotten(earlier) == false
            ? History.Contains(earlier)
            : IdentityKey is not null && IdentityKey == other.IdentityKey;
}
