using System.ComponentModel;
using System.Diagnostics;
using System.Text.Json;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Import.Osm;
using Tomada.Node.Handlers.Plans;
using Tomada.Routing;

namespace Tomada.Node.Control.Maps;

/// <summary>
/// Converts an uploaded extract with <c>tomada import osm</c>, and switches to the new roads. The
/// conversion is a separate process with a memory limit and a low priority, so that an extract of
/// any size can neither stop nor starve the node.
/// </summary>
/// <param name="Extract">The uploaded file, in a folder of its own.</param>
/// <param name="Country">The value of <c>--country</c>.</param>
internal sealed record RoadImport(string Extract, string? Country)
{
    /// <summary>The runtime needs this much to start.</summary>
    private const long MemoryBytesMin = 32L << 20;

    /// <summary>Such an extract takes seconds, but minutes at a low priority on a busy machine.
    /// </summary>
    private const long QuickBytesMax = 4L << 20;

    /// <summary>The exit code after SIGKILL, which Linux sends when memory runs out.</summary>
    private const int Killed = 137;

    private const string ErrorPrefix = "tomada: ";

    /// <summary>The memory that the conversion may use.</summary>
    public long MemoryBytes { get; init; } = AllowedMemoryBytes();

    private string Graph => Path.Combine(Path.GetDirectoryName(Extract)!, RoadGraphFile.Name);

    private string Report => Path.Combine(Path.GetDirectoryName(Extract)!, "report.json");

    /// <summary>Returns the file name for an extract's first bytes, or null if it is none.
    /// </summary>
    public static string? NameOf(ReadOnlySpan<byte> start) => start switch
    {
        [0x1f, 0x8b, ..] => "extract.osm.gz",
        _ when start.IndexOf("OSMHeader"u8) >= 0 => "extract.osm.pbf",
        _ when start.IndexOf("<osm"u8) >= 0 || start.IndexOf("<?xml"u8) >= 0 => "extract.osm",
        _ => null,
    };

    /// <summary>Returns the result. The roads change only if it is DONE.</summary>
    public async Task<MapUploadAnswer> RunAsync(
        string dataDirectory, CurrentRoads roads, Action<MapUploadAnswer> progress,
        CancellationToken stop)
    {
        if (await ConvertAsync(progress, stop) is { } failed)
        {
            return failed;
        }

        // This takes seconds for a large graph, so it must not hold a thread of the pool.
        RoadGraph graph = await Task.Factory.StartNew(
            () =>
            {
                // The graph's copy can use the extract's space.
                File.Delete(Extract);
                return MappedRoads.Open(Graph, dataDirectory);
            },
            stop, TaskCreationOptions.LongRunning, TaskScheduler.Default);
        long roadKm = JsonElement.Parse(await File.ReadAllBytesAsync(Report, stop))
            .GetProperty("results").GetProperty("km of roads").GetInt64();
        AtomicFile.MoveOver(Graph, Path.Combine(dataDirectory, RoadGraphFile.Name));
        roads.Replace(graph);
        return new("DONE", RoadKm: roadKm);
    }

    /// <summary>In a container, these figures are the container's.</summary>
    private static long AllowedMemoryBytes()
    {
        GCMemoryInfo memory = GC.GetGCMemoryInfo();
        long free = memory.TotalAvailableMemoryBytes - memory.MemoryLoadBytes;
        return Math.Max(MemoryBytesMin, free / 100 * MapUploadLimits.MemoryPercentMax);
    }

    /// <summary>Lets the node run before the process, and Linux kill the process first.
    /// </summary>
    private void Demote(Process process)
    {
        try
        {
            if (new FileInfo(Extract).Length > QuickBytesMax)
            {
                process.PriorityClass = ProcessPriorityClass.BelowNormal;
            }

            if (OperatingSystem.IsLinux())
            {
                File.WriteAllText($"/proc/{process.Id}/oom_score_adj", "1000");
            }
        }
        catch (Exception failure) when (
            failure is Win32Exception or InvalidOperationException || Files.IsFailure(failure))
        {
            // It has exited already, or the system forbids it. The memory limit still applies.
        }
    }

    /// <summary>Gives each step about its share of the time.</summary>
    private static MapUploadAnswer ProgressOf(OsmStep step, int percent) => step switch
    {
        OsmStep.Ways => new("READING", percent * 70 / 100),
        OsmStep.Nodes => new("READING", 70 + (percent * 30 / 100)),
        OsmStep.Junctions => new("BUILDING", percent * 15 / 100),
        OsmStep.Routes => new("BUILDING", 15 + (percent * 80 / 100)),
        _ => new("BUILDING", 95),
    };

    /// <summary>Returns the failure, or null if the graph was written.</summary>
    private async Task<MapUploadAnswer?> ConvertAsync(
        Action<MapUploadAnswer> progress, CancellationToken stop)
    {
        using Process process = Start();
        string? error = null;
        try
        {
            Demote(process);
            Task output = process.StandardOutput.BaseStream.CopyToAsync(Stream.Null, stop);
            while (await process.StandardError.ReadLineAsync(stop) is { } line)
            {
                if (line.StartsWith(ErrorPrefix, StringComparison.Ordinal))
                {
                    error = line[ErrorPrefix.Length..];
                }
                else if (OsmProgress.Parse(line) is var (step, percent))
                {
                    progress(ProgressOf(step, percent));
                }
            }

            await output;
            await process.WaitForExitAsync(stop);
        }
        finally
        {
            process.Kill();
            await process.WaitForExitAsync(CancellationToken.None);
        }

        return process.ExitCode switch
        {
            ExitCodes.Passed => null,
            Killed => TooLarge("The system stopped the import, because it ran out of memory."),
            _ when error?.StartsWith(OsmImport.OutOfMemory, StringComparison.Ordinal) == true =>
                TooLarge(error[OsmImport.OutOfMemory.Length..].TrimStart()),
            var code => new("FAILED", Failure: error ?? $"The import exited with code {code}."),
        };
    }

    private Process Start()
    {
        string[] country = Country is null ? [] : ["--country", Country];
        ProcessStartInfo start = OwnProgram.Command(
            null, ["import", "osm", Extract, .. country, "--out", Graph, "--json", Report]);
        start.RedirectStandardOutput = true;
        start.RedirectStandardError = true;
        start.Environment["DOTNET_GCHeapHardLimit"] = $"{MemoryBytes:x}";
        // The runtime's diagnostic pipes would stay in the temporary folder after a kill.
        start.Environment["DOTNET_EnableDiagnostics"] = "0";
        return Process.Start(start)!;
    }

    private static MapUploadAnswer TooLarge(string why) => new(
        "TOO_LARGE",
        Failure: $"{why} An import in the staff app may use {MapUploadLimits.MemoryPercentMax}% "
            + "of the node's free memory.");
}
