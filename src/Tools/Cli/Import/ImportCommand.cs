using System.CommandLine;
using Tomada.Common;
using Tomada.Import;
using Tomada.Import.Osm;
using Tomada.Routing;

namespace Tomada.Cli.Import;

/// <summary><c>tomada import</c> and <c>tomada import osm</c>.</summary>
internal static class ImportCommand
{
    private const string OsmHelp =
        """
        Build a road graph from an OpenStreetMap extract.

        Prints a report of everything that was corrected, skipped or rejected. Pass the graph to
        'tomada plan --roads', or copy it into a node's data directory and restart the node. The
        staff app imports an extract without a restart, under Settings > Map.

        Example: tomada import osm brazil-latest.osm.pbf --out roads.graph
        """;

    public static Command Create() =>
        new("import", "Import roads, stations and tariffs from public formats.")
        {
            CreateOsm(),
            OcpiCommand.Create(),
            OcpiCommand.CreateOcm(),
        };

    private static Command CreateOsm()
    {
        Argument<FileInfo> file =
            new("file") { Description = "The map, as a .osm.pbf, .osm.gz or .osm file." };
        Option<FileInfo> target = new("--out")
        {
            Description = "The road graph file to write.",
            DefaultValueFactory = _ => new FileInfo(RoadGraphFile.Name),
        };
        Option<string?> country = new("--country")
        {
            Description = "The speed limits for roads that have none: br (Brazil) or eu (Europe). "
                + "Default: br for a map of South America, and otherwise eu.",
        };
        country.AcceptOnlyFromAmong("br", "eu");
        Option<DirectoryInfo?> heights = new("--heights")
        {
            Description = "A directory of SRTM elevation tiles, such as N49E008.hgt. Without it, "
                + "only roads with an incline tag have a slope.",
        };
        Option<bool> seasonal = new("--keep-seasonal")
        {
            Description = "Keep the roads that close for months, such as mountain passes. Plans "
                + "then use them all year.",
        };
        Option<FileInfo?> json = ReportOutput.JsonOption();
        Command command = new("osm", OsmHelp) { file, target, country, heights, seasonal, json };
        command.SetAction(parsed =>
        {
            ImportReport report = OsmImport.Run(
                parsed.GetRequiredValue(file),
                parsed.GetRequiredValue(target),
                isBrazil: parsed.GetValue(country) is { } chosen ? chosen == "br" : null,
                parsed.GetValue(heights),
                Console.Error.WriteLine,
                parsed.GetValue(seasonal));
            ReportOutput.Write(report, parsed.GetValue(json));
            return ExitCodes.Passed;
        });
        return command;
    }
}
