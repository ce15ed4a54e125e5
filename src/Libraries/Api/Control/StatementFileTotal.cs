using System.Globalization;
using Tomada.Primitives;

namespace Tomada.Api.Control;

/// <summary>The sum of a statement file's lines in one currency.</summary>
/// <param name="Lines">The number of lines.</param>
/// <param name="Position">What the company is owed, or owes if it is negative.</param>
public sealed record StatementFileTotal(int Lines, Money Position)
{
    /// <summary>The response header. An example of its value is <c>BRL 3 -4500;EUR 1 900</c>.
    /// </summary>
    public const string Header = "Tomada-Statement-Totals";

    private const string None = "none";

    public static string Format(IEnumerable<StatementFileTotal> totals) => string.Join(
        ';',
        totals.Select(each => FormattableString.Invariant(
            $"{each.Position.Currency} {each.Lines} {each.Position.Amount}")).DefaultIfEmpty(None));

    public static StatementFileTotal[] Parse(string header) =>
    [
        .. from each in header == None ? [] : header.Split(';')
           let parts = each.Split(' ')
           let amount = long.Parse(parts[2], CultureInfo.InvariantCulture)
           select new StatementFileTotal(
               int.Parse(parts[1], CultureInfo.InvariantCulture),
               new Money(amount, Currency.Parse(parts[0]))),
    ];
}
