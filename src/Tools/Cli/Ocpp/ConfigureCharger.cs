using System.CommandLine;
using Tomada.Api.Control;
using Tomada.Common;

namespace Tomada.Cli.Ocpp;

/// <summary>Defines <c>tomada ocpp get-config</c> and <c>set-config</c>.</summary>
internal static class ConfigureCharger
{
    private const string GetHelp =
        """
        Read settings from a charging station.

        In OCPP 2.0.1, write a key as COMPONENT.VARIABLE, such as OCPPCommCtrlr.HeartbeatInterval.
        Its full form is COMPONENT[:INSTANCE][@EVSE[/CONNECTOR]].VARIABLE[:INSTANCE].

        Example: tomada ocpp get-config --data aratu ALP-0012 MeterValueSampleInterval
        """;

    private const string SetHelp =
        """
        Change a setting of a charging station.

        If the response is RebootRequired, run 'tomada ocpp reset'. The gateway no longer overwrites
        a setting that you have changed. To change the station's password, set AuthorizationKey, or
        SecurityCtrlr.BasicAuthPassword in OCPP 2.0.1.

        Example: tomada ocpp set-config --data aratu ALP-0012 MeterValueSampleInterval 30
        """;

    public static Command[] Create() => [Get(), Set()];

    private static Command Get()
    {
        Argument<string[]> keys = new("key")
        {
            Description = "The settings to read. Default: all.",
            Arity = ArgumentArity.ZeroOrMore,
        };
        Option<FileInfo?> json = ChargerCommand.Json();
        return ChargerCommand.Create("get-config", GetHelp, [keys, json], async call =>
        {
            ChargerConfigurationAnswer answer = await call.Control.ReadAsync(
                new(call.Charger, call.Parsed.GetValue(keys)), call.Stop);
            foreach (ChargerSettingAnswer each in answer.Settings)
            {
                Console.WriteLine(ChargerCommand.Printable(each.Error is { } error
                    ? $"{each.Key}: {error}"
                    : $"{each.Key} = {each.Value}{(each.ReadOnly == true ? " (read-only)" : "")}"));
            }

            await ChargerCommand.WriteJsonAsync(call.Parsed.GetValue(json), answer, call.Stop);
            return answer.Settings.Any(each => each.Error is not null)
                ? ExitCodes.Failed
                : ExitCodes.Passed;
        });
    }

    private static Command Set()
    {
        Argument<string> key = new("key")
        {
            Description = "The setting, as 'tomada ocpp get-config' prints it.",
        };
        Argument<string> value = new("value") { Description = "Its new value." };
        return ChargerCommand.Order("set-config", SetHelp, [key, value], call =>
            call.Control.ChangeAsync(
                new(call.Charger, call.Parsed.GetRequiredValue(key),
                    call.Parsed.GetRequiredValue(value)),
                call.Stop));
    }
}
