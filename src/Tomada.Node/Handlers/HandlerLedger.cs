using System.Collections.Immutable;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Primitives;

namespace Tomada.Node.Handlers;

/// <summary>How a desk's transaction ended.</summary>
/// <param name="Id">Its id.</param>
/// <param name="Outcome">When it is in a block; null when it is in none so far.</param>
/// <param name="Why">For people, when it was not applied.</param>
public sealed record Submission(TransactionId Id, Outcome? Outcome, string? Why)
{
    /// <summary>Whether it made a rule throw, so that an early retry is pointless.</summary>
    public bool HasFailed { get; init; }
}

/// <summary>What the desks need of the ledger: a view, a clock, a way in.</summary>
/// <param name="Self">Whose desks they are.</param>
/// <param name="State">The newest applied state.</param>
/// <param name="Now">The ledger clock.</param>
/// <param name="Submit">Signs, queues and waits for the end.</param>
/// <param name="Follow">Every applied block above a height, in order, while it is read.</param>
public sealed record HandlerLedger(
    CompanyId Self,
    Func<LedgerState> State,
    Func<Timestamp> Now,
    Func<Body, CancellationToken, Task<Submission>> Submit,
    Func<long, CancellationToken, IAsyncEnumerable<AppliedBlock>> Follow)
{
    /// <summary>The desks' view of the node's ledger.</summary>
    public static HandlerLedger Of(LedgerClient desk) => new(
        desk.Self,
        () => desk.State,
        desk.Now,
        async (body, ct) =>
        {
            // A car must not be told no while its trip may still be held, or grow. Every other duty
            // is read from the state again, and done again where it is still owed.
            TransactionResult end = await (body is ProposeTrip or ExtendLeg
                ? desk.SubmitUntilCertainAsync(body, ct)
                : desk.SubmitAsync(body, ct)).ConfigureAwait(false);
            return new Submission(end.Id, end.Outcome, end.IsApplied ? null : end.Explain())
            {
                HasFailed = end.HasFailed,
            };
        },
        desk.FollowAsync);

    /// <summary>Every effect of a block, in the log's order.</summary>
    public static IEnumerable<Effect> EffectsOf(AppliedBlock block) =>
        block.Entries.SelectMany(entry => EffectsOf(entry));

    /// <summary>Every effect of an entry.</summary>
    public static ImmutableArray<Effect> EffectsOf(Entry entry) => entry switch
    {
        TransactionEntry transaction => transaction.Effects,
        RuleEntry rules => rules.Effects,
        _ => [],
    };
}
