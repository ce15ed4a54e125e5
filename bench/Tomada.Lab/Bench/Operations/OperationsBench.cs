using Tomada.Common;
using Tomada.Demo.Scenario;

namespace Tomada.Lab.Bench.Operations;

/// <summary><c>tomada bench sessions --operations</c>: times every call on two sizes of data.
/// </summary>
/// <param name="month">The larger size, if the data is new.</param>
/// <param name="kept">The folder that keeps the data, or null.</param>
/// <param name="seed">The seed of new data.</param>
/// <param name="rules">Which calls are timed, and how.</param>
internal sealed class OperationsBench(MonthSize month, string? kept, int seed, TimingRules rules)
{
    public async Task<List<Criterion>> RunAsync(
        string folder, FileInfo? program, FileInfo? baseline, CancellationToken stop)
    {
        string data = kept ?? Path.Combine(folder, "data");
        (string small, string large) = (Path.Combine(data, "small"), Path.Combine(data, "large"));
        MonthSize size = MonthData.FindSize(large) ?? month;
        await RequireDataAsync(small, size.Tenth, baseline ?? program, stop);
        await RequireDataAsync(large, size, baseline ?? program, stop);
        if (rules.Rounds == 0)
        {
            return [];
        }

        CallPlan plan = CallPlan.Load(Operation.ListAll());
        plan.Gaps.ForEach(BenchRun.Say);
        List<Criterion> cards = [];
        OperationsReport report = new(
            size, await TimeAsync(small, program), await TimeAsync(large, program),
            baseline is null ? null : await TimeAsync(large, baseline));
        report.Print(plan);
        return [.. report.ListCriteria(), .. cards];

        async Task<Dictionary<Call, Timing>> TimeAsync(string source, FileInfo? timed)
        {
            // The calls change the data, and a newer program migrates it.
            string copy = Path.Combine(folder, $"run-{Directory.GetDirectories(folder).Length}");
            Copy(source, copy);
            MonthSize copied = MonthData.FindSize(copy)!;
            BenchRun.Say($"Timing {timed?.FullName ?? "this build"}, {copied.Sessions} sessions");
            await using MonthNetwork network = new(copy, copied, timed);
            await network.ResumeAsync(stop);
            if (source == large && timed == program && rules.Only?.IsMatch(BusyCards.Id) != false)
            {
                cards.Add(await new BusyCards(network).MeasureAsync(stop));
            }

            return await new CallTimer(network, rules).RunAsync(plan.Calls, stop);
        }
    }

    private static void Copy(string from, string to)
    {
        Directory.CreateDirectory(to);
        if (!OperatingSystem.IsWindows())
        {
            File.SetUnixFileMode(to, File.GetUnixFileMode(from));
        }

        foreach (FileSystemInfo each in new DirectoryInfo(from).EnumerateFileSystemInfos())
        {
            Action<string, string> copy = each is DirectoryInfo ? Copy : File.Copy;
            copy(each.FullName, Path.Combine(to, each.Name));
        }
    }

    private async Task RequireDataAsync(
        string folder, MonthSize size, FileInfo? program, CancellationToken stop)
    {
        if (!Directory.Exists(folder))
        {
            await new MonthData(folder, size, program, seed).CreateAsync(stop);
        }
        else if (MonthData.FindSize(folder) != size)
        {
            throw UserException.Configuration(
                $"{folder} does not have a complete month of {size.Sessions} sessions. Delete it, "
                + "or choose another --month-data.");
        }
    }
}
