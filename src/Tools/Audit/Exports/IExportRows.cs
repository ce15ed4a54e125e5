namespace Tomada.Audit;

/// <summary>The rows of an exported file, one at a time.</summary>
internal interface IExportRows : IDisposable
{
    /// <summary>The row that was read last; null after the last.</summary>
    byte[]? Row { get; }

    /// <summary>Its log index; null when none can be read in it.</summary>
    long? Index { get; }

    /// <summary>Why reading stopped before the file's end; null when it did not.</summary>
    string? Broken { get; }

    /// <summary>Reads the first row, and what stands before it.</summary>
    void Begin();

    /// <summary>Reads the next row.</summary>
    void Next();

    /// <summary>What the row of a transaction is in the log.</summary>
    byte[] RowOf(LogBlock block, int at);
}
