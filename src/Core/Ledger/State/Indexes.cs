using System.Collections.Immutable;
using Tomada.Primitives;

namespace Tomada.Ledger;

/// <summary>
/// How each index follows from the proven rows. Whoever loads a snapshot computes them anew, so
/// that what no state root covers is believed from nobody.
/// </summary>
internal static class Indexes
{
    public static IEnumerable<KeyValuePair<Deadline, bool>> DeadlineOrder(StateRows rows) =>
        rows.Of(Tables.DeadlineTimes)
            .Where(row => !rows.Of(Tables.Parked).ContainsKey(TimerWork.Of(row.Key)))
            .Select(row => KeyValuePair.Create(new Deadline(row.Value, row.Key), true));

    public static IEnumerable<KeyValuePair<EvseId, ImmutableArray<WaitPlace>>> WaitingAt(
        StateRows rows) => rows.Of(Tables.Trips).Values
        .Where(trip => trip.Waiting is not null)
        .SelectMany(trip => WaitingList.EvsesOf(trip)
            .Select(evse => (Evse: evse, trip.Waiting!.Place)))
        .GroupBy(each => each.Evse, each => each.Place)
        .Select(places => KeyValuePair.Create(
            places.Key, ImmutableArray.CreateRange(places.Order())));

    public static IEnumerable<KeyValuePair<HeldBy, long>> Held(StateRows rows)
    {
        SortedDictionary<HeldBy, long> sums = [];
        foreach (Hold hold in rows.Of(Tables.Holds).Values)
        {
            HeldBy key = new(hold.Home, hold.Amount.Currency);
            sums[key] = sums.GetValueOrDefault(key) + hold.Amount.Amount;
        }

        // A hold of nothing leaves no sum behind, as when it is put and removed.
        return sums.Where(sum => sum.Value != 0);
    }

    public static IEnumerable<KeyValuePair<DebtId, long>> Debts(StateRows rows) =>
        Ledger.Debts.All(rows)
            .Where(claim => claim.Debtor != claim.Creditor && claim.Amount.Amount != 0)
            .GroupBy(Ledger.Debts.IdOf, claim => claim.Amount.Amount)
            .Select(debt => KeyValuePair.Create(debt.Key, debt.Sum()))
            .Where(debt => debt.Value != 0);

    public static IEnumerable<KeyValuePair<LocationId, int>> Booked(StateRows rows)
    {
        ImmutableSortedDictionary<EvseId, Evse> evses = rows.Of(Tables.Evses);
        return rows.Of(Tables.Calendar)
            .GroupBy(row => evses[row.Key].Published.Location, row => row.Value.Length)
            .Select(lengths => KeyValuePair.Create(lengths.Key, lengths.Sum()));
    }

    /// <summary>
    /// Sessions of an EVSE never overlap, so the one that started last started latest. Of two of no
    /// length at one instant the active one is newer; when both are completed the rules ask nothing
    /// of the newest that the other would not answer alike.
    /// </summary>
    public static IEnumerable<KeyValuePair<EvseId, SessionId>> NewestSessions(StateRows rows)
    {
        SortedDictionary<EvseId, Session> newest = [];
        foreach (Session session in rows.Of(Tables.Sessions).Values)
        {
            if (session.Backend is not null
                || PlugRules.IsCovered(rows.Of(Tables.ChargedUntil), session))
            {
                continue;
            }

            if (!newest.TryGetValue(session.Evse, out Session? other) || IsNewer(session, other))
            {
                newest[session.Evse] = session;
            }
        }

        return newest.Select(each => KeyValuePair.Create(each.Key, each.Value.Id));
    }

    public static IEnumerable<KeyValuePair<int, ImmutableSortedSet<Retirement>>> Retiring(
        StateRows rows)
    {
        RetiringRows needed = RetiringRows.Of(rows);
        SortedSet<int> named = [.. PeriodClaims(rows).Select(each => each.Key)];
        IEnumerable<(int Period, Retirement Each)> trips = rows.Of(Tables.Trips).Values
            .Select(trip => RetiringRules.TripLeaves(trip, needed))
            .OfType<(int, Retirement)>();
        IEnumerable<(int Period, Retirement Each)> periods = rows.Of(Tables.Periods).Values
            .Where(period => !named.Contains(period.Number))
            .Select(period => (period.Number, At: RetiringRules.PeriodLeaves(period)))
            .Where(each => each.At is not null)
            .Select(each => (0, new Retirement(each.At!.Value, each.Number, default)));
        return trips.Concat(RetiringReports.All(needed)).Concat(periods)
            .GroupBy(queued => queued.Period, queued => queued.Each)
            .Select(queue => KeyValuePair.Create(queue.Key, queue.ToImmutableSortedSet()));
    }

    public static IEnumerable<KeyValuePair<int, int>> PeriodClaims(StateRows rows) =>
        rows.Of(Tables.Cdrs).Values.Select(cdr => cdr.NettedBy)
            .Concat(rows.Of(Tables.BrokenLegs).Values.Select(broken => broken.SettledIn))
            .Concat(rows.Of(Tables.Disputes).Values.Select(dispute => dispute.SettledIn))
            .OfType<int>()
            .Concat(rows.Of(Tables.Archive).Values.SelectMany(batch => batch.Periods))
            .CountBy(number => number);

    public static IEnumerable<KeyValuePair<Digest, int>> TariffPins(StateRows rows) =>
        rows.Of(Tables.Trips).Values
            .SelectMany(trip => trip.Legs.Select(leg => leg.Request.Tariff))
            .Concat(rows.Of(Tables.Reports).Values.Select(reported => reported.Report.Tariff))
            .Concat(rows.Of(Tables.TariffHashes).Values)
            .Concat(rows.Of(Tables.ArchivedTariffs).Keys)
            .CountBy(hash => hash);

    public static IEnumerable<KeyValuePair<Digest, bool>> LooseTariffs(StateRows rows)
    {
        SortedSet<Digest> pinned = [.. TariffPins(rows).Select(each => each.Key)];
        return rows.Of(Tables.Tariffs).Keys.Concat(rows.Of(Tables.OcpiTariffs).Keys)
            .Where(hash => !pinned.Contains(hash))
            .Select(hash => KeyValuePair.Create(hash, true));
    }

    public static IEnumerable<KeyValuePair<EvseId, int>> EvseLegs(StateRows rows) =>
        rows.Of(Tables.Trips).Values
            .SelectMany(trip => trip.Legs.Select(leg => leg.Request.Evse))
            .Concat(rows.Of(Tables.ArchivedEvses).Keys)
            .CountBy(evse => evse);

    public static IEnumerable<KeyValuePair<EvseId, bool>> LooseEvses(StateRows rows)
    {
        SortedSet<EvseId> named = [.. EvseLegs(rows).Select(each => each.Key)];
        return rows.Of(Tables.Evses)
            .Where(row => row.Value.IsWithdrawn && !named.Contains(row.Key))
            .Select(row => KeyValuePair.Create(row.Key, true));
    }

    public static IEnumerable<KeyValuePair<LocationId, int>> SiteEvses(StateRows rows) =>
        rows.Of(Tables.Evses).Values.CountBy(evse => evse.Published.Location);

    public static IEnumerable<KeyValuePair<TariffId, int>> TariffEvses(StateRows rows) =>
        rows.Of(Tables.Evses).Values
            .SelectMany(evse => TariffNames.Of(evse.Published))
            .CountBy(tariff => tariff);

    public static IEnumerable<KeyValuePair<int, int>> OpenPeriod(StateRows rows) =>
        rows.Of(Tables.Periods).Keys.TakeLast(1)
            .Select(number => KeyValuePair.Create(Tables.OnlyRow, number));

    public static IEnumerable<KeyValuePair<DebtId, CdrSum>> DueDebts(StateRows rows) =>
        DueSums(rows).AggregateBy(
            each => each.Key, default(CdrSum), (sum, each) => sum.Plus(each.Value));

    public static IEnumerable<KeyValuePair<AccountId, CdrSum>> DuePositions(StateRows rows) =>
        DueSums(rows)
            .SelectMany(
                each => DueCdrs.PositionsOf(DueCdrs.ClaimOf(each)), (each, id) => (id, each.Value))
            .AggregateBy(each => each.id, default(CdrSum), (sum, each) => sum.Plus(each.Value));

    public static IEnumerable<KeyValuePair<SessionId, bool>> AcceptedCdrs(StateRows rows) =>
        rows.Of(Tables.Cdrs).Values
            .Where(cdr => cdr is { State: CdrState.Accepted, DueIn: null })
            .Select(cdr => KeyValuePair.Create(cdr.Session, true));

    public static IEnumerable<KeyValuePair<LegId, bool>> OpenPenalties(StateRows rows) =>
        rows.Of(Tables.BrokenLegs).Values
            .Where(broken => broken.IsOpen)
            .Select(broken => KeyValuePair.Create(broken.Leg, true));

    public static IEnumerable<KeyValuePair<ChargeId, bool>> OpenCredits(StateRows rows) =>
        rows.Of(Tables.Disputes).Values
            .Where(dispute => dispute.AwaitsNetting)
            .Select(dispute => KeyValuePair.Create(dispute.Session, true));

    public static IEnumerable<KeyValuePair<CompanyId, int>> LatePayments(StateRows rows) =>
        rows.Of(Tables.Periods).Values
            .SelectMany(period => period.Payments.Where(PaymentWindow.IsLate))
            .CountBy(payment => payment.From);

    /// <summary>Fills in every index, each in a job of its own.</summary>
    public static StateRows Complete(StateRows proven, Action<int, Action<int>>? runJobs = null)
    {
        object[] tables = [.. Tables.All.Select(
            table => table.IsProven ? proven[table.Index] : table.NoRows)];
        Table[] indexes = [.. Tables.All.Where(table => !table.IsProven)];
        (runJobs ?? StateLoader.RunInOrder)(
            indexes.Length, at => tables[indexes[at].Index] = indexes[at].Derive(proven));
        return new StateRows(tables);
    }

    private static IEnumerable<KeyValuePair<DebtId, CdrSum>> DueSums(StateRows rows)
    {
        int open = rows.Of(Tables.Periods).Keys.LastOrDefault();
        return rows.Of(Tables.Cdrs).Values
            .Where(cdr => cdr.DueIn == open).Select(PeriodRules.ClaimOf)
            .Select(claim =>
                KeyValuePair.Create(Ledger.Debts.IdOf(claim), default(CdrSum).Plus(1, claim)))
            .Concat(ArchivedDue.Of(rows));
    }

    private static bool IsNewer(Session session, Session other)
    {
        int order = session.Start.At.CompareTo(other.Start.At);
        order = order != 0 ? order : session.LastAt.CompareTo(other.LastAt);
        return order != 0 ? order > 0 : session.State == SessionState.Active;
    }
}
