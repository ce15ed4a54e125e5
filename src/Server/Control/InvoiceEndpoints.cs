using System.Threading.Channels;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Node.Agreements;
using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Node.Control.Http;
using Tomada.Node.Control.Staff;
using Tomada.Node.Outside;
using Tomada.Node.Partners;
using Tomada.Node.Roaming.Emsp;
using Tomada.Node.Roaming.Journal;
using Tomada.Node.Sqlite;
using Tomada.Node.Statements;
using Tomada.Node.Storage;
using Tomada.Primitives;
using Tomada.Settlement.Invoices;
using Tomada.Settlement.Spreadsheets;
using Tomada.Settlement.Statements;

namespace Tomada.Node.Control;

/// <summary>The routes that list, issue and download the company's invoices.</summary>
internal sealed class InvoiceEndpoints(
    LedgerClient ledger, StatementPages statements, NodeStore store, RebateCalculator rebates,
    AgreementStore agreements, DetailsExchange details, OutsideAccounts outside)
{
    private const string ZipType = "application/zip";

    private static readonly ControlParameter s_period = new(
        "period", typeof(int),
        "The number of a closed settlement period. For roaming partners, a month such as 202701.");

    private static readonly ControlParameter s_name = new(
        "name", typeof(string), "A name from an invoice's `files`. Default: a zip file with all.");

    private static readonly ControlParameter s_language = new(
        "language", typeof(string), "The language of drafts: `en` or `pt`. Default: by the buyer.");

    private static readonly Dictionary<string, string> s_types = new(StringComparer.Ordinal)
    {
        [".zip"] = ZipType,
        [".pdf"] = "application/pdf",
        [".xml"] = "application/xml",
        [".ubl"] = "application/xml",
        [".csv"] = "text/csv",
        [".xlsx"] = SheetDownload.XlsxType,
    };

    // Holds one item while documents are being issued.
    private readonly Channel<bool> _issuing = Channel.CreateBounded<bool>(1);
    private InvoiceWatch? _watch;

    public InvoiceWatch Watch => LazyInitializer.EnsureInitialized(
        ref _watch, () => new(ListPeriodsAsync, ListAsync, ledger.Wall));

    public static void Map(ControlRoutes routes, Func<InvoiceEndpoints> self)
    {
        routes.Get(
            new("/invoices", "listInvoiceDrafts", StaffRole.Look,
                "List the closed periods and partners' months that have invoices to issue."),
            context => self().Watch.RefreshAsync(context.RequestAborted));
        routes.Get(
            new("/invoices/{period:int}", "listInvoices", StaffRole.Look,
                "List this company's invoices and drafts for a closed period.", s_period),
            context => self().UseAsync(
                context, null, each => each.ListAsync(context.RequestAborted)));
        routes.Post<IssueInvoicesRequest, InvoiceListAnswer>(
            new("/invoices/{period:int}/issued", "issueInvoices", StaffRole.Money,
                "Issue the drafts that have no problems, or replace an issued invoice.", s_period),
            (request, context) =>
            {
                CompanyId? buyer = BuyerOf(request);
                StaffGuard.SetLogSubject(context, $"period {s_period.Number(context)}");
                return self().InTurnAsync(
                    context, () => self().IssueAsync(context, request, buyer));
            });
        routes.Map(
            HttpMethods.Get,
            new("/invoices/{period:int}/file", "getInvoiceFile", StaffRole.Look,
                "Download one or all files of a period's invoices and drafts.",
                s_period, s_name, s_language, SheetDownload.Format, SheetDownload.Decimal),
            new ControlBodies(null, typeof(string), [.. s_types.Values.Distinct()]),
            context => self().DownloadAsync(context));
    }

    /// <summary>Issues the credit note of one charge, unless it has problems.</summary>
    public Task<InvoiceListAnswer> IssueCreditNoteAsync(
        HttpContext context, int period, string reference) => InTurnAsync(context, () => UseAsync(
        context, null, x => x.IssueCreditAsync(reference, ledger.Now(), context.RequestAborted),
        period: period));

    private async Task<InvoiceListAnswer> InTurnAsync(
        HttpContext context, Func<Task<InvoiceListAnswer>> issue)
    {
        await _issuing.Writer.WriteAsync(true, context.RequestAborted);
        try
        {
            InvoiceListAnswer list = await issue();
            Watch.NoteIssue(list.Period);
            return list;
        }
        finally
        {
            _issuing.Reader.TryRead(out _);
        }
    }

    /// <summary>
    /// A company that invoices elsewhere has entered no tax ID, so its drafts are no duty. Those of
    /// an unpaid month of roaming partners always are, because nobody pays without them.
    /// </summary>
    private async Task<InvoicedPeriod[]> ListPeriodsAsync(CancellationToken stop)
    {
        List<OutsideDebt> debts = await outside.ListDebtsAsync(stop);
        LedgerState state = ledger.State;
        bool invoicesHere = HasTaxId();
        var credits = agreements.Credits.ToLookup(each => each.Terms.BookedIn);
        return
        [
            .. from debt in debts
               where debt.ClosedAt is not null
               group debt by debt.Period into month
               orderby month.Key descending
               select new InvoicedPeriod(
                   month.Key, IsOutside: true, invoicesHere || month.Any(x => x.Unpaid.Amount != 0),
                   [.. month.Select(each => each.Total)]),
            .. from number in Enumerable.Range(1, state.OpenPeriodNumber - 1).Reverse()
               let isCutOff = state.Periods.GetValueOrDefault(number)?.State == PeriodState.CutOff
               let signed = rebates.SignedIn(number).Select(each => each.Rebate.Hash())
               select new InvoicedPeriod(
                   number, IsOutside: false, invoicesHere,
                   [isCutOff, credits[number].Count(), .. signed]),
        ];
    }

    private bool HasTaxId()
    {
        try
        {
            return details.LoadForInvoices().DetailsOf(ledger.Self)?.TaxId is not null;
        }
        catch (UserException)
        {
            // Somebody has entered details, and the page of the invoices shows their error.
            return true;
        }
    }

    private Task<InvoiceListAnswer> ListAsync(int period, CancellationToken stop) =>
        new PeriodInvoices(
            SourceOf(period, isConfirmed: false), new InvoiceArchive(store.DataDirectory),
            Language.English, null).ListAsync(stop);

    private Task<InvoiceListAnswer> IssueAsync(
        HttpContext context, IssueInvoicesRequest request, CompanyId? buyer) => UseAsync(
        context, request.Language, each => request.Replace is { } number
            ? each.ReplaceAsync(number, ledger.Now(), context.RequestAborted)
            : each.IssueAsync(buyer, ledger.Now(), context.RequestAborted),
        request.NotIssued);

    private async Task DownloadAsync(HttpContext context)
    {
        // The totals are checked after the last line, so nothing is sent before that.
        await using FileStream file = PrivateFiles.CreateTemporary(store.DataDirectory);
        string name = await UseAsync(
            context, s_language.Text(context), each => WriteAsync(context, each, file));
        file.Position = 0;
        await TypedResults.Stream(file, s_types[Path.GetExtension(name)], name)
            .ExecuteAsync(context);
    }

    private async Task<T> UseAsync<T>(
        HttpContext context, string? language, Func<PeriodInvoices, Task<T>> use,
        bool isConfirmed = false, int? period = null)
    {
        PeriodInvoices invoices = new(
            SourceOf(period ?? (int)s_period.Number(context)!, isConfirmed),
            new InvoiceArchive(
                store.DataDirectory, Path.Combine(store.DataDirectory, Revision.FolderName)),
            RequestLanguage.Of(context),
            LanguageOf(language));
        try
        {
            return await use(invoices);
        }
        catch (Exception failure) when (failure is UserException || Files.IsFailure(failure))
        {
            throw ControlProblem.Unprocessable(
                failure.Message, $"Não foi possível preparar as faturas. {failure.Message}");
        }
    }

    private static CompanyId? BuyerOf(IssueInvoicesRequest request) => request.Buyer switch
    {
        null => null,
        var text when CompanyId.TryParse(text, out CompanyId buyer) => buyer,
        var text => throw ControlProblem.Invalid("buyer", text, CompanyId.Allowed),
    };

    private static Language? LanguageOf(string? code) => string.IsNullOrEmpty(code)
        ? null
        : Language.Find(code)
            ?? throw ControlProblem.Invalid("language", code, "en or pt", "en ou pt");

    private InvoiceSource SourceOf(int period, bool isConfirmed)
    {
        LedgerState state = ledger.State;
        return new(
            state.Network,
            period,
            stop => OpenMonth(stop)
                ?? OpenAsync(statements.OpenAsync(period, since: null, range: default, stop)),
            details.LoadForInvoices,
            evse => state.Evses.GetValueOrDefault(evse) is { } found
                ? state.Locations.GetValueOrDefault(found.Published.Location)
                : null,
            state.Rules.PeriodTimeZone ?? state.Locations.Values
                .FirstOrDefault(each => each.Location.Company == ledger.Self)?.TimeZone)
        {
            OpenSumsAsync = stop =>
                OpenMonth(stop) ?? OpenAsync(statements.OpenSumsAsync(period, stop)),

            // The network's first month begins before a founder's data directory is created.
            MayLackInvoices = ended => store.Gaps.Possible.IsAfterGenesis(state)
                && store.Gaps.Possible.MayInclude(state, ended.Until!.Value),
            IsNotIssued = isConfirmed,
            Rules = state.Rules,
            OutsidePayWithin = OutsideLimits.PayWithin,
            Rebates = rebates.SignedIn(period),
            Credits = [.. agreements.Credits.Where(each => each.Terms.BookedIn == period)],
        };

        Task<Statement>? OpenMonth(CancellationToken stop) =>
            BillMonth.OfNumber(state, period) is { } month
                ? outside.OpenStatementAsync(month, range: default, stop)
                : null;

        static async Task<Statement> OpenAsync(Task<Statement> opening)
        {
            try
            {
                return await opening;
            }
            catch (ControlProblemException problem)
                when (problem.Status == StatusCodes.Status404NotFound)
            {
                throw UserException.Failed(problem.Message);
            }
        }
    }

    /// <summary>Writes the requested file, and returns its name.</summary>
    private async Task<string> WriteAsync(HttpContext context, PeriodInvoices invoices, Stream file)
    {
        SheetForm form = SheetDownload.FormOf(context);
        if (form == default)
        {
            return await WriteStoredAsync(context, invoices, file);
        }

        await using FileStream stored = PrivateFiles.CreateTemporary(store.DataDirectory);
        string name = await WriteStoredAsync(context, invoices, stored);
        stored.Position = 0;
        await InvoiceSheets.ConvertAsync(name, stored, form, file, context.RequestAborted);
        return InvoiceSheets.NameOf(name, form);
    }

    private async Task<string> WriteStoredAsync(
        HttpContext context, PeriodInvoices invoices, Stream file)
    {
        string? name = s_name.Text(context);
        if (name is null)
        {
            name = $"{ledger.Self}-invoices-{s_period.Number(context)}.zip";
            await invoices.WriteZipAsync(file, context.RequestAborted);
        }
        else if (!await invoices.WriteFileAsync(name, file, context.RequestAborted))
        {
            throw ControlProblem.NotFound(
                $"This period has no file '{ControlProblem.Shorten(name)}'. List its invoices "
                + "again, because issuing a draft changes the names of its files.",
                $"Este período não tem o arquivo '{ControlProblem.Shorten(name)}'. Recarregue a "
                + "lista, pois os nomes dos arquivos mudam quando a fatura é emitida.");
        }

        return name;
    }
}
