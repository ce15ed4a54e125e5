using System.Diagnostics;
using Tomada.Common;
using Tomada.Demo.Scenario;
using Tomada.Lab.Bench.Sessions;
using Tomada.Testing.Nodes;

namespace Tomada.Lab.Bench.Operations;

/// <summary>Times the decisions about visitors' cards while staff search and export.</summary>
internal sealed class BusyCards(MonthNetwork network)
{
    public const string Id = "card-p95-beside-staff";

    private const int Cards = 100;
    private const int CardMsMax = 300;

    private static readonly TimeSpan s_pause = TimeSpan.FromMilliseconds(100);

    public async Task<Criterion> MeasureAsync(CancellationToken stop)
    {
        await network.WaitUntilIdleAsync(stop);
        double alone = await TimeCardsAsync(first: 0, stop);

        string month = $"{OcppCharger.TimeOf(null)}"[..7];
        string[] targets =
        [
            "session-history/totals?text=ana+silva", "session-history?text=nowhere",
            "session-history/file", $"journal/file?month={month}&draft=true",
        ];
        using CancellationTokenSource done = CancellationTokenSource.CreateLinkedTokenSource(stop);
        Task staff = Task.WhenAll(targets.Select(each => RepeatAsync(each, done.Token)));
        double beside = await TimeCardsAsync(first: Cards, stop);
        await done.CancelAsync();
        await staff;
        string detail = $"{BenchReport.Number(alone)} ms without staff";
        BenchRun.Say(
            $"A card's decision while {targets.Length} staff search and export, p95: "
            + $"{BenchReport.Number(beside)} ms; {detail}");
        return Criterion.Within(Id, beside, CardMsMax, detail) with { IsAdvisory = true };
    }

    /// <summary>Returns the 95th percentile. Each card needs a new decision of its eMSP.</summary>
    private async Task<double> TimeCardsAsync(int first, CancellationToken stop)
    {
        OcppStation[] stations = [.. network.Own.Stations.Stations];
        List<double> times = [];
        for (int number = first; number < first + Cards; number++)
        {
            string card = network.Partner.CardOf(number % network.Partner.Size.Drivers);
            long started = Stopwatch.GetTimestamp();
            if (!await stations[number % stations.Length].IsAuthorizedAsync(card, stop))
            {
                throw UserException.Failed($"The card {card} was rejected.");
            }

            times.Add(Stopwatch.GetElapsedTime(started).TotalMilliseconds);
            await Task.Delay(s_pause, stop);
        }

        return times.Order().ElementAt((Cards * 95 / 100) - 1);
    }

    private async Task RepeatAsync(string target, CancellationToken done)
    {
        try
        {
            while (true)
            {
                using HttpResponseMessage response =
                    await network.Own.Http.SendAsync(HttpMethod.Get, target, null, done);
                await response.EnsureSuccessStatusCode().Content.CopyToAsync(Stream.Null, done);
            }
        }
        catch (OperationCanceledException) when (done.IsCancellationRequested)
        {
            // All cards have been timed.
        }
    }
}
