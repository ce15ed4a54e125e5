using System.ComponentModel;
using System.Diagnostics;
using System.Globalization;
using System.Text.Json;
using System.Text.RegularExpressions;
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
internal sealed partial record RoadImport(string Extract, string Country)
{
    /// <summary>The memory that a graph and its indexes need for each byte of its file.</summary>
    private const int MemoryPerGraphByte = 32;

    /// <summary>The runtime needs this much to start.</summary>
    private const long MemoryBytesMin = 32L << 20;

    /// <summary>Such an extract takes seconds, but minutes at a low priority on a busy machine.
    /// </summary>
    private const long QuickBytesMax = 4L << 20;

    /// <summary>The exit code after SIGKILL, which Linux sends when memory runs out.</summary>
    private const int Killed = 137;

    private const string ErrorPrefix = "tomada: ";

    /// <summary>The memory that the conversion, and then the new graph, may use.</summary>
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

        if (new FileInfo(Graph).Length * MemoryPerGraphByte > MemoryBytes)
        {
            return TooLarge();
        }

        // Reading takes seconds for a large graph, so it must not hold a thread of the pool.
        byte[] bytes = await File.ReadAllBytesAsync(Graph, stop);
        RoadGraph graph = await Task.Factory.StartNew(
            () => RoadGraphFile.TryRead(bytes, out RoadGraph? read, out string? why)
                ? read
                : throw new IOException($"The new graph is damaged: {why}"),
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

    [GeneratedRegex(@"roads kept \((\d{1,3})%\)$")]
    private static partial Regex ReadingLine();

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
                else if (line.EndsWith(OsmImport.Building, StringComparison.Ordinal))
                {
                    progress(new("BUILDING"));
                }
                else if (ReadingLine().Match(line) is { Success: true, Groups: [_, var percent] })
                {
                    progress(
                        new("READING", int.Parse(percent.Value, CultureInfo.InvariantCulture)));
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
            Killed => TooLarge(),
            _ when error == OsmImport.OutOfMemory => TooLarge(),
            var code => new("FAILED", Failure: error ?? $"The import exited with code {code}."),
        };
    }

    private Process Start()
    {
        ProcessStartInfo start = OwnProgram.Command(
            null, "import", "osm", Extract, "--country", Country, "--out", Graph, "--json", Report);
        start.RedirectStandardOutput = true;
        start.RedirectStandardError = true;
        start.Environment["DOTNET_GCHeapHardLimit"] = $"{MemoryBytes:x}";
        // The runtime's diagnostic pipes would stay in the temporary folder after a kill.
        start.Environment["DOTNET_EnableDiagnostics"] = "0";
        return Process.Start(start)!;
    }

    private MapUploadAnswer TooLarge() => new(
        "TOO_LARGE",
        Failure: $"The extract needs more than the {MemoryBytes >> 20} MiB of memory that this "
            + "node can spare. Upload a smaller region.");
}
