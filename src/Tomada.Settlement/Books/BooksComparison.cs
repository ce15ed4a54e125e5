using System.Collections.Immutable;
using Tomada.Primitives;
using Tomada.Settlement.Statements;

namespace Tomada.Settlement.Books;

/// <summary>
/// Compares books with the ledger. Both sides are added up by ID first, because books correct an
/// entry with further entries.
/// </summary>
internal sealed class BooksComparison
{
    private readonly CompanyId _company;
    private readonly Dictionary<string, StatementLine[]> _ledger;
    private readonly ILookup<string, Entry> _books;
    private readonly SignConvention _signs;
    private readonly List<MissingCharge> _missing = [];
    private readonly List<BookedClaim> _unknown = [];
    private readonly List<OtherAmount> _other = [];
    private readonly List<BookedClaim> _repeated = [];

    public BooksComparison(
        IEnumerable<StatementLine> ledger, ImmutableArray<BookedRow> rows, CompanyId company,
        DecimalMark? mark)
    {
        _company = company;
        _ledger = ledger.GroupBy(each => each.Id, StringComparer.Ordinal)
            .ToDictionary(each => each.Key, each => each.ToArray(), StringComparer.Ordinal);
        AmountReader amounts = mark is { } given ? new(given) : AmountReader.For(rows);
        Currency[] currencies = [.. _ledger.Values.Select(x => x[0].Total.Currency).Distinct()];
        Currency? only = currencies is [var one] ? one : null;
        _books = (
            from row in rows
            let id = row.Id.ToLowerInvariant()
            let line = _ledger.GetValueOrDefault(id)?[0]
            where line is null || line.Debtor != line.Creditor
            select new Entry(
                new BookedClaim(row.Line, id, amounts.MoneyOf(row, line?.Total.Currency ?? only)),
                AmountReader.HasMark(row), row.IsCreditNote))
            .ToLookup(each => each.Claim.Id, StringComparer.Ordinal);

        // Books use one convention throughout, so the one that fits most charges is theirs.
        _signs = Candidates().MaxBy(signs => _books.Count(each => HasSignOf(each, signs)));
    }

    public Reconciliation Run()
    {
        foreach (IGrouping<string, Entry> entries in _books)
        {
            Compare(entries, _ledger.GetValueOrDefault(entries.Key));
        }

        foreach ((string id, StatementLine[] lines) in _ledger)
        {
            Money owed = Owed(lines, _signs, booked: 0);
            bool cancelsOut = owed.Amount == 0 && lines.Length > 1;
            if (!_books.Contains(id) && lines[0].Debtor != lines[0].Creditor && !cancelsOut)
            {
                _missing.Add(new MissingCharge(lines[0], owed));
            }
        }

        return new Reconciliation(
            [.. _missing.OrderBy(each => each.Line.Time)], [.. _unknown], [.. _other],
            [.. _repeated.OrderBy(each => each.Line)], Totals(), _signs);
    }

    /// <summary>Lists the conventions that the file can have. The first wins a tie.</summary>
    private SignConvention[] Candidates()
    {
        Entry[] all = [.. _books.SelectMany(each => each).Where(x => x.Claim.Amount.Amount != 0)];
        SignConvention[] marked =
            [SignConvention.ReceivablesDebited, SignConvention.PayablesDebited];
        if (all.Any(each => each.HasMark))
        {
            // Some books mark only their credit notes, as in "40.00 CR".
            return all.All(x => x.HasMark) ? marked : [SignConvention.ChargesPositive, .. marked];
        }

        return all.Any(each => each.Claim.Amount.Amount < 0)
            ? [SignConvention.PayablesNegative, SignConvention.ChargesPositive]
            : [SignConvention.ChargesPositive];
    }

    private bool HasSignOf(IGrouping<string, Entry> entries, SignConvention signs)
    {
        long booked = entries.Sum(each => each.In(signs).Amount.Amount);
        return _ledger.TryGetValue(entries.Key, out StatementLine[]? lines)
            && Math.Sign(booked) == Math.Sign(Owed(lines, signs, booked).Amount);
    }

    /// <summary>Adds up the lines of one ID, with the sign that the books should have.</summary>
    private Money Owed(StatementLine[] lines, SignConvention signs, long booked)
    {
        Money position = lines[0].Total with
        {
            Amount = lines.Sum(each => each.PositionOf(_company).Amount),
        };
        bool isNegated = signs switch
        {
            // Such books may list a credit note for an earlier period as a positive amount.
            SignConvention.ChargesPositive when booked > 0 && lines.All(x => x.IsCreditNote) =>
                position.Amount < 0,
            SignConvention.ChargesPositive => lines[0].Buyer == _company,
            SignConvention.PayablesDebited => true,
            _ => false,
        };
        return isNegated ? -position : position;
    }

    private void Compare(IEnumerable<Entry> entries, StatementLine[]? lines)
    {
        // Only one currency is compared with the ledger: its own, if the books have it.
        foreach (BookedClaim[] claims in entries.Select(each => each.In(_signs))
            .GroupBy(each => each.Amount.Currency)
            .OrderBy(each => each.Key != lines?[0].Total.Currency)
            .Select(each => each.ToArray()))
        {
            BookedClaim booked = Sum(claims);
            Money owed = lines is null
                ? Money.Zero(booked.Amount.Currency)
                : Owed(lines, _signs, booked.Amount.Amount);
            if (booked.Amount != owed || (lines is null && claims.Length == 1))
            {
                booked = Sum(WithoutDuplicates(claims));
                if (lines is null)
                {
                    _unknown.Add(booked);
                }
                else if (booked.Amount != owed)
                {
                    _other.Add(new OtherAmount(booked, lines[0], owed));
                }
            }

            lines = null;
        }

        static BookedClaim Sum(IReadOnlyList<BookedClaim> claims) => claims[0] with
        {
            Amount = claims.Select(each => each.Amount).Aggregate((a, b) => a + b),
        };
    }

    /// <summary>A row is a duplicate if an earlier one has its amount and was not reversed.
    /// </summary>
    private List<BookedClaim> WithoutDuplicates(BookedClaim[] claims)
    {
        List<BookedClaim> kept = [];
        HashSet<long> standing = [];
        foreach (BookedClaim each in claims)
        {
            long amount = each.Amount.Amount;
            (standing.Remove(-amount) || standing.Add(amount) ? kept : _repeated).Add(each);
        }

        return kept;
    }

    private ImmutableArray<BooksTotal> Totals()
    {
        Money[] books = [.. _books.SelectMany(each => each).Select(each => each.In(_signs).Amount)];
        Money[] missing = [.. _missing.Select(each => each.Owed)];
        Money[] other = [.. _other.SelectMany(each => (Money[])[each.Owed, -each.Booked.Amount])];
        ILookup<Currency, Money>[] sums =
        [
            .. new[]
            {
                books, missing, _unknown.Select(each => each.Amount), other,
                _repeated.Select(each => each.Amount),
            }.Select(amounts => amounts.ToLookup(each => each.Currency)),
        ];
        return
        [
            .. from currency in sums.SelectMany(sum => sum.Select(each => each.Key)).Distinct()
               let sum = Array.ConvertAll(
                   sums, each => new Money(each[currency].Sum(x => x.Amount), currency))
               orderby currency
               select new BooksTotal(sum[0], sum[1], sum[2], sum[3], sum[4]),
        ];
    }

    private sealed record Entry(BookedClaim Claim, bool HasMark, bool IsCreditNote)
    {
        /// <summary>Where charges are positive, a row that is called a credit note is negative.
        /// </summary>
        public BookedClaim In(SignConvention signs) =>
            signs == SignConvention.ChargesPositive && IsCreditNote && Claim.Amount.Amount > 0
                ? Claim with { Amount = -Claim.Amount }
                : Claim;
    }
}
