using System.Collections.Immutable;
using Tomada.Primitives;
using Tomada.Settlement.Statements;

namespace Tomada.Settlement.Books;

/// <summary>What a company's own books say of a claim.</summary>
/// <param name="Line">Of the file, from 1.</param>
/// <param name="Id">The session or leg.</param>
/// <param name="Amount">In the currency's minor units.</param>
public sealed record BookedClaim(int Line, string Id, Money Amount);

/// <summary>A claim whose amount is another one in the books.</summary>
public sealed record OtherAmount(BookedClaim Booked, StatementLine Line, Money Owed);

/// <summary>How the books of one currency lead to the ledger's sum.</summary>
/// <param name="Books">All that the file has.</param>
/// <param name="Missing">What the file lacks.</param>
/// <param name="Unknown">What the ledger lacks.</param>
/// <param name="Other">What other amounts differ by.</param>
/// <param name="Repeated">What was booked again.</param>
public sealed record BooksTotal(
    Money Books, Money Missing, Money Unknown, Money Other, Money Repeated)
{
    /// <summary>The ledger's sum.</summary>
    public Money Ledger => Books + Missing - Unknown + Other - Repeated;
}

/// <summary>A company's own books beside a period on the ledger.</summary>
/// <param name="Missing">On the ledger and not in the books.</param>
/// <param name="Unknown">In the books and not on the ledger.</param>
/// <param name="Other">In both, with another amount.</param>
/// <param name="Repeated">In the books once more.</param>
/// <param name="Totals">One for each currency.</param>
public sealed record Reconciliation(
    ImmutableArray<StatementLine> Missing,
    ImmutableArray<BookedClaim> Unknown,
    ImmutableArray<OtherAmount> Other,
    ImmutableArray<BookedClaim> Repeated,
    ImmutableArray<BooksTotal> Totals)
{
    public bool IsEqual =>
        Missing.IsEmpty && Unknown.IsEmpty && Other.IsEmpty && Repeated.IsEmpty;

    /// <summary>Compares them.</summary>
    /// <param name="ledger">Claims between two companies.</param>
    /// <param name="books">As the file has them.</param>
    /// <param name="company">Whose books they are, when what it owes is negative there; null when
    /// every amount is positive.</param>
    public static Reconciliation Of(
        IEnumerable<StatementLine> ledger, IEnumerable<BookedClaim> books, CompanyId? company)
    {
        Dictionary<string, StatementLine> open =
            ledger.ToDictionary(each => each.Id, StringComparer.Ordinal);
        HashSet<string> seen = new(StringComparer.Ordinal);
        SortedDictionary<Currency, BooksTotal> totals = [];
        ImmutableArray<BookedClaim>.Builder unknown = ImmutableArray.CreateBuilder<BookedClaim>();
        ImmutableArray<BookedClaim>.Builder repeated = ImmutableArray.CreateBuilder<BookedClaim>();
        ImmutableArray<OtherAmount>.Builder other = ImmutableArray.CreateBuilder<OtherAmount>();
        foreach (BookedClaim each in books)
        {
            Add(each.Amount, total => total with { Books = total.Books + each.Amount });
            if (!seen.Add(each.Id))
            {
                repeated.Add(each);
                Add(each.Amount, total => total with { Repeated = total.Repeated + each.Amount });
            }
            else if (!open.Remove(each.Id, out StatementLine? line))
            {
                unknown.Add(each);
                Add(each.Amount, total => total with { Unknown = total.Unknown + each.Amount });
            }
            else if (Owed(line) is var owed && owed != each.Amount)
            {
                other.Add(new OtherAmount(each, line, owed));
                Add(each.Amount, total => total with { Other = total.Other - each.Amount });
                Add(owed, total => total with { Other = total.Other + owed });
            }
        }

        foreach (StatementLine line in open.Values)
        {
            Add(Owed(line), total => total with { Missing = total.Missing + Owed(line) });
        }

        return new Reconciliation(
            [.. open.Values.OrderBy(each => each.Time)],
            unknown.ToImmutable(),
            other.ToImmutable(),
            repeated.ToImmutable(),
            [.. totals.Values]);

        Money Owed(StatementLine line) =>
            company is { } whose ? line.PositionOf(whose) : line.Total;

        void Add(Money of, Func<BooksTotal, BooksTotal> change)
        {
            Money none = Money.Zero(of.Currency);
            totals[of.Currency] = change(totals.GetValueOrDefault(
                of.Currency, new BooksTotal(none, none, none, none, none)));
        }
    }
}
