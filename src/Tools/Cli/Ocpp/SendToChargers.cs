using System.CommandLine;
using System.Text.Json;
using Tomada.Api.Control;
using Tomada.Common;

namespace Tomada.Cli.Ocpp;

/// <summary>Defines <c>tomada ocpp send</c>.</summary>
internal static class SendToChargers
{
    private const string Help =
        """
        Send any OCPP request to one charging station or to many.

        The request is sent as you wrote it, even if a car is charging. The command prints each
        response, and exits with code 1 unless every station accepts. The node must be running. Its
        audit log records the action and the stations, but not the payload.

        Example: tomada ocpp send --data aratu ClearCache --location br-aaa/posto-1
        """;

    public static Command Create()
    {
        Option<DirectoryInfo> data = Options.Data();
        Argument<string> action = new("action") { Description = "The name of the OCPP request." };
        Option<string?> payload = new("--payload")
        {
            HelpName = "json",
            Description = "A JSON object, or - to read it from standard input. Default: {}.",
        };
        Option<string[]> stations = new("--station")
        {
            HelpName = "ID",
            Description = "The identity of a station. Repeat it for several.",
        };
        Option<string?> location = new("--location")
        {
            HelpName = "ID",
            Description = "Send it to the stations of this location, as COMPANY/LOCATION.",
        };
        Option<bool> all = new("--all") { Description = "Send it to every station." };
        Command command = new("send", Help) { data, action, payload, stations, location, all };
        command.SetAction(async (parsed, stop) =>
        {
            string json = parsed.GetValue(payload) ?? "{}";
            ChargerSendRequest request = new(
                parsed.GetRequiredValue(action),
                Parse(json == "-" ? await Console.In.ReadToEndAsync(stop) : json),
                parsed.GetValue(stations), parsed.GetValue(location), parsed.GetValue(all));
            using ControlClient control = parsed.OpenControl(data);
            ChargerResponseAnswer[] answers = await control.SendToChargersAsync(request, stop);
            foreach (ChargerResponseAnswer each in answers)
            {
                Console.WriteLine(ChargerCommand.Printable(
                    $"{each.Charger}: {each.Response?.GetRawText() ?? each.Result}"));
            }

            return answers.All(each => each.Accepted) ? ExitCodes.Passed : ExitCodes.Failed;
        });
        return command;
    }

    private static JsonElement Parse(string json)
    {
        try
        {
            return JsonElement.Parse(json);
        }
        catch (JsonException invalid)
        {
            throw UserException.Usage(
                $"--payload is not valid JSON at line {invalid.LineNumber + 1}, byte "
                + $"{invalid.BytePositionInLine + 1}. Put it in single quotes in a shell.");
        }
    }
}
