using System.CommandLine;
using Tomada.Api.Control;
using Tomada.Cli.Clearing;
using Tomada.Common;

namespace Tomada.Cli.Sessions;

/// <summary><c>tomada session export</c>: the export for a billing system.</summary>
internal static class DriverBillsCommand
{
    private const string Help =
        """
        Export what your drivers owe for a month, as CSV or a spreadsheet.

        Each line is a charge or a correction that was booked in that month, with its net amount
        and tax. Bill only from a closed month, because its lines never change.

        Example: tomada session export --data aratu --month 2026-12 --close
        """;

    private static readonly Option<DirectoryInfo> s_data = Options.Data();
    private static readonly Option<string?> s_month = MonthOptions.Month();
    private static readonly Option<bool> s_close = MonthOptions.Close();
    private static readonly Option<bool> s_draft = MonthOptions.Draft();

    private static readonly Option<bool> s_restored = new("--restored")
    {
        Description = "After a restore, confirm that you check for lines that you have billed.",
    };

    private static readonly Option<string?> s_out = new("--out")
    {
        HelpName = "file",
        Description = "The file to write. Default: standard output.",
    };

    private static readonly SheetOptions s_sheet = new();

    public static Command Create()
    {
        Command command = new("export", Help)
        {
            s_data, s_month, s_close, s_draft, s_restored, s_out, s_sheet.Format, s_sheet.Decimal,
        };
        MonthOptions.RejectBoth(command, s_close, s_draft);
        command.SetAction(RunAsync);
        return command;
    }

    private static async Task<int> RunAsync(ParseResult parsed, CancellationToken stop)
    {
        string file = parsed.GetValue(s_out) ?? "-";
        string form = s_sheet.QueryOf(parsed, file);
        using ControlClient control = parsed.OpenControl(s_data);
        DriverBillsAnswer bills = await control.DriverBillsAsync(parsed.GetValue(s_month), stop);
        bool isRestored = parsed.GetValue(s_restored);
        if (parsed.GetValue(s_close))
        {
            bills = await control.CloseDriverBillsAsync(new(bills.Month, isRestored), stop);
        }

        byte[] lines = await control.DriverBillFileAsync(
            bills.Month, isRestored, parsed.GetValue(s_draft), form, stop);
        await SheetOptions.WriteAsync(file, lines, stop);
        if (!bills.Exported)
        {
            Console.Error.WriteLine(
                $"This is a draft. {bills.Month} is not closed, so it can get more lines.");
        }

        if (!bills.Complete)
        {
            Console.Error.WriteLine(UnbilledNote.Incomplete);
        }

        if (bills.Unpriced > 0)
        {
            Console.Error.WriteLine(
                $"{Display.Count(bills.Unpriced, "session")} could not be priced yet. "
                + "See Sessions in the staff app.");
        }

        return ExitCodes.Passed;
    }
}
