using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Ledger;

/// <summary>Whose holds, in which currency.</summary>
public readonly record struct HeldBy(CompanyId Company, Currency Currency) : IComparable<HeldBy>
{
    public static Codec<HeldBy> Codec { get; } = RecordCodec<HeldBy>.Part()
        .Field(1, "company", x => x.Company, CompanyId.Codec)
        .Field(2, "currency", x => x.Currency, Currency.Codec);

    public int CompareTo(HeldBy other)
    {
        int order = Company.CompareTo(other.Company);
        return order != 0 ? order : Currency.CompareTo(other.Currency);
    }

    public static bool operator <(HeldBy left, HeldBy right) => left.CompareTo(right) < 0;

    public static bool operator >(HeldBy left, HeldBy right) => left.CompareTo(right) > 0;

    public static bool operator <=(HeldBy left, HeldBy right) => left.CompareTo(right) <= 0;

    public static bool operator >=(HeldBy left, HeldBy right) => left.CompareTo(right) >= 0;
}

/// <summary>Pending transfers, one for each leg that may still cost something.</summary>
internal static class HoldRules
{
    public static void Put(Working state, Hold hold)
    {
        Invariant.Require(!state.Holds.Contains(hold.Leg), $"I3 leg {hold.Leg} has one hold");
        state.Holds.Put(hold.Leg, hold);
        Add(state, hold, 1);
    }

    /// <summary>Resolves the leg's hold: voided, or charged by the caller's postings.</summary>
    public static void Remove(Working state, LegId leg)
    {
        Hold hold = state.Holds.Get(leg);
        state.Holds.Remove(leg);
        Add(state, hold, -1);
    }

    /// <summary>
    /// Returns the sum of the holds that use a company's credit, in minor units.
    /// </summary>
    public static long SumOf(Working state, CompanyId company, Currency currency)
    {
        HeldBy key = new(company, currency);
        state.Of(Tables.Held).TryGet(key, out long sum);
        if (state.Edition.ExemptsOwnHolds && state.Of(Tables.OwnHeld).TryGet(key, out long own))
        {
            sum -= own;
        }

        return sum - Passed(state)
            .Where(hold => hold.Debtor == company && hold.Amount.Currency == currency)
            .Sum(hold => hold.Amount.Amount);
    }

    /// <summary>
    /// Holds past their deadlines, which do not count any more. None unless a sweep reached its
    /// limit; those of this block have time still, so its deadlines need no sorting for each trip.
    /// Where work is bounded, a hold counts until it is swept, because this search has no bound.
    /// </summary>
    public static IEnumerable<Claim> Passed(Working state) =>
        !state.Edition.BoundsWork && state.BeganWithDeadlinesDue ? Overdue(state) : [];

    /// <summary>Returns what every hold may come to owe.</summary>
    public static IEnumerable<Claim> All(StateRows rows) => rows.Of(Tables.Holds).Values.Select(
        hold => Debts.OfHold(
            hold.Home, rows.Of(Tables.Trips)[hold.Leg.Trip].Legs[hold.Leg.Number - 1].Request));

    public static IEnumerable<KeyValuePair<HeldBy, long>> DeriveOwn(StateRows rows) => Sums.Of(
        from claim in All(rows)
        where claim.Debtor == claim.Creditor
        select (new HeldBy(claim.Debtor, claim.Amount.Currency), claim.Amount.Amount));

    private static IEnumerable<Claim> Overdue(Working state) => Deadlines.Due(state)
        .Where(due => due.Subject.Kind == DeadlineKind.TripDecision)
        .Select(due => state.Trips.Get(new TripId(Digest.Parse(due.Subject.Id))))
        .Where(trip => trip.State == TripState.Held)
        .SelectMany(trip => trip.Legs.Select(leg => Debts.OfHold(trip.Home, leg.Request)));

    private static void Add(Working state, Hold hold, int sign)
    {
        HeldBy key = new(hold.Home, hold.Amount.Currency);
        Claim claim = Debts.OfHold(hold.Home, TripRules.FindLeg(state, hold.Leg)!.Request);
        Sums.Add(state.Of(Tables.Held), key, sign * hold.Amount.Amount);
        if (claim.Debtor == claim.Creditor)
        {
            Sums.Add(state.Of(Tables.OwnHeld), key, sign * hold.Amount.Amount);
        }

        if (!claim.MovesMoney)
        {
            Obligations.Count(state, Debts.IdOf(claim).Between, sign);
        }
        else if (sign > 0)
        {
            Debts.Add(state, claim);
        }
        else
        {
            Debts.Remove(state, claim);
        }
    }
}
