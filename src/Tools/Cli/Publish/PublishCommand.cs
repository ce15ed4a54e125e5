using System.CommandLine;
using Tomada.Api;
using Tomada.Api.Control;
using Tomada.Cli.Import;
using Tomada.Common;
using Tomada.Demo.Cars;
using Tomada.Demo.Fleet;
using Tomada.Import.Ocpi;
using Tomada.Import.Publishing;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Cli.Publish;

/// <summary><c>tomada company publish</c>: publishes a station folder.</summary>
internal static class PublishCommand
{
    private const string Help =
        """
        Publish the locations, EVSEs and tariffs of a station folder.

        'tomada import' writes such folders. Records that are already on the ledger are skipped, so
        you can run the command again after the feed changes, after an interruption, or to renew
        offers. It exits with code 1 if the ledger rejects a transaction.

        Each EVSE needs its charging station's public key. Give the keys of real stations with
        --keys. Other EVSEs keep the key that they have on the ledger. New ones get a simulated
        station, one for each location, in --stations.

        Examples:
          tomada import ocpi feed.json --out ocpi --party br-aaa
          tomada company publish ocpi --data aratu --stations stations --offer 30 --price 1.99
          tomada station --config stations/stations.json
        """;

    private const int OfferDaysMax = 30;

    private static readonly Argument<DirectoryInfo> s_folder =
        new("folder") { Description = "The folder with locations.json and tariffs.json." };

    private static readonly Option<DirectoryInfo> s_data = Options.Data();

    private static readonly Option<DirectoryInfo> s_stations = new("--stations")
    {
        Description = "The folder for simulated stations. Use the same one in every run.",
        Required = true,
    };

    private static readonly Option<FileInfo?> s_keys = new("--keys")
    {
        Description = "A JSON file that maps EVSE or location IDs, such as br-aaa/posto-1, to the "
            + "public keys of real stations in hexadecimal.",
    };

    private static readonly Option<decimal?> s_price = PlanOptions.Decimal(
        "--price", "The price per kWh for EVSEs without a tariff. Without it, they are skipped.");

    private static readonly Option<Currency?> s_currency = new("--currency")
    {
        Description = "The currency of --price. Default: that of the earlier --price, or BRL.",
        CustomParser = result => OptionValue.Parse<Currency?>(result, text => Currencies.Has(text)
            ? Currency.Parse(text)
            : throw new FormatException(Currencies.WhyNot(text))),
    };

    private static readonly Option<int?> s_offer = new("--offer")
    {
        Description = $"Offer the working EVSEs for this many days, 1 to {OfferDaysMax}. Drivers "
            + "can reserve only EVSEs that are offered.",
    };

    private static readonly Option<bool> s_yes =
        new("--yes") { Description = "Publish even unusual prices." };

    public static Command Create()
    {
        s_offer.Validators.Add(result =>
        {
            if (result.GetValueOrDefault<int?>() is { } days and (< 1 or > OfferDaysMax))
            {
                result.AddError($"--offer: {days} is out of range. Use 1 to {OfferDaysMax} days.");
            }
        });
        Command command = new("publish", Help)
        {
            s_folder, s_data, s_stations, s_keys, s_price, s_currency, s_offer, s_yes,
        };
        command.SetAction(RunAsync);
        return command;
    }

    private static async Task<int> RunAsync(ParseResult parsed, CancellationToken stop)
    {
        string data = parsed.GetRequiredValue(s_data).FullName;
        using ControlClient control = ControlClient.Open(data);
        Currency currency = parsed.GetValue(s_currency)
            ?? (await control.PublishedAsync(stop)).OfType<PutTariff>()
                .FirstOrDefault(each => each.Id.Name == FolderStations.UsualTariff)?.Tariff.Currency
            ?? Currency.Brl;
        Money? price = parsed.GetValue(s_price) is { } amount
            ? new Money(PlanOptions.Minor(amount, currency), currency)
            : null;
        TimeSpan? offer = parsed.GetValue(s_offer) is { } days ? TimeSpan.FromDays(days) : null;
        FolderStations folder = await FolderStations.ReadAsync(
            control, $"{parsed.GetRequiredValue(s_folder)}", price, offer, stop);
        StationKeyFile keys = StationKeyFile.Read(parsed.GetValue(s_keys));
        SimulatedStations stations = new($"{parsed.GetRequiredValue(s_stations)}", folder.Company);
        await PriceDoubt.CheckAsync(folder.First, control, parsed.GetValue(s_yes), stop);
        PublishRun run = new(control, Console.Error.WriteLine);
        await run.ReadLedgerAsync(stop);
        HashSet<EvseId> simulated = [.. folder.Evses.Where(IsSimulated).Select(each => each.Id)];
        FolderEvse[] ours = [.. folder.Evses.Where(each => simulated.Contains(each.Id))];
        await stations.RequireFreeIdsAsync(ours, control, stop);
        await run.RunAsync(
            folder,
            evse => simulated.Contains(evse.Id) ? stations.KeyOf(evse.Location) : keys.Find(evse),
            offer,
            stop);
        await stations.EnrolAsync(
            ours,
            control,
            NodeEndpoints.TryLoad(data)?.Mqtt ?? "127.0.0.1:1883",
            stop);
        Show(folder, run, stations);
        return run.Refused.Count == 0 ? ExitCodes.Passed : ExitCodes.Failed;

        bool IsSimulated(FolderEvse evse) => keys.Find(evse) is null
            && (run.Find(evse.Id) is not { } known
                || stations.HasKey(evse.Location, known.StationKey));
    }

    private static void Show(FolderStations folder, PublishRun run, SimulatedStations stations)
    {
        int locations = folder.Evses.Select(each => each.Location).Distinct().Count();
        Console.WriteLine(
            $"{Display.Count(locations, "location")}, {Display.Count(folder.Evses.Count, "EVSE")}: "
            + $"{Display.Count(run.Published, "transaction")} published, "
            + $"{run.Unchanged} unchanged.");
        ReportOutput.WriteCounts("Skipped", folder.LeftOut);
        ReportOutput.WriteCounts("Rejected by the ledger", run.Refused);
        if (run.Others.Count > 0)
        {
            Console.WriteLine(
                "On the ledger but not in the folder, so not changed: "
                + $"{Display.Count(run.Others.Count, "EVSE")} (first: {run.Others.First()})");
        }

        if (stations.Count > 0)
        {
            Console.WriteLine(
                $"To start {Display.Count(stations.Count, "simulated station")}, run: "
                + $"tomada station --config {ShellWord.Of(stations.Configuration)}");
        }
    }
}
