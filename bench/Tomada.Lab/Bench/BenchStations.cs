using Tomada.Demo.Scenario;
using Tomada.Devices;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Lab.Bench;

/// <summary>Publishes and enrolls charging stations with one EVSE each.</summary>
internal static class BenchStations
{
    public const int CentsPerKwh = 209;

    private const int PowerW = 150_000;
    private const int PerLocation = 10;
    private const int PublishersMax = 64;

    public static Tariff Tariff { get; } = new(
        Currency.Brl,
        [new TariffElement([new PriceComponent(TariffDimension.Energy, CentsPerKwh * 10_000, 1)])]);

    /// <param name="cpo">Their company.</param>
    /// <param name="count">Their number.</param>
    /// <param name="folderOf">Returns the folder for a station's key, given its name.</param>
    /// <param name="stop">Cancels the work.</param>
    public static async Task<StationConfig[]> PublishAsync(
        DemoCompany cpo, int count, Func<string, string> folderOf, CancellationToken stop)
    {
        TariffId tariff = new(cpo.Id, "dc");
        await cpo.SubmitAsync(new PutTariff(tariff, Tariff), stop);
        Timestamp until = Timestamp.Parse((await cpo.Control.StatusAsync(stop)).LedgerNow)
            .Plus(TimeSpan.FromDays(1));
        ParallelOptions parallel =
            new() { MaxDegreeOfParallelism = PublishersMax, CancellationToken = stop };
        await Parallel.ForAsync(0, ((count - 1) / PerLocation) + 1, parallel, async (i, ct) =>
            await cpo.SubmitAsync(
                new PutLocation(HubAt(i), "Hub", "Road 1", "Town", 0, 0, "America/Maceio"), ct));
        StationConfig[] stations = new StationConfig[count];
        await Parallel.ForAsync(0, count, parallel, async (i, ct) =>
        {
            EvseId evse = new(cpo.Id, $"station-{i}");
            string folder = Directory.CreateDirectory(folderOf(evse.Name)).FullName;
            using StationKey key = StationKey.LoadOrCreate(folder);
            Connector connector = new(1, ConnectorStandard.Iec62196T2Combo, PowerType.Dc, PowerW);
            await cpo.SubmitAsync(
                new PutEvse(evse, HubAt(i / PerLocation), key.Public, [connector], tariff), ct);
            await cpo.SubmitAsync(new SetEvseAvailability(evse, Availability.Available, until), ct);
            string secret = (await cpo.Control.EnrolAsync("station", evse.Name, ct)).Secret;
            stations[i] = new StationConfig(evse.Name, secret, folder, [new(evse, PowerW)]);
        });
        return stations;

        LocationId HubAt(int number) => new(cpo.Id, $"hub-{number}");
    }
}
