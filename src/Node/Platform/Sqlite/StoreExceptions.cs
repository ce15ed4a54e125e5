namespace Tomada.Node.Sqlite;

/// <summary>
/// A write did not reach the disk. The disk's contents are now unknown, so nothing is retried: the
/// node stops, and the next start reads what is really there.
/// </summary>
public sealed class StoreFailedException(string message, Exception? innerException = null)
    : Exception(message, innerException);

/// <summary>A record does not match its checksum, because of a disk fault or tampering.</summary>
public sealed class StoreCorruptException : Exception
{
    public StoreCorruptException(string message)
        : base(message)
    {
        Table = Key = "?";
    }

    public StoreCorruptException(string message, Exception innerException)
        : base(message, innerException)
    {
        Table = Key = "?";
    }

    public StoreCorruptException(string table, string key)
        : base(
            $"The record {key} in table {table} does not match its checksum, so the database is "
            + "corrupt. Keep a copy of the data directory, then run 'tomada recover'.")
    {
        Table = table;
        Key = key;
    }

    /// <summary>The table that holds the record.</summary>
    public string Table { get; }

    /// <summary>The record's key, as text.</summary>
    public string Key { get; }
}
