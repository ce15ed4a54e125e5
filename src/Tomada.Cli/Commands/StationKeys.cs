using System.CommandLine;
using Tomada.Common;
using Tomada.Devices;

namespace Tomada.Cli.Commands;

/// <summary><c>tomada station key</c>: what the ledger must know of a station.</summary>
internal static class StationKeys
{
    public static Command Create()
    {
        Option<FileInfo> config = new("--config")
        {
            Description = "The file that 'tomada station' runs.",
            Required = true,
        };
        Argument<string?> station = new("station")
        {
            Description = "Shows the key of this one alone; default: all, each after its name.",
            Arity = ArgumentArity.ZeroOrOne,
        };
        Command command = new("key", """
            Shows the public keys of stations: 'stationKey' of their EVSEs. A station that has none
            yet gets one.
            Example: tomada station key --config stations.json posto-1
            """)
        {
            config, station,
        };
        command.SetAction(parsed =>
        {
            string file = parsed.GetRequiredValue(config).FullName;
            FleetConfig fleet = Texts.Read(file, FleetConfig.Codec);
            if (parsed.GetValue(station) is not { } named)
            {
                foreach (StationConfig each in fleet.Stations)
                {
                    Console.WriteLine($"{each.Id} {KeyOf(each)}");
                }

                return ExitCodes.Passed;
            }

            Console.WriteLine(KeyOf(fleet.Stations.FirstOrDefault(each => each.Id == named)
                ?? throw new UserException(
                    ExitCodes.Usage,
                    $"station: '{named}' is not in {file}; there are "
                    + string.Join(", ", fleet.Stations.Select(each => each.Id)))));
            return ExitCodes.Passed;
        });
        return command;
    }

    private static string KeyOf(StationConfig station)
    {
        using StationKey key = StationKey.LoadOrCreate(station.Folder);
        return key.Public.ToString();
    }
}
