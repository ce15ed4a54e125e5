using System.Diagnostics;
using System.Globalization;
using System.Runtime.CompilerServices;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Tomada.Common;
using Tomada.Import.Ocpi;

namespace Tomada.Lab.Bench;

/// <summary>
/// The import of stations: a feed ten times as large may take ten times as long and as much memory,
/// and little more.
/// </summary>
internal static class StationsBench
{
    private const int EvsesPerSite = 4;

    /// <summary>How much more an EVSE of the large feed may cost than one of the small.</summary>
    private const double GrowthMax = 1.5;

    /// <param name="evses">EVSEs of the large feed; the small one has a tenth.</param>
    /// <param name="runs">Measured turns; the fastest counts.</param>
    /// <param name="json">Where the results are also written, or null.</param>
    public static int Run(int evses, int runs, FileInfo? json)
    {
        (double smallMs, long smallBytes) = Measure(evses / 10, runs + 1);
        (double largeMs, long largeBytes) = Measure(evses, runs);
        double time = largeMs / smallMs / 10;
        double memory = (double)largeBytes / smallBytes / 10;
        bool passed = time <= GrowthMax && memory <= GrowthMax;
        Console.WriteLine(string.Create(
            CultureInfo.InvariantCulture,
            $"{evses / 10} EVSEs: {smallMs:F0} ms, {smallBytes >> 20} MiB; {evses} EVSEs: "
            + $"{largeMs:F0} ms, {largeBytes >> 20} MiB"));
        Console.WriteLine(string.Create(
            CultureInfo.InvariantCulture,
            $"Per EVSE, the large feed takes {time:F2} times the time and {memory:F2} times the "
            + $"memory (limit {GrowthMax}): {(passed ? "ok" : "MISSED")}"));
        if (json is not null)
        {
            using FileStream stream = json.Create();
            using Utf8JsonWriter writer = new(stream, new JsonWriterOptions { Indented = true });
            writer.WriteStartObject();
            writer.WriteString("command", "bench stations");
            writer.WriteNumber("evses", evses);
            writer.WriteNumber("smallMs", smallMs);
            writer.WriteNumber("largeMs", largeMs);
            writer.WriteNumber("smallBytes", smallBytes);
            writer.WriteNumber("largeBytes", largeBytes);
            writer.WriteBoolean("passed", passed);
            writer.WriteEndObject();
        }

        return passed ? ExitCodes.Passed : ExitCodes.Failed;
    }

    /// <summary>The fastest turn, and what is held in memory when everything is read.</summary>
    private static (double Ms, long Bytes) Measure(int evses, int runs)
    {
        byte[] feed = Feed(evses / EvsesPerSite);
        (double ms, long bytes) = (double.MaxValue, 0);
        for (int run = 0; run < runs; run++)
        {
            (double thisMs, bytes) = Read(feed);
            ms = Math.Min(ms, thisMs);
        }

        return (ms, bytes);
    }

    /// <summary>A turn of its own, so that nothing of the last one is still held.</summary>
    [MethodImpl(MethodImplOptions.NoInlining)]
    private static (double Ms, long Bytes) Read(byte[] feed)
    {
        long before = GC.GetTotalMemory(forceFullCollection: true);
        long started = Stopwatch.GetTimestamp();
        OcpiImport import = new(party: null);
        import.Add(OcpiFeed.Parse(feed, "feed"));
        (JsonArray locations, _) = import.Finish();
        double ms = Stopwatch.GetElapsedTime(started).TotalMilliseconds;
        long bytes = GC.GetTotalMemory(forceFullCollection: true) - before;
        GC.KeepAlive(locations);
        return (ms, bytes);
    }

    private static byte[] Feed(int sites)
    {
        StringBuilder text = new("[");
        for (int site = 0; site < sites; site++)
        {
            string evses = string.Join(',', Enumerable.Range(1, EvsesPerSite).Select(Evse));
            text.Append(site == 0 ? "" : ",").Append(
                CultureInfo.InvariantCulture,
                $$"""
                {"country_code":"BR","party_id":"AAA","id":"site-{{site}}","publish":true,
                 "name":"Posto {{site}}","address":"BR-101","city":"Salvador","country":"BRA",
                 "time_zone":"America/Bahia","operator":{"name":"Aratu"},"coordinates":
                 {"latitude":"-12.{{site % 1_000_000:D6}}","longitude":"-38.500000"},
                 "last_updated":"2026-11-23T12:00:00Z","evses":[{{evses}}]}
                """);
        }

        return Encoding.UTF8.GetBytes(text.Append(']').ToString());
    }

    private static string Evse(int number) =>
        $$"""
        {"uid":"{{number}}","status":"AVAILABLE","last_updated":"2026-11-23T12:00:00Z",
         "capabilities":["RFID_READER"],"connectors":[{"id":"1","standard":"IEC_62196_T2_COMBO",
         "format":"CABLE","power_type":"DC","max_voltage":500,"max_amperage":120,
         "max_electric_power":60000,"tariff_ids":["day"],"last_updated":"2026-11-23T12:00:00Z"}]}
        """;
}
