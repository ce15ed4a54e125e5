using Tomada.Primitives;

namespace Tomada.Ledger;

/// <summary>
/// Keeps the table of timer work that failed. Parked work leaves its matter as it is: a parked
/// deadline keeps its time, and only drops out of the order of what is due.
/// </summary>
internal static class ParkedWork
{
    /// <summary>The most work that one block releases; the next blocks continue.</summary>
    public const int ReleasedMax = 128;

    private const int RowsSkippedPerStep = 16;
    private const string Subject = "all";

    public static bool Has(Working state, TimerWork work) => state.Of(Tables.Parked).Contains(work);

    public static void Park(Working state, TimerWork work)
    {
        state.Of(Tables.Parked).Put(work, new Parking(state.Height, state.Rules.Version));
        if (DeadlineOf(state, work) is { } deadline)
        {
            state.Of(Tables.Deadlines).Remove(deadline);
        }
    }

    /// <summary>Drops the parked work of a matter whose deadline is cleared or moved.</summary>
    public static void Forget(Working state, DeadlineSubject subject)
    {
        Remove(state, TimerWork.Of(subject));
        if (subject.Kind == DeadlineKind.TripDecision)
        {
            Remove(state, new TimerWork(TimerKind.WaitingTrip, subject.Id));
        }
        else if (subject.Kind == DeadlineKind.MemberProposal)
        {
            Remove(state, new TimerWork(TimerKind.MemberChange, subject.Id));
        }
    }

    /// <summary>Starts releasing all parked work in the next block.</summary>
    public static void ScheduleRelease(Working state)
    {
        if (!state.Of(Tables.Parked).Rows.IsEmpty)
        {
            Deadlines.Set(state, DeadlineKind.ParkedWork, Subject, state.Time);
        }
    }

    /// <summary>Releases some of the work that was parked under earlier rules.</summary>
    public static void ReleaseSome(Working state)
    {
        int version = state.Rules.Version;
        int released = 0;
        int skipped = 0;
        foreach ((TimerWork work, Parking parking) in state.Of(Tables.Parked).Rows)
        {
            if (released == ReleasedMax || state.Work.UnitSteps >= LedgerLimits.TimerStepMax)
            {
                break;
            }

            if (parking.RulesVersion == version)
            {
                skipped++;
                continue;
            }

            Release(state, work);
            released++;
        }

        state.Work.Add(skipped / RowsSkippedPerStep);
        if (released > 0)
        {
            // Also after the last row: work that precedes the deadlines needs one more block.
            Deadlines.Set(state, DeadlineKind.ParkedWork, Subject, state.Time);
        }
    }

    private static void Release(Working state, TimerWork work)
    {
        Remove(state, work);
        state.Emit(new WorkReleased(work));
        if (DeadlineOf(state, work) is { } deadline)
        {
            state.Of(Tables.Deadlines).Put(deadline, true);
        }
        else if (work.Kind == TimerKind.WaitingTrip)
        {
            foreach (EvseId evse in
                WaitingList.EvsesOf(state.Trips.Get(new TripId(Digest.Parse(work.Id)))))
            {
                WaitingList.OfferAll(state, evse);
            }
        }
    }

    private static void Remove(Working state, TimerWork work)
    {
        if (Has(state, work))
        {
            state.Of(Tables.Parked).Remove(work);
        }
    }

    private static Deadline? DeadlineOf(Working state, TimerWork work) =>
        work.Deadline is { } kind
        && state.Of(Tables.DeadlineTimes).TryGet(new DeadlineSubject(kind, work.Id), out var at)
            ? new Deadline(at, new DeadlineSubject(kind, work.Id))
            : null;
}
