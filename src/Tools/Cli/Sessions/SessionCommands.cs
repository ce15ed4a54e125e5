using System.CommandLine;
using System.Globalization;
using Tomada.Api.Control;
using Tomada.Cli.Clearing;
using Tomada.Cli.Publish;
using Tomada.Common;
using Tomada.Demo.Cars;
using Tomada.Primitives;

namespace Tomada.Cli.Sessions;

/// <summary>Defines <c>tomada session</c>.</summary>
internal static class SessionCommands
{
    private const string Help =
        """
        List, review and stop ad hoc charging sessions.

        The node bills a session at your EVSEs by itself, unless its payer is unknown or could be
        overcharged. Such a session waits for you to bill it or write it off.

        Example: tomada session list --data aratu --review
        """;

    private const string ShowHelp =
        """
        Show one session in full.

        You can also name a roaming partner's session by its OCPI session ID, the ID of one of its
        CDRs, or its authorization reference.

        Example: tomada session show 3f9c21ab --data aratu
        """;

    private const string BillHelp =
        """
        Bill a session, or correct its CDR.

        The node prices the session under its tariff. If the session has a charge detail record
        (CDR), the node replaces it. If no voucher covers the session, add --card or --payer: the
        eMSP's staff are then asked to accept it, and an earlier payer is credited first. If you
        give any value or a note, the other values keep your earlier corrections.

        With --cause, each session is billed as 'tomada session list --review' proposes. The exit
        code is 1 if any of them is rejected.

        Examples:
          tomada session bill 3f9c21ab --data aratu --energy-wh 18400 --dry-run
          tomada session bill --cause no-connector-tariff --data aratu --yes
        """;

    private const string WriteOffHelp =
        """
        Give up the money of a session.

        If the session has a charge detail record (CDR), the node revokes it, which credits the
        whole amount to the eMSP.

        Examples:
          tomada session write-off 3f9c21ab --data aratu --note "meter replaced"
          tomada session write-off --cause overlaps-session --data aratu
        """;

    private const string DismissHelp =
        """
        Take a billed session off the review list.

        Its charge detail record (CDR) stays as it is.

        Example: tomada session dismiss 3f9c21ab --data aratu
        """;

    private const string StopHelp =
        """
        Stop a running ad hoc session.

        The node repeats the command until the charging station receives it. The session is then
        billed as usual. If the station stays silent, close the session with 'bill' or 'write-off'.

        Example: tomada session stop 3f9c21ab --data aratu
        """;

    private static readonly Option<DirectoryInfo> s_data = Options.Data();

    private static readonly Argument<string> s_id = new("session")
    {
        Description = "The ID that 'tomada session list' shows, or at least its first 4 digits.",
    };

    private static readonly Argument<string> s_optionalId = new(s_id.Name)
    {
        Description = $"{s_id.Description} Required unless you use --cause.",
        Arity = ArgumentArity.ZeroOrOne,
    };

    private static readonly Option<string?> s_cause = new("--cause")
    {
        HelpName = "code",
        Description = "Decide all sessions with this cause. Without --yes, only list them. "
            + "Default: one session.",
    };

    private static readonly Option<string?> s_evse = new("--evse")
    {
        HelpName = "evse",
        Description = "With --cause, only the sessions at this EVSE. Default: all.",
    };

    private static readonly Option<bool> s_yes =
        new("--yes") { Description = "With --cause, carry out the decision." };

    private static readonly Option<bool> s_dryRun =
        new("--dry-run") { Description = "Show the amount, but bill nothing." };

    private static readonly Option<bool> s_json =
        new("--json") { Description = "Print JSON instead of text." };

    private static readonly Option<string?> s_note = new("--note")
    {
        HelpName = "text",
        Description = "Your reason, at most 500 characters. It stays in your node. Default: none.",
    };

    private static readonly Option<long?> s_energy = new("--energy-wh")
    {
        HelpName = "Wh",
        Description = "The energy to bill, in Wh. Default: the energy that the station reported.",
        CustomParser = result => OptionValue.Parse<long?>(result, text =>
            long.TryParse(text, CultureInfo.InvariantCulture, out long wh)
                ? wh
                : throw new FormatException($"'{text}' is not a whole number of Wh, such as 600.")),
    };

    private static readonly Option<Timestamp?> s_end = CdrsCommand.Day(
        "--end", "The end, as an ISO 8601 time. Default: the time of the last reading.");

    private static readonly Option<Timestamp?> s_start = CdrsCommand.Day(
        "--start", "The start, as an ISO 8601 time. Default: the reported start.");

    private static readonly Option<string?> s_amount = new("--amount")
    {
        HelpName = "amount",
        Description = "The list amount with taxes, before the payer's plan. See --owed.",
    };

    private static readonly Option<string?> s_owed = new("--owed")
    {
        HelpName = "amount",
        Description = "What the payer is billed, such as 12.50, up to its price for the session.",
    };

    private static readonly Option<string?> s_payer = new("--payer")
    {
        HelpName = "company",
        Description = "Ask this eMSP to accept the session. Default: use its voucher.",
    };

    private static readonly Option<string?> s_card = new("--card")
    {
        HelpName = "id",
        Description = "Ask this card's eMSP to accept the session. Default: use its voucher.",
    };

    /// <summary>Sends the request about one session, and returns the text to print.</summary>
    private delegate Task<string> Send(
        ControlClient control, string id, ParseResult parsed, CancellationToken stop);

    public static Command Create() => new("session", Help)
    {
        ListSessions.Create(),
        Define("show", ShowHelp, ShowAsync),
        Define(
            "bill", BillHelp, BillAsync, s_energy, s_start, s_end, s_owed, s_amount, s_card,
            s_payer, s_note, s_dryRun, s_cause, s_evse, s_yes),
        Decision("write-off", WriteOffHelp, s_cause, s_evse, s_yes),
        Decision("dismiss", DismissHelp, s_cause, s_evse, s_yes),
        Decision("stop", StopHelp),
        DriverSessionsCommand.Create(),
        DriverBillsCommand.Create(),
        SessionRequestCommands.List(),
        SessionRequestCommands.Accept(),
        SessionRequestCommands.Reject(),
    };

    private static string Describe(CpoSessionAnswer session, ParseResult parsed) =>
        parsed.GetValue(s_json)
            ? SessionText.Json(session, ControlJson.Default.CpoSessionAnswer)
            : SessionText.Details(session);

    private static async Task<string> ShowAsync(
        ControlClient control, string id, ParseResult parsed, CancellationToken stop)
    {
        try
        {
            return Describe(await control.CpoSessionAsync(id, stop), parsed);
        }
        catch (UserException unknown)
            when (unknown.ExitCode == ExitCodes.Failed && !id.All(char.IsAsciiHexDigit))
        {
            throw UserException.Configuration(unknown.Message);
        }
    }

    private static async Task<string> BillAsync(
        ControlClient control, string id, ParseResult parsed, CancellationToken stop)
    {
        BillSessionRequest request = new(
            parsed.GetValue(s_energy), parsed.GetValue(s_end), parsed.GetValue(s_note),
            parsed.GetValue(s_start), await ReadAsync(s_amount), parsed.GetValue(s_payer),
            parsed.GetValue(s_card), await ReadAsync(s_owed));
        if (!parsed.GetValue(s_dryRun))
        {
            return Describe(await control.BillSessionAsync(id, request, stop), parsed);
        }

        BillPreviewAnswer preview = await control.PreviewBillAsync(id, request, stop);
        return parsed.GetValue(s_json)
            ? SessionText.Json(preview, ControlJson.Default.BillPreviewAnswer)
            : $"Would bill {SessionText.Describe(preview)}. Nothing was changed.\n";

        async Task<Money?> ReadAsync(Option<string?> option)
        {
            if (parsed.GetValue(option) is not { } text)
            {
                return null;
            }

            Money cost = (await control.CpoSessionAsync(id, stop)).Cost
                ?? throw UserException.Configuration(
                    $"The session has no tariff, so {option.Name} has no currency. Leave it out.");
            return Typed.Amount(option.Name, text, cost.Currency);
        }
    }

    private static Command Decision(string action, string help, params Option[] options) => Define(
        action,
        help,
        async (control, id, parsed, stop) => Describe(
            await control.DecideSessionAsync(id, action, new(parsed.GetValue(s_note)), stop),
            parsed),
        [s_note, .. options]);

    /// <summary>Returns the decision about a cause, or null if one session is named.</summary>
    private static CauseDecision? ReadCause(string action, string? id, ParseResult parsed)
    {
        string? cause = parsed.GetValue(s_cause);
        if (id is null == string.IsNullOrEmpty(cause))
        {
            throw UserException.Usage("Give either a session ID or --cause.");
        }

        Option[] unfit =
            id is null ? [s_energy, s_start, s_end, s_owed, s_amount, s_card, s_json] : [s_evse];
        if (Array.Find(unfit, each => parsed.GetResult(each) is { Implicit: false }) is { } option)
        {
            string other = id is null ? "--cause" : "a session ID";
            throw UserException.Usage($"{option.Name} cannot be used with {other}.");
        }

        return id is not null ? null : new(
            action, cause!, new(Note: parsed.GetValue(s_note), Payer: parsed.GetValue(s_payer)),
            IsPreview: !parsed.GetValue(s_yes) || parsed.GetValue(s_dryRun))
        {
            Evse = parsed.GetValue(s_evse),
        };
    }

    private static Command Define(string name, string help, Send send, params Option[] options)
    {
        Argument<string> session = options.Contains(s_cause) ? s_optionalId : s_id;
        Command command = new(name, help) { session, s_data };
        Array.ForEach([.. options, s_json], command.Add);
        command.SetAction(async (parsed, stop) =>
        {
            string? id = parsed.GetValue(session);
            CauseDecision? many = ReadCause(name, id, parsed);
            using ControlClient control = parsed.OpenControl(s_data);
            if (many is not null)
            {
                return await many.RunAsync(control, Console.Out, stop);
            }

            bool isOcpiId = name == "show" && id!.Any(char.IsAsciiLetterOrDigit);
            if (!isOcpiId && (id!.Length == 0 || !id.All(char.IsAsciiHexDigit)))
            {
                throw UserException.Configuration(
                    $"'{id}' is not a session ID. Copy one from 'tomada session list'.");
            }

            Console.Write(await send(control, id!.ToLowerInvariant(), parsed, stop));
            return ExitCodes.Passed;
        });
        return command;
    }
}
