using System.Collections.Immutable;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Demo.Cars;
using Tomada.Devices;
using Tomada.Ledger;
using Tomada.Ocpp;
using Tomada.Primitives;
using Tomada.Routing;

namespace Tomada.Demo.Scenario;

/// <summary>Puts a company's sites on the ledger and starts its stations.</summary>
internal sealed class DemoStations(DemoWorld world)
{
    private const long NoShowFeeMicros = 10_000_000;

    /// <summary>An offer of this length is renewed by the node.</summary>
    private static readonly TimeSpan s_offer = TimeSpan.FromDays(29);

    /// <summary>Publishes a company's tariffs and sites, and starts their stations.</summary>
    public async Task StartAsync(DemoCompany company, bool hasOcpp, CancellationToken stop)
    {
        // In 'tomada play' the clock does not wait for anyone, so a missed stop costs nothing.
        ImmutableArray<StationConfig> stations = await PublishAsync(
            company, world.Data, world.Decisions, stop, hasNoShowFee: !world.IsLasting);
        if (hasOcpp)
        {
            world.Stations.Follow(
                await DemoChargers.StartAsync(company, stations, world.Cables, stop));
        }
        else
        {
            world.Stations.Start(company, stations);
        }
    }

    /// <summary>Publishes one more site, and starts its station.</summary>
    public async Task AddAsync(DemoCompany company, ChargingSite site, CancellationToken stop) =>
        world.Stations.Start(
            company, [await EnrolAsync(company, site, world.Data, world.Decisions, stop)]);

    /// <summary>
    /// Publishes a company's tariffs and sites, and enrolls their stations. A later run keeps the
    /// secrets and whatever the user has changed.
    /// </summary>
    public static async Task<ImmutableArray<StationConfig>> PublishAsync(
        DemoCompany company, DemoData data, Latencies latencies, CancellationToken stop,
        bool hasNoShowFee = false)
    {
        // A company can run several parts of the demo's stations.
        string part = data.SitesOf(company.Id).First().Id.Name;
        string file = Path.Combine(company.Folder, $"stations-{part}.json");
        if (File.Exists(file))
        {
            // On a fast clock, the offers end while the network is stopped overnight.
            await company.Control.RenewOffersAsync(new(Expired: true), stop);
            return
            [
                .. Texts.Read(file, FleetConfig.Codec).Stations.Select(
                    each => each with { Folder = Gateway.FolderOf(company.Folder, each.Id) }),
            ];
        }

        await Task.WhenAll(data.TariffsOf(company.Id).Select(each =>
            company.SubmitAsync(hasNoShowFee ? AddNoShowFee(each) : each, latencies, stop)));
        ImmutableArray<StationConfig> stations = [];
        foreach (ChargingSite site in data.SitesOf(company.Id))
        {
            stations = stations.Add(await EnrolAsync(company, site, data, latencies, stop));
        }

        FleetConfig fleet = new(company.Id, company.Endpoints.Mqtt!, "cables", stations);
        AtomicFile.Replace(file, FleetConfig.Codec.EncodeJson(fleet));
        return stations;
    }

    private static PutOcpiTariff AddNoShowFee(PutTariff simple)
    {
        OcpiElement charging = new(
        [
            .. simple.Tariff.Elements.Single().Components.Select(each =>
                new OcpiPrice((PriceDimension)each.Type, each.PriceMicros, null, each.StepSize)),
        ]);
        OcpiElement noShow = new(
            [new OcpiPrice(PriceDimension.Flat, NoShowFeeMicros, null, 1)],
            new PriceRestrictions(Reservation: ReservationKind.ReservationExpires));
        return new(simple.Id, new OcpiTariff(
            simple.Tariff.Currency, TaxIncluded.NotApplicable, [noShow, charging], null, null,
            LocalClock.Version));
    }

    private static async Task<StationConfig> EnrolAsync(
        DemoCompany company, ChargingSite site, DemoData data, Latencies latencies,
        CancellationToken stop)
    {
        await company.SubmitAsync(data.LocationOf(site), latencies, stop);
        string folder = Gateway.FolderOf(company.Folder, site.Id.Name);
        Directory.CreateDirectory(folder);
        PublicKey key;
        using (StationKey station = StationKey.LoadOrCreate(folder))
        {
            key = station.Public;
        }

        Timestamp until =
            Timestamp.Parse((await company.Control.StatusAsync(stop)).LedgerNow).Plus(s_offer);
        await Task.WhenAll(site.Evses.Select(async evse =>
        {
            await company.SubmitAsync(data.EvseOf(site, evse, key), latencies, stop);
            await company.SubmitAsync(
                new SetEvseAvailability(evse.Id, Availability.Available, until), latencies, stop);
        }));
        EnrolAnswer enrolled = await company.Control.EnrolAsync("station", site.Id.Name, stop);
        return new StationConfig(
            site.Id.Name,
            enrolled.Secret,
            folder,
            [.. site.Evses.Select(evse =>
                new StationEvse(evse.Id, evse.Connectors.Max(each => each.PowerMaxW)))]);
    }
}
