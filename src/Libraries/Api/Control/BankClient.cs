using System.Net;

namespace Tomada.Api.Control;

/// <summary>Calls the control API's routes for the bank journal and payment files.</summary>
public sealed class BankClient(ControlClient control)
{
    public Task<BankReviewAnswer> ReviewAsync(CancellationToken stop) =>
        control.GetAsync<BankReviewAnswer>("bank/review", stop);

    /// <summary>Adds the entries of bank files to the journal, without a timeout.</summary>
    /// <param name="files">The size of each file, and a function that opens it.</param>
    /// <param name="isDryRun">Whether to store nothing.</param>
    /// <param name="stop">Cancels the request.</param>
    public async Task<BankImportAnswer> ImportAsync(
        IReadOnlyList<(long Size, Func<Stream> Open)> files, bool isDryRun, CancellationToken stop)
    {
        using FileSequence content = new(files);
        return await control.UploadAsync<BankImportAnswer>(
            $"bank/imports?dryRun={(isDryRun ? "true" : "false")}"
            + $"&sizes={string.Join(',', files.Select(each => each.Size))}",
            content, stop);
    }

    /// <summary>Reports and confirms the payments that the journal proves.</summary>
    public Task<BankSubmitAnswer> SubmitAsync(BankSubmitRequest request, CancellationToken stop) =>
        control.PostAsync<BankSubmitAnswer>("bank/submissions", ControlClient.Json(request), stop);

    public Task<BankReviewAnswer> DecideAsync(
        BankDecisionRequest decision, CancellationToken stop) =>
        control.PostAsync<BankReviewAnswer>("bank/decisions", ControlClient.Json(decision), stop);

    public Task<NewPaymentFileAnswer> CreateFileAsync(
        PaymentFileRequest request, CancellationToken stop) =>
        control.PostAsync<NewPaymentFileAnswer>(
            "bank/payment-files", ControlClient.Json(request), stop);

    /// <summary>Lists the payment files, newest first.</summary>
    public Task<PaymentFileAnswer[]> FilesAsync(CancellationToken stop) =>
        control.GetAsync<PaymentFileAnswer[]>("bank/payment-files", stop);

    public Task<byte[]> DownloadAsync(string id, CancellationToken stop) =>
        control.GetBytesAsync($"bank/payment-files/{Uri.EscapeDataString(id)}", stop);

    public Task<PixCodeAnswer> PixCodeAsync(string reference, CancellationToken stop) =>
        control.PostAsync<PixCodeAnswer>(
            "bank/pix-codes", ControlClient.Json(new PixCodeRequest(reference)), stop);

    /// <summary>Sends files one after another, without loading them into memory.</summary>
    private sealed class FileSequence(IReadOnlyList<(long Size, Func<Stream> Open)> files)
        : HttpContent
    {
        protected override async Task SerializeToStreamAsync(
            Stream stream, TransportContext? context)
        {
            foreach ((_, Func<Stream> open) in files)
            {
                await using Stream file = open();
                await file.CopyToAsync(stream);
            }
        }

        protected override bool TryComputeLength(out long length)
        {
            length = files.Sum(each => each.Size);
            return true;
        }
    }
}
