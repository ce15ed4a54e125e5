namespace Tomada.Ledger;

/// <summary>
/// Counts the work of a block in steps. A step is at most about a microsecond of CPU time, but it
/// is counted and never measured, so every member gets the same number. Proven tables count their
/// writes; a rule counts its loops. The counts decide where a block ends, so they are part of the
/// edition. Reads and indexes are not counted, and may change.
/// </summary>
internal sealed class WorkMeter
{
    /// <summary>Checking an Ed25519 signature.</summary>
    public const int SignatureSteps = 60;

    /// <summary>Hashing a row into the state tree, with its indexes and invariants.</summary>
    public const int RowSteps = 15;

    /// <summary>Checking one leg against its EVSE, besides opening hours and price.</summary>
    public const int LegSteps = 5;

    /// <summary>A row is hashed once per block; a further write costs this fraction.</summary>
    public const int RewritesPerHashing = 16;

    /// <summary>Reading and logging a transaction, besides its size.</summary>
    private const int TransactionSteps = 20;

    private const int TransactionBytesPerStep = 16;

    /// <summary>Decoding an element of an OCPI tariff, and encoding it for its hash and its row.
    /// </summary>
    private const int OcpiElementSteps = 25;

    private long _unitStart;

    public long Steps { get; private set; }

    /// <summary>The steps of the current transaction, deadline or waiting trip.</summary>
    public long UnitSteps => Steps - _unitStart;

    /// <summary>Returns the steps that a transaction takes even if it is rejected.</summary>
    public static int StepsOf(SignedTransaction transaction) => TransactionSteps
        + (transaction.Bytes.Length / TransactionBytesPerStep)
        + transaction.Content.Body switch
        {
            // These bodies are many small records, which cost more than their bytes suggest.
            PutOcpiTariff put => put.Tariff.Elements.Length * OcpiElementSteps,
            PutTariff put => put.Tariff.Elements.Sum(each => each.Components.Length) / 2,
            ReportCharge report => (report.Periods.Length / 2)
                + (report.Content?.Ocpi?.Elements.Length * OcpiElementSteps ?? 0)
                + (report.Content?.Simple?.Elements.Sum(each => each.Components.Length) / 2 ?? 0),
            _ => 0,
        };

    public void Add(long steps) => Steps += steps;

    public void BeginUnit() => _unitStart = Steps;
}
