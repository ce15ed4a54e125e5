using System.CommandLine;
using System.Globalization;
using System.Text;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Unicode;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Import.Publishing;
using Tomada.Ledger;

namespace Tomada.Cli.Publish;

/// <summary>
/// <c>tomada company list</c>, <c>show</c> and <c>retire</c>: the company's locations, tariffs and
/// EVSEs on the ledger.
/// </summary>
internal static class PublishedCommands
{
    private static readonly JsonSerializerOptions s_indented = new(JsonSerializerDefaults.Web)
    {
        WriteIndented = true,
        NewLine = "\n",
        Encoder = JavaScriptEncoder.Create(UnicodeRanges.All),
    };

    public static Command List()
    {
        Option<DirectoryInfo> data = Options.Data();
        Command command = new("list", """
            List your locations, tariffs and EVSEs on the ledger.

            Example: tomada company list --data aratu
            """)
        {
            data,
        };
        command.SetAction(async (parsed, stop) =>
        {
            using ControlClient control = parsed.OpenControl(data);
            Published all = new(await control.PublishedAsync(stop));
            Screen.Write(ListOf(all));
            return ExitCodes.Passed;
        });
        return command;
    }

    public static Command Show()
    {
        Option<DirectoryInfo> data = Options.Data();
        (Argument<string> kind, Argument<string> id) = Named();
        Command command = new("show", """
            Print a location, tariff or EVSE as a JSON file.

            To change the record, edit the file and publish it again.

            Example:
              tomada company show tariff dc --data aratu > dc.json
              tomada company put-ocpi-tariff dc.json --data aratu
            """)
        {
            kind, id, data,
        };
        command.SetAction(async (parsed, stop) =>
        {
            using ControlClient control = parsed.OpenControl(data);
            Published all = new(await control.PublishedAsync(stop));
            Body found = all.Find(parsed.GetRequiredValue(kind), parsed.GetRequiredValue(id));
            JsonNode json = JsonNode.Parse(Encoding.UTF8.GetString(Body.Codec.EncodeJson(found)))!;
            Console.WriteLine(
                $"// Publish your changes with: tomada company {Published.CommandOf(found)}");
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
            Remove a location, tariff or EVSE from the ledger.

            Retiring a location withdraws all of its EVSEs. Existing reservations remain, and the
            records are removed some days after those have ended. A tariff must not be in use.

            Example: tomada company retire location posto-1 --data aratu
            """)
        {
            kind, id, data,
        };
        command.SetAction(async (parsed, stop) =>
        {
            using ControlClient control = parsed.OpenControl(data);
            Published all = new(await control.PublishedAsync(stop));
            foreach (Body each in all.Withdrawals(
                all.Find(parsed.GetRequiredValue(kind), parsed.GetRequiredValue(id))))
            {
                SubmitAnswer answer = await control.SubmitAsync(each, stop);
                if (Content.Report(answer, Published.Describe(each)) != ExitCodes.Passed)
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
            new("kind") { Description = "The kind of record. site is another word for location." };
        kind.AcceptOnlyFromAmong(Published.Kinds);
        return (kind, new("id") { Description = "Its ID, such as posto-1 or br-aaa/posto-1." });
    }

    private static string ListOf(Published all)
    {
        List<string> lines =
            [.. all.Prices.Select(x => $"Tariff {PublishedRecords.IdOf(x)}: {PriceWords.Of(x)}")];
        foreach (PutLocation site in all.Sites)
        {
            lines.Add($"Location {site.Location}: {site.Name}, {site.City}");
            lines.AddRange(all.EvsesOf(site).Select(
                evse => $"  EVSE {evse.Evse}: {Describe(evse, all.OfferOf(evse))}"));
        }

        return lines.Count > 0
            ? string.Join('\n', lines)
            : "You have not published anything yet. Start with 'tomada company sample --help'.";
    }

    private static string Describe(PutEvse evse, SetEvseAvailability? offer)
    {
        string plugs = string.Join(", ", evse.Connectors.Select(each => string.Create(
            CultureInfo.InvariantCulture,
            $"{ConnectorStandards.OcpiName(each.Standard)} {each.MaxPowerW / 1_000m:0.#} kW")));
        string offered = offer switch
        {
            { Availability: Availability.Available, Reservable: false } => "reservations paused",
            { Availability: Availability.Available } =>
                $"offered until {Display.Time(offer.ValidUntil)}",
            _ => "not offered",
        };
        string label = evse.Label is null ? "" : $"labelled {evse.Label}, ";
        return $"{label}{plugs}, tariff {evse.Tariff.Name}, {offered}";
    }
}
