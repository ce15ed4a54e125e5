using System.Text;
using System.Text.Json;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Settlement.Statements;

namespace Tomada.Import.Tests.Clearing;

/// <summary>
/// A closed period as a node tells it, in two pages: br-aaa owes for two charges, one of them with
/// taxes, is owed a penalty, and charged at its own station.
/// </summary>
internal static class PeriodOfThree
{
    public static CompanyId Company { get; } = CompanyId.Parse("br-aaa");

    public static string Root { get; } = new('d', 64);

    /// <summary>A session or leg of one of the trips.</summary>
    public static string Id(char trip, string rest) => $"{new string(trip, 64)}/{rest}";

    public static Task<Statement> OpenAsync(long ledgerBrl = -2_040) => Statement.OpenAsync(
        (before, _) => Task.FromResult(Page(before is null, ledgerBrl)), default);

    public static async Task<List<StatementLine>> LinesAsync()
    {
        List<StatementLine> lines = [];
        await foreach (StatementLine line in (await OpenAsync()).LinesAsync(default))
        {
            lines.Add(line);
        }

        return lines;
    }

    private static JsonElement Page(bool isFirst, long ledgerBrl)
    {
        using MemoryStream text = new();
        using (Utf8JsonWriter json = new(text))
        {
            json.WriteStartObject();
            json.WriteString("company", Company.Value);
            json.WritePropertyName("period");
            Period.Codec.WriteJson(json, PeriodWith(ledgerBrl));
            json.WriteStartObject("head");
            json.WriteNumber("size", 90);
            json.WriteString("root", Root);
            json.WriteEndObject();
            json.WriteStartArray("items");
            if (isFirst)
            {
                Cdr taxed = Charge('a', "br-bbb/dc-1", 2_000, Currency.Brl);
                Write(json, "cdr", taxed, Cdr.Codec.WriteJson, 71, new CdrPrice(
                    taxed.Session, [], new Money(2_000, Currency.Brl),
                    new Money(2_500, Currency.Brl), MetLimit.None));
                Write(
                    json, "cdr", Charge('b', "br-aaa/dc-9", 700, Currency.Brl),
                    Cdr.Codec.WriteJson, 72);
            }
            else
            {
                Write(
                    json, "cdr", Charge('c', "jp-ccc/dc-1", 1_500, Currency.Parse("JPY")),
                    Cdr.Codec.WriteJson, 60);
                Write(
                    json, "cdr", Charge('e', "br-bbb/dc-1", 540, Currency.Brl),
                    Cdr.Codec.WriteJson, null);
                Write(json, "broken", s_broken, BrokenLeg.Codec.WriteJson, 55);
            }

            json.WriteEndArray();
            json.WriteBoolean("complete", true);
            if (isFirst)
            {
                json.WriteNumber("before", 40);
            }

            json.WriteEndObject();
        }

        return JsonDocument.Parse(Encoding.UTF8.GetString(text.ToArray())).RootElement;
    }

    private static void Write<T>(
        Utf8JsonWriter json,
        string name,
        T value,
        Action<Utf8JsonWriter, T> write,
        long? index,
        CdrPrice? price = null)
    {
        json.WriteStartObject();
        json.WritePropertyName(name);
        write(json, value);
        if (price is not null)
        {
            json.WritePropertyName("price");
            CdrPrice.Codec.WriteJson(json, price);
        }

        if (index is { } at)
        {
            json.WriteNumber("index", at);
        }

        json.WriteEndObject();
    }

    private static Period PeriodWith(long ledgerBrl) => new(
        3,
        PeriodState.Closed,
        Timestamp.Parse("2026-12-01T00:00:00.000Z"),
        Timestamp.Parse("2027-01-01T00:00:00.000Z"),
        [
            new Position(Company, new Money(ledgerBrl, Currency.Brl)),
            new Position(CompanyId.Parse("br-bbb"), new Money(-ledgerBrl, Currency.Brl)),
            new Position(Company, new Money(-1_500, Currency.Parse("JPY"))),
            new Position(CompanyId.Parse("jp-ccc"), new Money(1_500, Currency.Parse("JPY"))),
        ],
        []);

    private static Cdr Charge(char trip, string evse, long amount, Currency currency) => new(
        SessionId.Parse(Id(trip, "1/1")),
        Company,
        EvseId.Parse(evse),
        Digest.Zero,
        new TimeWindow(
            Timestamp.Parse("2026-12-23T10:00:00.000Z"),
            Timestamp.Parse("2026-12-23T10:30:00.000Z")),
        20_000,
        [],
        new Money(amount, currency),
        CdrState.Settled,
        Timestamp.Parse("2026-12-23T10:30:01.000Z"),
        null,
        3);

    private static readonly BrokenLeg s_broken = new(
        LegId.Parse(Id('f', "2")),
        CompanyId.Parse("br-bbb"),
        Company,
        BreakReason.Faulted,
        true,
        Timestamp.Parse("2026-12-24T08:00:00.000Z"),
        100,
        new Money(500, Currency.Brl),
        3);
}
