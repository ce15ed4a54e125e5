using System.Globalization;

namespace Tomada.Lab.Bench;

/// <summary>What a process has used, as the kernel counts it (proc(5)).</summary>
internal static class ProcessUse
{
    private const double TicksPerSecond = 100;
    private const string CompilerName = "(.NET Tiered Com)";

    /// <summary>User and system time since its start, in seconds; 0 when it is gone.</summary>
    public static double CpuSeconds(int processId) => SecondsIn(Read($"/proc/{processId}/stat"));

    /// <summary>
    /// The same of the thread in which .NET compiles often used methods again, for speed. It ends
    /// when it has had nothing to do for seconds, and the next one counts from 0.
    /// </summary>
    public static double CompilerSeconds(int processId) => Threads(processId)
        .Select(thread => Read(Path.Combine(thread, "stat")))
        .Where(stat => stat?.Contains(CompilerName, StringComparison.Ordinal) == true)
        .Sum(SecondsIn);

    /// <summary>Returns the context switches of each living thread, by its folder.</summary>
    public static Dictionary<string, double> Switches(IEnumerable<int> processIds) => processIds
        .SelectMany(Threads)
        .ToDictionary(thread => thread, thread => (Read(Path.Combine(thread, "status")) ?? "")
            .Split('\n')
            .Where(line => line.Contains("voluntary_ctxt_switches:", StringComparison.Ordinal))
            .Sum(line => Number(line.Split(':')[1])));

    /// <summary>Resident memory in MB (10^6 bytes); 0 when it is gone.</summary>
    public static double ResidentMb(int processId) => StatusMb(processId, "VmRSS:");

    /// <summary>The most that it ever had resident, in MB; 0 when it is gone.</summary>
    public static double PeakMb(int processId) => StatusMb(processId, "VmHWM:");

    /// <summary>Of it, what belongs to no file: heaps, stacks and compiled code.</summary>
    public static double OwnMb(int processId) => StatusMb(processId, "RssAnon:");

    /// <summary>What it has passed to write calls, in MB. Sockets use other calls.</summary>
    public static double WrittenMb(int processId) => (Read($"/proc/{processId}/io") ?? "")
        .Split('\n')
        .Where(line => line.StartsWith("wchar:", StringComparison.Ordinal))
        .Sum(line => Number(line.Split(':')[1])) / 1e6;

    private static string[] Threads(int processId)
    {
        try
        {
            return Directory.GetDirectories($"/proc/{processId}/task");
        }
        catch (IOException)
        {
            return [];
        }
    }

    private static double SecondsIn(string? stat)
    {
        if (stat is null)
        {
            return 0;
        }

        // The name in parentheses may hold spaces; fields are counted from behind it.
        string[] fields = stat[(stat.LastIndexOf(')') + 2)..].Split(' ');
        return (Number(fields[11]) + Number(fields[12])) / TicksPerSecond;
    }

    private static double StatusMb(int processId, string name)
    {
        string? line = Read($"/proc/{processId}/status")?.Split('\n')
            .FirstOrDefault(each => each.StartsWith(name, StringComparison.Ordinal));
        return line is null
            ? 0
            : Number(line[name.Length..^" kB".Length].Trim()) * 1_024 / 1e6;
    }

    private static double Number(string text) => double.Parse(text, CultureInfo.InvariantCulture);

    private static string? Read(string file)
    {
        try
        {
            return File.ReadAllText(file);
        }
        catch (IOException)
        {
            return null;
        }
    }
}
