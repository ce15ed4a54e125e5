using System.CommandLine;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Primitives;

namespace Tomada.Cli.Sessions;

/// <summary>Defines <c>tomada session</c>.</summary>
internal static class SessionCommands
{
    private const string Help =
        """
        List, review and stop ad hoc charging sessions.

        The node bills a session at your EVSEs by itself, unless its energy or its payer is in
        doubt. Such a session waits for you to bill it or write it off.

        Example: tomada session list --data aratu --review
        """;

    private const string ShowHelp =
        """
        Show one session in full.

        Example: tomada session show 3f9c21ab --data aratu
        """;

    private const string BillHelp =
        """
        Bill a session, or correct its CDR.

        The node prices the energy under the session's tariff. If the session has a charge detail
        record (CDR), the node revokes it and reports a new one. The eMSP can dispute either.

        Example: tomada session bill 3f9c21ab --data aratu --energy-wh 18400
        """;

    private const string WriteOffHelp =
        """
        Give up the money of a session.

        If the session has a charge detail record (CDR), the node revokes it, which credits the
        whole amount to the eMSP.

        Example: tomada session write-off 3f9c21ab --data aratu --note "meter replaced"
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
        billed as usual.

        Example: tomada session stop 3f9c21ab --data aratu
        """;

    private static readonly Option<DirectoryInfo> s_data = Options.Data();

    private static readonly Argument<string> s_id = new("session")
    {
        Description = "The ID that 'tomada session list' shows, or at least its first 4 digits.",
    };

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
    };

    private static readonly Option<Timestamp?> s_end = Clearing.CdrsCommand.Day(
        "--end", "The end, as an ISO 8601 time. Default: the time of the last reading.");

    private delegate Task<CpoSessionAnswer> Send(
        ControlClient control, string id, ParseResult parsed, CancellationToken stop);

    public static Command Create() => new("session", Help)
    {
        ListSessions.Create(),
        Define("show", ShowHelp, (control, id, _, stop) => control.CpoSessionAsync(id, stop)),
        Define(
            "bill",
            BillHelp,
            (control, id, parsed, stop) => control.BillSessionAsync(
                id, new(parsed.GetValue(s_energy), parsed.GetValue(s_end), parsed.GetValue(s_note)),
                stop),
            s_energy,
            s_end,
            s_note),
        Decision("write-off", WriteOffHelp),
        Decision("dismiss", DismissHelp),
        Decision("stop", StopHelp),
        DriverSessionsCommand.Create(),
    };

    private static Command Decision(string action, string help) => Define(
        action,
        help,
        (control, id, parsed, stop) =>
            control.DecideSessionAsync(id, action, new(parsed.GetValue(s_note)), stop),
        s_note);

    private static Command Define(string name, string help, Send send, params Option[] options)
    {
        Command command = new(name, help) { s_id, s_data };
        Array.ForEach([.. options, s_json], command.Add);
        command.SetAction(async (parsed, stop) =>
        {
            using ControlClient control =
                ControlClient.Open(parsed.GetRequiredValue(s_data).FullName);
            string id = parsed.GetRequiredValue(s_id);
            if (id.Length == 0 || !id.All(char.IsAsciiHexDigit))
            {
                throw UserException.Configuration(
                    $"'{id}' is not a session ID. Copy one from 'tomada session list'.");
            }

            CpoSessionAnswer session = await send(control, id.ToLowerInvariant(), parsed, stop);
            Console.Write(parsed.GetValue(s_json)
                ? SessionText.Json(session, ControlJson.Default.CpoSessionAnswer)
                : SessionText.Details(session));
            return ExitCodes.Passed;
        });
        return command;
    }
}
