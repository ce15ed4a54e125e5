namespace Tomada.Settlement.Invoices;

/// <summary>Limits of invoices.</summary>
public static class InvoiceLimits
{
    /// <summary>
    /// Different non-ASCII characters in the company details of one invoice. With more, it stays a
    /// draft.
    /// </summary>
    public const int DetailLettersMax = 130;

    /// <summary>The same for a whole PDF, whose own texts have some too.</summary>
    public const int PdfLettersMax = DetailLettersMax + 20;

    /// <summary>Rows of an annex inside a Peppol invoice. A longer annex is only named.</summary>
    public const int EmbeddedRowsMax = 20_000;
}
