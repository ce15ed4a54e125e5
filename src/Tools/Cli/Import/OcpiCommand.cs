using System.CommandLine;
using Tomada.Common;
using Tomada.Demo.Cars;
using Tomada.Import;
using Tomada.Import.Ocpi;
using Tomada.Primitives;

namespace Tomada.Cli.Import;

/// <summary><c>tomada import ocpi</c> and <c>tomada import ocm</c>.</summary>
internal sealed class OcpiCommand
{
    private const string OcpiHelp =
        """
        Import locations and tariffs from OCPI feeds.

        Reads OCPI 2.1.1 to 2.3, corrects common mistakes, and writes a station folder in OCPI 2.2.1
        for 'tomada company publish' and 'tomada plan --stations'. Prints a report of everything
        that was corrected, skipped or rejected. If a feed fails, the folder is not changed.

        Examples:
          tomada import ocpi feed.json --out ocpi --party br-aaa
          tomada import ocpi https://cpo.example/ocpi/2.2.1/locations --token-file token --out ocpi
        """;

    private const string OcmHelp =
        """
        Import locations from OpenChargeMap.

        Reads API responses, full or compact, and exports. Writes a station folder in OCPI 2.2.1 and
        prints a report. OpenChargeMap has no structured prices, so pass --price when you use the
        folder with 'tomada plan' or 'tomada company publish'.

        Example: tomada import ocm poi.json --out stations --party br-aaa
        """;

    private readonly Argument<string[]> _sources = new("feed")
    {
        Description = "One or more JSON files or HTTP URLs. Files can be compressed with gzip.",
        Arity = ArgumentArity.OneOrMore,
    };

    private readonly Option<DirectoryInfo> _target = new("--out")
    {
        Description = "The folder for locations.json, tariffs.json and report.json.",
        Required = true,
    };

    private readonly Option<FileInfo?> _token = new("--token-file")
    {
        Description = "A file with the feed's credentials token, which is sent in Base64. To send "
            + "it unencoded, as OCPI 2.1.1 requires, write 'Token ' before it.",
    };

    private readonly Option<CompanyId?> _from = PartyOption(
        "--from-party", "Your own party ID, such as br-aaa, for a hub's OCPI-from headers.");

    private readonly Option<CompanyId?> _to = PartyOption(
        "--to-party", "The party ID of the hub or CPO, such as br-hub, for the OCPI-to headers.");

    private readonly Option<bool> _partial = new("--allow-partial")
    {
        Description = "Import a feed that sends fewer records than its X-Total-Count announces.",
    };

    private readonly Option<FileInfo?> _json = ReportOutput.JsonOption();
    private readonly Option<CompanyId?> _party;
    private readonly FeedFormat _format;

    private OcpiCommand(FeedFormat format, string partyHelp) =>
        (_format, _party) = (format, PartyOption("--party", partyHelp));

    public static Command Create() => new OcpiCommand(
        FeedFormat.Ocpi,
        "The company, such as br-aaa, for records without a valid country_code and party_id.")
        .Build("ocpi", OcpiHelp);

    public static Command CreateOcm() => new OcpiCommand(
        FeedFormat.OpenChargeMap,
        "The company, such as br-aaa, for all records. By default, each operator gets its own ID.")
        .Build("ocm", OcmHelp);

    private Command Build(string name, string help)
    {
        Command command = new(name, help) { _sources, _target, _party, _token, _json };
        if (_format == FeedFormat.Ocpi)
        {
            command.Add(_from);
            command.Add(_to);
        }

        command.Add(_partial);
        command.SetAction(RunAsync);
        return command;
    }

    private async Task<int> RunAsync(ParseResult parsed, CancellationToken stop)
    {
        StationImport import = new(_format, parsed.GetValue(_party), new OcpiClientOptions
        {
            Token = OcpiToken.Read(parsed.GetValue(_token)),
            From = parsed.GetValue(_from),
            To = parsed.GetValue(_to),
            AllowsPartial = parsed.GetValue(_partial),
            Progress = Console.Error.WriteLine,
        });
        DirectoryInfo folder = parsed.GetRequiredValue(_target);
        bool isWritten =
            await import.RunAsync(parsed.GetRequiredValue(_sources), folder.FullName, stop);
        ReportOutput.Write(import.Report, parsed.GetValue(_json));
        return isWritten
            ? ExitCodes.Passed
            : throw UserException.Failed(
                $"no location was imported, so {folder} is unchanged. See the report above.");
    }

    private static Option<CompanyId?> PartyOption(string name, string help) => new(name)
    {
        Description = help,
        CustomParser = result =>
            OptionValue.Parse<CompanyId?>(result, text => CompanyId.Parse(text)),
    };
}
