using System.Diagnostics;
using System.Globalization;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Demo.Scenario;

namespace Tomada.Lab.Bench;

/// <summary>Measures card lists and authorizations between two node processes.</summary>
internal static class CardsBench
{
    private const int TargetCards = 1_000_000;
    private const int TargetSeconds = 120;
    private const int TargetMegabytes = 150;
    private const int BlockTargetSeconds = 2;
    private const int AuthorizeTargetMs = 100;
    private const int Blocks = 20;

    // Odd, so multiplying by it shuffles the 7-byte IDs without repeating one.
    private const ulong Shuffle = 0x9E3779B97F4A7C15;

    public static async Task<int> RunAsync(int cards, int outside, CancellationToken stop)
    {
        if (cards == 0 && outside == 0)
        {
            throw UserException.Failed("There is nothing to measure. Set --cards or --outside.");
        }

        string folder = Directory.CreateTempSubdirectory("tomada-bench-").FullName;
        try
        {
            await using TomadaSystem system = new(folder, nodes: 2);
            await system.StartAsync(stop);
            (DemoCompany emsp, DemoCompany cpo) = (system.Companies[0], system.Companies[1]);
            bool isMet = true;
            if (cards > 0)
            {
                await ImportAsync(emsp, Path.Combine(folder, "cards.csv"), cards, stop);
                isMet &= await TransferAsync(emsp, cpo, cards, stop);
                isMet &= ReportTaps(
                    "authorize", await AuthorizationBench.RunAsync(cpo, cards, IdOf, stop));
                isMet &= await BlockAsync(emsp, cards, stop);
            }

            if (outside > 0)
            {
                isMet &= ReportTaps(
                    "outside tap", await OutsideTokensBench.RunAsync(system, outside, stop));
            }

            return isMet ? ExitCodes.Passed : ExitCodes.Failed;
        }
        finally
        {
            Directory.Delete(folder, recursive: true);
        }
    }

    /// <summary>Returns the ID of a generated card.</summary>
    public static string IdOf(int card) =>
        (unchecked((ulong)(card + 1) * Shuffle) & ((1UL << 56) - 1))
            .ToString("X14", CultureInfo.InvariantCulture);

    /// <summary>Imports generated cards, and shares them with no member yet.</summary>
    public static async Task ImportAsync(
        DemoCompany emsp, string file, int cards, CancellationToken stop)
    {
        await File.WriteAllLinesAsync(
            file,
            Enumerable.Range(0, cards).Select(i => $"{IdOf(i)},{10_000_000 + i},2040-12-31")
                .Prepend("id,label,expires"),
            stop);
        // The transfer starts only afterwards, so that it is measured by itself.
        await emsp.Control.ShareCardsAsync(new(Companies: []), stop);
        await using FileStream csv = File.OpenRead(file);
        Stopwatch elapsed = Stopwatch.StartNew();
        await emsp.Control.ImportCardsAsync(csv, new CardImportOptions(), stop);
        Report("import", $"{elapsed.Elapsed.TotalSeconds:0.0} s for {cards:N0} cards");
    }

    private static async Task<bool> TransferAsync(
        DemoCompany emsp, DemoCompany cpo, int cards, CancellationToken stop)
    {
        Stopwatch elapsed = Stopwatch.StartNew();
        await emsp.Control.ShareCardsAsync(new(Companies: [$"{cpo.Id}"]), stop);
        using PeriodicTimer poll = new(TimeSpan.FromMilliseconds(100));
        long peak = 0;
        while ((await cpo.Control.CardStatusAsync(stop)).Members[0].Received
            is not { IsFresh: true } list || list.Cards != cards)
        {
            peak = Math.Max(peak, BytesOf(cpo));
            await poll.WaitForNextTickAsync(stop);
        }

        double seconds = elapsed.Elapsed.TotalSeconds;
        double atCpo = Math.Max(peak, BytesOf(cpo)) / 1e6;
        double atEmsp = BytesOf(emsp) / 1e6;
        Report("transfer", $"{seconds:0.0} s (target: {TargetSeconds} s for {TargetCards:N0})");
        Report("disk, CPO", $"{atCpo:0.0} MB (target: {TargetMegabytes} MB for {TargetCards:N0})");
        Report("disk, eMSP", $"{atEmsp:0.0} MB");
        return cards > TargetCards || (seconds <= TargetSeconds && atCpo <= TargetMegabytes);
    }

    private static bool ReportTaps(string what, Latencies times)
    {
        int rate = AuthorizationBench.PerSecond;
        Report(what, $"{times}, {rate} per second (target: p99 {AuthorizeTargetMs} ms)");
        return times.Percentile(99) <= AuthorizeTargetMs;
    }

    private static async Task<bool> BlockAsync(DemoCompany emsp, int cards, CancellationToken stop)
    {
        using PeriodicTimer poll = new(TimeSpan.FromMilliseconds(2));
        double slowest = 0;
        for (int i = 0; i < Math.Min(Blocks, cards); i++)
        {
            Stopwatch elapsed = Stopwatch.StartNew();
            await emsp.Control.BlockCardsAsync(new(IdOf(i)), stop);
            while ((await emsp.Control.CardStatusAsync(stop)).Members[0].Sent.State != "CURRENT")
            {
                await poll.WaitForNextTickAsync(stop);
            }

            slowest = Math.Max(slowest, elapsed.Elapsed.TotalSeconds);
        }

        Report("block", $"{slowest * 1000:0} ms at most (target: {BlockTargetSeconds} s)");
        return slowest <= BlockTargetSeconds;
    }

    /// <summary>Includes the write-ahead log.</summary>
    public static long BytesOf(DemoCompany company) =>
        new DirectoryInfo(company.DataDirectory).GetFiles("cards.db*").Sum(file => file.Length);

    public static void Report(string what, FormattableString text) =>
        Console.WriteLine($"{what,-11} {text.ToString(CultureInfo.InvariantCulture)}");
}
