using System.Globalization;
using Spectre.Console;
using Tomada.Demo.Scenario;

namespace Tomada.Lab.Bench;

/// <summary>What was measured, for people and for programs.</summary>
internal sealed class BenchReport(
    BenchOptions options, IReadOnlyList<Measured> rounds, Floor floor)
{
    public IReadOnlyList<Criterion> Criteria { get; } =
    [
        .. OfFloor(floor),
        .. Rounds.Medians(rounds).SelectMany(each => CriteriaOf(options.Nodes, each)),
        .. Comparison.Of(options, Rounds.Medians(rounds), floor),
        .. Rounds.CompareWithBaseline(options.Nodes, rounds),
    ];

    public bool Passed => Criteria.All(each => each.Passed);

    public void Print(IAnsiConsole console)
    {
        List<Measured> all = Rounds.Medians(rounds);
        PrintLoads(
            console,
            $"{options.Nodes} companies, PutLocation of {BenchBody.BodyBytes} bytes, "
            + $"{options.Window.TotalSeconds} s each",
            all);
        PrintCosts(console, all);
        console.WriteLine(
            $"Lower bound per block: {Number(floor.BlockMs(options.Nodes))} ms. One message: "
            + $"{Number(floor.OneWay)} ms, sync: {Number(floor.Sync)} ms, sign: "
            + $"{Number(floor.Sign)} ms, verify: {Number(floor.Verify)} ms.");
        PrintCriteria(console, Criteria);
        PrintFailures(console, all);
    }

    /// <summary>The machine, what was done on it, and a line for each load.</summary>
    public static void PrintLoads(
        IAnsiConsole console, string what, IReadOnlyList<Measured> all)
    {
        console.WriteLine();
        console.WriteLine(Machine());
        console.WriteLine(what);
        Table table = new Table().AddColumns(
            "system", "load", "/s", "p50 ms", "p95", "p99", "max", "blocks/s",
            "CPU ms", "a block", "client", "RSS MB", "failed", "gap ms");
        foreach (TableColumn column in table.Columns.Skip(2))
        {
            column.RightAligned().NoWrap();
        }

        foreach (Measured each in all)
        {
            table.AddRow(
                each.System, each.Load, Number(each.PerSecond), Number(each.P50), Number(each.P95),
                Number(each.P99), Number(each.Max), Number(each.BlocksPerSecond),
                Number(each.CpuPer1000), Number(each.CpuMsPerBlock),
                Number(each.ClientCpuPer1000), Number(each.ResidentMb),
                each.Failed.ToString(CultureInfo.InvariantCulture), Number(each.FailoverMs));
        }

        console.Write(table);
    }

    /// <summary>What the first submission of each load was told that failed.</summary>
    public static void PrintFailures(IAnsiConsole console, IReadOnlyList<Measured> all)
    {
        foreach (Measured each in all.Where(each => each.FirstFailure is not null))
        {
            console.WriteLine($"{each.System}, {each.Load}: {each.FirstFailure}");
        }
    }

    /// <summary>Prints the figures with a target or a comparison, or all of them.</summary>
    public static void PrintCriteria(
        IAnsiConsole console, IReadOnlyList<Criterion> criteria, bool showsAll = false,
        string subject = "Tomada")
    {
        Table table = new Table().AddColumns("", subject, "compared with", "ratio", "limit", "");
        foreach (Criterion each in criteria.Where(
            each => showsAll || each.Ratio is not null || each.Limit is not null))
        {
            table.AddRow(
                each.Id, $"{Number(each.Measured)} {each.Unit}", each.Peer ?? "",
                Number(each.Ratio), Number(each.Limit), each.Passed ? "" : "missed");
        }

        if (table.Rows.Count > 0)
        {
            console.Write(table);
        }
    }

    /// <summary>Three digits that count.</summary>
    public static string Number(double? value) => value switch
    {
        null => "",
        0 => "0",
        { } number => number.ToString(
            Math.Abs(number) switch { >= 100 => "F0", >= 10 => "F1", >= 1 => "F2", _ => "F3" },
            CultureInfo.InvariantCulture),
    };

    /// <summary>On what it was measured.</summary>
    public static string Machine()
    {
        string processor = File.ReadLines("/proc/cpuinfo")
            .FirstOrDefault(line => line.StartsWith("model name", StringComparison.Ordinal))?
            .Split(": ")[^1] ?? "unknown processor";
        double memoryGiB = GC.GetGCMemoryInfo().TotalAvailableMemoryBytes / Math.Pow(2, 30);
        return string.Create(
            CultureInfo.InvariantCulture,
            $"{processor}, {Environment.ProcessorCount} cores, {memoryGiB:F0} GiB, "
            + $"{System.Runtime.InteropServices.RuntimeInformation.OSDescription}, "
            + $".NET {Environment.Version}");
    }

    private static void PrintCosts(IAnsiConsole console, List<Measured> all)
    {
        console.WriteLine("Per transaction, over all nodes:");
        Table table = new Table().AddColumns(
            "system", "load", "CPU ms", "context switches", "syncs", "allocated kB");
        foreach (TableColumn column in table.Columns.Skip(2))
        {
            column.RightAligned();
        }

        foreach (Measured each in all)
        {
            table.AddRow(
                each.System, each.Load, Number(each.CpuPer1000), Number(each.Switches),
                Number(each.Syncs), Number(each.AllocatedKb));
        }

        console.Write(table);
        if (all.TrueForAll(each => each.Syncs is null))
        {
            console.WriteLine("To count syncs, install perf and run as root.");
        }
    }

    private static IEnumerable<Criterion> OfFloor(Floor floor)
    {
        Criterion Of(string id, double ms) =>
            new($"floor-{id}", Math.Round(ms, 4), null, "ms", true, "measured alone");
        yield return Of("message", floor.OneWay);
        yield return Of("sync", floor.Sync);
        yield return Of("sign", floor.Sign);
        yield return Of("verify", floor.Verify);
    }

    /// <summary>What a load measured, with nothing promised.</summary>
    public static IEnumerable<Criterion> CriteriaOf(int nodes, Measured each)
    {
        string id = $"{Measured.SlugOf(each.System)}-n{nodes}-{each.Slug}";
        Criterion Of(string what, double? value, string unit) => new(
            $"{id}-{what}", Math.Round(value ?? 0, 3), null, unit, true, each.Load);
        yield return Of("rate", each.PerSecond, "1/s");
        yield return Of("p50", each.P50, "ms");
        yield return Of("p95", each.P95, "ms");
        yield return Of("p99", each.P99, "ms");
        yield return Of("max", each.Max, "ms");
        yield return Of("cpu", each.CpuPer1000, "s/1000");
        yield return Of("memory", each.ResidentMb, "MB");
        (string What, double? Value, string Unit)[] optional =
        [
            ("blocks", each.BlocksPerSecond, "1/s"),
            ("switches", each.Switches, "per transaction"),
            ("syncs", each.Syncs, "per transaction"),
            ("allocated", each.AllocatedKb, "kB per transaction"),
            ("failover", each.FailoverMs, "ms"),
        ];
        foreach ((string what, double? value, string unit) in optional)
        {
            if (value is not null)
            {
                yield return Of(what, value, unit);
            }
        }
    }
}
