namespace Tomada.Common;

/// <summary>The exit codes of every command.</summary>
public static class ExitCodes
{
    public const int Passed = 0;

    /// <summary>A check failed, or a transaction was rejected.</summary>
    public const int Failed = 1;

    /// <summary>The command line is invalid.</summary>
    public const int Usage = 2;

    /// <summary>The configuration, the data directory or a file is missing or invalid.</summary>
    public const int Configuration = 3;

    /// <summary>A node or broker did not respond.</summary>
    public const int Unreachable = 4;

    /// <summary>A write failed because the disk is full or failing.</summary>
    public const int Disk = 5;

    public const int Interrupted = 130;
}
