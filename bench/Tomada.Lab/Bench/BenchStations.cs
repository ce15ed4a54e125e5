using Tomada.Demo.Scenario;
using Tomada.Devices;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Lab.Bench;

/// <summary>Publishes and enrolls charging stations with one EVSE each.</summary>
internal static class BenchStations
{
    public const int CentsPerKwh = 209;
    public const int PowerW = 150_000;
    public const string TimeZone = "America/Maceio";

    private const int PerLocation = 10;
    private const int PublishersMax = 64;

    public static Tariff Tariff { get; } = new(
        Currency.Brl,
        [new TariffElement([new PriceComponent(TariffDimension.Energy, CentsPerKwh * 10_000, 1)])]);

    /// <param name="cpo">Their company.</param>
    /// <param name="count">Their number.</param>
    /// <param name="folderOf">Returns the folder for a station's key, given its name.</param>
    /// <param name="stop">Cancels the work.</param>
    /// <param name="total">If it is higher, further stations follow, whose keys are not kept.
    /// </param>
    public static async Task<StationConfig[]> PublishAsync(
        DemoCompany cpo, int count, Func<string, string> folderOf, CancellationToken stop,
        int total = 0)
    {
        total = Math.Max(count, total);
        TariffId tariff = new(cpo.Id, "dc");
        await cpo.SubmitAsync(new PutTariff(tariff, Tariff), stop);
        Timestamp until = Timestamp.Parse((await cpo.Control.StatusAsync(stop)).LedgerNow)
            .Plus(TimeSpan.FromDays(1));
        ParallelOptions parallel =
            new() { MaxDegreeOfParallelism = PublishersMax, CancellationToken = stop };
        await Parallel.ForAsync(0, ((total - 1) / PerLocation) + 1, parallel, async (i, ct) =>
            await cpo.SubmitAsync(CreateHub(LocationOf(cpo.Id, i * PerLocation), i), ct));
        StationConfig[] stations = new StationConfig[total];
        await Parallel.ForAsync(0, total, parallel, async (i, ct) =>
        {
            EvseId evse = EvseOf(cpo.Id, i);
            string folder =
                i < count ? Directory.CreateDirectory(folderOf(evse.Name)).FullName : "";
            using StationKey? key = i < count ? StationKey.LoadOrCreate(folder) : null;
            PublicKey signer = key?.Public ?? new(Digest.Of(BitConverter.GetBytes(i)));
            Connector connector = new(1, ConnectorStandard.Iec62196T2Combo, PowerType.Dc, PowerW);
            await cpo.SubmitAsync(
                new PutEvse(evse, LocationOf(cpo.Id, i), signer, [connector], tariff), ct);
            await cpo.SubmitAsync(new SetEvseAvailability(evse, Availability.Available, until), ct);
            string secret = (await cpo.Control.EnrolAsync("station", evse.Name, ct)).Secret;
            stations[i] = new StationConfig(evse.Name, secret, folder, [new(evse, PowerW)]);
        });
        return stations[..count];
    }

    public static EvseId EvseOf(CompanyId cpo, int station) => new(cpo, $"station-{station}");

    public static LocationId LocationOf(CompanyId cpo, int station) =>
        new(cpo, $"hub-{station / PerLocation}");

    /// <summary>The hubs are scattered between Salvador and Recife.</summary>
    private static PutLocation CreateHub(LocationId id, int number)
    {
        int permille = number * 617 % 1_000;
        return new(
            id, $"Hub {number}", $"Road {number % 97}", $"Town {permille / 20}",
            -12_900_000 + (permille * 4_850), -38_500_000 + (permille * 3_500), TimeZone);
    }
}
