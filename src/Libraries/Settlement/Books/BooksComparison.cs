using System.Collections.Immutable;
using Tomada.Primitives;

namespace Tomada.Settlement.Books;

/// <summary>
/// Compares books with the ledger. Both sides are added up by ID first, because books correct an
/// entry with further entries.
/// </summary>
internal sealed class BooksComparison(
    BooksParts parts, AmountReader amounts, CompanyId company, int listedMax,
    CancellationToken stop)
{
    private readonly Differences<MissingCharge> _missing = new(listedMax);
    private readonly Differences<BookedClaim> _unknown = new(listedMax);
    private readonly Differences<OtherAmount> _other = new(listedMax);
    private readonly Differences<BookedClaim> _repeated = new(listedMax);
    private readonly Dictionary<Currency, long> _booked = [];
    private SignConvention _signs;

    public Reconciliation Run()
    {
        _signs = FindSigns();
        foreach (Part part in Read())
        {
            foreach (IGrouping<string, Entry> entries in part.Books)
            {
                Compare(entries, part.Ledger.GetValueOrDefault(entries.Key));
            }

            foreach ((string id, LedgerLine[] lines) in part.Ledger)
            {
                Money owed = Owed(lines, _signs, booked: 0);
                bool cancelsOut = owed.Amount == 0 && lines.Length > 1;
                if (!part.Books.Contains(id) && lines[0].Debtor != lines[0].Creditor && !cancelsOut)
                {
                    LedgerLine line = lines[0];
                    _missing.Add((line.Time.UnixMs, line.Number), new(line, owed), owed);
                }
            }
        }

        return new Reconciliation(
            _missing.List(), _unknown.List(), _other.List(), _repeated.List(), Totals(), _signs,
            _missing.Count + _unknown.Count + _other.Count + _repeated.Count);
    }

    private static void Add(Dictionary<Currency, long> sums, Money amount) =>
        sums[amount.Currency] = sums.GetValueOrDefault(amount.Currency) + amount.Amount;

    /// <summary>Reads all parts, and then reports the first unreadable row of the file.</summary>
    private IEnumerable<Part> Read()
    {
        (int Line, BooksFormatException? Error) first = (int.MaxValue, null);
        foreach ((IEnumerable<LedgerLine> lines, IEnumerable<BookedRow> rows) in parts.Read())
        {
            stop.ThrowIfCancellationRequested();
            Dictionary<string, LedgerLine[]> ledger = lines
                .GroupBy(each => each.Id, StringComparer.Ordinal)
                .ToDictionary(each => each.Key, each => each.ToArray(), StringComparer.Ordinal);
            List<Entry> entries = [];
            foreach (BookedRow row in rows.TakeWhile(each => each.Line < first.Line))
            {
                string id = row.Id.ToLowerInvariant();
                LedgerLine? line = ledger.GetValueOrDefault(id)?[0];
                if (line is not null && line.Debtor == line.Creditor)
                {
                    continue;
                }

                try
                {
                    Money amount = amounts.MoneyOf(row, line?.Total.Currency ?? parts.OnlyCurrency);
                    entries.Add(new Entry(
                        new(row.Line, id, amount), AmountReader.HasMark(row), row.IsCreditNote));
                }
                catch (BooksFormatException unreadable)
                {
                    first = (row.Line, unreadable);
                }
            }

            yield return new(ledger, entries.ToLookup(x => x.Claim.Id, StringComparer.Ordinal));
        }

        if (first.Error is { } error)
        {
            throw error;
        }
    }

    /// <summary>Books use one convention throughout: the one that fits most charges.</summary>
    private SignConvention FindSigns()
    {
        HashSet<(bool HasMark, bool IsNegative)> forms = [];
        int[] fits = new int[Enum.GetValues<SignConvention>().Length];
        foreach (Part part in Read())
        {
            forms.UnionWith(part.Books.SelectMany(each => each)
                .Where(each => each.Claim.Amount.Amount != 0)
                .Select(each => (each.HasMark, each.Claim.Amount.Amount < 0)));
            for (int i = 0; i < fits.Length; i++)
            {
                fits[i] += part.Books.Count(each => HasSignOf(part, each, (SignConvention)i));
            }
        }

        return Candidates(forms).MaxBy(signs => fits[(int)signs]);
    }

    /// <summary>Lists the conventions that the file can have. The first wins a tie.</summary>
    private static SignConvention[] Candidates(HashSet<(bool HasMark, bool IsNegative)> all)
    {
        SignConvention[] marked =
            [SignConvention.ReceivablesDebited, SignConvention.PayablesDebited];
        if (all.Any(each => each.HasMark))
        {
            // Some books mark only their credit notes, as in "40.00 CR".
            return all.All(x => x.HasMark) ? marked : [SignConvention.ChargesPositive, .. marked];
        }

        return all.Any(each => each.IsNegative)
            ? [SignConvention.PayablesNegative, SignConvention.ChargesPositive]
            : [SignConvention.ChargesPositive];
    }

    private bool HasSignOf(Part part, IGrouping<string, Entry> entries, SignConvention signs)
    {
        long booked = entries.Sum(each => each.In(signs).Amount.Amount);
        return part.Ledger.TryGetValue(entries.Key, out LedgerLine[]? lines)
            && Math.Sign(booked) == Math.Sign(Owed(lines, signs, booked).Amount);
    }

    /// <summary>Adds up the lines of one ID, with the sign that the books should have.</summary>
    private Money Owed(LedgerLine[] lines, SignConvention signs, long booked)
    {
        Money position = lines[0].Total with
        {
            Amount = lines.Sum(each => each.PositionOf(company)),
        };
        bool isNegated = signs switch
        {
            // Such books may list a credit note for an earlier period as a positive amount.
            SignConvention.ChargesPositive when booked > 0 && lines.All(x => x.IsCreditNote) =>
                position.Amount < 0,
            SignConvention.ChargesPositive => lines[0].Buyer == company,
            SignConvention.PayablesDebited => true,
            _ => false,
        };
        return isNegated ? -position : position;
    }

    private void Compare(IEnumerable<Entry> entries, LedgerLine[]? lines)
    {
        (long, long) order = (entries.First().Claim.Line, 0);

        // Only one currency is compared with the ledger: its own, if the books have it.
        foreach (BookedClaim[] claims in entries.Select(each => each.In(_signs))
            .GroupBy(each => each.Amount.Currency)
            .OrderBy(each => each.Key != lines?[0].Total.Currency)
            .Select(each => each.ToArray()))
        {
            BookedClaim booked = Sum(claims);
            Add(_booked, booked.Amount);
            Money owed = lines is null
                ? Money.Zero(booked.Amount.Currency)
                : Owed(lines, _signs, booked.Amount.Amount);
            if (booked.Amount != owed || (lines is null && claims.Length == 1))
            {
                booked = Sum(WithoutDuplicates(claims));
                if (lines is null)
                {
                    _unknown.Add(order, booked, booked.Amount);
                }
                else if (booked.Amount != owed)
                {
                    _other.Add(order, new(booked, lines[0], owed), owed, -booked.Amount);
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
            if (standing.Remove(-amount) || standing.Add(amount))
            {
                kept.Add(each);
            }
            else
            {
                _repeated.Add((each.Line, 0), each, each.Amount);
            }
        }

        return kept;
    }

    private ImmutableArray<BooksTotal> Totals()
    {
        Dictionary<Currency, long>[] sums =
            [_booked, _missing.Sums, _unknown.Sums, _other.Sums, _repeated.Sums];
        return
        [
            .. from currency in sums.SelectMany(sum => sum.Keys).Distinct()
               let sum = Array.ConvertAll(
                   sums, each => new Money(each.GetValueOrDefault(currency), currency))
               orderby currency
               select new BooksTotal(sum[0], sum[1], sum[2], sum[3], sum[4]),
        ];
    }

    /// <summary>Counts and adds up all differences of one kind, and lists the first ones.</summary>
    private sealed class Differences<T>(int listedMax)
    {
        private List<((long, long) Order, T Item)> _listed = [];

        public int Count { get; private set; }

        public Dictionary<Currency, long> Sums { get; } = [];

        public void Add((long, long) order, T item, params ReadOnlySpan<Money> amounts)
        {
            Count++;
            foreach (Money amount in amounts)
            {
                BooksComparison.Add(Sums, amount);
            }

            _listed.Add((order, item));
            if (_listed.Count / 2 > listedMax)
            {
                _listed = [.. _listed.OrderBy(each => each.Order).Take(listedMax)];
            }
        }

        public ImmutableArray<T> List() =>
            [.. _listed.OrderBy(each => each.Order).Take(listedMax).Select(each => each.Item)];
    }

    private sealed record Part(
        Dictionary<string, LedgerLine[]> Ledger, ILookup<string, Entry> Books);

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
