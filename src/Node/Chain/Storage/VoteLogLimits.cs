namespace Tomada.Node.Storage;

/// <summary>Limits of the vote log, <c>node.db-votes</c>.</summary>
public static class VoteLogLimits
{
    /// <summary>
    /// The fixed size of the file. When it is full, its content moves to <c>node.db</c>, and the
    /// file is used again.
    /// </summary>
    public const int FileBytes = 4 * 1_024 * 1_024;

    /// <summary>The largest record. A larger write goes directly to <c>node.db</c>.</summary>
    public const int RecordBytesMax = FileBytes / 4;
}
