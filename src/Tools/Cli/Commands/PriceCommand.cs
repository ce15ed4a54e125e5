using System.CommandLine;
using System.Globalization;
using System.Text.Json;
using Spectre.Console;
using Tomada.Common;
using Tomada.Demo;
using Tomada.Demo.Cars;
using Tomada.Import.Pricing;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;
using Tomada.Settlement.Statements;

namespace Tomada.Cli.Commands;

/// <summary><c>tomada price</c>: prints the itemized price of a session.</summary>
internal static class PriceCommand
{
    private const string Help =
        """
        Compute the price of a session under an OCPI tariff.

        Reads OCPI 2.1.1, 2.2.1 or 2.3.0 and applies the ledger's pricing rules. It needs no node.
        Describe the session as consecutive periods:
          keep:15m               reserved for 15 minutes; alone, it prices an unused reservation
          charge:60m:20kWh       20 kWh charged in 60 minutes
          charge:2h:20kWh:16A    with the current, for tariffs that depend on it
          park:40m               parked for 40 minutes without charging

        Examples:
          tomada price tariff.json charge:60m:20kWh
          tomada price tariff.json keep:15m charge:2h:11.5kWh park:40m --at 2026-11-23T16:55
          tomada price tariff.json keep:60m --zone America/Bahia --json price.json
        """;

    public static Command Create()
    {
        Argument<FileInfo> file = new("tariff") { Description = "A JSON file with one tariff." };
        Argument<string[]> periods = new("periods")
        {
            Description = "The periods of the session, in order.",
            Arity = new ArgumentArity(1, 1_000),
        };
        Option<string> at = new("--at")
        {
            HelpName = "time",
            Description = "The start of the session, in the time zone of --zone.",
            DefaultValueFactory = _ => "2026-01-05T09:00",
        };
        Option<string> zone = new("--zone")
        {
            Description = "The location's IANA time zone.",
            DefaultValueFactory = _ => "America/Sao_Paulo",
        };
        Option<FileInfo?> json =
            new("--json") { Description = "Also write the price to this file as JSON." };
        Command command = new("price", Help) { file, periods, at, zone, json };
        command.SetAction(parsed =>
        {
            SessionQuote quote = SessionQuote.Compute(
                parsed.GetRequiredValue(file),
                parsed.GetRequiredValue(periods),
                parsed.GetRequiredValue(at),
                parsed.GetRequiredValue(zone),
                note => Console.Error.WriteLine($"note: {note}"));
            Show(quote);
            if (parsed.GetValue(json) is { } target)
            {
                Write(target, quote.Price);
            }

            return ExitCodes.Passed;
        });
        return command;
    }

    private static void Show(SessionQuote quote)
    {
        SessionPrice price = quote.Price;
        Spectre.Console.Table table =
            CarTables.New("from", "type", "element", "measured", "billed", "price", "tax", "cost");
        table.Columns[^1].RightAligned();
        foreach (PriceLine line in price.Lines)
        {
            table.AddRow(
                quote.Format(line.From, "MM-dd HH:mm"),
                TypeOf(line),
                Text(line.Element),
                Volume(line.Type, line.Volume),
                Volume(line.Type, line.Billed),
                Micros(line.PriceMicros),
                line.VatMicros is { } vat ? $"{TaxRate.Of(vat, price.AfterTaxes.Currency)}" : "",
                Micros(line.CostMicros));
        }

        TextLayout.OpenConsole().Write(table);
        AnsiConsole.WriteLine();
        if (price.Limit != MetLimit.None)
        {
            string limit = price.Limit == MetLimit.MinPrice ? "min_price" : "max_price";
            AnsiConsole.WriteLine($"The tariff's {limit} applies.");
        }

        AnsiConsole.WriteLine($"before taxes  {price.BeforeTaxes}");
        AnsiConsole.WriteLine($"taxes         {price.Taxes}");
        AnsiConsole.WriteLine($"to pay        {price.AfterTaxes}");
    }

    private static void Write(FileInfo target, SessionPrice price)
    {
        using FileStream stream = target.Create();
        using Utf8JsonWriter json = new(stream, new JsonWriterOptions { Indented = true });
        json.WriteStartObject();
        json.WriteString("command", "price");
        json.WriteBoolean("passed", true);
        json.WriteStartArray("results");
        WriteResult(json, "beforeTaxes", price.BeforeTaxesMicros, price.BeforeTaxes);
        WriteResult(json, "afterTaxes", price.AfterTaxesMicros, price.AfterTaxes);
        json.WriteEndArray();
        json.WriteStartArray("lines");
        foreach (PriceLine line in price.Lines)
        {
            PriceLine.Codec.WriteJson(json, line);
        }

        json.WriteEndArray();
        json.WriteEndObject();
    }

    private static void WriteResult(Utf8JsonWriter json, string id, long micros, Money rounded)
    {
        json.WriteStartObject();
        json.WriteString("id", id);
        json.WriteNumber("measured", micros / 1_000_000m);
        json.WriteNull("limit");
        json.WriteString("unit", rounded.Currency.Code);
        json.WriteNumber("rounded", rounded.Amount);
        json.WriteBoolean("pass", true);
        json.WriteEndObject();
    }

    /// <summary>Names a line with the words of the tariff file.</summary>
    private static string TypeOf(PriceLine line)
    {
        string type = EnumNames.UpperSnake($"{line.Type}");
        return line.Reservation is { } kind ? $"{type} ({EnumNames.UpperSnake($"{kind}")})" : type;
    }

    private static string Volume(PriceDimension type, long volume) => type switch
    {
        PriceDimension.Energy => $"{Text(volume / 1_000m)} kWh",
        PriceDimension.Flat => "1",
        _ => $"{Text(decimal.Round(volume / 60_000m, 3))} min",
    };

    private static string Micros(long micros) =>
        (micros / 1_000_000m).ToString("0.00####", CultureInfo.InvariantCulture);

    private static string Text(decimal value) =>
        value.ToString("0.######", CultureInfo.InvariantCulture);
}
