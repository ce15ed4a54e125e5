using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Threading.Channels;
using Microsoft.Data.Sqlite;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage.History;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Bookings;

/// <summary>
/// Keeps the backends' reservations in step with the ledger. Each change is stored before its
/// transaction is submitted, and its result is read from the ledger's state, so a restart at any
/// moment loses nothing. The database's writes serialize all changes.
/// </summary>
internal sealed class ReservationService(
    OcpiContext context, Func<HistoryView> readHistory, Func<string?> whyNoQuorum)
{
    private readonly Channel<Job> _jobs = Channel.CreateBounded<Job>(BookingLimits.SubmissionsMax);
    private readonly ConcurrentDictionary<long, TaskCompletionSource> _waiters = [];
    private readonly long _startedAtMs = context.Clock.GetUtcNow().ToUnixTimeMilliseconds();

    // The newest state whose trips have been matched with their reservations.
    private volatile LedgerState? _state;
    private int _openJobs;

    /// <summary>Raised inside a write, with the row before and after a visible change.</summary>
    public event Action<SqliteConnection, Reservation, ReservationRow>? Changed;

    public Timestamp WallNow => new(context.Clock.GetUtcNow().ToUnixTimeMilliseconds());

    private Database Database => context.Database;

    /// <summary>Stores a new version of a reservation, and takes the step that is due.</summary>
    /// <returns>The reservation's number.</returns>
    public long Update(SqliteConnection db, ReservationRow row, Reservation value) =>
        Update(db, row, value, null);

    /// <summary>Submits the proposal of stored reservations once the write is on disk.</summary>
    public void Submit(Body body, params ImmutableArray<long> numbers) =>
        Database.AfterSync(() => Interlocked.Add(
            ref _openJobs, _jobs.Writer.TryWrite(new Job(body, numbers, WallNow)) ? 1 : 0));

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
                "booking transactions", SubmitAllAsync, () => Volatile.Read(ref _openJobs) <= 0,
                ct));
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

    private static Body? NextTransaction(Reservation value) => value switch
    {
        { IsExtending: true, Change: { Leg: { } leg, Terms: var terms } } =>
            new ExtendLeg(leg, terms.Window.Until, terms.EnergyWh, terms.PriceCap),

        // An idle ledger makes no block that would prove a proposal lost. This one changes nothing.
        { Change: { Leg: null } lost } => new CancelTrip(new TripId(lost.Terms.SecretHash)),
        { Change: null, IsOpen: true, Cancellation: not null, Stop.Leg: { } leg } =>
            new CancelTrip(leg.Trip, leg.Number),
        _ => null,
    };

    private static byte[] EncodeVisible(Reservation value) =>
        Reservation.Codec.Encode(value with { Change = null, RetryAt = null });

    private long Update(
        SqliteConnection db, ReservationRow row, Reservation value, AppliedBlock? block)
    {
        Timestamp now = WallNow;
        Body? next = null;
        if (AwaitsArchive(value.Stop.Leg) || AwaitsArchive(value.Change?.Leg))
        {
            value = value with { RetryAt = now.Plus(BookingLimits.SubmissionExpiry) };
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
                next = NextTransaction(value);
                bool isWaiting = next is not null || value.Change is not null;
                value = value with
                {
                    RetryAt = isWaiting ? now.Plus(BookingLimits.SubmissionExpiry) : null,
                };
            }
        }

        long number = Save(db, row, value);
        if (next is not null)
        {
            Submit(next, number);
        }

        return number;
    }

    private long Save(SqliteConnection db, ReservationRow before, Reservation value)
    {
        bool isVisible = before.Number == 0
            || !EncodeVisible(value).AsSpan().SequenceEqual(EncodeVisible(before.Value));
        if (!isVisible && value.RetryAt == before.Value.RetryAt
            && value.Change == before.Value.Change)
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
        foreach (Trip[] trips in
            state.Trips.Values.Where(IsBooked).Chunk(BookingLimits.BatchMax))
        {
            await Database.WriteAsync(db => Match(db, trips));
        }

        _state = state;
        foreach (long[] numbers in
            Database.Read(db => ReservationRows.ListOpen(db)).Chunk(BookingLimits.BatchMax))
        {
            // Cancellations and extensions can be submitted again at once. A proposal cannot.
            await ChangeAsync(numbers, (value, _) =>
                value is { Change: not null, IsExtending: false }
                    ? value
                    : value with { RetryAt = null });
        }
    }

    private async Task FollowAsync(AppliedBlock block, CancellationToken ct)
    {
        Trip[] trips = [.. HandlerLedger.ListChangedTrips(block).Where(IsBooked)];
        if (trips.Length == 0)
        {
            _state = block.After;
            return;
        }

        try
        {
            await Database.WriteAsync(db =>
            {
                HashSet<long> numbers = Match(db, trips);
                _state = block.After;
                foreach (long number in numbers)
                {
                    ReservationRow row = ReservationRows.Find(db, number)!;
                    Update(db, row, row.Value, block);
                }
            });
        }
        catch
        {
            // The matches were rolled back, so this state would make their proposals look lost.
            _state = null;
            throw;
        }
    }

    private bool IsBooked(Trip trip) => trip.Home == context.Ledger.Self && Database.Read(
        db => trip.Legs.Any(
            leg => ReservationRows.FindBySecret(db, leg.Request.SecretHash) is not null));

    /// <summary>Finds the reservations of trips by their secrets, and stores the new leg IDs.
    /// </summary>
    private HashSet<long> Match(SqliteConnection db, Trip[] trips)
    {
        HashSet<long> numbers = [];
        foreach ((Trip trip, Leg leg) in trips.SelectMany(x => x.Legs, (x, leg) => (x, leg)))
        {
            if (ReservationRows.FindBySecret(db, leg.Request.SecretHash) is not { } row)
            {
                continue;
            }

            numbers.Add(row.Number);
            if (row.Value.Change is { Leg: null } change
                && change.Terms.SecretHash == leg.Request.SecretHash)
            {
                LegId id = new(trip.Id, leg.Number);
                Save(db, row, row.Value with { Change = change with { Leg = id } });
            }
        }

        return numbers;
    }

    private async Task SubmitAllAsync(CancellationToken ct)
    {
        // A failure has dropped the jobs that were in progress. Their stored retry time remains.
        Volatile.Write(ref _openJobs, _jobs.Reader.Count);
        ParallelOptions options =
            new() { MaxDegreeOfParallelism = BookingLimits.SubmissionsMax, CancellationToken = ct };
        await Parallel.ForEachAsync(_jobs.Reader.ReadAllAsync(ct), options, async (job, stop) =>
        {
            await SubmitAsync(job, stop);
            Interlocked.Decrement(ref _openJobs);
        });
    }

    private async Task SubmitAsync(Job job, CancellationToken ct)
    {
        // A proposal is sent only once, so it never waits for another one.
        string key = job.Body is ProposeTrip trip
            ? $"propose {trip.Legs[0].SecretHash}"
            : $"{job.Body.Kind} booking {job.Numbers[0]}";
        string? why = WallNow.Since(job.QueuedAt) >= BookingLimits.QueueTime
            ? "too many transactions are waiting"
            : job.Body is ProposeTrip ? whyNoQuorum() : null;
        SubmitResult result = why is null
            ? await context.Submitter.SubmitAsync(key, job.Body, ct)
            : new(new Submission(default, null, why), SubmitLimits.UndecidedMin, WasSent: false);

        // The backend gets these failures, and its next request is a new one.
        if (job.Body is ProposeTrip
            || (result.Outcome is not null && job.Body is not CancelTrip { Leg: null }))
        {
            context.Submitter.Forget(key);
        }

        if (result.Outcome is not { IsApplied: true })
        {
            await ChangeAsync(job.Numbers, (value, index) => job.Body is ProposeTrip proposal
                ? RejectProposal(value, proposal.Legs[index], index + 1, result.End)
                : RejectChange(value, job.Body, result));
        }
    }

    private static Reservation RejectProposal(
        Reservation value, LegRequest leg, int number, Submission end)
    {
        if (value.Change?.Terms.SecretHash != leg.SecretHash)
        {
            return value;
        }

        return end.Outcome is { } outcome
            ? ReservationRules.Decline(value, number, outcome)
            : ReservationRules.Decline(
                value, RequestStatus.Failed,
                $"The request did not reach the ledger ({end.Why}). Send a new request.");
    }

    /// <summary>A repeated transaction is rejected although the first one had its effect.</summary>
    private Reservation RejectChange(Reservation value, Body body, SubmitResult result)
    {
        if (body != NextTransaction(value))
        {
            return value;
        }

        if (result.Outcome is not { } outcome || body is CancelTrip { Leg: null })
        {
            return value with { RetryAt = WallNow.Plus(result.RetryIn) };
        }

        LegId id = value.Stop.Leg!.Value;
        Leg? leg = context.Ledger.State().Trips.GetValueOrDefault(id.Trip)?.Legs[id.Number - 1];
        if (body is ExtendLeg)
        {
            return leg is not null && ReservationRules.Covers(leg, value.Change!)
                ? value
                : ReservationRules.Decline(value, id.Number, outcome);
        }

        return leg is { State: LegState.Confirmed, GivenUpAt: null }
            ? ReservationRules.DeclineCancellation(value, ReasonMessages.Of(outcome))
            : value;
    }

    private Task ChangeAsync(
        IReadOnlyList<long> numbers, Func<Reservation, int, Reservation> change) =>
        Database.WriteAsync(db =>
        {
            foreach ((int index, long number) in numbers.Index())
            {
                if (ReservationRows.Find(db, number) is { } row)
                {
                    Update(db, row, change(row.Value, index));
                }
            }
        });

    private sealed record Job(Body Body, ImmutableArray<long> Numbers, Timestamp QueuedAt);
}
