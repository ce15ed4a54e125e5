using System.Collections.Immutable;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Node.Storage.History;

/// <summary>What a transaction was for a leg.</summary>
internal enum StepKind
{
    /// <summary>Nothing that is looked for.</summary>
    Other = 0,

    /// <summary>The answer that confirmed the trip.</summary>
    Confirms = 1,

    /// <summary>The start of a session.</summary>
    Starts = 2,

    /// <summary>The end of a session, which made its CDR.</summary>
    Ends = 3,

    /// <summary>A cancellation, an extension or a break.</summary>
    Changes = 4,

    /// <summary>The owner's no; the reason's number is added.</summary>
    Refuses = 100,
}

/// <summary>An applied transaction that concerned a leg; meter readings are left out.</summary>
/// <param name="Index">Log index.</param>
/// <param name="Leg">The leg's number.</param>
/// <param name="Kind">With the reason of a refusal.</param>
/// <param name="Id">The transaction.</param>
internal readonly record struct TripStep(long Index, int Leg, StepKind Kind, TransactionId Id)
{
    /// <summary>What an applied entry was for each leg that it names.</summary>
    public static IEnumerable<(TripId Trip, TripStep Step)> Of(
        EntryView entry, SignedTransaction transaction)
    {
        ImmutableArray<Effect> effects = ((TransactionEntry)entry.Entry).Effects;
        IEnumerable<(LegId Leg, StepKind Kind)> found = transaction.Content.Body switch
        {
            AcceptLegs many => many.Accepted(effects).Select(leg => OfAccepted(leg, effects)),
            CancelTrip cancel => LegsOf(cancel, effects).Select(leg => (leg, StepKind.Changes)),
            Body body => Of(body, effects) is { } one ? [one] : [],
        };
        return found.Select(each => (
            each.Leg.Trip, new TripStep(entry.Index, each.Leg.Number, each.Kind, transaction.Id)));
    }

    /// <summary>The effects name no leg if the trip was not confirmed yet.</summary>
    private static IEnumerable<LegId> LegsOf(CancelTrip cancel, ImmutableArray<Effect> effects) =>
        effects.OfType<LegEnded>().Select(each => each.Leg)
            .Union(effects.OfType<LegGivenUp>().Select(each => each.Leg))
            .Where(leg => leg.Trip == cancel.Trip).DefaultIfEmpty(new(cancel.Trip, 1));

    private static (LegId Leg, StepKind Kind) OfAccepted(
        LegId leg, ImmutableArray<Effect> effects) =>
        (leg, effects.Contains(new TripConfirmed(leg.Trip)) ? StepKind.Confirms : StepKind.Other);

    private static (LegId Leg, StepKind Kind)? Of(Body body, ImmutableArray<Effect> effects) =>
        body switch
        {
            AnswerLeg { Refused: { } reason } answer =>
                (answer.Leg, StepKind.Refuses + (int)reason),
            AnswerLeg answer => OfAccepted(answer.Leg, effects),
            StartSession start => (start.Start.Session.Leg, StepKind.Starts),
            EndSession end => (end.End.Session.Leg, StepKind.Ends),
            BreakLeg broken => (broken.Break.Leg, StepKind.Changes),
            ExtendLeg extended => (extended.Leg, StepKind.Changes),
            MoveLeg move => (move.Leg, StepKind.Other),
            UseLeg use => (use.Leg, StepKind.Starts),
            ReportLeg report => (report.Session.Leg, StepKind.Ends),
            RevokeCharge revoked => (revoked.Session.Leg, StepKind.Other),
            AcknowledgeCdr known => (known.Session.Leg, StepKind.Other),
            AcceptCdr accepted => (accepted.Session.Leg, StepKind.Other),
            DisputeCdr disputed => (disputed.Session.Leg, StepKind.Other),
            WithdrawDispute withdrawn => (withdrawn.Session.Leg, StepKind.Other),
            CreditCdr credited => (credited.Session.Leg, StepKind.Other),
            UpholdCdr upheld => (upheld.Session.Leg, StepKind.Other),
            VoteDispute vote => (vote.Session.Leg, StepKind.Other),
            // The other kinds say nothing of a leg.
            _ => null,
        };
}

/// <summary>What made a trip what it is, in log order.</summary>
internal sealed record TripSteps(ImmutableArray<TripStep> All)
{
    /// <summary>Log index of the entry that confirmed the trip; null when none did.</summary>
    public long? ConfirmedAt => Last(each => each.Kind == StepKind.Confirms)?.Index;

    /// <summary>Why an owner refused the trip; null when none did.</summary>
    public string? Refusal => Last(each => each.Kind >= StepKind.Refuses) is { } no
        ? FormattableString.Invariant(
            $"leg {no.Leg}: {NameOf((RefusalReason)(no.Kind - StepKind.Refuses))}")
        : null;

    /// <summary>The changes of a leg, or the other transactions that concerned it.</summary>
    public IEnumerable<TransactionId> Of(int leg, bool areChanges = false) => All
        .Where(each => each.Leg == leg && (each.Kind == StepKind.Changes) == areChanges)
        .Select(each => each.Id);

    /// <summary>The newest transaction of a kind; null when there is none, as when the rules ended
    /// a session.</summary>
    public TransactionId? Newest(int leg, StepKind kind) =>
        Last(each => each.Leg == leg && each.Kind == kind)?.Id;

    /// <summary>
    /// Returns the transaction that issued a leg's CDR. A backend's session can be reported several
    /// times, and its reports are the leg's last ends.
    /// </summary>
    public TransactionId? EndOf(Leg leg, int attempt) => All
        .Where(each => each.Leg == leg.Number && each.Kind == StepKind.Ends)
        .SkipLast(leg.Attempt - attempt)
        .Select(each => (TransactionId?)each.Id).LastOrDefault();

    private static string NameOf(RefusalReason reason) => EnumNames.UpperSnake(reason.ToString());

    private TripStep? Last(Func<TripStep, bool> matches) => All
        .Where(matches).Select(each => (TripStep?)each).LastOrDefault();
}
