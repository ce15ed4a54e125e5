using System.Globalization;
using Tomada.Primitives;
using Tomada.Settlement.Statements;

namespace Tomada.Settlement.Books;

/// <summary>The fields of a statement line that a comparison needs.</summary>
/// <param name="Number">Its place in the statement.</param>
/// <param name="Id">The session or leg.</param>
/// <param name="Debtor">The company that owes.</param>
/// <param name="Creditor">The company that is owed.</param>
/// <param name="Time">When the session, leg or dispute ended.</param>
/// <param name="Total">The amount owed.</param>
/// <param name="IsCreditNote">Whether it reduces a charge of an earlier period.</param>
public sealed record LedgerLine(
    long Number, string Id, CompanyId Debtor, CompanyId Creditor, Timestamp Time, Money Total,
    bool IsCreditNote)
{
    internal CompanyId Buyer => IsCreditNote ? Creditor : Debtor;

    internal long PositionOf(CompanyId company) =>
        (Creditor == company ? Total.Amount : 0) - (Debtor == company ? Total.Amount : 0);
}

/// <summary>
/// Divides the ledger's lines and the books' rows by ID, so that only one part of each has to be
/// in memory.
/// </summary>
/// <param name="folder">The folder of the temporary file.</param>
internal sealed class BooksParts(string folder) : IDisposable
{
    private const int Count = 256;
    private const int RowsMax = StatementLimits.BooksRowsPerIdMax;

    private readonly Spool _spool = new(folder);
    private readonly Dictionary<uint, (Spool.Rows Ledger, Spool.Rows Books)> _parts = [];
    private readonly HashSet<Currency> _currencies = [];
    private long _lines;

    /// <summary>The currency of all the ledger's lines; null if they have several.</summary>
    public Currency? OnlyCurrency => _currencies.Count == 1 ? _currencies.Single() : null;

    public void Dispose() => _spool.Dispose();

    public void Add(StatementLine line)
    {
        _currencies.Add(line.Total.Currency);
        PartOf(line.Id).Ledger.Add(
            Text(_lines++), line.Id, line.Debtor.Value, line.Creditor.Value, Text(line.Time.UnixMs),
            Text(line.Total.Amount), line.Total.Currency.Code, line.IsCreditNote ? "" : null);
    }

    /// <exception cref="BooksFormatException">Too many rows have the same ID.</exception>
    public void Add(BookedRow row)
    {
        Spool.Rows rows = PartOf(row.Id.ToLowerInvariant()).Books;
        if (rows.Count == RowsMax)
        {
            throw BooksFormatException.At(
                row.Line,
                $"about {RowsMax} rows have the same ID; check the ID column",
                $"cerca de {RowsMax} linhas têm o mesmo ID; verifique a coluna de ID");
        }

        rows.Add(
            Text(row.Line), row.Id, row.Amount, row.Currency, row.Mark, row.HeaderCurrency,
            row.IsCreditNote ? "" : null);
    }

    public IEnumerable<(IEnumerable<LedgerLine> Ledger, IEnumerable<BookedRow> Books)> Read() =>
        _parts.Values.Select(x => (x.Ledger.Read().Select(LineOf), x.Books.Read().Select(RowOf)));

    private static LedgerLine LineOf(string?[] row) => new(
        Number(row[0]), row[1]!, CompanyId.Parse(row[2]!), CompanyId.Parse(row[3]!),
        new Timestamp(Number(row[4])), new Money(Number(row[5]), Currency.Parse(row[6]!)),
        IsCreditNote: row[7] is not null);

    private static BookedRow RowOf(string?[] row) => new(
        (int)Number(row[0]), row[1]!, row[2]!, row[3])
    {
        Mark = row[4],
        HeaderCurrency = row[5],
        IsCreditNote = row[6] is not null,
    };

    private static string Text(long number) => number.ToString(CultureInfo.InvariantCulture);

    private static long Number(string? text) => long.Parse(text!, CultureInfo.InvariantCulture);

    private (Spool.Rows Ledger, Spool.Rows Books) PartOf(string id)
    {
        uint number = unchecked((uint)id.GetHashCode(StringComparison.Ordinal)) % Count;
        return _parts.TryGetValue(number, out (Spool.Rows, Spool.Rows) part)
            ? part
            : _parts[number] = (new(_spool), new(_spool));
    }
}
