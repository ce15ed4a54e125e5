using System.CommandLine;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Primitives;

namespace Tomada.Cli.Clearing;

/// <summary><c>tomada company journal</c>: a month's money, and the file for the bookkeeper.
/// </summary>
internal static class JournalCommand
{
    private const string Help =
        """
        Show or export a month's sales, purchases and payments.

        The file has every line with its invoice number and its tax by rate. Closing a month also
        closes all before it.

        Example: tomada company journal --data aratu --month 2026-12 --close --out journal.xlsx
        """;

    private static readonly Option<DirectoryInfo> s_data = Options.Data();
    private static readonly Option<string?> s_month = MonthOptions.Month();
    private static readonly Option<bool> s_close = MonthOptions.Close();
    private static readonly Option<bool> s_draft = MonthOptions.Draft();

    private static readonly Option<string?> s_out = new("--out", "--csv")
    {
        HelpName = "file",
        Description = "Write the lines to this file, or - for standard output.",
    };

    private static readonly SheetOptions s_sheet = new();

    public static Command Create()
    {
        Command command = new("journal", Help)
        {
            s_data, s_month, s_close, s_draft, s_out, s_sheet.Format, s_sheet.Decimal,
        };
        MonthOptions.RejectBoth(command, s_close, s_draft);
        command.SetAction(RunAsync);
        return command;
    }

    private static async Task<int> RunAsync(ParseResult parsed, CancellationToken stop)
    {
        string? file = parsed.GetValue(s_out);
        string form = s_sheet.QueryOf(parsed, file);
        using ControlClient control = parsed.OpenControl(s_data);
        JournalAnswer sums = await control.JournalAsync(parsed.GetValue(s_month), stop);
        if (parsed.GetValue(s_close))
        {
            sums = await control.CloseJournalAsync(new(sums.Month), stop);
        }

        if (file is not null)
        {
            byte[] lines =
                await control.JournalFileAsync(sums.Month, parsed.GetValue(s_draft), form, stop);
            await SheetOptions.WriteAsync(file, lines, stop);
            if (file == "-")
            {
                return ExitCodes.Passed;
            }

            Console.WriteLine($"Wrote {file}.");

            // The export has booked whatever was missing.
            sums = await control.JournalAsync(sums.Month, stop);
        }

        Console.WriteLine($"{sums.Month} ({sums.TimeZone}), with tax:");
        Show("Sales to your drivers", sums.Drivers);
        Show("Sales to roaming partners", sums.Partners);
        Show("Sales to members", sums.Members);
        Show("Purchases from members", sums.Purchases);
        Show("Payments received, less sent", sums.Payments);
        if (!sums.Closed)
        {
            Console.WriteLine("This month is not closed, so it can get more lines.");
        }

        if (!sums.Complete)
        {
            Console.Error.WriteLine(
                "warning: charges may be missing, because this node lacks or is still reading a "
                + "part of the history, or has lost data (see 'tomada restore status')");
        }

        return ExitCodes.Passed;
    }

    private static void Show(string name, Money[] amounts) => Console.WriteLine(
        $"  {name,-30}{(amounts.Length == 0 ? "none" : string.Join(" + ", amounts))}");
}
