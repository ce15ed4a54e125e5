using Spectre.Console;
using Tomada.Demo.Scenario;

namespace Tomada.Lab.Bench.Operations;

/// <summary>Prints the slowest calls, those that grow fastest, and the files.</summary>
/// <param name="size">The large size.</param>
/// <param name="small">The timings with a tenth of it.</param>
/// <param name="large">The timings with all of it.</param>
/// <param name="baseline">Those of another program with all of it, or null.</param>
internal sealed class OperationsReport(
    MonthSize size, Dictionary<Call, Timing> small, Dictionary<Call, Timing> large,
    Dictionary<Call, Timing>? baseline)
{
    private const int Shown = 20;
    private const int RequestMsMax = 100;
    private const int CommandMsMax = 150;

    /// <summary>The growth of a quicker call is mostly noise.</summary>
    private const int GrowingMsMin = 20;

    /// <summary>The file that the others are compared with.</summary>
    private const string Statement = "GET statements/{period}/file";

    private IEnumerable<Call> Timed => large.Keys.Where(each => large[each].Failure is null);

    private IEnumerable<Call> Failures => small.Concat(large)
        .Where(each => each.Value.Failure is not null).Select(each => each.Key).Distinct();

    public void Print(CallPlan plan)
    {
        foreach (IGrouping<Interface, Call> calls in Timed.Where(each => !large[each].IsFile)
            .GroupBy(each => each.Operation.Interface).OrderBy(each => each.Key))
        {
            PrintTimes($"Slowest: {calls.Key}", calls.OrderByDescending(each => large[each].Ms));
        }

        PrintTimes(
            "Fastest growth",
            Timed.Where(x => large[x] is { Ms: >= GrowingMsMin, IsOverLimit: false })
                .OrderByDescending(GrowthOf));
        PrintFiles();
        foreach (IGrouping<string, string> same in plan.Untimed.GroupBy(
            each => each.Reason, each => each.Operation))
        {
            BenchRun.Say($"Not timed ({same.Count()}): {same.Key}");
        }

        Failures.ToList().ForEach(each => BenchRun.Say($"Failed in every round: {each.Label}"));
        BenchRun.Say(
            $"Timed {Timed.Count()} calls of {Timed.DistinctBy(each => each.Operation).Count()} "
            + $"operations, with {size.Sessions} sessions, {size.Evses} EVSEs and {size.Drivers} "
            + "drivers.");
    }

    /// <summary>Returns every call's time. Only a failed call fails the run.</summary>
    public List<Criterion> ListCriteria() =>
    [
        Criterion.Exactly("failed-calls", Failures.Count(), 0, "calls", ""),
        .. from call in Timed
           let timing = large[call]
           let limit = timing.IsFile ? (int?)null
               : call.Operation.Interface == Interface.Command ? CommandMsMax : RequestMsMax
           select new Criterion(
               call.Label, Math.Round(timing.Ms, 1), limit, "ms",
               !(timing.IsOverLimit || timing.Ms > limit), "",
               $"{Format(small.GetValueOrDefault(call))} ms with a tenth of the data",
               GrowthOf(call))
           {
               IsAdvisory = true,
           },
    ];

    private static string Format(Timing? timing) => timing is { Failure: null }
        ? (timing.IsOverLimit ? "over " : "") + BenchReport.Number(timing.Ms)
        : "";

    private static void Write(string title, string[] columns, IEnumerable<string[]> rows)
    {
        BenchRun.Say(title);
        Table table = new Table().AddColumn("call");
        Array.ForEach(columns, each => table.AddColumn(each, column => column.RightAligned()));
        rows.ToList().ForEach(row => table.AddRow([.. row.Select(Markup.Escape)]));
        AnsiConsole.Console.Write(table);
    }

    private double? GrowthOf(Call call) =>
        small.GetValueOrDefault(call) is { Failure: null, IsOverLimit: false } tenth
            ? Math.Round(large[call].Ms / tenth.Ms, 1)
            : null;

    /// <summary>Prints the first call of each operation.</summary>
    private void PrintTimes(string title, IEnumerable<Call> calls) => Write(
        title,
        [
            "ms", "node CPU ms", "kB", "ms with a tenth", "growth",
            .. baseline is null ? [] : (string[])["baseline ms"],
        ],
        calls.DistinctBy(each => each.Operation).Take(Shown).Select(call => (string[])
        [
            call.Label, Format(large[call]), BenchReport.Number(large[call].CpuMs),
            BenchReport.Number(large[call].Bytes / 1e3), Format(small.GetValueOrDefault(call)),
            BenchReport.Number(GrowthOf(call)),
            .. baseline is null ? [] : (string[])[Format(baseline.GetValueOrDefault(call))],
        ]));

    /// <summary>Prints each file without a filter, and with its slowest one.</summary>
    private void PrintFiles()
    {
        double? statement = Timed.Where(each => each.Operation.Name == Statement)
            .Select(MicrosecondsPerRow).FirstOrDefault();
        Write(
            "Files",
            [
                "ms", "growth", "rows", "µs a row", "× statement", "node MB", "added MB",
                "added with a tenth", .. baseline is null ? [] : (string[])["baseline ms"],
            ],
            from call in Timed
            where large[call].IsFile
            group call by (call.Operation, call.IsFiltered) into same
            let call = same.MaxBy(each => large[each].Ms)!
            select (string[])
            [
                call.Label, Format(large[call]),
                .. ((double?[])
                [
                    GrowthOf(call), large[call].Rows > 0 ? large[call].Rows : null,
                    MicrosecondsPerRow(call), MicrosecondsPerRow(call) / statement,
                    large[call].PeakMb, large[call].RiseMb, small.GetValueOrDefault(call)?.RiseMb,
                ]).Select(BenchReport.Number),
                .. baseline is null ? [] : (string[])[Format(baseline.GetValueOrDefault(call))],
            ]);

        double? MicrosecondsPerRow(Call call) =>
            large[call] is { Rows: > 1 } file ? 1_000 * file.Ms / file.Rows : null;
    }
}
