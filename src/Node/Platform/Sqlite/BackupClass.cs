namespace Tomada.Node.Sqlite;

/// <summary>How a backup treats a file of the data directory.</summary>
public enum BackupClass
{
    /// <summary>No peer can supply it, so every backup includes it.</summary>
    Essential = 1,

    /// <summary>The node works without it, or it can be created again by hand. Every backup
    /// includes it, but its changes are not shipped.</summary>
    Replaceable = 2,

    /// <summary>It derives from the blocks, so only a backup that lacks blocks can need it.
    /// </summary>
    Derived = 3,

    /// <summary>It belongs to one process or machine, so no backup includes it.</summary>
    Excluded = 4,
}
