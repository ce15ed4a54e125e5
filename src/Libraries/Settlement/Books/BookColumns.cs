using System.Collections.Immutable;

namespace Tomada.Settlement.Books;

/// <summary>The zero-based index of each column that was found.</summary>
/// <param name="Id">The session or leg.</param>
/// <param name="Amounts">One amount column, or a debit and a credit column.</param>
/// <param name="Currency">The currency.</param>
/// <param name="Mark">The debit or credit mark.</param>
/// <param name="Type">The type of document, which can name a credit note.</param>
public sealed record ColumnPlaces(
    int Id, ImmutableArray<AmountColumn> Amounts, int? Currency, int? Mark, int? Type);

/// <summary>A column of amounts.</summary>
/// <param name="Index">Its zero-based index.</param>
/// <param name="Mark">D for a debit column, C for a credit column, and otherwise null.</param>
/// <param name="Currency">The currency in its name, if any.</param>
public sealed record AmountColumn(int Index, string? Mark, string? Currency);

/// <summary>Finds the columns of a company's books by their given or usual names.</summary>
/// <param name="named">The names that the user gave, by keys such as <c>id</c>.</param>
public sealed class BookColumns(IReadOnlyDictionary<string, string> named)
{
    public const string Id = "id";
    public const string Amount = "amount";
    public const string Currency = "currency";
    public const string Mark = "mark";
    public const string Debit = "debit";
    public const string Credit = "credit";
    public const string Type = "type";

    private static readonly string[] s_creditNotes =
        ["creditnote", "creditmemo", "notadecredito", "notacredito", "estorno", "gutschrift"];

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
            [Mark] = ["dc", "cd", "drcr", "debitcredit", "debitocredito", "sollhaben"],
            [Debit] = ["debit", "debito"],
            [Credit] = ["credit", "credito"],
            [Type] = ["type", "documenttype", "tipo", "tipodedocumento", "document", "documento"],
        }.ToImmutableSortedDictionary(StringComparer.Ordinal);

    /// <summary>Describes the required columns, for an error.</summary>
    public string Missing => Describe(
        "an ID column (session, cdr, sessão, id)", "an amount column (total, amount, valor)",
        " and ");

    public string MissingInPortuguese => Describe(
        "uma coluna de ID (sessão, cdr, id)", "uma coluna de valor (total, valor)", " e ");

    /// <summary>Reads <c>id=NAME</c>.</summary>
    /// <exception cref="FormatException">It names no column.</exception>
    public static KeyValuePair<string, string> Parse(string text) =>
        text.Split('=', 2) is [var what, { Length: > 0 } name] && s_usual.ContainsKey(what)
            ? new(what, name)
            : throw new FormatException(
                $"'{text}' is not a column mapping; use KEY=NAME, where KEY is one of "
                + string.Join(", ", s_usual.Keys));

    /// <summary>Finds the columns in a header row; null if it is not the header.</summary>
    public ColumnPlaces? Find(string[] row)
    {
        string[] names = [.. row.Select(Plain)];
        bool usesSides = named.ContainsKey(Debit) || named.ContainsKey(Credit);
        ImmutableArray<AmountColumn> amounts = (Place(Amount), Place(Debit), Place(Credit)) switch
        {
            ({ } amount, _, _) when !usesSides => [Column(amount, null)],
            (_, { } debit, { } credit) when !named.ContainsKey(Amount) =>
                [Column(debit, "D"), Column(credit, "C")],
            _ => [],
        };
        return Place(Id) is { } id && !amounts.IsEmpty && named.Keys.All(x => Place(x) is not null)
            ? new ColumnPlaces(id, amounts, Place(Currency), Place(Mark), Place(Type))
            : null;

        AmountColumn Column(int index, string? mark) =>
            new(index, mark, CurrencySigns.InHeader(row[index]));

        int? Place(string what)
        {
            IEnumerable<string> wanted =
                named.TryGetValue(what, out string? name) ? [Plain(name)] : s_usual[what];
            return wanted.Select(each => Array.IndexOf(names, each))
                .Where(at => at >= 0).Select(at => (int?)at).FirstOrDefault();
        }
    }

    /// <summary>Returns whether the name of a document means a credit note.</summary>
    internal static bool IsCreditNote(string? type) => type is not null && Plain(type) is var plain
        && s_creditNotes.Any(each => plain.StartsWith(each, StringComparison.Ordinal));

    private string Describe(string id, string amount, string conjunction) => string.Join(
        conjunction,
        named.Keys.Prepend(Amount).Prepend(Id).Distinct().Select(each =>
            named.TryGetValue(each, out string? name) ? $"'{name}'" : each == Id ? id : amount));

    /// <summary>Keeps only letters and digits, without accents or text in brackets.</summary>
    internal static string Plain(string name)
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
