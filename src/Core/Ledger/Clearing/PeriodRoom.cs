using System.Collections.Immutable;
using Tomada.Primitives;

namespace Tomada.Ledger;

/// <summary>
/// What one period still carries: so many claims, so many positions, and per currency so much in
/// gross that every net amount fits Money. What does not fit waits for the next period, which may
/// be closed at once.
/// </summary>
internal sealed class PeriodRoom
{
    private readonly SortedSet<(Currency Currency, CompanyId Company)> _positions;
    private readonly SortedDictionary<Currency, long> _gross = [];
    private readonly int _most;
    private readonly Edition _edition;
    private int _taken;

    public PeriodRoom()
        : this(Edition.First, LedgerLimits.PeriodCdrsMax, [])
    {
    }

    /// <summary>What a period has left that was netted in part.</summary>
    /// <param name="edition">Decides whether a claim that moves no money needs room.</param>
    /// <param name="most">Claims that it may take yet.</param>
    /// <param name="positions">What it came to so far.</param>
    public PeriodRoom(Edition edition, int most, ImmutableArray<Position> positions)
    {
        _edition = edition;
        _most = most;
        _positions = [.. positions.Select(each => (each.Net.Currency, each.Company))];
        foreach (Position each in positions.Where(each => each.Net.Amount > 0))
        {
            _gross[each.Net.Currency] =
                _gross.GetValueOrDefault(each.Net.Currency) + each.Net.Amount;
        }
    }

    /// <summary>Those of them, in their order, that fit.</summary>
    /// <param name="all">The claims that are due.</param>
    /// <param name="claimOf">Returns the amount and the parties of one.</param>
    /// <param name="legOf">If given, the claims of one leg are taken together, also past the limit.
    /// </param>
    public ImmutableArray<T> Take<T>(
        IEnumerable<T> all, Func<T, Claim> claimOf, Func<T, LegId>? legOf = null)
    {
        ImmutableArray<T>.Builder taken = ImmutableArray.CreateBuilder<T>();
        foreach (T each in all)
        {
            bool isSameLeg = legOf is not null && _edition.CorrectsCharges
                && taken.Count > 0 && legOf(taken[^1]) == legOf(each);
            if (_taken >= _most && !isSameLeg)
            {
                break;
            }

            if (TryTake(claimOf(each)))
            {
                taken.Add(each);
            }
        }

        return taken.ToImmutable();
    }

    private bool TryTake(Claim claim)
    {
        if (_edition.NetsOnlyWhatMoves && !claim.MovesMoney)
        {
            _taken++;
            return true;
        }

        Currency currency = claim.Amount.Currency;
        long sum = _gross.GetValueOrDefault(currency) + claim.Amount.Amount;
        int more = _positions.Contains((currency, claim.Debtor)) ? 0 : 1;
        more += claim.Creditor == claim.Debtor
            || _positions.Contains((currency, claim.Creditor)) ? 0 : 1;
        if (sum > Money.AmountMax || _positions.Count + more > LedgerLimits.PeriodPositionsMax)
        {
            return false;
        }

        _gross[currency] = sum;
        if (more > 0)
        {
            _positions.Add((currency, claim.Debtor));
            _positions.Add((currency, claim.Creditor));
        }

        _taken++;
        return true;
    }
}
