using System.Globalization;
using System.Text.RegularExpressions;
using Tomada.Primitives;
using Tomada.Settlement.Statements;

namespace Tomada.Settlement.Books;

/// <summary>The decimal separator.</summary>
public enum DecimalMark
{
    Comma = ',',
    Point = '.',
}

/// <summary>
/// Reads amounts as people and programs write them: <c>1.234,50</c>, <c>R$ 12.5</c>, <c>(3,00)</c>,
/// <c>60,00 D</c>.
/// </summary>
/// <param name="mark">The decimal separator of the whole file.</param>
public sealed partial class AmountReader(DecimalMark mark)
{
    /// <summary>Longest text that can be an amount; matching a longer one would take long.
    /// </summary>
    private const int AmountLengthMax = 100;

    private const int AmountMax = StatementLimits.BooksAmountMax;

    // S and H are the German marks for debit and credit.
    private const string MarkPattern = "(?<mark>(?i:DR|DB|CR|[DCSH]))";

    /// <summary>Detects the decimal separator that all amounts of a file use.</summary>
    /// <exception cref="BooksFormatException">The amounts differ, or all are ambiguous.</exception>
    public static AmountReader For(IEnumerable<BookedRow> rows)
    {
        BookedRow? unclear = null;
        (DecimalMark Mark, BookedRow Row)? known = null;
        foreach (BookedRow row in rows)
        {
            (DecimalMark? found, bool isUnclear) = MarkOf(Digits(Match(row.Amount)));
            unclear ??= isUnclear ? row : null;
            if (found is { } mark && known is { } before && before.Mark != mark)
            {
                throw new BooksFormatException(
                    $"line {before.Row.Line} has '{before.Row.Amount}' and line {row.Line} "
                    + $"'{row.Amount}': their decimal separators differ; use the same one for all "
                    + "amounts",
                    $"a linha {before.Row.Line} tem '{before.Row.Amount}' e a linha {row.Line} tem "
                    + $"'{row.Amount}'; use o mesmo separador decimal em todos os valores");
            }

            known ??= found is { } first ? (first, row) : null;
        }

        return known is null && unclear is not null
            ? throw BooksFormatException.At(
                unclear.Line,
                $"'{unclear.Amount}' could have a decimal or a thousands separator; choose the "
                + "decimal separator (--decimal comma or --decimal point)",
                $"'{unclear.Amount}' pode ter um separador decimal ou de milhar; escolha o "
                + "separador decimal")
            : new AmountReader(known?.Mark ?? DecimalMark.Point);
    }

    /// <summary>Reads the amount of a row. A debit is positive, and a credit is negative.
    /// </summary>
    /// <exception cref="BooksFormatException">The text is not an amount.</exception>
    public decimal Read(BookedRow row)
    {
        Match match = Match(row.Amount);
        string[] parts = Digits(match).Split((char)mark);
        if (parts.Length > 2 || !Whole().IsMatch(parts[0])
            || !parts.Skip(1).All(decimals => decimals.All(char.IsAsciiDigit))
            || !decimal.TryParse(
                $"{parts[0].Replace(".", "", StringComparison.Ordinal)
                    .Replace(",", "", StringComparison.Ordinal)}.{parts.ElementAtOrDefault(1)}",
                NumberStyles.AllowDecimalPoint,
                CultureInfo.InvariantCulture,
                out decimal amount))
        {
            throw BooksFormatException.At(
                row.Line,
                $"'{row.Amount}' is not an amount; write it like 12.50",
                $"'{row.Amount}' não é um valor; escreva-o como 12,50");
        }

        return IsNegative(row, match) ? -amount : amount;
    }

    /// <summary>Returns whether a row is marked as a debit or a credit.</summary>
    internal static bool HasMark(BookedRow row) =>
        !string.IsNullOrEmpty(row.Mark) || Match(row.Amount).Groups["mark"].Success;

    /// <summary>Reads the amount of a row in the currency that the file gives it.</summary>
    /// <param name="row">The row.</param>
    /// <param name="likely">The ledger's currency, which applies if the file names none.</param>
    internal Money MoneyOf(BookedRow row, Currency? likely)
    {
        decimal amount = Read(row);
        Currency currency = CurrencyOf(row, likely);
        if (Math.Abs(amount) > AmountMax)
        {
            throw BooksFormatException.At(
                row.Line,
                $"'{row.Amount}' is above the limit of {AmountMax}; correct it",
                $"'{row.Amount}' excede o limite de {AmountMax}; corrija-o");
        }

        for (int i = 0; i < currency.Exponent; i++)
        {
            amount *= 10;
        }

        return amount == decimal.Truncate(amount)
            ? new Money((long)amount, currency)
            : throw BooksFormatException.At(
                row.Line,
                $"'{row.Amount}' has too many decimals; {currency} has {currency.Exponent}",
                $"'{row.Amount}' tem casas decimais demais; {currency} tem {currency.Exponent}");
    }

    private static Currency CurrencyOf(BookedRow row, Currency? likely)
    {
        List<string> signs =
            [.. Match(row.Amount).Groups["currency"].Captures.Select(each => each.Value)];
        if (row.Currency is { Length: > 0 } column)
        {
            signs.Add(column);
        }
        else if (signs.Count == 0 && row.HeaderCurrency is { } header)
        {
            signs.Add(header);
        }

        // A code decides what a symbol such as $ means.
        Currency? found = null;
        foreach (string sign in signs.OrderByDescending(each => each.Length))
        {
            Currency next = CurrencySigns.Parse(sign, found ?? likely, row.Line);
            found = found is null || found == next ? next : throw BooksFormatException.At(
                row.Line,
                $"'{row.Amount}' is given in both {found} and {next}; correct one of them",
                $"'{row.Amount}' consta em {found} e em {next}; corrija uma das moedas");
        }

        return found ?? likely ?? throw BooksFormatException.At(
            row.Line,
            $"the currency of '{row.Amount}' is unknown, because the ledger has no {row.Id}; use "
            + "the full ID from the statement, or add a currency column",
            $"a moeda de '{row.Amount}' é desconhecida, porque {row.Id} não consta no período; "
            + "use o ID completo do extrato ou inclua uma coluna de moeda");
    }

    private static bool IsNegative(BookedRow row, Match match)
    {
        bool hasMinus = row.Amount.AsSpan().ContainsAny('-', '\u2212', '(');
        bool[] isCredit =
        [
            .. match.Groups["mark"].Captures.Select(each => each.Value).Append(row.Mark ?? "")
                .Where(each => each.Length > 0).Select(each => IsCredit(row, each)).Distinct(),
        ];
        if (isCredit.Length + (hasMinus ? 1 : 0) > 1)
        {
            throw BooksFormatException.At(
                row.Line,
                $"the direction of '{row.Amount}' is unclear; give either a sign or one debit or "
                + "credit mark",
                $"o sentido de '{row.Amount}' é ambíguo; use um sinal ou uma única indicação de "
                + "débito ou crédito");
        }

        return hasMinus || isCredit is [true];
    }

    private static bool IsCredit(BookedRow row, string mark) => BookColumns.Plain(mark) switch
    {
        "d" or "dr" or "db" or "debit" or "debito" or "s" or "soll" => false,
        "c" or "cr" or "credit" or "credito" or "h" or "haben" => true,
        _ => throw BooksFormatException.At(
            row.Line,
            $"'{mark}' is not a debit or credit mark; use D or C",
            $"'{mark}' não indica débito nem crédito; use D ou C"),
    };

    private static Match Match(string text) =>
        Amount().Match(text.Length > AmountLengthMax ? "" : text);

    /// <summary>Returns the number without its sign, currency and spaces, or nothing.</summary>
    private static string Digits(Match amount) => Spaces().Replace(amount.Groups["n"].Value, "");

    private static (DecimalMark? Mark, bool IsUnclear) MarkOf(string digits)
    {
        int last = digits.LastIndexOfAny([',', '.']);
        if (last < 0)
        {
            return (null, false);
        }

        DecimalMark mark = (DecimalMark)digits[last];
        DecimalMark other = mark == DecimalMark.Comma ? DecimalMark.Point : DecimalMark.Comma;
        return digits.IndexOf(digits[last], StringComparison.Ordinal) < last
            ? (other, false)
            : digits.Contains((char)other, StringComparison.Ordinal)
                || digits.Length - last != 4 || last is 0 or > 3 || digits[0] == '0'
            ? (mark, false)
            : (null, true);
    }

    [GeneratedRegex(@"^\d*$|^\d{1,3}([.,]\d{3})+$")]
    private static partial Regex Whole();

    [GeneratedRegex(
        $@"^(?:{MarkPattern}\s+)?[-\u2212+(\s]*(?<currency>{CurrencySigns.Pattern})?[-\u2212+\s]*"
        + $@"(?<n>(?:[\d.,'’][\d.,\s'’]*)?\d)\s*(?<currency>{CurrencySigns.Pattern})?[-)\s]*"
        + $"{MarkPattern}?$")]
    private static partial Regex Amount();

    [GeneratedRegex(@"[\s'’]")]
    private static partial Regex Spaces();
}
