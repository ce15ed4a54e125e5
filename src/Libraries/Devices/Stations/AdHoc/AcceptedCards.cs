using Tomada.DeviceApi;
using Tomada.Primitives;

namespace Tomada.Devices;

/// <summary>Whether a card may charge.</summary>
/// <param name="Why">Why it may not; null if it may.</param>
/// <param name="LeaveBy">For ad hoc charging: when the EVSE must be free again.</param>
/// <param name="Evse">The EVSE that is reserved for the card's holder now.</param>
/// <param name="Secret">For a reservation: the secret that starts its session.</param>
public sealed record CardAnswer(
    string? Why, Timestamp? LeaveBy = null, EvseId? Evse = null, byte[]? Secret = null)
{
    /// <summary>Whether the node could not decide, so that the card may well be valid.</summary>
    public bool IsUndecided { get; init; }
}

/// <summary>A card that the node accepted, and whose session has not started.</summary>
/// <param name="Card">The card's id.</param>
/// <param name="Reply">The node's reply.</param>
/// <param name="At">The ledger time of the reply.</param>
/// <param name="Evse">The EVSE that the node was asked about, if any.</param>
internal sealed record AcceptedCard(string Card, AuthorizeReply Reply, Timestamp At, EvseId? Evse);

/// <summary>
/// The cards that were accepted a moment ago. They are kept in memory only: after a restart the
/// station asks again.
/// </summary>
internal sealed class AcceptedCards(LedgerClock clock)
{
    private readonly Lock _gate = new();
    private readonly List<AcceptedCard> _cards = [];

    public void Add(AcceptedCard accepted)
    {
        lock (_gate)
        {
            _cards.RemoveAll(each => IsSame(each, accepted.Card) || EndOf(each) < accepted.At);
            if (_cards.Count == ClientLimits.AcceptedCardsMax)
            {
                _cards.RemoveAt(0);
            }

            _cards.Add(accepted);
        }
    }

    /// <summary>Removes and returns the authorization for a session with that start.</summary>
    public AcceptedCard? Take(string card, EvseId evse, Timestamp start)
    {
        lock (_gate)
        {
            AcceptedCard? found = _cards.Find(each => IsSame(each, card)
                && (each.Reply.Evse ?? each.Evse ?? evse) == evse
                && PlugTimes.Follows(start, each.At, clock)
                && start < EndOf(each));
            if (found is not null)
            {
                _cards.Remove(found);
            }

            return found;
        }
    }

    /// <summary>Cancels an authorization that no session has used.</summary>
    public void Cancel(Digest authorization)
    {
        lock (_gate)
        {
            _cards.RemoveAll(each => each.Reply.Authorization == authorization);
        }
    }

    // Card ids are case-insensitive in OCPP and OCPI.
    private static bool IsSame(AcceptedCard accepted, string card) =>
        string.Equals(accepted.Card, card, StringComparison.OrdinalIgnoreCase);

    private static Timestamp EndOf(AcceptedCard accepted) =>
        accepted.Reply.StartBy ?? accepted.At.Plus(ClientLimits.InvitedFor);
}
