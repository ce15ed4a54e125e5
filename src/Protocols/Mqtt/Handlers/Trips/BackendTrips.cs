using System.Collections.Immutable;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Chain.Outlooks;
using Tomada.Node.Handlers.Plans;
using Tomada.Node.Roaming;
using Tomada.Primitives;

namespace Tomada.Node.Handlers.Trips;

/// <summary>Plans and prices an eMSP backend's trips exactly like those of a car.</summary>
internal sealed class BackendTrips(
    HandlerLedger ledger, PlanHandler plans, HandlerLoop loop, LiveAvailability? owners)
    : ITripServices
{
    public ProposeTrip Propose(
        LedgerState state, ImmutableArray<LegBody> legs, ImmutableArray<byte[]> secrets,
        LegId? replaced) => ReservationMaking.Propose(
        ledger, state, new ReserveRequest(legs), secrets, owners?.Silent() ?? [],
        replaced is { } old ? (old.Trip, old.Number) : null);

    public string? WhyNoQuorum() => ReservationMaking.WhyNoQuorum(ledger, owners?.Silent() ?? []);

    public ExtendLeg? Extend(
        LedgerState state, LegId id, Leg leg, Timestamp until, long energyWh) =>
        Extending.Make(state, id, leg, until, energyWh);

    public Timestamp FindFreeUntil(LedgerState state, Evse evse, Timestamp from) =>
        ChargingNow.FreeUntil(state, evse, ledger.Now(), from);

    public async Task<Reply> PlanAsync(PlanRequest request, CancellationToken ct)
    {
        TaskCompletionSource<Reply> result =
            new(TaskCreationOptions.RunContinuationsAsynchronously);

        Reply? rejection = await loop.RunAsync(
            () => plans.TryBegin(
                new MessageId(Guid.CreateVersion7()), request, [],
                reply => Task.FromResult(result.TrySetResult(reply)), ct),
            ct).ConfigureAwait(false);
        return rejection ?? await result.Task.WaitAsync(ct).ConfigureAwait(false);
    }
}
