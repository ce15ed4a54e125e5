namespace Tomada.Settlement.Invoices;

/// <summary>Limits of invoices.</summary>
public static class InvoiceLimits
{
    /// <summary>
    /// Rows in the annexes of one period's invoices, one for each charge and tax rate. Past it, the
    /// node writes no invoices for the period, and you must invoice from the statement.
    /// </summary>
    public const int RowsMax = 500_000;

    /// <summary>
    /// Different non-ASCII characters in the company details of one invoice. With more, it stays a
    /// draft.
    /// </summary>
    public const int DetailLettersMax = 130;

    /// <summary>The same for a whole PDF, whose own texts have some too.</summary>
    public const int PdfLettersMax = DetailLettersMax + 20;
}
