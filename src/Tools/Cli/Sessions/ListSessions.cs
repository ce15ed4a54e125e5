using System.CommandLine;
using System.Globalization;
using Tomada.Api.Control;
using Tomada.Cli.Clearing;
using Tomada.Common;
using Tomada.Primitives;

namespace Tomada.Cli.Sessions;

/// <summary>Defines <c>tomada session list</c>.</summary>
internal static class ListSessions
{
    private const int TableRows = 50;
    private const int PageRows = 500;

    private const string Help =
        """
        List the ad hoc sessions at your EVSEs.

        The newest come first. The list includes your own drivers, free charging, and reserved
        sessions whose energy is in doubt. Times in the table are local. The table of --review
        starts with the most urgent session, and ends with a sum for each cause.

        Examples:
          tomada session list --data aratu --review
          tomada session list --data aratu --with br-aaa --from 2026-12-01 --csv own.csv
        """;

    private static readonly Option<DirectoryInfo> s_data = Options.Data();

    private static readonly Option<bool> s_review =
        new("--review") { Description = "Only sessions that need your review." };

    private static readonly Option<string?> s_cause = new("--cause")
    {
        HelpName = "code",
        Description = "Only sessions that need review for this cause, such as no-payer.",
    };

    private static readonly Option<string?> s_state = new("--state")
    {
        HelpName = "state",
        Description = "Only sessions in this state: charging, held, reporting, billed, recorded, "
            + "revoking, written-off or reserved.",
    };

    private static readonly Option<string?> s_with = new("--with")
    {
        HelpName = "company",
        Description = "Only sessions of this eMSP, such as br-bbb.",
    };

    private static readonly Option<string?> s_evse =
        new("--evse") { HelpName = "evse", Description = "Only sessions at this EVSE." };

    private static readonly Option<Timestamp?> s_from = CdrsCommand.Day(
        "--from", "Only sessions that started at or after this date (UTC) or ISO 8601 time.");

    private static readonly Option<Timestamp?> s_until = CdrsCommand.Day(
        "--until", "Only sessions that started before this date (UTC) or ISO 8601 time.");

    private static readonly Option<int> s_limit = Ranges.Between(1, int.MaxValue, new Option<int>(
        "--limit")
    {
        HelpName = "count",
        Description = "The most sessions to list. Default: 50, or all with --json or --csv.",
    });

    private static readonly Option<bool> s_json =
        new("--json") { Description = "Print JSON instead of a table." };

    private static readonly Option<string?> s_csv = new("--csv")
    {
        HelpName = "file",
        Description = "Write CSV to this file, or - for standard output.",
    };

    public static Command Create()
    {
        Command command = new("list", Help)
        {
            s_data, s_review, s_cause, s_state, s_with, s_evse, s_from, s_until, s_limit, s_json,
            s_csv,
        };
        command.SetAction(RunAsync);
        return command;
    }

    private static async Task<int> RunAsync(ParseResult parsed, CancellationToken stop)
    {
        (bool isJson, string? csv) = (parsed.GetValue(s_json), parsed.GetValue(s_csv));
        if (isJson && csv is not null)
        {
            throw UserException.Configuration("Use either --json or --csv, not both.");
        }

        int limit = parsed.GetValue(s_limit) is > 0 and var given ? given
            : isJson || csv is not null ? int.MaxValue
            : TableRows;
        using ControlClient control = parsed.OpenControl(s_data);
        CpoSessionPageAnswer found =
            await ReadAsync(control, FilterOf(parsed, !isJson && csv is null), limit, stop);
        if (!found.Complete)
        {
            Console.Error.WriteLine(UnbilledNote.Incomplete);
        }

        if (csv is not (null or "-"))
        {
            await CdrsCommand.WriteAsync(csv, SessionText.Csv(found.Items), stop);
            Console.WriteLine($"Wrote {Display.Count(found.Items.Length, "session")} to {csv}.");
            return ExitCodes.Passed;
        }

        Console.Write((isJson, csv) switch
        {
            (true, _) => SessionText.Json(found, ControlJson.Default.CpoSessionPageAnswer),
            (_, "-") => SessionText.Csv(found.Items),
            _ when found.Review is not null => SessionText.ReviewTable(found),
            _ => SessionText.Table(found),
        });
        return ExitCodes.Passed;
    }

    /// <summary>JSON and CSV keep the order that programs expect.</summary>
    private static (string, string?)[] FilterOf(ParseResult parsed, bool isTable) =>
    [
        ("review", parsed.GetValue(s_review) ? "true" : null),
        ("urgent", parsed.GetValue(s_review) && isTable ? "true" : null),
        ("cause", parsed.GetValue(s_cause)),
        ("state", parsed.GetValue(s_state)),
        ("home", parsed.GetValue(s_with)),
        ("evse", parsed.GetValue(s_evse)),
        ("from", parsed.GetValue(s_from)?.ToString()),
        ("until", parsed.GetValue(s_until)?.ToString()),
    ];

    /// <summary>Reads as many pages as a limit needs.</summary>
    public static async Task<CpoSessionPageAnswer> ReadAsync(
        ControlClient control, (string, string?)[] filter, int limit, CancellationToken stop)
    {
        List<CpoSessionAnswer> found = [];
        CpoSessionPageAnswer? page = null;
        do
        {
            int rows = Math.Min(PageRows, limit - found.Count);
            page = await control.CpoSessionsAsync(
                [
                    .. filter,
                    ("limit", rows.ToString(CultureInfo.InvariantCulture)),
                    ("before", page?.Before?.ToString(CultureInfo.InvariantCulture)),
                ],
                stop);
            found.AddRange(page.Items);
        }
        while (page.Before is not null && found.Count < limit);

        return page with { Items = [.. found.DistinctBy(each => each.Id)] };
    }
}
