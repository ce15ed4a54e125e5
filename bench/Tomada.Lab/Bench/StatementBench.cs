using System.Text.Json;
using Tomada.Api.Control;
using Tomada.Demo.Scenario;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Settlement.Statements;

namespace Tomada.Lab.Bench;

/// <summary>
/// Measures the work of <c>tomada company statement</c>: it parses the node's pages, splits each
/// CDR by two tax rates and writes the file. The node's database reads are not included.
/// </summary>
internal static class StatementBench
{
    private const double MsMax = 5_000;
    private const int TargetLines = 100_000;
    private const int PageLines = 500;
    private const int Partners = 9;

    private static readonly CompanyId s_company = CompanyId.Parse("br-own");

    /// <summary>Measures each format with that many lines, and with a tenth of them.</summary>
    public static IEnumerable<Criterion> Measure(int lines)
    {
        int pages = Math.Max(10, lines / PageLines);
        StatementItemAnswer[] items = [.. Enumerable.Range(0, lines / pages).Select(Claim)];
        foreach (StatementFormat format in Enum.GetValues<StatementFormat>())
        {
            Write(format, items, pages / 10);
            (double Ms, long Bytes) few = Write(format, items, pages / 10);
            (double Ms, long Bytes) all = Write(format, items, pages);
            yield return Criterion.Within(
                $"statement-{format}".ToLowerInvariant(), all.Ms,
                MsMax * Math.Max(1, lines / (double)TargetLines),
                $"{pages * items.Length} lines") with
            {
                Peer = $"holds {all.Bytes >> 20} MB; a tenth of the lines: "
                    + $"{BenchReport.Number(few.Ms)} ms, {few.Bytes >> 20} MB",
            };
        }
    }

    /// <returns>The CPU time, and the heap that is still in use at the last page.</returns>
    private static (double Ms, long Bytes) Write(
        StatementFormat format, StatementItemAnswer[] items, int pages)
    {
        Money owed = new(-pages * items.Sum(each => each.Cdr!.Total.Amount), Currency.Brl);
        Period period = new(
            1, PeriodState.Closed, default, new Timestamp(1),
            [new Position(s_company, owed), new Position(items[0].Cdr!.Owner, -owed)], []);
        byte[] json = JsonSerializer.SerializeToUtf8Bytes(
            new StatementPageAnswer(
                s_company.Value, period, null, new(1, Digest.Zero), items, [], true, null),
            ControlJson.Default.StatementPageAnswer);
        long heap = GC.GetTotalMemory(forceFullCollection: true);
        long used = 0;
        TimeSpan began = Environment.CpuUsage.TotalTime;
        Statement statement = Statement.OpenAsync(ReadAsync, default).GetAwaiter().GetResult();
        StatementWriter.WriteAsync(statement, new(format, "00000000"), Stream.Null, default)
            .GetAwaiter().GetResult();
        return ((Environment.CpuUsage.TotalTime - began).TotalMilliseconds, used);

        Task<StatementPageAnswer> ReadAsync(long? before, CancellationToken stop)
        {
            long left = (before ?? pages) - 1;
            if (left == 0)
            {
                TimeSpan paused = Environment.CpuUsage.TotalTime;
                used = Math.Max(0, GC.GetTotalMemory(forceFullCollection: true) - heap);
                began += Environment.CpuUsage.TotalTime - paused;
            }

            StatementPageAnswer page =
                JsonSerializer.Deserialize(json, ControlJson.Default.StatementPageAnswer)!;
            return Task.FromResult(page with { Before = left > 0 ? left : null });
        }
    }

    private static StatementItemAnswer Claim(int number)
    {
        SessionId session = SessionId.Parse($"{Digest.Of(BitConverter.GetBytes(number))}/1/1");
        Timestamp end = new(1_798_000_000_000 + (number * 61_000L));
        long energy = 100 * (10 + number);
        Money total = new((energy * 107 / 100) + 238, Currency.Brl);
        Cdr cdr = new(
            session, s_company, EvseId.Parse($"br-p0{number % Partners}/dc-{number}"), Digest.Zero,
            new TimeWindow(new Timestamp(end.UnixMs - 60_000), end), 20_000, [], total,
            CdrState.Settled, end, null, 1);
        CdrPrice price = new(
            session,
            [
                new(PriceDimension.Energy, null, 1, end, 20_000, 1, 1, 70_000, energy * 10_000),
                new(PriceDimension.Flat, null, 1, end, 1, 1, 2_000_000, 190_000, 2_000_000),
            ],
            total with { Amount = energy + 200 }, total, MetLimit.None);
        return new StatementItemAnswer(cdr, price, Index: number);
    }
}
