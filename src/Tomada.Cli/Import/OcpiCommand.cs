using System.CommandLine;
using System.Net.Http.Headers;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using Tomada.Common;
using Tomada.Demo.Cars;
using Tomada.Import.Ocm;
using Tomada.Import.Ocpi;
using Tomada.Primitives;

namespace Tomada.Cli.Import;

/// <summary><c>tomada import ocpi</c> and <c>ocm</c>: station feeds as clean OCPI.</summary>
internal static class OcpiCommand
{
    private const string LocationsFile = "locations.json";

    private static readonly JsonSerializerOptions s_readable = new()
    {
        WriteIndented = true,
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    public static Command Create() => Create(
        "ocpi",
        "Makes clean OCPI 2.2.1 of station feeds as they are; says what was corrected or refused, "
            + "and why. 'tomada plan --stations' reads the folder.",
        "Files or http(s) addresses of locations and tariffs, OCPI 2.1.1 to 2.3.",
        party => new OcpiImport(party));

    public static Command CreateOcm() => Create(
        "ocm",
        "Makes clean OCPI 2.2.1 of stations of OpenChargeMap; says what was corrected or refused, "
            + "and why. 'tomada plan --stations --price' reads the folder.",
        "Files or http(s) addresses of its points of interest: a list, or one a line; also .gz.",
        party => new OcpiImport(party, new OcmTranslation(party).Translate));

    private static Command Create(
        string name, string what, string feeds, Func<CompanyId?, OcpiImport> create)
    {
        Argument<string[]> sources = new("feed")
        {
            Description = feeds,
            Arity = ArgumentArity.OneOrMore,
        };
        Option<DirectoryInfo> target = new("--out")
        {
            Description = "The folder for locations.json, tariffs.json and report.json.",
            Required = true,
        };
        Option<CompanyId?> party = new("--party")
        {
            Description = $"Whose records these are when they do not say it: {CompanyId.Allowed}.",
            CustomParser = result => OptionValue.Parse<CompanyId?>(
                result, text => CompanyId.Parse(text)),
        };
        Option<FileInfo?> token = new("--token-file")
        {
            Description = "A file with the credentials token that the server of a feed gave you. A "
                + "server of OCPI 2.1.1 wants it plain: write 'Token ' before it.",
        };
        Option<FileInfo?> json = ImportCommand.Json();
        Command command = new(name, what) { sources, target, party, token, json };
        command.SetAction(async (parsed, stop) =>
        {
            OcpiImport import = create(parsed.GetValue(party));
            AuthenticationHeaderValue? header = OcpiToken.Read(parsed.GetValue(token));
            foreach (string source in parsed.GetRequiredValue(sources))
            {
                OcpiFeed feed = await OcpiFeed.ReadAsync(source, stop, header);
                await Console.Error.WriteLineAsync($"{source}: {feed.Records.Count} records");
                import.Add(feed);
            }

            (JsonArray locations, JsonArray tariffs) = import.Finish();
            string folder = parsed.GetRequiredValue(target).FullName;
            bool isEmpty = import.Report.Written == 0
                || (locations.Count == 0 && HasLocations(folder));
            if (!isEmpty)
            {
                Write(folder, LocationsFile, locations);
                Write(folder, "tariffs.json", tariffs);
                import.Report.Write(new FileInfo(Path.Combine(folder, "report.json")));
            }

            ImportCommand.Finish(import.Report, parsed.GetValue(json));
            return isEmpty
                ? throw UserException.Failed(
                    $"no location could be taken; {folder} is left as it was")
                : ExitCodes.Passed;
        });
        return command;
    }

    /// <summary>Tariffs may be imported alone, but not in place of locations.</summary>
    private static bool HasLocations(string folder)
    {
        string file = Path.Combine(folder, LocationsFile);
        return File.Exists(file) && File.ReadAllText(file).Trim() != "[]";
    }

    private static void Write(string folder, string name, JsonArray records)
    {
        try
        {
            Directory.CreateDirectory(folder);
        }
        catch (Exception unwritable) when (unwritable is IOException or UnauthorizedAccessException)
        {
            throw new UserException(ExitCodes.Disk, unwritable.Message);
        }

        ImportCommand.Write(
            new FileInfo(Path.Combine(folder, name)),
            JsonSerializer.SerializeToUtf8Bytes<JsonNode>(records, s_readable));
    }
}
