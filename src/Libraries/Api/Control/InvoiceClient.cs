namespace Tomada.Api.Control;

/// <summary>The calls of <see cref="ControlClient"/> about invoices.</summary>
public static class InvoiceClient
{
    /// <summary>Lists the invoices of a closed period.</summary>
    public static Task<InvoiceListAnswer> InvoicesAsync(
        this ControlClient control, int period, CancellationToken stop) =>
        control.GetAsync<InvoiceListAnswer>($"invoices/{period}", stop);

    /// <summary>Issues the drafts of a period that have no problems.</summary>
    public static Task<InvoiceListAnswer> IssueInvoicesAsync(
        this ControlClient control, int period, IssueInvoicesRequest request,
        CancellationToken stop) => control.PostAsync<InvoiceListAnswer>(
            $"invoices/{period}/issued", ControlClient.Json(request), stop);

    /// <summary>Gets the files of a period's invoices and drafts as a zip file.</summary>
    public static Task<byte[]> InvoiceZipAsync(
        this ControlClient control, int period, string? language, string form,
        CancellationToken stop) =>
        control.GetBytesAsync($"invoices/{period}/file?language={language}{form}", stop);
}
