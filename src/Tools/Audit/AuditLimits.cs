namespace Tomada.Audit;

/// <summary>Limits of the audit commands, which verify the public log offline.</summary>
public static class AuditLimits
{
    /// <summary>
    /// Findings that are listed individually. Further findings are only counted, and the check
    /// continues.
    /// </summary>
    public const int FindingsMax = 100;

    /// <summary>
    /// Signatures that are verified as one parallel batch. The blocks of larger batches would wait
    /// long enough to make garbage collection expensive.
    /// </summary>
    public const int ChecksAtOnce = 512;

    /// <summary>
    /// Maximum number of threads that verify signatures. Further cores stay idle.
    /// </summary>
    public const int ThreadsMax = 16;

    /// <summary>
    /// Running sessions whose station signatures are verified in advance. The signatures of further
    /// sessions are verified when their block is executed.
    /// </summary>
    public const int SessionsAheadMax = 100_000;

    /// <summary>Fewest blocks between two checks of the whole state during a replay.</summary>
    public const int FullInvariantsEvery = 4_096;

    /// <summary>
    /// State records that those checks read for each block, on average. A larger state is checked
    /// less often. The last state is always checked.
    /// </summary>
    public const int RecordsCheckedPerBlock = 4;

    /// <summary>
    /// Heights after a fork that are searched for conflicting votes. Later heights are ignored.
    /// </summary>
    public const int ForkHeightsMax = 64;

    /// <summary>Public keys in the cache. A full cache is cleared.</summary>
    public const int ImportedKeysMax = 4_096;

    /// <summary>
    /// Maximum size of a genesis, certificate or evidence file. A larger file is rejected.
    /// </summary>
    public const int FileBytesMax = 16 * 1_024 * 1_024;

    /// <summary>Log tiles that are cached while a proof is built. The oldest is dropped.</summary>
    public const int TilesKeptMax = 64;

    /// <summary>Concurrent HTTP requests while a log is mirrored.</summary>
    public const int RequestsAtOnce = 8;

    /// <summary>
    /// Maximum size of one row of an export, enough for the largest log entry as quoted JSON. A
    /// larger row is a finding.
    /// </summary>
    public const int ExportRowBytesMax = 1_024 * 1_024;

    /// <summary>
    /// Maximum uncompressed size of a row group in a Parquet export, which is held in memory. A
    /// larger group is a finding.
    /// </summary>
    public const int ExportGroupBytesMax = 64 * 1_024 * 1_024;

    /// <summary>
    /// Maximum number of rows in a Parquet row group. A larger group is a finding.
    /// </summary>
    public const int ExportGroupRowsMax = 200_000;
}
