using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Devices;
using Tomada.Node.Devices.Broker;
using Tomada.Node.Roaming;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Node.Handlers.Conflicts;

/// <summary>
/// Notifies a car that a CPO has broken its leg, or has freed it despite a reported delay, and
/// lists what it could reserve instead.
/// </summary>
internal sealed class BrokenLegNotices(
    HandlerLedger ledger, DeviceBroker broker, DeviceStore store, LegDelays delays,
    Func<DeviceAddress, RetailPlan?> planOf)
{
    private readonly SortedSet<LegId> _unsent = [];
    private readonly SortedDictionary<LegId, DeviceAddress> _sent = [];

    /// <summary>Repeats the notices that an earlier process may not have delivered.</summary>
    public void Start(LedgerState state)
    {
        state.Of(Tables.BrokenLegs).Values.ToList().ForEach(Add);
        delays.Start(state).ForEach(Add);
    }

    public void On(Effect effect, LedgerState after)
    {
        delays.On(effect, after);
        if (effect is LegBroken { Broken: var broken })
        {
            Add(broken);
        }
        else if (effect is LegEnded { Leg: var id } && delays.IsLost(id))
        {
            Add(id);
        }
    }

    /// <summary>Repeats the notices to a car that may have been offline when they were sent.
    /// </summary>
    public void Repeat(DeviceAddress car) =>
        _unsent.UnionWith(_sent.Where(each => each.Value == car).Select(each => each.Key));

    public void Work()
    {
        LedgerState state = ledger.State();
        _sent.Keys.Where(id => IsOver(state, id)).ToList().ForEach(id => _sent.Remove(id));
        _unsent.ExceptWith([.. _unsent.Where(id => IsOver(state, id) || TrySend(state, id))]);
    }

    private void Add(BrokenLeg broken)
    {
        if (broken.Home == ledger.Self && broken.Reason != BreakReason.NotUsed)
        {
            Add(broken.Leg);
        }
    }

    private void Add(LegId id)
    {
        if (_unsent.Count < HandlerLimits.UntoldMax && !IsOver(ledger.State(), id))
        {
            _unsent.Add(id);
        }
    }

    private bool IsOver(LedgerState state, LegId id) =>
        state.FindLeg(id) is not { ReplacedBy: null } leg
        || leg.Request.Window.Until <= ledger.Now()
        || (leg.State == LegState.Unused && !delays.NeedsReplacement(id));

    private bool TrySend(LedgerState state, LegId id)
    {
        if (store.FindReservation(id.Trip) is not { } kept
            || !DeviceAddress.TryParseUser(ledger.Self, kept.Device, out DeviceAddress? car))
        {
            // The trip came from no device of this node.
            return true;
        }

        Leg leg = state.FindLeg(id)!;
        BrokenLeg? broken = leg.State == LegState.Broken ? state.Of(Tables.BrokenLegs)[id] : null;
        LegBrokenBody body = new(
            id,
            leg.Request.Evse,
            EnumNames.UpperSnake($"{broken?.Reason ?? BreakReason.NotUsed}"),
            broken?.Penalty ?? Money.Zero(leg.Request.PriceCap.Currency),
            Offers.Of(ledger, state, id, ledger.Now(), planOf(car!)));
        if (_sent.Count < HandlerLimits.UntoldMax)
        {
            _sent[id] = car!;
        }

        return broker.TrySend(car!, new DownTopic.LegBrokenEvent(), broker.NewId(), body);
    }
}
