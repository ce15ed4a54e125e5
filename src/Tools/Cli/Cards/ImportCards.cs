using System.CommandLine;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Node.Roaming.Cards;

namespace Tomada.Cli.Cards;

/// <summary>Defines <c>tomada card import</c>.</summary>
internal static class ImportCards
{
    private const string Help =
        """
        Register all cards of a CSV or .xlsx file, or none.

        The header names the columns: id, and optionally label, driver, expires, whitelist, type
        and blocked. A file of IDs alone needs no header. An import never unblocks or removes a
        card, and importing the same file again changes nothing.

        Example: tomada card import --data aratu cards.csv
        """;

    private static readonly TimeSpan s_progressPeriod = TimeSpan.FromSeconds(2);

    public static Command Create()
    {
        Option<DirectoryInfo> data = Options.Data();
        Argument<FileInfo> file = new("file") { Description = "The CSV or .xlsx file." };
        Option<bool> replace = new("--replace")
        {
            Description = "Change cards that are already registered. They keep the values for "
                + "which the file has no column.",
        };
        Option<bool> ignore = new("--ignore-other-columns")
        {
            Description = "Skip unknown columns instead of rejecting the file.",
        };
        Option<string> dateOrder = new Option<string>("--date-order")
        {
            Description = "How to read a date such as 01/02/2030. Default: it is rejected.",
        }.AcceptOnlyFromAmong("dmy", "mdy");
        Command command = new("import", Help) { data, file, replace, ignore, dateOrder };
        command.SetAction(async (parsed, stop) =>
        {
            await using FileStream csv = Open(parsed.GetRequiredValue(file));
            using ControlClient control = parsed.OpenControl(data);
            CardImportOptions options =
                new(parsed.GetValue(replace), parsed.GetValue(ignore), parsed.GetValue(dateOrder));
            ImportCardsAnswer result =
                await ShowProgressAsync(control.ImportCardsAsync(csv, options, stop), csv);
            Console.WriteLine(
                $"Added {Display.Count(result.Added, "card")}, changed {result.Changed}, and left "
                + $"{result.Unchanged} unchanged.");
            foreach (string warning in result.Warnings)
            {
                Console.Error.WriteLine($"Warning: {warning}");
            }

            return ExitCodes.Passed;
        });
        return command;
    }

    private static FileStream Open(FileInfo file)
    {
        try
        {
            return file.Length <= CardLimits.FileBytesMax
                ? file.OpenRead()
                : throw UserException.Configuration(
                    $"{file} has more than {CardLimits.FileBytesMax} bytes. Split the file.");
        }
        catch (Exception failure) when (Files.IsFailure(failure))
        {
            throw UserException.Configuration(
                $"Cannot read {file}: {failure.Message} Check the path and its permissions.");
        }
    }

    private static async Task<ImportCardsAnswer> ShowProgressAsync(
        Task<ImportCardsAnswer> import, FileStream csv)
    {
        using PeriodicTimer timer = new(s_progressPeriod);
        while (await Task.WhenAny(import, timer.WaitForNextTickAsync().AsTask()) != import)
        {
            await Console.Error.WriteLineAsync(csv.CanSeek && csv.Position < csv.Length
                ? $"Sending the file: {100 * csv.Position / csv.Length}%"
                : "Checking and storing the cards…");
        }

        return await import;
    }
}
