namespace Tomada.Common;

/// <summary>The exit codes of every command.</summary>
public static class ExitCodes
{
    /// <summary>The command succeeded.</summary>
    public const int Passed = 0;

    /// <summary>
    /// A check failed, or a transaction was rejected. The message gives the reason.
    /// </summary>
    public const int Failed = 1;

    /// <summary>The command line is invalid. Run the command with --help.</summary>
    public const int Usage = 2;

    /// <summary>
    /// The configuration, the data directory or a file is missing or invalid. Check the path that
    /// the message names.
    /// </summary>
    public const int Configuration = 3;

    /// <summary>
    /// A node or broker did not respond, or a starting node's network address is not up. Check that
    /// it is running, then retry.
    /// </summary>
    public const int Unreachable = 4;

    /// <summary>
    /// A write failed because the disk is full or failing. Free some space or replace the disk.
    /// </summary>
    public const int Disk = 5;

    /// <summary>
    /// Tomada has a bug. Run the command again with TOMADA_STACK_TRACE=1, and report the output.
    /// </summary>
    public const int Internal = 70;

    /// <summary>The command was interrupted, for example with Ctrl-C.</summary>
    public const int Interrupted = 130;
}
