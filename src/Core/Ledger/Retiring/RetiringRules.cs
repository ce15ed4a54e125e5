using System.Collections.Immutable;
using System.Globalization;
using Tomada.Primitives;

namespace Tomada.Ledger;

/// <summary>
/// What has ended leaves the state, so that its size follows what is alive and not what ever was:
/// trips to which nothing can happen any more, final periods that no CDR in the state names,
/// contents of price lists that nothing pins, and withdrawn EVSEs. Blocks and log keep everything.
/// </summary>
internal static class RetiringRules
{
    /// <summary>Lets go of what is due; the rest waits for the next blocks.</summary>
    public static RetiredRows Run(Working state, BlockParts parts)
    {
        List<RetiredTrip> trips = [];
        List<Period> periods = [];
        List<RetiredReport> reports = [];
        (int, Retirement)[] due = [.. RetiringQueues.Due(state).Take(LedgerLimits.RetiringMax)];
        foreach ((int queue, Retirement each) in due)
        {
            if (state.Edition.BoundsWork && state.Work.Steps >= LedgerLimits.RetiringStepsMax)
            {
                break;
            }

            // Parked rows stay in the queue, so they count against its limit and bound this loop.
            TimerWork work = WorkOf(each);
            if (parts.IsFull(work.Kind) || !parts.Begin(state, work))
            {
                continue;
            }

            RetiringQueues.Remove(state, queue, each);
            state.Of(Tables.ArchiveDelays).Remove(each.Trip);
            if (each.Period != 0)
            {
                periods.Add(state.Periods.Get(each.Period));
                state.Periods.Remove(each.Period);
            }
            else if (state.Trips.TryGet(each.Trip, out Trip? trip))
            {
                trips.Add(Retire(state, trip));
            }
            else
            {
                reports.AddRange(RetiringReports.Retire(state, each.Trip));
            }

            parts.End();
        }

        RetireEvses(state, parts);
        Digest[] loose = LegacyCleanup.NextOf(state.Parent);
        ImmutableArray<Tariff> tariffs = [];
        ImmutableArray<OcpiTariff> ocpiTariffs = [];
        if (loose.Length > 0 && parts.Begin(state, TimerWork.All(TimerKind.TariffCleanup)))
        {
            tariffs = Take(state, state.Tariffs, loose);
            ocpiTariffs = Take(state, state.OcpiTariffs, loose);
            parts.End();
        }

        return trips.Count + reports.Count + periods.Count + loose.Length == 0
            ? RetiredRows.None
            : new RetiredRows([.. trips], [.. periods], tariffs, ocpiTariffs, [.. reports]);
    }

    /// <summary>
    /// From when on a trip may leave: <see cref="LedgerLimits.EndedStaysMs"/> after the last that
    /// happened to it, and after the cut-off of the period named (0 for none). Null while it waits
    /// for anything else.
    /// </summary>
    public static (int Period, Retirement Leaves)? TripLeaves(Trip trip, RetiringRows rows)
    {
        if (trip.State is TripState.Waiting or TripState.Held or TripState.Confirmed)
        {
            return null;
        }

        LastEvent last = new(trip.DecideBy.UnixMs, 0);
        foreach (Leg leg in trip.Legs)
        {
            LegId id = TripRules.IdOf(trip, leg);
            if (leg.State is LegState.Fulfilled or LegState.Unused or LegState.Broken)
            {
                last = last.Or(new LastEvent(leg.Request.Window.Until.UnixMs, 0));
            }

            for (int attempt = 1; attempt <= leg.Attempt; attempt++)
            {
                if (rows.Cdrs.TryGetValue(new SessionId(id, attempt), out Cdr? cdr))
                {
                    if (rows.LastOf(cdr) is not { } end)
                    {
                        return null;
                    }

                    last = last.Or(end);
                }
            }

            if (rows.BrokenLegs.TryGetValue(id, out BrokenLeg? broken))
            {
                if (rows.LastOf(broken) is not { } end)
                {
                    return null;
                }

                last = last.Or(end);
            }
        }

        // A backend's session can be reported or revoked until its leg's deadline.
        long reportByMs = trip.Legs.Max(leg => leg.ReportBy?.UnixMs ?? 0);
        Timestamp at = new(Math.Max(reportByMs + 1, last.UnixMs + LedgerLimits.EndedStaysMs));
        return (last.Period, new Retirement(at, 0, trip.Id));
    }

    /// <summary>The same for a period of which no claim is in the state any more.</summary>
    public static Timestamp? PeriodLeaves(Period period) => period.State == PeriodState.Final
        ? new Timestamp(period.Until!.Value.UnixMs + LedgerLimits.EndedStaysMs)
        : null;

    private static TimerWork WorkOf(Retirement each) => each.Period == 0
        ? new(TimerKind.TripRetirement, each.Trip.ToString())
        : new(TimerKind.PeriodRetirement, each.Period.ToString(CultureInfo.InvariantCulture));

    private static void RetireEvses(Working state, BlockParts parts)
    {
        EvseId[] loose = [.. state.Of(Tables.LooseEvses).Rows.Keys.Take(LedgerLimits.RetiringMax)];
        if (loose.Length > 0 && parts.Begin(state, TimerWork.All(TimerKind.EvseCleanup)))
        {
            RemoveEvses(state, loose);
            parts.End();
        }
    }

    private static void RemoveEvses(Working state, EvseId[] loose)
    {
        state.Work.BeginUnit();
        foreach (EvseId id in loose)
        {
            if (state.Edition.BoundsWork && state.Work.UnitSteps >= LedgerLimits.TimerStepMax)
            {
                return;
            }

            PutEvse published = state.Evses.Get(id).Published;
            LocationId site = published.Location;
            TariffNames.Change(state, published, now: null);
            state.Of(Tables.LooseEvses).Remove(id);
            state.Evses.Remove(id);
            state.Of(Tables.ChargedUntil).Remove(id);
            if (StationRules.CountAtSite(state, site, -1) == 0)
            {
                state.Locations.Remove(site);
            }
        }
    }

    private static RetiredTrip Retire(Working state, Trip trip)
    {
        ImmutableArray<Session>.Builder sessions = ImmutableArray.CreateBuilder<Session>();
        ImmutableArray<Cdr>.Builder cdrs = ImmutableArray.CreateBuilder<Cdr>();
        ImmutableArray<CdrPrice>.Builder prices = ImmutableArray.CreateBuilder<CdrPrice>();
        ImmutableArray<BrokenLeg>.Builder broken = ImmutableArray.CreateBuilder<BrokenLeg>();
        ImmutableArray<Dispute>.Builder disputes = ImmutableArray.CreateBuilder<Dispute>();
        foreach (Leg leg in trip.Legs)
        {
            LegId id = TripRules.IdOf(trip, leg);
            Take(state.Of(Tables.BrokenLegs), id, broken);
            Take(state.Of(Tables.Disputes), (ChargeId)id, disputes);
            for (int attempt = 1; attempt <= leg.Attempt; attempt++)
            {
                SessionId session = new(id, attempt);
                if (state.Sessions.TryGet(session, out Session? ended) && ended.Backend is null)
                {
                    PlugRules.Note(state, ended);
                }

                Take(state.Sessions, session, sessions);
                Take(state.Cdrs, session, cdrs);
                Take(state.Of(Tables.CdrPrices), session, prices);
                Take(state.Of(Tables.Disputes), (ChargeId)session, disputes);
                state.Of(Tables.Readings).Remove(session);
            }
        }

        state.Trips.Remove(trip.Id);
        return new RetiredTrip(
            trip,
            sessions.DrainToImmutable(),
            [.. cdrs.Select(cdr => CdrRules.Standing(state, cdr))],
            prices.DrainToImmutable(),
            broken.DrainToImmutable(),
            disputes.Count == 0 ? null : disputes.DrainToImmutable());
    }

    private static void Take<TKey, TValue>(
        WorkingTable<TKey, TValue> table, TKey key, ImmutableArray<TValue>.Builder taken)
        where TKey : notnull
    {
        if (table.TryGet(key, out TValue? row))
        {
            taken.Add(row);
            table.Remove(key);
        }
    }

    private static ImmutableArray<T> Take<T>(
        Working state, WorkingTable<Digest, T> contents, Digest[] loose)
    {
        ImmutableArray<T>.Builder taken = ImmutableArray.CreateBuilder<T>();
        foreach (Digest hash in loose)
        {
            Take(contents, hash, taken);
            state.Of(Tables.LooseTariffs).Remove(hash);
        }

        return taken.DrainToImmutable();
    }
}
