using System.CommandLine;
using Tomada.Common;
using Tomada.Devices;

namespace Tomada.Cli.Commands;

/// <summary><c>tomada station key</c>: prints the public keys of stations.</summary>
internal static class StationKeys
{
    public static Command Create()
    {
        Option<FileInfo> config = new("--config")
        {
            Description = "The stations' JSON file, as for 'tomada station'.",
            Required = true,
        };
        Argument<string?> station = new("station")
        {
            Description = "Print only this station's key. Default: every station's id and key.",
            Arity = ArgumentArity.ZeroOrOne,
        };
        Command command = new("key", """
            Print the public keys of simulated charging stations.

            Publish a station's key as 'stationKey' of its EVSEs. If a station has no key yet, this
            command creates one.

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
                ?? throw UserException.Usage(
                    $"There is no station '{named}' in {file}. Use one of: "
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
