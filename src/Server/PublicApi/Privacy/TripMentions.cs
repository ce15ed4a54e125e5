using Tomada.Api.Public;
using Tomada.Ledger;
using Tomada.Node.Storage.History;
using Tomada.Primitives;

namespace Tomada.Node.PublicApi.Privacy;

/// <summary>Finds the trips that a log entry is about, and the amounts that it states.</summary>
internal static class TripMentions
{
    /// <summary>Lists the trips of an entry. An ad hoc session's ID has the same form.</summary>
    public static IEnumerable<TripId> Of(EntryView entry) =>
        (entry.Transaction is { } transaction ? Of(transaction) : [])
        .Concat(Entry.EffectsOf(entry.Entry).Select(Of).OfType<TripId>());

    /// <summary>Finds the trip in the subject of a deadline.</summary>
    public static TripId? OfSubject(string subject) => subject.Split('/')
        .Select(part => Digest.TryParse(part, out Digest id) ? new TripId(id) : (TripId?)null)
        .FirstOrDefault(each => each is not null);

    public static WithheldAnswer AmountsOf(EntryView entry) => new(
    [
        .. AmountsOf(entry.Transaction?.Content.Body),
        .. Entry.EffectsOf(entry.Entry).Select(AmountOf).OfType<AmountAnswer>(),
    ]);

    private static IEnumerable<TripId> Of(SignedTransaction transaction)
    {
        Body body = transaction.Content.Body;
        IEnumerable<TripId> own = body switch
        {
            ProposeTrip => [new TripId(transaction.Id.Digest)],
            AcceptLegs each => each.Legs.Select(leg => leg.Trip),
            RestoreRecord each => [each.Id],
            _ => [],
        };
        return Archive.NamedBy(body) is { } named ? own.Append(named) : own;
    }

    private static TripId? Of(Effect effect) => effect switch
    {
        TripHeld each => each.Trip,
        TripWaits each => each.Trip,
        TripServed each => each.Trip,
        TripConfirmed each => each.Trip,
        TripRefused each => each.Leg.Trip,
        TripExpired each => each.Trip,
        TripEnded each => each.Trip,
        LegEnded each => each.Leg.Trip,
        LegBroken each => each.Broken.Leg.Trip,
        LegExtended each => each.Leg.Trip,
        LegGivenUp each => each.Leg.Trip,
        LegPassedOver each => each.Leg.Trip,
        LegMoved each => each.Leg.Trip,
        SessionStarted each => each.Session.Leg.Trip,
        AttemptFailed each => each.Session.Leg.Trip,
        ChargeRevoked each => each.Session.Leg.Trip,
        CdrIssued each => each.Cdr.Session.Leg.Trip,
        CdrPriced each => each.Price.Session.Leg.Trip,
        CdrAccepted each => each.Session.Leg.Trip,
        DisputeWaits each => each.Session.Leg.Trip,
        DisputeEnded each => each.Session.Leg.Trip,
        DeadlineRan each => OfSubject(each.Subject.Id),
        DeadlineExtended each => OfSubject(each.Subject.Id),
        WorkParked each => OfSubject(each.Work.Id),
        WorkReleased each => OfSubject(each.Work.Id),
        _ => null,
    };

    private static IEnumerable<AmountAnswer> AmountsOf(Body? body) => body switch
    {
        ProposeTrip trip => WithheldAnswer.OfCaps(trip.Legs.Select(leg => leg.PriceCap)).Amounts,
        ExtendLeg longer => WithheldAnswer.OfCaps([longer.PriceCap]).Amounts,
        DisputeCdr dispute => [new("OWED", dispute.Admitted)],
        _ => [],
    };

    private static AmountAnswer? AmountOf(Effect effect) => effect switch
    {
        CdrIssued each => new("CDR", each.Cdr.Total),
        LegBroken each => new("FEE", each.Broken.Penalty),
        DisputeEnded each => new("OWED", each.Owed),
        _ => null,
    };
}
