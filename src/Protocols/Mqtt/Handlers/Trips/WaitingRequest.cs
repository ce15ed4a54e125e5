using System.Collections.Immutable;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Devices.Broker;
using Tomada.Node.Roaming.Emsp.Trips;
using Tomada.Primitives;

namespace Tomada.Node.Handlers.Trips;

/// <summary>A reserve request that waits for its end.</summary>
/// <param name="From">The car.</param>
/// <param name="Id">Of the request.</param>
/// <param name="BodyHash">Tells a repetition from another request.</param>
/// <param name="Op">Reserve, replace or charge.</param>
internal sealed record WaitingRequest(
    DeviceAddress From, MessageId Id, Digest BodyHash, RequestOp Op)
{
    public static WaitingRequest Of(Received message) => new(
        message.From, message.Envelope.Id, message.Envelope.BodyHash,
        ((UpTopic.Request)message.Topic).Op);

    /// <summary>Takes a new request and starts its trace.</summary>
    public static WaitingRequest Start(
        Received message, ReserveRequest request, CancellationToken stop)
    {
        WaitingRequest asked = Of(message);
        return asked with { Request = request, Stop = stop, Trace = new(message, asked.Op) };
    }

    /// <summary>What was asked; null when an earlier process took it.</summary>
    public ReserveRequest? Request { get; init; }

    /// <summary>The request's trace; null when an earlier process took it.</summary>
    public ReservationTrace? Trace { get; init; }

    public CancellationToken Stop { get; init; }

    public string User => From.User;

    public string Key => $"propose {User} {Id}";

    /// <summary>
    /// The legs whose owners had not answered when the trip was seen last. The ledger releases all
    /// legs of a trip that expires, and does not say then who was silent.
    /// </summary>
    public ImmutableArray<LegBody> Unanswered { get; private set; } = [];

    /// <summary>What the car was told last of its wait.</summary>
    public string? Told { get; set; }

    private string _shown = "";

    /// <summary>Whether the owners were asked, as far as that was seen.</summary>
    public bool WasHeld { get; private set; }

    /// <summary>Looks who has answered, as long as the trip is held.</summary>
    public void Look(Trip? trip)
    {
        Trace?.Look(trip);
        if (trip is { State: TripState.Held })
        {
            WasHeld = true;
            Unanswered = [.. trip.Legs.Where(leg => leg.State == LegState.Held)
                .Select(leg => ReservationMaking.Body(leg.Request))];
        }
    }

    /// <summary>
    /// Whether the car has not heard yet how its undecided trip stands: that it waits, or which
    /// owner has accepted. Asked once for each telling.
    /// </summary>
    public bool IsNews(Trip trip)
    {
        string shown = string.Join(' ', trip.Legs.Select(leg => leg.State));
        bool isNews = shown != _shown && trip.Legs.Any(leg => leg.State != LegState.Held);
        _shown = shown;
        return isNews;
    }

    /// <summary>Returns the requested legs whose windows somebody else has reserved.</summary>
    public IEnumerable<LegBody> FindTaken(LedgerState state) => (Request?.Legs ?? []).Where(leg =>
        state.Calendar.TryGetValue(leg.Evse, out ImmutableArray<Booking> booked)
        && booked.Any(each => each.Window.Overlaps(leg.Window)));

    /// <summary>Why the trip expired: who was silent, where that was seen.</summary>
    public string WhyExpired => Request?.Wait is not null && !WasHeld
        ? "the window did not become free in time; nothing is reserved"
        : Unanswered.IsEmpty
        ? "a CPO did not respond in time; nothing is reserved"
        : string.Join(", ", Unanswered.Select(leg => leg.Evse.Company).Distinct())
            + " did not respond in time; nothing is reserved";

    /// <summary>
    /// What to plan instead: the journey without the companies that were silent, but for the own
    /// one, which plans.
    /// </summary>
    public JourneyBody? WithoutSilent(CompanyId self) => Request?.Journey is not { } journey
        ? null
        : journey with
        {
            Plan = journey.Plan with
            {
                AvoidCompanies =
                [
                    .. (journey.Plan.AvoidCompanies ?? [])
                        .Concat(Unanswered.Select(leg => leg.Evse.Company)
                            .Where(owner => owner != self).Select(owner => owner.Value))
                        .Distinct(StringComparer.Ordinal),
                ],
            },
        };
}
