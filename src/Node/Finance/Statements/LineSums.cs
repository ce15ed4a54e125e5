using System.Globalization;
using Microsoft.Data.Sqlite;
using Tomada.Charging;
using Tomada.Node.Storage.History;
using Tomada.Settlement.Statements;

namespace Tomada.Node.Statements;

/// <summary>
/// Collects changes to the stored sums. A sum is itself a line with one tax rate, so the code that
/// adds up lines gives the same totals and invoice amounts for their sums.
/// </summary>
internal sealed class LineSums
{
    private readonly Dictionary<(int Period, string Key), StatementLine> _changes = [];

    public static List<StatementLine> Read(SqliteConnection connection, int period) =>
        [.. LineRows.ReadSums(connection, period).SelectMany(LineBytes.Decode)
            .Where(each => each.Count != 0)];

    /// <summary>Adds a line, or takes it out again.</summary>
    public void Add(StatementLine line, bool isRemoved)
    {
        foreach (TaxPart part in line.Taxes)
        {
            (int, string) key = (line.Period!.Value, KeyOf(line, part));
            StatementLine change = isRemoved ? Sum(line, part.Negated(), -1) : Sum(line, part, 1);
            _changes[key] = Plus(change, _changes.GetValueOrDefault(key));
        }
    }

    public void Write(SqliteConnection connection)
    {
        foreach (((int period, string key), StatementLine change) in _changes)
        {
            StatementLine? stored = LineRows.ReadSums(connection, period, key)
                .SelectMany(LineBytes.Decode).SingleOrDefault();
            LineRows.WriteSum(connection, period, key, LineBytes.Encode([Plus(change, stored)]));
        }
    }

    /// <summary>
    /// An invoice leaves out parts that are zero. The key has their signs, so that a sum is zero
    /// exactly where each of its parts is.
    /// </summary>
    private static string KeyOf(StatementLine line, TaxPart part) => string.Create(
        CultureInfo.InvariantCulture,
        $"{line.Debtor}/{line.Creditor}/{line.Total.Currency}/{line.Kind}/{line.ChargeKind}/"
        + $"{line.Corrects?.Period}/{line.IsReverseCharged}/{part.RateMicros}/"
        + $"{Math.Sign(part.EnergyWh)}/{Math.Sign(part.EnergyNet.Amount)}/"
        + $"{Math.Sign((part.Net - part.EnergyNet).Amount)}/{Math.Sign(part.Total.Amount)}");

    private static StatementLine Plus(StatementLine one, StatementLine? other) => other is null
        ? one
        : Sum(one, one.Taxes[0].Plus(other.Taxes[0]), one.Count + other.Count);

    private static StatementLine Sum(StatementLine like, TaxPart sum, int count) => new(
        like.Kind, "", default, like.Debtor, like.Creditor, null, default, sum.EnergyWh, sum.Net,
        sum.Total, null)
    {
        Taxes = [sum],
        Count = count,
        IsReverseCharged = like.IsReverseCharged,
        Period = like.Period,
        Corrects = like.Corrects is { } was ? was with { Time = default, Total = sum.Total } : null,
    };
}
