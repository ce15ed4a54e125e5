using System.Globalization;
using Tomada.Primitives.Encoding;
using Tomada.Settlement.Spreadsheets;

namespace Tomada.Settlement.Statements;

/// <summary>
/// A small table. A cell is null, text, a number, a flag, a time or an amount of money.
/// </summary>
internal sealed record StatementTable(string[] Columns, IEnumerable<object?[]> Rows);

/// <summary>
/// Defines the columns that the file formats share. They are a released format, so new columns go
/// at the end.
/// </summary>
internal static class StatementTables
{
    public static string[] LineColumns { get; } =
    [
        "kind", "id", "trip", "leg", "debtor", "creditor", "evse", "time", "energyWh", "net", "tax",
        "total", "currency", "position", "entry", "headSize", "headRoot", "period", "type",
        "taxRate", "reverseCharge", "energyNet", "correctsId", "correctsPeriod", "correctsTotal",
    ];

    public static object?[] Row(Statement statement, StatementLine line) =>
    [
        NameOf(line.Kind), line.Id, line.Leg.Trip.ToString(), line.Leg.Number, line.Debtor.Value,
        line.Creditor.Value, line.Evse?.ToString(), line.Time, line.EnergyWh, line.Net, line.Tax,
        line.Total, line.Total.Currency.Code, line.PositionOf(statement.Company), line.Entry,
        statement.HeadSize, statement.HeadRoot, line.Period, TypeOf(line),
        line.Taxes is [var only] ? only.RatePercent() : RatesOf(line), line.IsReverseCharged,
        line.EnergyNet, line.Corrects is null ? null : line.Id, line.Corrects?.Period,
        line.Corrects?.Total,
    ];

    public static object?[] Row(Statement statement, StatementTotal total) =>
    [
        "TOTAL", null, null, null, null, null, null, null, total.EnergyWh, total.Net, total.Tax,
        total.Total, total.Total.Currency.Code, total.Position, null, statement.HeadSize,
        statement.HeadRoot, null, null, null, null, null, null, null, null,
    ];

    public static StatementTable Totals(Statement statement, StatementOptions options) => new(
        [
            "partner", "partnerName", "side", "kind", "creditNote", "taxRate", "reverseCharge",
            "lines", "energyWh", "energyNet", "net", "tax", "total", "currency", "position",
        ],
        statement.Partners.List().Select(each => (object?[])
        [
            each.Partner, NameOf(each.Partner, options), each.Side, each.Kind, each.CreditNote,
            (decimal?)each.TaxRate, each.ReverseCharge, each.Lines, each.EnergyWh, each.EnergyNet,
            each.Net, each.Tax, each.Total, each.Total.Currency.Code, each.Position,
        ]));

    public static StatementTable Advice(Statement statement, StatementOptions options) => new(
        [
            "period", "partner", "partnerName", "side", "itemTotal", "clearedBy", "amount",
            "currency", "reference", "shortReference", "payer", "payee", "paymentAmount",
            "paymentState",
        ],
        RemittanceAdvice.Of(statement, options.Network).Select(each => (object?[])
        [
            statement.Period.Number, each.Partner, NameOf(each.Partner, options), each.Side,
            each.ItemTotal, each.ClearedBy, each.Amount, each.Amount.Currency.Code,
            each.Payment?.Reference, each.Payment?.ShortReference, each.Payment?.From,
            each.Payment?.To, each.Payment?.Amount, each.Payment?.State,
        ]));

    /// <summary>Describes what the statement covers, in one row.</summary>
    public static StatementTable About(Statement statement) => new(
        [
            "company", "period", "from", "until", "month", "rangeFrom", "rangeUntil", "headSize",
            "headRoot",
        ],
        [
            [
                statement.Company.Value,
                .. statement.SpansPeriods
                    ? new object?[4]
                    : [
                        statement.Period.Number, statement.Period.From, statement.Period.Until,
                        statement.Period.Month,
                    ],
                statement.Range.From, statement.Range.Until, statement.HeadSize, statement.HeadRoot,
            ],
        ]);

    public static string NameOf(LineKind kind) => EnumNames.UpperSnake(kind.ToString());

    public static string TypeOf(StatementLine line) => line switch
    {
        { IsCreditNote: true } => "CREDIT_NOTE",
        { Corrects: not null } => "REDUCED_CHARGE",
        _ => "CHARGE",
    };

    /// <summary>Joins the rates in percent, as in "7+19". Null if the line has none.</summary>
    public static string? RatesOf(StatementLine line) => line.Taxes is [{ RateMicros: null }]
        ? null
        : string.Join('+', line.Taxes.Select(
            each => each.RatePercent()?.ToString(CultureInfo.InvariantCulture) ?? "none"));

    private static TypedText? NameOf(string company, StatementOptions options) =>
        options.Names.TryGetValue(company, out string? name) ? new TypedText(name) : null;
}
