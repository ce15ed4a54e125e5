using System.CommandLine;
using System.Globalization;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Spectre.Console;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Demo.Cars;
using Tomada.Ledger;

namespace Tomada.Cli.Publish;

/// <summary>
/// What a company has on the ledger: <c>tomada company list</c> shows it, <c>show</c> prints one
/// as a file to change, <c>retire</c> takes one away.
/// </summary>
internal static class PublishedCommands
{
    private const int FileColumns = 200;
    private const string Example = "br-aaa/posto-1, or posto-1 alone";

    private static readonly JsonSerializerOptions s_indented =
        new(JsonSerializerDefaults.Web) { WriteIndented = true, NewLine = "\n" };

    public static Command List()
    {
        Option<DirectoryInfo> data = Options.Data();
        Command command = new("list", """
            Lists the company's sites, EVSEs and price lists, as they stand on the ledger.
            Example: tomada company list --data aratu
            """)
        {
            data,
        };
        command.SetAction(async (parsed, stop) =>
        {
            using ControlClient control =
                ControlClient.Open(parsed.GetRequiredValue(data).FullName);
            Published all = new(await control.PublishedAsync(stop));
            if (Console.IsOutputRedirected)
            {
                // A file has no edge at which a table would have to be folded.
                AnsiConsole.Profile.Width = FileColumns;
            }

            AnsiConsole.Write(TableOf(all));
            return ExitCodes.Passed;
        });
        return command;
    }

    public static Command Show()
    {
        Option<DirectoryInfo> data = Options.Data();
        (Argument<string> kind, Argument<string> id) = Named();
        Command command = new("show", """
            Prints a site, a price list or an EVSE of the company as the file that publishes it. To
            change one:
              tomada company show tariff dc --data aratu > dc.json
              tomada company put-tariff --data aratu dc.json
            """)
        {
            kind, id, data,
        };
        command.SetAction(async (parsed, stop) =>
        {
            using ControlClient control =
                ControlClient.Open(parsed.GetRequiredValue(data).FullName);
            Published all = new(await control.PublishedAsync(stop));
            Body found = all.Find(parsed.GetRequiredValue(kind), parsed.GetRequiredValue(id));
            JsonNode json = JsonNode.Parse(Encoding.UTF8.GetString(Body.Codec.EncodeJson(found)))!;
            Console.WriteLine($"// Change it, then: tomada company {Published.CommandOf(found)}");
            Console.WriteLine(json["body"]!.ToJsonString(s_indented));
            return ExitCodes.Passed;
        });
        return command;
    }

    public static Command Retire()
    {
        Option<DirectoryInfo> data = Options.Data();
        (Argument<string> kind, Argument<string> id) = Named();
        Command command = new("retire", """
            Takes an EVSE, a site with all its EVSEs, or a price list that no EVSE has off the
            ledger. What cars have reserved there stands, and leaves when it has ended.
            Example: tomada company retire site posto-1 --data aratu
            """)
        {
            kind, id, data,
        };
        command.SetAction(async (parsed, stop) =>
        {
            using ControlClient control =
                ControlClient.Open(parsed.GetRequiredValue(data).FullName);
            int? edition = (await control.NetworkAsync(stop)).Upgrade?.Edition;
            Published all = new(await control.PublishedAsync(stop));
            foreach (Body each in all.Withdrawals(
                all.Find(parsed.GetRequiredValue(kind), parsed.GetRequiredValue(id))))
            {
                if (edition is { } number && !new Edition(number).Reads(each))
                {
                    throw UserException.Failed(
                        $"the network follows edition {number}, in which nothing is withdrawn: "
                        + "'tomada company set-availability' with INOPERATIVE takes an EVSE off "
                        + "the offer, and 'tomada network upgrade' votes for the next edition");
                }

                SubmitAnswer answer = await control.SubmitAsync(each, stop);
                if (Content.Tell(answer) != ExitCodes.Passed)
                {
                    return ExitCodes.Failed;
                }
            }

            return ExitCodes.Passed;
        });
        return command;
    }

    private static (Argument<string> Kind, Argument<string> Id) Named()
    {
        Argument<string> kind =
            new("kind") { Description = $"{string.Join(", ", Published.Kinds)}." };
        kind.AcceptOnlyFromAmong(Published.Kinds);
        return (kind, new("id") { Description = $"Its id: {Example}." });
    }

    private static Spectre.Console.Table TableOf(Published all)
    {
        Spectre.Console.Table table = CarTables.New("what", "id", "");
        foreach (Body each in all.Prices)
        {
            Row(table, "tariff", Published.IdOf(each), PriceWords.Of(each)!);
        }

        foreach (PutLocation site in all.Sites)
        {
            Row(table, "site", $"{site.Location}", $"{site.Name}, {site.City}");
            foreach (PutEvse evse in all.EvsesOf(site))
            {
                Row(table, "evse", $"{evse.Evse}", Describe(evse, all.OfferOf(evse)));
            }
        }

        return table;
    }

    private static void Row(Spectre.Console.Table table, string what, string id, string text) =>
        table.AddRow(new Text(what), new Text(id), new Text(text));

    private static string Describe(PutEvse evse, SetEvseAvailability? offer)
    {
        string plugs = string.Join(", ", evse.Connectors.Select(each => string.Create(
            CultureInfo.InvariantCulture,
            $"{ConnectorStandards.OcpiName(each.Standard)} {each.MaxPowerW / 1_000m:0.#} kW")));
        string offered = offer?.Availability == Availability.Available
            ? $"offered until {offer.ValidUntil}" : "not offered";
        return $"{plugs}; {evse.Tariff}; {offered}";
    }
}
