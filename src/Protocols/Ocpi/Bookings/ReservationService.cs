using System.Collections.Concurrent;
using System.Threading.Channels;
using Microsoft.Data.Sqlite;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Roaming.Emsp.Trips;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage.History;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Bookings;

/// <summary>
/// Keeps the backends' reservations in step with the ledger. Each change is stored with its
/// transaction before that is submitted, and its result is read from the ledger, so a restart at
/// any moment loses nothing. The database's writes serialize all changes.
/// </summary>
internal sealed class ReservationService(
    OcpiContext context, Func<HistoryView> readHistory, TripService trips)
{
    private readonly Channel<Job> _jobs = Channel.CreateBounded<Job>(BookingLimits.SubmissionsMax);
    private readonly ConcurrentDictionary<long, TaskCompletionSource> _waiters = [];
    private readonly ConcurrentDictionary<Digest, Job> _openJobs = [];
    private readonly long _startedAtMs = context.Clock.GetUtcNow().ToUnixTimeMilliseconds();

    // The newest state whose trips have been matched with their reservations.
    private volatile LedgerState? _state;

    /// <summary>Raised inside a write, with the row before and after a visible change.</summary>
    public event Action<SqliteConnection, Reservation, ReservationRow>? Changed;

    public Timestamp WallNow => new(context.Clock.GetUtcNow().ToUnixTimeMilliseconds());

    private Database Database => context.Database;

    /// <summary>Stores a new version of a reservation, and takes the step that is due.</summary>
    /// <returns>The reservation's number.</returns>
    public long Update(SqliteConnection db, ReservationRow row, Reservation value) =>
        Update(db, row, value, null);

    /// <summary>Submits a reservation's transaction once the write is on disk.</summary>
    public void Submit(long number, Transaction transaction, bool isNew = true) => Enqueue(
        new Job(number, new UnsignedTransaction(transaction).Id.Digest, transaction, isNew));

    /// <summary>Waits until a reservation meets a condition, or until a wall time.</summary>
    public async Task<ReservationRow?> WaitAsync(
        long number, Func<Reservation, bool> isDone, Timestamp until, CancellationToken ct)
    {
        try
        {
            while (true)
            {
                Task changed = _waiters.GetOrAdd(
                    number, _ => new(TaskCreationOptions.RunContinuationsAsynchronously)).Task;
                ReservationRow? row = Database.Read(db => ReservationRows.Find(db, number));
                TimeSpan rest = until.Since(WallNow);
                if (row is null || isDone(row.Value) || rest <= TimeSpan.Zero)
                {
                    return row;
                }

                await changed.WaitAsync(rest, context.Clock, ct)
                    .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
                ct.ThrowIfCancellationRequested();
            }
        }
        finally
        {
            Wake(number);
        }
    }

    /// <summary>Follows the ledger and submits transactions until it is canceled.</summary>
    public Task RunAsync(CancellationToken ct)
    {
        LedgerFollower follower = new(context.Ledger, CatchUpAsync, FollowAsync);
        return Task.WhenAll(
            context.Work.RunLoopAsync("bookings", follower.RunAsync, follower.CheckCaughtUp, ct),
            context.Work.RunEveryAsync("booking timers", BookingLimits.Tick, _ => WorkAsync(), ct),
            context.Work.RunLoopAsync(
                "booking transactions", SubmitAllAsync, () => _openJobs.IsEmpty, ct));
    }

    /// <summary>Takes the steps that are due, and deletes old reservations.</summary>
    private async Task WorkAsync()
    {
        while (_state is not null
            && Database.Read(db => ReservationRows.ListDue(db, WallNow)).Count > 0)
        {
            await Database.WriteAsync(db => ReservationRows.ListDue(db, WallNow)
                .ForEach(row => Update(db, row, row.Value)));
        }

        if (Database.Read(db => ReservationRows.ListExpired(db, WallNow)) is [_, ..] expired)
        {
            await Database.WriteAsync(db => ReservationRows.Delete(db, expired));
        }
    }

    private Transaction? PrepareChange(Reservation value) => value switch
    {
        { IsExtending: true, Change: { Leg: { } leg } more } => trips.Extend(leg, more.Terms),
        { Change: null, IsOpen: true, Cancellation: not null, Stop.Leg: { } leg } =>
            trips.Cancel(leg.Trip, leg.Number),
        _ => null,
    };

    private static byte[] EncodeVisible(Reservation value) =>
        Reservation.Codec.Encode(value with { Change = null, RetryAt = null, Transaction = null });

    private long Update(
        SqliteConnection db, ReservationRow row, Reservation value, AppliedBlock? block)
    {
        Timestamp now = WallNow;
        if (AwaitsArchive(value.Stop.Leg) || AwaitsArchive(value.Change?.Leg))
        {
            value = value with { RetryAt = now.Plus(BookingLimits.Recheck) };
        }
        else if (_state is { } state)
        {
            ReservationRules rules = new(state, id => FindTrip(state, block, id), now)
            {
                FindRefusal = id => block is null ? null : HandlerLedger.EffectsOf(block)
                    .OfType<TripRefused>().FirstOrDefault(each => each.Leg.Trip == id),
            };
            value = rules.Follow(CancelIfUnanswered(value, now));
            if (value.DueAt <= now)
            {
                value = Continue(row.Number, value, now);
            }
        }

        return Save(db, row, value);
    }

    /// <summary>Submits the transaction that a reservation needs, or resumes its stored one.
    /// </summary>
    private Reservation Continue(long number, Reservation value, Timestamp now)
    {
        Transaction? next = value.Transaction ?? PrepareChange(value);
        if (next is not null && (next.Body is not ProposeTrip || value.Change is { Leg: null }))
        {
            Submit(number, next, isNew: value.Transaction is null);
        }
        else if (value.Change is { Leg: null, Terms.SecretHash: var hash })
        {
            Enqueue(new(number, hash, null, false) { RequestedAt = value.Requests[^1].ReceivedAt });
        }

        bool isWaiting = next is not null || value.Change is not null;
        return value with
        {
            Transaction = next,
            RetryAt = isWaiting ? now.Plus(BookingLimits.Recheck) : null,
        };
    }

    private long Save(SqliteConnection db, ReservationRow before, Reservation value)
    {
        bool isVisible = before.Number == 0
            || !EncodeVisible(value).AsSpan().SequenceEqual(EncodeVisible(before.Value));
        if (!isVisible && value.RetryAt == before.Value.RetryAt
            && value.Change == before.Value.Change && value.Transaction == before.Value.Transaction)
        {
            return before.Number;
        }

        // A backend ignores an object that is older than its copy, also if our clock was set back.
        DateTimeOffset now = context.Clock.GetUtcNow();
        ReservationRow row = before with
        {
            Value = value,
            Updated = isVisible && now > before.Updated ? now : before.Updated,
        };
        DateTimeOffset end =
            context.Ledger.State().Clock.ToWall(value.Stop.Terms.Window.Until).ToDateTimeOffset();
        DateTimeOffset keepUntil = value.Stop.Leg is null
            ? now + BookingLimits.RejectedRetention
            : (end > now ? end : now) + BookingLimits.Retention;
        row = row with { Number = ReservationRows.Put(db, row, keepUntil) };
        if (isVisible)
        {
            Changed?.Invoke(db, before.Value, row);
            Database.AfterSync(() => Wake(row.Number));
        }

        return row.Number;
    }

    /// <summary>A backend that got no result for RESERVE_NOW must not pay for it.</summary>
    private Reservation CancelIfUnanswered(Reservation value, Timestamp now)
    {
        Timestamp receivedAt = value.Requests[0].ReceivedAt;
        return value is { Kind: ReservationKind.Command, Status: BookingStatus.Pending }
            && (receivedAt.UnixMs < _startedAtMs
                || receivedAt.Plus(BookingLimits.CommandWait) <= now)
            ? value with { Cancellation = ReservationRules.NoReason }
            : value;
    }

    /// <summary>The rules would take a trip in a missing batch for one that is lost.</summary>
    private bool AwaitsArchive(LegId? leg) =>
        _state is { } state && readHistory().Archive.TryInclude(state, leg?.Trip) is null;

    private RetiredTrip? FindTrip(LedgerState state, AppliedBlock? block, TripId id)
    {
        if (!state.Trips.TryGetValue(id, out Trip? trip))
        {
            return block?.Retired.Trips.FirstOrDefault(each => each.Trip.Id == id)
                ?? readHistory().Trip(id);
        }

        return new RetiredTrip(
            trip, [], [], [],
            [
                .. trip.Legs.Select(leg =>
                        state.Of(Tables.BrokenLegs).GetValueOrDefault(new LegId(id, leg.Number)))
                    .OfType<BrokenLeg>(),
            ]);
    }

    private void Wake(long number)
    {
        if (_waiters.TryRemove(number, out TaskCompletionSource? waiter))
        {
            waiter.SetResult();
        }
    }

    /// <summary>Takes up a state whose blocks were not seen one by one.</summary>
    private async Task CatchUpAsync(LedgerState state, CancellationToken ct)
    {
        _state = null;
        foreach (Trip[] booked in
            state.Trips.Values.Where(IsBooked).Chunk(BookingLimits.BatchMax))
        {
            await Database.WriteAsync(db => Match(db, booked));
        }

        _state = state;
        foreach (long[] numbers in
            Database.Read(db => ReservationRows.ListOpen(db)).Chunk(BookingLimits.BatchMax))
        {
            await Database.WriteAsync(db => Array.ForEach(
                numbers, number => Change(db, number, value => value with { RetryAt = null })));
        }
    }

    private async Task FollowAsync(AppliedBlock block, CancellationToken ct)
    {
        Trip[] booked = [.. HandlerLedger.ListChangedTrips(block).Where(IsBooked)];
        if (booked.Length == 0)
        {
            _state = block.After;
            return;
        }

        await Database.WriteAsync(db =>
        {
            HashSet<long> numbers = Match(db, booked);
            _state = block.After;
            foreach (long number in numbers)
            {
                ReservationRow row = ReservationRows.Find(db, number)!;
                Update(db, row, row.Value, block);
            }
        });
    }

    private bool IsBooked(Trip trip) => trip.Home == context.Ledger.Self && Database.Read(
        db => trip.Legs.Any(
            leg => ReservationRows.FindBySecret(db, leg.Request.SecretHash) is not null));

    /// <summary>Finds the reservations of trips by their secrets, and stores the new leg IDs.
    /// </summary>
    private HashSet<long> Match(SqliteConnection db, Trip[] booked) =>
        [.. booked.SelectMany(trip => Match(db, trip.Id, trip.Legs.Select(leg => leg.Request)))];

    private List<long> Match(SqliteConnection db, TripId trip, IEnumerable<LegRequest> legs)
    {
        List<long> numbers = [];
        foreach ((int index, LegRequest leg) in legs.Index())
        {
            if (ReservationRows.FindBySecret(db, leg.SecretHash) is not { } row)
            {
                continue;
            }

            numbers.Add(row.Number);
            if (row.Value.Change is { Leg: null } change
                && change.Terms.SecretHash == leg.SecretHash)
            {
                LegId id = new(trip, index + 1);
                Save(db, row, row.Value with { Change = change with { Leg = id } });
            }
        }

        return numbers;
    }

    /// <summary>A job that does not fit into the queue is resumed at its retry time.</summary>
    private void Enqueue(Job job) => Database.AfterSync(() =>
    {
        if (_openJobs.TryAdd(job.Key, job) && !_jobs.Writer.TryWrite(job))
        {
            _openJobs.TryRemove(job.Key, out _);
        }
    });

    private Task SubmitAllAsync(CancellationToken ct)
    {
        ParallelOptions options =
            new() { MaxDegreeOfParallelism = BookingLimits.SubmissionsMax, CancellationToken = ct };
        return Parallel.ForEachAsync(_jobs.Reader.ReadAllAsync(ct), options, async (job, stop) =>
        {
            try
            {
                Submission end = await SubmitAsync(job, stop);
                TripId trip = new(end.Id.Digest);
                if (end.Outcome is not { IsApplied: true })
                {
                    await Database.WriteAsync(db => Reject(db, job, end));
                }
                else if (job is { IsNew: false, Transaction.Body: ProposeTrip proposal }
                    && !context.Ledger.State().Trips.ContainsKey(trip))
                {
                    // The trip left the state while the node was down, so no block will show it.
                    await Database.WriteAsync(db => Match(db, trip, proposal.Legs)
                        .ForEach(number => Change(db, number, value => value)));
                }
            }
            finally
            {
                _openJobs.TryRemove(job.Key, out _);
            }
        });
    }

    private Task<Submission> SubmitAsync(Job job, CancellationToken ct) => job switch
    {
        { Transaction: null } => trips.FindProposalAsync(job.Key, job.RequestedAt, ct),
        { IsNew: false } => trips.ResumeAsync(job.Transaction, ct),

        // Once submitted, it could be confirmed long after the driver has given up.
        { Transaction.Body: ProposeTrip } when trips.WhyNoQuorum() is { } why =>
            Task.FromResult(new Submission(default, null, why)),
        _ => trips.SubmitAsync(job.Transaction, ct),
    };

    private void Reject(SqliteConnection db, Job job, Submission end)
    {
        if (job.Transaction is { Body: not ProposeTrip } change)
        {
            Change(db, job.Number, value => RejectChange(value, change, end));
            return;
        }

        // All bookings of a trip end in one write.
        IEnumerable<Digest> legs = job.Transaction?.Body is ProposeTrip proposal
            ? proposal.Legs.Select(each => each.SecretHash)
            : [job.Key];
        foreach ((int index, Digest hash) in legs.Index())
        {
            if (ReservationRows.FindBySecret(db, hash) is { Value.Change.Leg: null } row
                && row.Value.Change.Terms.SecretHash == hash)
            {
                Update(db, row, RejectProposal(row.Value, index + 1, end));
            }
        }
    }

    private static Reservation RejectProposal(Reservation value, int number, Submission end) =>
        end.Outcome is { } outcome
            ? ReservationRules.Decline(value, number, outcome)
            : ReservationRules.Decline(
                value, RequestStatus.Failed,
                $"The request did not reach the ledger ({end.Why ?? "timed out"}). "
                    + "Send a new request.");

    /// <summary>A rejection means nothing if the leg has ended or has the change anyway.</summary>
    private Reservation RejectChange(Reservation value, Transaction change, Submission end)
    {
        if (value.Transaction != change)
        {
            return value;
        }

        if (end.Outcome is not { } outcome)
        {
            TimeSpan pause = end.HasFailed ? SubmitLimits.RejectedMax : SubmitLimits.UndecidedMax;
            return value with { Transaction = null, RetryAt = WallNow.Plus(pause) };
        }

        LegId id = value.Stop.Leg!.Value;
        Leg? leg = context.Ledger.State().Trips.GetValueOrDefault(id.Trip)?.Legs[id.Number - 1];
        if (change.Body is ExtendLeg)
        {
            return leg is not null && ReservationRules.Covers(leg, value.Change!)
                ? value
                : ReservationRules.Decline(value, id.Number, outcome);
        }

        return leg is { State: LegState.Confirmed, GivenUpAt: null }
            ? ReservationRules.DeclineCancellation(value, ReasonMessages.Of(outcome))
            : value;
    }

    private void Change(SqliteConnection db, long number, Func<Reservation, Reservation> change)
    {
        if (ReservationRows.Find(db, number) is { } row)
        {
            Update(db, row, change(row.Value));
        }
    }

    /// <summary>The submission of a reservation's transaction.</summary>
    /// <param name="Number">The reservation.</param>
    /// <param name="Key">The transaction's ID, which the bookings of a trip share. For a proposal
    /// that version 1.4.0 made, it is the hash of the leg's secret.</param>
    /// <param name="Transaction">Null for such a proposal.</param>
    /// <param name="IsNew">Whether it was never submitted.</param>
    private sealed record Job(long Number, Digest Key, Transaction? Transaction, bool IsNew)
    {
        public Timestamp RequestedAt { get; init; }
    }
}
