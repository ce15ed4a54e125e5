using System.Collections.Immutable;
using Tomada.Ledger;
using Tomada.Node.Chain.Locations;
using Tomada.Node.Storage.History;
using Tomada.Primitives;
using Tomada.Replication;

namespace Tomada.Node.Chain;

/// <summary>How a handler's transaction ended.</summary>
/// <param name="Id">Its id.</param>
/// <param name="Outcome">When it is in a block; null when it is in none so far.</param>
/// <param name="Why">For people, when it was not applied.</param>
public sealed record Submission(TransactionId Id, Outcome? Outcome, string? Why)
{
    /// <summary>Whether it made a rule throw, so that an early retry is pointless.</summary>
    public bool HasFailed { get; init; }

    /// <summary>Whether it has no outcome, although a block may include it.</summary>
    public bool IsUndecided { get; init; }

    internal static Submission Of(TransactionResult end) =>
        new(end.Id, end.Outcome, end.IsApplied ? null : end.Explain())
        {
            HasFailed = end.HasFailed,
            IsUndecided = end.End == TransactionEnd.Undecided,
        };
}

/// <summary>What handlers need from the ledger: its state, its clock and submission.</summary>
/// <param name="Self">The node's company.</param>
/// <param name="State">The newest applied state.</param>
/// <param name="Now">The ledger clock.</param>
/// <param name="Submit">Signs, queues and waits for the end.</param>
/// <param name="Follow">Every applied block above a height, in order, while it is read.</param>
/// <param name="Wall">The wall clock, which spaces out retries.</param>
public sealed record HandlerLedger(
    CompanyId Self,
    Func<LedgerState> State,
    Func<Timestamp> Now,
    Func<Body, CancellationToken, Task<Submission>> Submit,
    Func<long, CancellationToken, IAsyncEnumerable<AppliedBlock>> Follow,
    TimeProvider Wall)
{
    /// <summary>Numbers a transaction, so that it can be stored before it is submitted.</summary>
    internal Func<Body, Transaction> Prepare { get; init; } = null!;

    /// <summary>Submits a prepared transaction, or waits for it if it is pending.</summary>
    internal Func<Transaction, CancellationToken, Task<Submission>> SubmitPrepared { get; init; } =
        null!;

    /// <summary>Returns a transaction's outcome, or null if no stored block has it.</summary>
    internal Func<TransactionId, Outcome?> FindOutcome { get; init; } = _ => null;

    /// <summary>Delivers the blocks that wait for their batch to all followers now.</summary>
    public Action WakeFollowers { get; init; } = () => { };

    /// <summary>Returns whether a road of the node's map reaches a location.</summary>
    internal Func<PutLocation, bool> HasRoad { get; init; } = _ => false;

    /// <summary>Returns an index of a state's locations, or of a newer state's.</summary>
    internal Func<LedgerState, LocationIndex> Locations { get; init; } =
        state => LocationIndex.Of(state.Locations, state.Evses);

    /// <summary>Reads the finished records that have left the state early.</summary>
    public ArchiveReader Archive { get; init; } = ArchiveReader.None;

    /// <summary>Returns the newest state with a trip or voucher in it, even if it is archived.
    /// </summary>
    public LedgerState StateWith(LegId? leg) => Archive.Include(State(), leg?.Trip);

    /// <summary>Returns whether a record is archived in a batch that this node has yet to fetch.
    /// Nothing may be decided about it until then.</summary>
    public bool Lacks(LegId? leg) => Archive.TryInclude(State(), leg?.Trip) is null;

    /// <summary>Wraps the node's ledger client.</summary>
    public static HandlerLedger Of(LedgerClient client) => new(
        client.Self,
        () => client.State,
        client.Now,
        // A driver must not be told no while the trip may still be held, or grow. Every other duty
        // is read from the state again, and done again where it is still owed.
        async (body, ct) => Submission.Of(await (body is ProposeTrip or ExtendLeg
            ? client.SubmitUntilCertainAsync(body, ct)
            : client.SubmitAutomaticAsync(body, ct))),
        client.FollowAsync,
        client.Wall)
    {
        Prepare = client.Prepare,
        SubmitPrepared = async (each, ct) => Submission.Of(await client.SubmitAsync(each, ct)),
        WakeFollowers = client.Followers.Raise,
        Locations = _ => client.Locations.Read().Index,
        Archive = client.Archive,
    };

    /// <summary>Every effect of a block, in the log's order.</summary>
    public static IEnumerable<Effect> EffectsOf(AppliedBlock block) =>
        block.Entries.SelectMany(entry => Entry.EffectsOf(entry));

    /// <summary>Lists the EVSEs whose record a block may have changed.</summary>
    public static IEnumerable<EvseId> ListChangedEvses(AppliedBlock block) => block.Transactions
        .Select(each => each?.Content.Body switch
        {
            PutEvse body => body.Evse,
            SetEvseAvailability body => body.Evse,
            WithdrawEvse body => body.Evse,
            _ => (EvseId?)null,
        })
        .OfType<EvseId>();

    /// <summary>Lists the trips that a block changed, also if it then retired them.</summary>
    public static IEnumerable<Trip> ListChangedTrips(AppliedBlock block) =>
        EffectsOf(block).Select(TripOf).OfType<TripId>().Distinct()
            .Select(id => block.After.Trips.GetValueOrDefault(id)
                ?? block.Retired.Trips.FirstOrDefault(each => each.Trip.Id == id)?.Trip)
            .OfType<Trip>();

    /// <summary>Returns the trip that an effect changes; null if there is none.</summary>
    public static TripId? TripOf(Effect effect) => effect switch
    {
        TripHeld each => each.Trip,
        TripConfirmed each => each.Trip,
        TripRefused each => each.Leg.Trip,
        TripExpired each => each.Trip,
        TripEnded each => each.Trip,
        LegEnded each => each.Leg.Trip,
        LegExtended each => each.Leg.Trip,
        LegGivenUp each => each.Leg.Trip,
        LegMoved each => each.Leg.Trip,
        SessionStarted each => each.Session.Leg.Trip,
        AttemptFailed each => each.Session.Leg.Trip,
        _ => null,
    };
}
