using System.Net.Mime;
using Tomada.Api.Control;
using Tomada.Node.Bank;
using Tomada.Node.Common;
using Tomada.Node.Control.Http;
using Tomada.Node.Control.Staff;
using Tomada.Settlement.Banks.Matching;

namespace Tomada.Node.Control;

/// <summary>
/// The routes for bank statements and payment files. Even reading needs the role money, because
/// the journal names third parties.
/// </summary>
internal static class BankEndpoints
{
    private static readonly ControlParameter s_sizes = new(
        "sizes", typeof(string),
        "If the body is several files in a row, their sizes in bytes, separated by commas.");

    private static readonly ControlParameter s_dryRun =
        new("dryRun", typeof(bool), "Whether to return the result without storing anything.");

    private static readonly ControlParameter s_file =
        new("id", typeof(string), "The ID of a payment file, which is its `MsgId`.");

    public static void Map(ControlRoutes routes, Func<BankService> bank)
    {
        routes.MapJournal(bank);
        routes.MapPaymentFiles(bank);
    }

    private static void MapJournal(this ControlRoutes routes, Func<BankService> bank)
    {
        routes.Upload(
            new("/bank/imports", "importBankFiles", StaffRole.Money,
                "Add the entries of camt, OFX or zip files to the bank journal.",
                s_sizes, s_dryRun),
            typeof(Stream), BankJournalLimits.ImportBytesMax,
            context => ImportAsync(context, bank()));
        routes.Get(
            new("/bank/review", "getBankReview", StaffRole.Money,
                "Match the bank journal with the company's payments."),
            context => bank().RunAsync(session => session.Review(), context.RequestAborted));
        routes.Post(
            new("/bank/decisions", "decideBankMatch", StaffRole.Money,
                "Accept or dismiss a bank entry, or release a payment for another transfer."),
            (BankDecisionRequest request, HttpContext context) => bank().RunAsync(
                session =>
                {
                    StaffGuard.SetLogSubject(context, BankDecisions.Apply(session, request));
                    return session.Review();
                },
                context.RequestAborted));
        routes.Post(
            new("/bank/submissions", "submitBankMatches", StaffRole.Money,
                "Report or confirm the payments that the bank journal proves."),
            async (BankSubmitRequest request, HttpContext context) =>
            {
                routes.RequireQuorum(context);
                BankSubmitAnswer answer = await bank().SubmitAsync(
                    request, RequestLanguage.IsPortuguese(context), context.RequestAborted);
                StaffGuard.SetLogSubject(context, string.Join(' ', answer.Submitted
                    .Where(each => each.Failure is null)
                    .Select(each => each.Payment.Reference).DefaultIfEmpty("none")));
                return answer;
            });
    }

    private static void MapPaymentFiles(this ControlRoutes routes, Func<BankService> bank)
    {
        routes.Post(
            new("/bank/payment-files", "createPaymentFile", StaffRole.Money,
                "Create a pain.001 file with the payments that are not ordered or paid yet."),
            async (PaymentFileRequest request, HttpContext context) =>
            {
                if (request.Accounts is not null)
                {
                    // These accounts would redirect payments without a stamp or an audit entry.
                    StaffGuard.RequireRole(context, StaffRole.Token);
                }

                NewPaymentFileAnswer answer = await bank().RunAsync(
                    session => PaymentFiles.Create(session, request), context.RequestAborted);
                StaffGuard.SetLogSubject(context, answer.File?.Id ?? "no file");
                return answer;
            });
        routes.Get(
            new("/bank/payment-files", "listPaymentFiles", StaffRole.Money,
                "List the latest payment files, newest first."),
            context => bank().RunAsync(PaymentFiles.List, context.RequestAborted));
        routes.Map(
            HttpMethods.Get,
            new("/bank/payment-files/{id}", "getPaymentFile", StaffRole.Money,
                "Download a payment file exactly as it was created.", s_file),
            new ControlBodies(null, typeof(string), MediaTypeNames.Application.Xml),
            context => DownloadAsync(context, bank()));
        routes.Post(
            new("/bank/pix-codes", "createPixCode", StaffRole.Money,
                "Get a payment's Pix code, and keep the payment out of new payment files."),
            (PixCodeRequest request, HttpContext context) => bank().RunAsync(
                session =>
                {
                    StaffGuard.SetLogSubject(
                        context, session.Require(request.Reference).Reference.ToString());
                    return PaymentFiles.PixCodeOf(session, request.Reference);
                },
                context.RequestAborted));
    }

    private static async Task<BankImportAnswer> ImportAsync(HttpContext context, BankService bank)
    {
        long[]? sizes = BankImport.ParseSizes(s_sizes.Text(context));
        bool isDryRun = s_dryRun.Flag(context);
        CancellationToken stop = context.RequestAborted;
        BankImportAnswer answer = await bank.RunAsync(
            async session => new BankImportAnswer(
                await BankImport.AddAllAsync(
                    session, context.Request.Body, sizes, bank.DataDirectory, stop),
                session.Review()),
            saves: !isDryRun,
            stop);
        StaffGuard.SetLogSubject(
            context, isDryRun ? "dry run" : $"{answer.Files.Sum(x => x.Added)} new entries");
        return answer;
    }

    private static async Task DownloadAsync(HttpContext context, BankService bank)
    {
        string id = s_file.Text(context)!;
        byte[] content =
            await bank.RunAsync(session => session.Journal.ContentOf(id), context.RequestAborted)
            ?? throw ControlProblem.NotFound(
                $"There is no payment file '{ControlProblem.Shorten(id)}'. List the files with "
                + "'tomada company bank files'.",
                "O arquivo de pagamentos não foi encontrado.");
        await TypedResults.File(content, MediaTypeNames.Application.Xml, $"{id}.xml")
            .ExecuteAsync(context);
    }
}
