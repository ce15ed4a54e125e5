using System.Collections.Immutable;

namespace Tomada.Settlement.Books;

/// <summary>The zero-based index of each column.</summary>
public sealed record ColumnPlaces(int Id, int Amount, int? Currency);

/// <summary>Finds the columns of a company's books by their given or usual names.</summary>
/// <param name="named">Of <c>id</c>, <c>amount</c> and <c>currency</c>, those that were named.
/// </param>
public sealed class BookColumns(IReadOnlyDictionary<string, string> named)
{
    public const string Id = "id";
    public const string Amount = "amount";
    public const string Currency = "currency";

    // Earlier names take precedence, because "id" alone may be a row number.
    private static readonly ImmutableSortedDictionary<string, string[]> s_usual =
        new Dictionary<string, string[]>
        {
            [Id] =
            [
                "session", "sessionid", "sessao", "idsessao", "iddasessao", "cdr",
                "cdrid", "idcdr", "iddocdr", "reference", "referencia", "id",
            ],
            [Amount] =
            [
                "total", "totalamount", "totalcost", "valortotal", "amount", "valor", "montante",
                "custototal", "custo",
            ],
            [Currency] = ["currency", "moeda"],
        }.ToImmutableSortedDictionary(StringComparer.Ordinal);

    /// <summary>Describes the required columns, for an error.</summary>
    public string Missing => string.Join(" and ", new[] { Id, Amount }.Select(
        each => named.TryGetValue(each, out string? name) ? $"'{name}'" : each switch
        {
            Id => "an ID column (session, cdr, sessão, id)",
            _ => "an amount column (total, amount, valor)",
        }));

    /// <summary>Reads <c>id=NAME</c>.</summary>
    /// <exception cref="FormatException">It names no column.</exception>
    public static KeyValuePair<string, string> Parse(string text) =>
        text.Split('=', 2) is [var what, { Length: > 0 } name] && s_usual.ContainsKey(what)
            ? new(what, name)
            : throw new FormatException(
                $"'{text}' is not a column mapping; use id=NAME, amount=NAME or currency=NAME");

    /// <summary>Finds the columns in a header row; null if it is not the header.</summary>
    public ColumnPlaces? Find(string[] row)
    {
        string[] names = [.. row.Select(Plain)];
        return Place(Id) is { } id && Place(Amount) is { } amount
            ? new ColumnPlaces(id, amount, Place(Currency))
            : null;

        int? Place(string what)
        {
            IEnumerable<string> wanted =
                named.TryGetValue(what, out string? name) ? [Plain(name)] : s_usual[what];
            return wanted.Select(each => Array.IndexOf(names, each))
                .Where(at => at >= 0).Select(at => (int?)at).FirstOrDefault();
        }
    }

    /// <summary>Keeps only letters and digits, without accents or text in brackets.</summary>
    private static string Plain(string name)
    {
        int bracket = name.IndexOf('(', StringComparison.Ordinal);
        return string.Concat((bracket > 0 ? name[..bracket] : name).ToLowerInvariant()
            .Where(char.IsLetterOrDigit).Select(letter => letter switch
            {
                'ã' or 'á' or 'â' or 'à' => 'a',
                'é' or 'ê' => 'e',
                'í' => 'i',
                'õ' or 'ó' or 'ô' => 'o',
                'ú' => 'u',
                'ç' => 'c',
                _ => letter,
            }));
    }
}
