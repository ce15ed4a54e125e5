using System.CommandLine;
using System.IO.Compression;
using System.Text.Json;
using Tomada.Api.Control;
using Tomada.Cli.Publish;
using Tomada.Common;
using Tomada.Demo.Cars;
using Tomada.Primitives;

namespace Tomada.Cli.Clearing;

/// <summary><c>tomada company invoices</c>: lists, issues and saves a period's invoices.</summary>
internal static class InvoicesCommand
{
    private const string Help =
        """
        List, issue and save the invoices of a closed period.

        You get one invoice or credit note for each company that you charged, as a PDF and as
        EN 16931 UBL, with a list of its charges. A company in Brazil also gets the data for a nota
        fiscal. Tomada issues no notas fiscais and gives no tax advice.

        An invoice is a draft until you issue it, and then never changes. The names, addresses and
        tax IDs come from accounts.json. If they were wrong, correct them and use --replace. With
        --issue, the exit code is 1 if a draft remains. For roaming partners, give a month such as
        202701 as the period.

        Examples:
          tomada company invoices 3 --data aratu
          tomada company invoices 3 --issue --out december --data aratu
        """;

    private static readonly Argument<int> s_period = StatementCommand.PeriodArgument();
    private static readonly Option<DirectoryInfo> s_data = Options.Data();

    private static readonly Option<bool> s_issue =
        new("--issue") { Description = "Issue the drafts. This cannot be undone." };

    private static readonly Option<string?> s_replace = new("--replace")
    {
        Description = "Cancel this issued invoice by a credit note, and issue it again with "
            + "today's company details. Default: none.",
        HelpName = "NUMBER",
    };

    private static readonly Option<bool> s_notIssued = new("--not-issued")
    {
        Description = "Confirm that these documents were not issued before the node was restored "
            + "or lost data.",
    };

    private static readonly Option<CompanyId?> s_buyer = new("--buyer")
    {
        Description = "With --issue, issue only the drafts to this company. Default: all.",
        HelpName = "COMPANY",
        CustomParser = result => OptionValue.Parse<CompanyId?>(result, x => CompanyId.Parse(x)),
    };

    private static readonly Option<string?> s_language = new Option<string?>("--language")
    {
        Description = "The language of drafts and newly issued invoices. Default: pt for a buyer "
            + "in Brazil or Portugal, or else en.",
    }.AcceptOnlyFromAmong("en", "pt");

    private static readonly Option<DirectoryInfo?> s_out = new("--out")
    {
        Description = "Save the files of all invoices and drafts in this directory.",
    };

    private static readonly Option<bool> s_json =
        new("--json") { Description = "Print JSON instead of text." };

    private static readonly SheetOptions s_sheet = new();

    public static Command Create()
    {
        Command command = new("invoices", Help)
        {
            s_period, s_data, s_issue, s_replace, s_notIssued, s_buyer, s_language, s_out, s_json,
            s_sheet.Format, s_sheet.Decimal,
        };
        command.SetAction(RunAsync);
        return command;
    }

    private static async Task<int> RunAsync(ParseResult parsed, CancellationToken stop)
    {
        int period = parsed.GetRequiredValue(s_period);
        bool issues = parsed.GetValue(s_issue);
        string? buyer = parsed.GetValue(s_buyer)?.Value;
        string? language = parsed.GetValue(s_language);
        if (buyer is not null && !issues)
        {
            throw UserException.Usage("--buyer needs --issue; add it");
        }

        string? replaced = parsed.GetValue(s_replace);
        if (replaced is not null && issues)
        {
            throw UserException.Usage("use either --issue or --replace");
        }

        using ControlClient control = parsed.OpenControl(s_data);
        InvoiceListAnswer list = await (issues || replaced is not null
            ? control.IssueInvoicesAsync(
                period, new(buyer, language, replaced, parsed.GetValue(s_notIssued)), stop)
            : control.InvoicesAsync(period, stop));
        bool isJson = parsed.GetValue(s_json);
        if (isJson)
        {
            Console.WriteLine(
                JsonSerializer.Serialize(list, ControlJson.Default.InvoiceListAnswer));
        }
        else
        {
            CompanyNames names = new((await control.NetworkAsync(stop)).Names);
            Screen.Write(string.Join('\n', Describe(list, names))
                + await UnbilledNote.ReadAsync(control, stop));
        }

        if (parsed.GetValue(s_out) is { } directory)
        {
            string form = s_sheet.QueryOf(parsed, file: null);
            int files = await SaveAsync(
                await control.InvoiceZipAsync(period, language, form, stop), directory, stop);
            (isJson ? Console.Error : Console.Out).WriteLine(
                $"Wrote {Display.Count(files, "file")} to {directory}.");
        }

        InvoiceAnswer[] chosen = [.. list.Items.Where(each => (buyer ?? each.Buyer) == each.Buyer)];
        if (buyer is not null && chosen.Length == 0)
        {
            throw UserException.Failed($"period {period} has no invoice to {buyer}; check --buyer");
        }

        return issues && chosen.Any(each => each.IssuedOn is null)
            ? ExitCodes.Failed
            : ExitCodes.Passed;
    }

    private static IEnumerable<string> Describe(InvoiceListAnswer list, CompanyNames names)
    {
        foreach (InvoiceAnswer each in list.Items)
        {
            yield return $"{each.Number}: {KindOf(each.Amounts)} to "
                + $"{names[CompanyId.Parse(each.Buyer)]}, "
                + (each.IssuedOn is { } day ? $"issued on {day}" : "draft")
                + (each.CanceledBy is { } later ? $", canceled by {later}" : "")
                + (each.Replaces is { } earlier ? $", replaces {earlier}" : "");
            yield return $"  {Describe(each.Amounts)}";
            foreach (string text in each.Problems.Select(x => $"  Cannot be issued. {x}")
                .Concat(each.Warnings.Select(x => $"  Warning: {x}")))
            {
                yield return text;
            }
        }

        if (list.Items.Length == 0)
        {
            yield return $"You charged no other company in period {list.Period}.";
        }

        foreach (ExpectedInvoiceAnswer each in list.Expected)
        {
            yield return $"Expected: {KindOf(each.Amounts)} from "
                + names[CompanyId.Parse(each.Seller)];
            yield return $"  {Describe(each.Amounts)}";
        }

        if (list.Items.Any(each => each.Problems.Length > 0))
        {
            yield return "Enter company details in accounts.json or in the staff app.";
        }
        else if (list.Items.Any(each => each.IssuedOn is null))
        {
            yield return "Check the drafts, which --out saves. Then add --issue.";
        }
    }

    private static string KindOf(InvoiceAmountsAnswer amounts) =>
        amounts.Total.Amount < 0 ? "credit note" : "invoice";

    private static string Describe(InvoiceAmountsAnswer amounts) =>
        $"Net {amounts.Net}, tax {amounts.Tax}, "
        + (amounts.Rounding.Amount == 0 ? "" : $"rounding {amounts.Rounding}, ")
        + $"total {amounts.Total}";

    private static async Task<int> SaveAsync(
        byte[] bytes, DirectoryInfo directory, CancellationToken stop)
    {
        await using ZipArchive zip = new(new MemoryStream(bytes));
        foreach (ZipArchiveEntry entry in zip.Entries)
        {
            FileInfo file = new(Path.Combine(directory.FullName, entry.Name));
            try
            {
                directory.Create();
            }
            catch (Exception failure) when (Files.IsFailure(failure))
            {
                throw Files.CannotWrite(file, failure);
            }

            await using Stream from = await entry.OpenAsync(stop);
            await AtomicFile.WriteAsync(file, to => from.CopyToAsync(to, stop));
        }

        return zip.Entries.Count;
    }
}
