using Tomada.Node.Backup;
using Tomada.Node.Peers.Fencing;

namespace Tomada.Node.Hosting.DataRecovery;

/// <summary>The options of <c>tomada recover</c>.</summary>
/// <param name="Directory">The data directory, as a full path.</param>
public sealed record RecoverRequest(string Directory)
{
    /// <summary>Backup files, or folders of them.</summary>
    public IReadOnlyList<string> Backups { get; init; } = [];

    public byte[]? Passphrase { get; init; }

    /// <summary>Overrides <c>backup.shipTo</c>.</summary>
    public string? Events { get; init; }

    /// <summary>Overrides <c>standby.partner</c>.</summary>
    public string? Standby { get; init; }

    /// <summary>The copy that the operator has chosen; null to let the histories decide.</summary>
    public string? Use { get; init; }

    public bool TakesOver { get; init; }

    public bool Review { get; init; }

    /// <summary>Where backups are unpacked; null for the folder above the directory.</summary>
    public string? TempDirectory { get; init; }
}

/// <summary>Everything that the planner knows.</summary>
/// <param name="Request">The options.</param>
/// <param name="Directory">The state of the data directory.</param>
/// <param name="Copies">The other copies. Of two equal backups, the better one is first.</param>
/// <param name="Original">Whether another node of the company is running.</param>
internal sealed record DataFacts(
    RecoverRequest Request, DirectoryFacts Directory, IReadOnlyList<DataCopy> Copies,
    Original Original)
{
    /// <inheritdoc cref="CopySurvey.Namesakes"/>
    public IReadOnlyList<string> Namesakes { get; init; } = [];

    /// <summary>Whether the company's settings have a standby.</summary>
    public bool HasStandby { get; init; }
}

/// <summary>The state of a data directory.</summary>
/// <param name="History">With a lost database, it lacks that file's share of the changes.</param>
internal sealed record DirectoryFacts(DataHistory History)
{
    /// <summary>The problem of a node that has not finished starting.</summary>
    public const string Starting = "starting";

    /// <summary>Whether it has none of the essential databases.</summary>
    public bool IsEmpty { get; init; }

    public bool HasKeys { get; init; } = true;

    public bool IsRunning { get; init; }

    /// <summary>Whether it is a standby, or has begun to hand over.</summary>
    public bool IsStandby { get; init; }

    /// <summary>Whether a newer copy of the node has run.</summary>
    public bool IsStale { get; init; }

    /// <inheritdoc cref="CopySurvey.IsOwnNamesake"/>
    public bool IsNamesake { get; init; }

    /// <summary>The essential files that are missing, damaged or replaced.</summary>
    public IReadOnlyList<string> Lost { get; init; } = [];

    /// <summary>The databases that a start found lost, and without which it continued.</summary>
    public IReadOnlyList<string> Abandoned { get; init; } = [];

    /// <summary>Whether credentials wait for a confirmation.</summary>
    public bool IsHeld { get; init; }

    /// <summary>The failed health checks of a running node that concern a recovery.</summary>
    public IReadOnlyList<string> Problems { get; init; } = [];
}

/// <summary>One copy of the company's local data outside the directory.</summary>
/// <param name="Kind">What it is.</param>
/// <param name="Source">Its path or address.</param>
/// <param name="History">Null if it cannot be read.</param>
/// <param name="Until">It has the changes before this time.</param>
/// <param name="Problem">Why it cannot be read, or not to its end.</param>
/// <param name="Key">Events can be replayed only onto a backup with the same value.</param>
internal sealed record DataCopy(
    CopyKind Kind, string Source, DataHistory? History, DateTimeOffset? Until = null,
    string? Problem = null, string? Key = null);
