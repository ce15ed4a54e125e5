using System.CommandLine;
using System.Text.Json;
using Tomada.Api;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Demo.Cars;
using Tomada.Import.Ocpi;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Cli.Publish;

/// <summary><c>tomada company publish</c>: an imported folder comes to the ledger.</summary>
internal static class PublishCommand
{
    private const string Help =
        """
        Publishes the sites, EVSEs and price lists of a folder that 'tomada import' made. What is on
        the ledger already is left as it is, so it may be run again at any time: after a change of
        the feed, after an interruption, or to renew offers.

        Edition 1 of the ledger has one price for an EVSE, so plugs of another one are left out, and
        no hours: a site that closes at times is published and not offered.

        Each EVSE needs the key of its station. --keys says those of real stations. The others get
        simulated ones, one for each site, in --stations; 'tomada station --config' runs them.

        Example:
          tomada import ocpi feed.json --out ocpi --party br-aaa
          tomada company publish ocpi --data aratu --stations stations --offer 30 --price 1.99
          tomada station --config stations/stations.json
        """;

    private const int OfferDaysMax = 30;

    /// <summary>How far ahead a window may end by the usual rules of a network.</summary>
    private static readonly TimeSpan s_reservedAhead = TimeSpan.FromDays(30);

    private static readonly Argument<DirectoryInfo> s_folder =
        new("folder") { Description = "With locations.json and tariffs.json." };

    private static readonly Option<DirectoryInfo> s_data = Options.Data();

    private static readonly Option<DirectoryInfo> s_stations = new("--stations")
    {
        Description = "The folder of simulated stations; kept from one run to the next.",
        Required = true,
    };

    private static readonly Option<FileInfo?> s_keys = new("--keys")
    {
        Description = "A JSON object with the public key, in hexadecimal, of each real station by "
            + "its EVSE or its site, as br-aaa/posto-1.",
    };

    private static readonly Option<decimal?> s_price = PlanWishes.Decimal(
        "--price", "Price per kWh of EVSEs without a price list; without it they are left out.");

    private static readonly Option<Currency> s_currency = new("--currency")
    {
        Description = "Of that price.",
        DefaultValueFactory = _ => Currency.Brl,
        CustomParser = result => OptionValue.Parse(result, text => Currencies.Has(text)
            ? Currency.Parse(text)
            : throw new FormatException(Currencies.WhyNot(text))),
    };

    private static readonly Option<int?> s_offer = new("--offer")
    {
        Description = $"Offers the EVSEs that work to the network for so many days, 1 to "
            + $"{OfferDaysMax}; without it they are on the ledger and nobody can reserve them.",
    };

    private static readonly Option<bool> s_yes =
        new("--yes") { Description = "Asks nothing about prices." };

    public static Command Create()
    {
        s_offer.Validators.Add(result =>
        {
            if (result.GetValueOrDefault<int?>() is < 1 or > OfferDaysMax)
            {
                result.AddError($"--offer is 1 to {OfferDaysMax}.");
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
        StatusAnswer status = await control.StatusAsync(stop);
        CompanyId company = CompanyId.Parse(status.Company);
        Timestamp now = Timestamp.Parse(status.LedgerNow);
        Currency currency = parsed.GetValue(s_currency);
        FolderStations folder = FolderStations.Read(
            parsed.GetRequiredValue(s_folder).FullName,
            company,
            parsed.GetValue(s_price) is { } price
                ? new Money(PlanWishes.Minor(price, currency), currency)
                : null,
            new TimeWindow(now, now.Plus(
                s_reservedAhead + TimeSpan.FromDays(parsed.GetValue(s_offer) ?? 0))),
            await Content.EditionAsync(control, stop));
        Dictionary<string, PublicKey> keys = Keys(parsed.GetValue(s_keys));
        StationFolder stations = new(parsed.GetRequiredValue(s_stations).FullName, company);
        if (!await PriceDoubt.IsSettledAsync(folder.First, control, parsed.GetValue(s_yes), stop))
        {
            throw UserException.Failed("nothing was published");
        }

        PublishRun run = new(control, Console.Error.WriteLine);
        await run.RunAsync(
            folder,
            evse => Find(keys, evse) ?? stations.KeyOf(evse.Location),
            parsed.GetValue(s_offer) is { } days ? TimeSpan.FromDays(days) : null,
            stop);
        await stations.EnrolAsync(
            folder.Evses.Where(evse => Find(keys, evse) is null),
            control,
            NodeEndpoints.TryLoad(data)?.Mqtt ?? "127.0.0.1:1883",
            stop);
        Show(folder, run, stations);
        return run.Refused.Count == 0 ? ExitCodes.Passed : ExitCodes.Failed;
    }

    private static PublicKey? Find(Dictionary<string, PublicKey> keys, FolderEvse evse) =>
        keys.TryGetValue(evse.Id.ToString(), out PublicKey own) ? own
        : keys.TryGetValue(evse.Location.ToString(), out PublicKey site) ? site
        : null;

    private static Dictionary<string, PublicKey> Keys(FileInfo? file)
    {
        if (file is null)
        {
            return [];
        }

        try
        {
            using JsonDocument json = SavedJson.Parse(Files.ReadAll(file, 1 << 24));
            return json.RootElement.EnumerateObject().ToDictionary(
                each => each.Name,
                each => new PublicKey(Digest.Parse(each.Value.GetString() ?? "")),
                StringComparer.Ordinal);
        }
        catch (Exception wrong) when (wrong
            is JsonException or FormatException or InvalidOperationException or ArgumentException)
        {
            throw UserException.Configuration($"{file}: {wrong.Message}");
        }
    }

    private static void Show(FolderStations folder, PublishRun run, StationFolder stations)
    {
        int sites = folder.Evses.Select(each => each.Location).Distinct().Count();
        Console.WriteLine($"sites {sites}, EVSEs {folder.Evses.Count}: "
            + $"{run.Published} transactions published, {run.Unchanged} were there already");
        foreach ((string why, int count) in folder.LeftOut)
        {
            Console.WriteLine($"left out: {count} times {why}");
        }

        foreach ((string why, int count) in run.Refused.OrderBy(
            each => each.Key, StringComparer.Ordinal))
        {
            Console.WriteLine($"refused: {count} times {why}");
        }

        if (run.Others.Count > 0)
        {
            Console.WriteLine($"on the ledger and not in the folder, left as they are: "
                + $"{run.Others.Count} EVSEs, first {run.Others.First()}");
        }

        if (stations.Count > 0)
        {
            Console.WriteLine(
                $"{stations.Count} simulated stations: tomada station --config "
                + ShellWord.Of(stations.Configuration));
        }
    }
}
