using System.CommandLine;
using Tomada.Api.Control;
using Tomada.Common;

namespace Tomada.Cli.Sessions;

/// <summary>The commands with which an eMSP decides the sessions that CPOs ask it to accept.
/// </summary>
internal static class SessionRequestCommands
{
    private const string ListHelp =
        """
        List the sessions that operators ask you to accept.

        An operator asks when your drivers have charged and no voucher covers the session. Nothing
        is billed unless you accept it. Sessions that a former member left without a CDR follow.

        Example: tomada session requests --data baoba
        """;

    private const string AcceptHelp =
        """
        Accept a requested session.

        Your node signs a voucher for exactly that start and amount, and the operator bills it.
        For a former member's session, it only records that you settle it outside the ledger.

        Example: tomada session accept 7c01d2e4 --data baoba
        """;

    private const string RejectHelp =
        """
        Reject a requested session.

        Example: tomada session reject 7c01d2e4 --data baoba --reason "not our driver"
        """;

    private static readonly Option<DirectoryInfo> s_data = Options.Data();

    private static readonly Argument<string> s_id = new("request")
    {
        Description = "The ID that 'tomada session requests' shows.",
    };

    private static readonly Option<bool> s_json =
        new("--json") { Description = "Print JSON instead of text." };

    private static readonly Option<string?> s_reason = new("--reason")
    {
        HelpName = "text",
        Description = "Your reason, which the operator gets. Default: none.",
    };

    public static Command List()
    {
        Command command = new("requests", ListHelp) { s_data, s_json };
        command.SetAction(async (parsed, stop) =>
        {
            using ControlClient control = parsed.OpenControl(s_data);
            SessionRequestListAnswer list = await control.SessionRequestsAsync(stop);
            SessionRequestAnswer[] all = [.. list.Items, .. list.Unreported ?? []];
            Console.Write(parsed.GetValue(s_json)
                ? SessionText.Json(list, ControlJson.Default.SessionRequestListAnswer)
                : string.Concat(all.Select(each => SessionText.Details(each) + "\n"))
                    + Display.Count(all.Length, "request") + "\n");
            return ExitCodes.Passed;
        });
        return command;
    }

    public static Command Accept() =>
        Decide(new("accept", AcceptHelp) { s_id, s_data, s_json }, "Accepted");

    public static Command Reject() =>
        Decide(new("reject", RejectHelp) { s_id, s_data, s_reason, s_json }, "Rejected");

    private static Command Decide(Command command, string done)
    {
        command.SetAction(async (parsed, stop) =>
        {
            using ControlClient control = parsed.OpenControl(s_data);
            string id = parsed.GetRequiredValue(s_id);
            if (id.Length == 0 || !id.All(char.IsAsciiHexDigit))
            {
                throw UserException.Configuration(
                    $"'{id}' is not a request ID. Copy one from 'tomada session requests'.");
            }

            SessionRequestAnswer request = await control.DecideSessionRequestAsync(
                id.ToLowerInvariant(), command.Name, new(parsed.GetValue(s_reason)), stop);
            Console.Write(parsed.GetValue(s_json)
                ? SessionText.Json(request, ControlJson.Default.SessionRequestAnswer)
                : $"{done} {request.Amount} for the session at {request.Evse}.\n");
            return ExitCodes.Passed;
        });
        return command;
    }
}
