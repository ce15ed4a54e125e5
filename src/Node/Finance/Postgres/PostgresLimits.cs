namespace Tomada.Node.Postgres;

/// <summary>Limits of writing the ledger's history to PostgreSQL.</summary>
public static class PostgresLimits
{
    /// <summary>
    /// Log entries in one database transaction. The block that reaches this number is its last.
    /// </summary>
    public const int BatchEntriesMax = 20_000;

    /// <summary>Rows that the node holds in memory before it sends them.</summary>
    public const int BufferedRowsMax = 5_000;

    /// <summary>The pause between two writes while the database is up to date.</summary>
    public static readonly TimeSpan WritePause = TimeSpan.FromMilliseconds(500);

    /// <summary>The pause after a failed write.</summary>
    public static readonly TimeSpan RetryPause = TimeSpan.FromSeconds(2);

    /// <summary>How often the node checks the database while no blocks arrive.</summary>
    public static readonly TimeSpan IdlePeriod = TimeSpan.FromSeconds(10);

    /// <summary>The timeout for connecting to the database.</summary>
    public static readonly TimeSpan ConnectTimeout = TimeSpan.FromSeconds(10);

    /// <summary>
    /// The timeout of one SQL statement. The database also ends the transaction of a node that has
    /// sent nothing for this long, so that another node can continue.
    /// </summary>
    public static readonly TimeSpan StatementTimeout = TimeSpan.FromSeconds(60);

    /// <summary>The timeout of one migration of the schema.</summary>
    public static readonly TimeSpan MigrationTimeout = TimeSpan.FromHours(1);

    /// <summary>How long the database can be behind before the node reports postgres-behind.
    /// </summary>
    public static readonly TimeSpan LagMax = TimeSpan.FromSeconds(60);

    /// <summary>The time between two log lines about the progress of catching up.</summary>
    public static readonly TimeSpan ProgressPeriod = TimeSpan.FromSeconds(10);
}
