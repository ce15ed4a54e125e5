using System.CommandLine;
using System.Globalization;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Node.Chargers;
using Tomada.Ocpp;

namespace Tomada.Cli.Ocpp;

/// <summary>Defines the <c>tomada ocpp</c> commands for the power limit of a location.</summary>
internal static class PowerLimitCommands
{
    private const decimal WattsPerKilowatt = 1_000;

    private const string SetHelp =
        """
        Limit the power that a location's stations draw together.

        The gateway shares the power among the cars that can use it, through OCPP charging
        profiles. A station counts from its first connection, at its full power until it accepts a
        profile. Give --kw, --amps or both. A limit keeps the values that you gave earlier, until
        you remove it. The node must be running.

        Example: tomada ocpp set-power-limit --data aratu br-aaa/posto-1 --amps 63
        """;

    private const string ListHelp =
        """
        List the power limits and each station's share.

        Example: tomada ocpp power-limits --data aratu
        """;

    private const string RemoveHelp =
        """
        Remove the power limit of a location.

        The gateway clears its charging profile in each station, as soon as that is connected. A
        station that had a maximum of its own gets it back.

        Example: tomada ocpp remove-power-limit --data aratu br-aaa/posto-1
        """;

    public static Command[] Create() => [Set(), List(), Remove()];

    private static Command Set()
    {
        Option<DirectoryInfo> data = Options.Data();
        Argument<string> location = Location();
        Option<string?> kilowatts = new("--kw")
        {
            HelpName = "n",
            Description = "The limit of all phases together, in kW.",
        };
        Option<int?> amperes = new("--amps")
        {
            HelpName = "n",
            Description = "The limit of each phase, in A. Default: unchanged, and a third of the "
                + "power at first.",
        };
        Option<int?> voltage = new("--voltage")
        {
            Description = "The grid voltage from phase to neutral, in V. It converts between "
                + "kW and A until a station reports its own. Default: unchanged, and "
                + $"{PowerLimitRequest.DefaultVoltageV} at first.",
        };
        Command command = new("set-power-limit", SetHelp)
        {
            data, location, kilowatts, amperes, voltage,
        };
        command.SetAction(async (parsed, stop) =>
        {
            string directory = parsed.GetRequiredValue(data).FullName;
            string id = parsed.GetRequiredValue(location);
            int? phaseA = parsed.GetValue(amperes);
            PowerLimit? known = Find(directory, id);
            int voltageV =
                parsed.GetValue(voltage) ?? known?.VoltageV ?? PowerLimitRequest.DefaultVoltageV;

            // A power that only followed from the current follows it again.
            bool keepsPower = phaseA is not null && known is not null
                && (known.PhaseA is null || known.LimitW != WattsOf(known.PhaseA, known.VoltageV));
            int limitW = parsed.GetValue(kilowatts) is { } kw ? WattsOf(kw)
                : keepsPower ? known!.LimitW
                : WattsOf(phaseA, voltageV);
            using ControlClient control = ControlClient.Open(directory);
            await control.SetPowerLimitAsync(new(id, limitW, voltageV, phaseA), stop);
            string phases = (phaseA ?? known?.PhaseA) is { } each ? $" and {each} A a phase" : "";
            Console.WriteLine($"Set the limit of {id} to {Kw(limitW)}{phases}. "
                + "'tomada ocpp power-limits' shows the shares.");
            return ExitCodes.Passed;
        });
        return command;
    }

    private static PowerLimit? Find(string directory, string location) =>
        GatewayFile.PathOf(directory) is var file && File.Exists(file)
            ? GatewayFile.Load(file).PowerLimits?.FirstOrDefault(x => $"{x.Location}" == location)
            : null;

    private static Command List()
    {
        Option<DirectoryInfo> data = Options.Data();
        Option<FileInfo?> json = ChargerCommand.Json();
        Command command = new("power-limits", ListHelp) { data, json };
        command.SetAction(async (parsed, stop) =>
        {
            PowerLimitAnswer[] limits = LocationPower.Read(parsed.GetRequiredValue(data).FullName);
            Array.ForEach(limits, Print);
            if (limits.Length == 0)
            {
                Console.WriteLine("No location has a power limit.");
            }

            await ChargerCommand.WriteJsonAsync(parsed.GetValue(json), limits, stop);
            return ExitCodes.Passed;
        });
        return command;
    }

    private static Command Remove()
    {
        Option<DirectoryInfo> data = Options.Data();
        Argument<string> location = Location();
        Command command = new("remove-power-limit", RemoveHelp) { data, location };
        command.SetAction(async (parsed, stop) =>
        {
            string id = parsed.GetRequiredValue(location);
            await LocationPower.RemoveAsync(parsed.GetRequiredValue(data).FullName, id, stop);
            Console.WriteLine($"Removed the power limit of {id}.");
            return ExitCodes.Passed;
        });
        return command;
    }

    private static void Print(PowerLimitAnswer limit)
    {
        Console.WriteLine(
            $"{limit.Location}: limit {Kw(limit.LimitW)}, allowed now {Kw(limit.AllowedW)}"
            + (limit.AllowedW > limit.LimitW ? " (ABOVE THE LIMIT)" : ""));
        string Amperes(long watts) =>
            string.Create(CultureInfo.InvariantCulture, $"{(decimal)watts / limit.VoltageV:0.#} A");
        Console.WriteLine(
            $"  each phase: limit {Amperes(limit.PhaseLimitW)}, allowed now up to "
            + Amperes(limit.PhaseAllowedW)
            + (limit.PhaseAllowedW > limit.PhaseLimitW ? " (ABOVE THE LIMIT)" : ""));
        int width = limit.Chargers.Select(each => each.Charger.Length).DefaultIfEmpty().Max();
        foreach (PowerShareAnswer each in limit.Chargers)
        {
            string?[] remarks =
            [
                each is { IsLimited: false, AllowedW: 0 } ? "not counted until it connects" : null,
                each is { IsLimited: false, AllowedW: > 0 } ? "counted at full power" : null,
                each.OwnMaxW is { } ownW ? $"own maximum {Kw(ownW)}" : null,
                each.IsWaiting == true ? "a car waits for power" : null,
                each.IsConnected ? null : "offline",
                each.MeasuredW is null ? null : "ignores its limit, counted as measured",
                each.Error is null ? null : $"did not accept its limit: {each.Error}",
            ];
            Console.WriteLine(($"  {each.Charger.PadRight(width)}  {Kw(each.AllowedW),10}  "
                + string.Join(", ", remarks.OfType<string>())).TrimEnd());
        }
    }

    /// <summary>Rejects a comma, which could mean either a fraction or thousands.</summary>
    private static int WattsOf(string text)
    {
        const decimal MaxKw = ManagementLimits.PowerLimitMaxW / WattsPerKilowatt;
        return decimal.TryParse(
            text, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out decimal kw)
            && kw <= MaxKw
                ? (int)(kw * WattsPerKilowatt)
                : throw UserException.Usage(
                    $"--kw: '{text}' is not a number from 0 to {MaxKw:0}. Write it like 43.5.");
    }

    /// <summary>Returns the power of three full phases. The node checks the values.</summary>
    private static int WattsOf(int? phaseA, int voltageV) => phaseA is { } amperes
        ? (int)Math.Clamp(
            (decimal)amperes * voltageV * PhaseLoad.Phases, 0, ManagementLimits.PowerLimitMaxW)
        : throw UserException.Usage("Give the limit with --kw, --amps or both.");

    private static string Kw(long watts) =>
        string.Create(CultureInfo.InvariantCulture, $"{watts / WattsPerKilowatt:0.###} kW");

    private static Argument<string> Location() =>
        new("location") { Description = "The location, as COMPANY/LOCATION." };
}
