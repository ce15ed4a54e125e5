using Tomada.Common;
using Tomada.Demo.Scenario;
using Tomada.Devices;

namespace Tomada.Lab.Bench;

/// <summary>
/// Presents an eMSP's cards at another company's stations at a fixed rate. It measures from the
/// tap to the station's decision, which includes MQTT, the call to the eMSP and both disk writes.
/// </summary>
internal static class AuthorizationBench
{
    public const int PerSecond = 50;

    private const int WarmUpSeconds = 10;
    private const int MeasuredSeconds = 20;
    private const int Stations = 25;

    /// <summary>Returns the times of the measured authorizations.</summary>
    public static async Task<Latencies> RunAsync(
        DemoCompany cpo, int cards, Func<int, string> idOf, CancellationToken stop)
    {
        FleetConfig fleet = await PublishAsync(cpo, stop);
        Station[] stations =
            [.. fleet.ToOptions().Select(each => new Station(each, new Progress<StationEvent>()))];
        using CancellationTokenSource ending =
            CancellationTokenSource.CreateLinkedTokenSource(stop);
        Task running = Task.WhenAll(stations.Select(each => each.RunAsync(ending.Token)));
        try
        {
            using PeriodicTimer timer = new(TimeSpan.FromSeconds(1) / PerSecond);
            while ((await cpo.Control.StationsAsync(stop)).Count(each => each.Online) < Stations)
            {
                await timer.WaitForNextTickAsync(stop);
            }

            Latencies warmUp = new();
            Latencies measured = new();
            List<Task> taps = [];
            int count = Math.Min(cards, PerSecond * (WarmUpSeconds + MeasuredSeconds));
            int firstMeasured = count * WarmUpSeconds / (WarmUpSeconds + MeasuredSeconds);
            for (int i = 0; i < count && await timer.WaitForNextTickAsync(stop); i++)
            {
                taps.Add(TapAsync(
                    stations[i % Stations], idOf(i), i < firstMeasured ? warmUp : measured, stop));
            }

            await Task.WhenAll(taps);
            return measured;
        }
        finally
        {
            await ending.CancelAsync();
            await running.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            await Task.WhenAll(stations.Select(each => each.DisposeAsync().AsTask()));
        }
    }

    private static async Task TapAsync(
        Station station, string card, Latencies times, CancellationToken stop)
    {
        CardAnswer answer = await times.MeasureAsync(
            () => station.AuthorizeAsync(card, null, stop));
        if (answer.Why is { } why)
        {
            throw UserException.Failed($"A valid card was rejected: {why}");
        }
    }

    private static async Task<FleetConfig> PublishAsync(DemoCompany cpo, CancellationToken stop)
    {
        StationConfig[] stations = await BenchStations.PublishAsync(
            cpo, Stations, name => Path.Combine(cpo.Folder, name), stop);
        string cables = Directory.CreateDirectory(Path.Combine(cpo.Folder, "cables")).FullName;
        return new FleetConfig(cpo.Id, cpo.Endpoints.Mqtt!, cables, [.. stations]);
    }
}
