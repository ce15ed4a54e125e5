using System.Globalization;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Web;
using Tomada.Common;
using Tomada.Import.Ocm;
using Tomada.Import.Ocpi;
using Tomada.Primitives;

namespace Tomada.Import;

public enum FeedFormat
{
    Ocpi,
    OpenChargeMap,
}

/// <summary>Converts feeds to a station folder with locations, tariffs and a report.</summary>
/// <param name="format">The format of the feeds.</param>
/// <param name="party">The owner of records that name none.</param>
/// <param name="client">The options for feeds that are URLs.</param>
public sealed class StationImport(FeedFormat format, CompanyId? party, OcpiClientOptions client)
{
    private const string ReportFile = "report.json";

    /// <summary>How many points OpenChargeMap's API returns without a maxresults parameter.
    /// </summary>
    private const int OcmDefaultResults = 100;

    private static readonly JsonWriterOptions s_readable = new()
    {
        Indented = true,
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    private readonly OcpiImport _import = new(
        party, format == FeedFormat.OpenChargeMap ? new OcmTranslation(party).Translate : null);

    public ImportReport Report => _import.Report;

    /// <summary>Reads all sources and then writes the folder. Call it once.</summary>
    /// <returns>False if there was nothing to write, in which case the folder is unchanged.
    /// </returns>
    /// <exception cref="UserException">A source cannot be read, or a write failed.</exception>
    public async Task<bool> RunAsync(
        IEnumerable<string> sources, string folder, CancellationToken stop)
    {
        foreach (string source in sources)
        {
            OcpiFeed feed = await OcpiFeed.ReadAsync(source, stop, client);
            client.Progress?.Invoke($"{source}: {Display.Count(feed.Records.Count, "record")}");
            WarnIfTruncated(source, feed.Records.Count);
            _import.Add(feed);
        }

        (JsonArray locations, JsonArray tariffs) = _import.Finish();
        string locationsFile = Path.Combine(folder, StationList.LocationsFile);

        // A feed with only tariffs must not erase the locations of an earlier import.
        if (Report.Written == 0 || (locations.Count == 0 && HasRecords(locationsFile)))
        {
            return false;
        }

        Write(locationsFile, locations);
        Write(Path.Combine(folder, StationList.TariffsFile), tariffs);
        OutputFile.Write(Path.Combine(folder, ReportFile), Report.ToJson());
        return true;
    }

    /// <summary>OpenChargeMap's API stops at maxresults and sends no total.</summary>
    private void WarnIfTruncated(string source, int count)
    {
        if (format != FeedFormat.OpenChargeMap || OcpiFeed.AddressOf(source) is not { } address)
        {
            return;
        }

        string? asked = HttpUtility.ParseQueryString(address.Query)["maxresults"];
        int limit = int.TryParse(asked, CultureInfo.InvariantCulture, out int given)
            ? given
            : OcmDefaultResults;
        if (count == limit)
        {
            Report.Warn(new FeedWarning(
                "feed: probably truncated; raise maxresults in the URL",
                $"{address.Host}: exactly {count} records"));
        }
    }

    private static bool HasRecords(string file) =>
        File.Exists(file) && File.ReadAllText(file).Trim() != "[]";

    private static void Write(string path, JsonArray records) =>
        OutputFile.Write(path, JsonBytes.Of(json => records.WriteTo(json), s_readable));
}
