using System.CommandLine;
using System.Globalization;
using System.Text.Json;
using Tomada.Api.Control;
using Tomada.Cli.Clearing;
using Tomada.Common;
using Tomada.Primitives;

namespace Tomada.Cli.Sessions;

/// <summary><c>tomada session drivers</c>: what the company's drivers charged at all CPOs.
/// </summary>
internal static class DriverSessionsCommand
{
    private const string Help =
        """
        List your drivers' ad hoc sessions at all operators.

        The newest come first. Prices are list prices, and are final in the states own, accepted
        and credited. A * marks a CDR that you should review. To bill, use 'tomada session export'.

        Example: tomada session drivers --data aratu --from 2026-12-01 --until 2027-01-01 --csv
        """;

    private static readonly Option<DirectoryInfo> s_data = Options.Data();

    private static readonly Option<string?> s_driver = new("--driver")
    {
        HelpName = "car",
        Description = "Only sessions of the car with this ID. Default: all drivers.",
    };

    private static readonly Option<long?> s_card = new("--card")
    {
        HelpName = "number",
        Description = "Only sessions of the card with this number. Default: all cards.",
    };

    private static readonly Option<Timestamp?> s_from = CdrsCommand.Day(
        "--from", "Only sessions that started at or after this date (UTC) or ISO 8601 time.");

    private static readonly Option<Timestamp?> s_until = CdrsCommand.Day(
        "--until", "Only sessions that started before this date (UTC) or ISO 8601 time.");

    private static readonly Option<bool> s_csv = new("--csv") { Description = "Print CSV." };

    private static readonly Option<bool> s_json =
        new("--json") { Description = "Print one JSON object per line." };

    public static Command Create()
    {
        Command command = new("drivers", Help)
        {
            s_data, s_driver, s_card, s_from, s_until, s_csv, s_json,
        };
        command.Validators.Add(result =>
        {
            if (result.GetValue(s_csv) && result.GetValue(s_json))
            {
                result.AddError("--csv and --json cannot be combined. Choose one.");
            }
        });
        command.SetAction(RunAsync);
        return command;
    }

    private static async Task<int> RunAsync(ParseResult parsed, CancellationToken stop)
    {
        using ControlClient control = parsed.OpenControl(s_data);
        (bool isCsv, bool isJson) = (parsed.GetValue(s_csv), parsed.GetValue(s_json));
        SortedDictionary<Currency, long> sums = [];
        long count = 0;
        long? before = null;
        do
        {
            DriverSessionPageAnswer page = await control.DriverSessionsAsync(
                parsed.GetValue(s_driver), parsed.GetValue(s_card), parsed.GetValue(s_from),
                parsed.GetValue(s_until), before, stop);
            if (before is null && (isCsv || (!isJson && page.Items.Length > 0)))
            {
                Console.Write(isCsv
                    ? "authorization,cdr,evse,driver,card,from,until,energyWh,price,currency,"
                        + "state,review\r\n"
                    : Row("Started", "EVSE", "Driver", "Card", "kWh", "Price", "State"));
            }

            foreach (DriverSessionAnswer each in page.Items)
            {
                Console.Write(isCsv ? CsvRow(each) : isJson ? JsonRow(each) : TableRow(each));
                sums[each.Price.Currency] =
                    sums.GetValueOrDefault(each.Price.Currency) + each.Price.Amount;
                count++;
            }

            before = page.Before;
        }
        while (before is not null);

        if (!isCsv && !isJson)
        {
            Console.WriteLine(Display.Count(count, "session")
                + string.Concat(sums.Select(each => $", {new Money(each.Value, each.Key)}")));
        }

        return ExitCodes.Passed;
    }

    private static string JsonRow(DriverSessionAnswer each) =>
        JsonSerializer.Serialize(each, ControlJson.Default.DriverSessionAnswer) + "\n";

    private static string CsvRow(DriverSessionAnswer each) => Csv.Row(
        each.Authorization, each.Cdr, each.Evse, each.Driver, each.Card, each.StartedAt, each.At,
        each.EnergyWh, each.Price, each.Price.Currency, each.State, each.Review);

    private static string TableRow(DriverSessionAnswer each) => Row(
        Display.Time(each.StartedAt), each.Evse, each.Driver ?? "-",
        each.Card?.ToString(CultureInfo.InvariantCulture) ?? "-",
        string.Create(CultureInfo.InvariantCulture, $"{each.EnergyWh / 1_000m:0.000}"),
        each.Price.ToString(), each.State.ToLowerInvariant() + (each.Review is null ? "" : " *"));

    // The columns have fixed widths, so that a long list is printed page by page.
    private static string Row(
        string started, string evse, string driver, string card, string energy, string price,
        string state) =>
        $"{started,-16}  {evse,-22}  {driver,-12}  {card,7}  {energy,7}  {price,12}  {state}\n";
}
