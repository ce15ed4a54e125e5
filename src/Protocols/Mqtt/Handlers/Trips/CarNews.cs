using System.Collections.Immutable;
using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Devices;
using Tomada.Node.Devices.Broker;
using Tomada.Node.Handlers.Conflicts;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Node.Handlers.Trips;

/// <summary>
/// Tells cars what they would want to know without asking: who keeps them waiting, what a stop
/// cost, and that a stop ahead does not work. A car that is away when it is priced finds the CDR on
/// the ledger.
/// </summary>
internal sealed class CarNews(
    HandlerLedger ledger, DeviceBroker broker, DeviceStore store, TripHandler trips,
    Func<DeviceAddress, RetailPlan?> planOf)
{
    private readonly AwaitedOwners _awaited = new(ledger, broker, trips.FindWaiting);

    // The EVSEs that may be down while they have reservations.
    private readonly SortedSet<EvseId> _suspects = [];
    private ImmutableSortedSet<LegId> _advised = [];
    private object? _seen;

    /// <summary>Has the next <see cref="Work"/> check EVSEs that have changed.</summary>
    public void Check(IEnumerable<EvseId> evses)
    {
        foreach (EvseId evse in evses)
        {
            _suspects.Add(evse);
            _seen = null;
        }
    }

    public void On(Effect effect, LedgerState after)
    {
        _awaited.On(effect);
        if (effect is CdrIssued { Cdr: var cdr } && cdr.Home == ledger.Self
            && CarOf(cdr.Session.Leg.Trip) is { } car)
        {
            Money price = TotalOf(after, cdr);
            broker.TrySend(
                car, new DownTopic.PriceEvent(), broker.NewId(),
                new PriceBody(cdr.Session, cdr.Evse, cdr.Period, cdr.EnergyWh, price));
        }
    }

    /// <summary>
    /// Looks when an EVSE of anybody has changed; each car is told once while a stop is down.
    /// </summary>
    public void Work()
    {
        trips.Work();
        _awaited.Work();
        LedgerState state = ledger.State();
        if (ReferenceEquals(_seen, state.Evses))
        {
            return;
        }

        Timestamp now = ledger.Now();
        _suspects.RemoveWhere(id => !state.Calendar.ContainsKey(id)
            || state.Evses.GetValueOrDefault(id)
                is not { Availability: not Availability.Available, IsWithdrawn: false });
        (Evse Evse, LegId Leg)[] down =
        [
            .. from id in _suspects
               from booking in state.Calendar[id]
               where booking.Window.Until > now && IsOurs(state, booking.Leg)
               select (state.Evses[id], booking.Leg),
        ];
        _advised = _advised.Intersect(down.Select(each => each.Leg));
        bool areAllTold = true;
        foreach ((Evse evse, LegId leg) in down.Where(each => !_advised.Contains(each.Leg)))
        {
            if (Advise(state, evse, leg, now))
            {
                _advised = _advised.Add(leg);
            }
            else
            {
                areAllTold = false;
            }
        }

        _seen = areAllTold ? state.Evses : null;
    }

    private Money TotalOf(LedgerState state, Cdr cdr)
    {
        KeptReservation? kept = store.FindReservation(cdr.Session.Leg.Trip);
        if (kept?.Plan is not { } plan
            || state.FindLeg(cdr.Session.Leg) is not { } leg)
        {
            return cdr.DriverTotal;
        }

        TariffContent? tariff = TariffContent.Find(state, cdr.Tariff);
        return plan.For(leg, tariff).Price(state, cdr, tariff).Total;
    }

    private bool IsOurs(LedgerState state, LegId leg)
    {
        Trip trip = state.Trips[leg.Trip];
        return trip.Home == ledger.Self && trip.Legs[leg.Number - 1].State == LegState.Confirmed;
    }

    private bool Advise(LedgerState state, Evse evse, LegId leg, Timestamp now) =>
        CarOf(leg.Trip) is not { } car || broker.TrySend(
            car, new DownTopic.PlanAdviceEvent(), broker.NewId(),
            new PlanAdviceBody(
                leg,
                evse.Published.Evse,
                EnumNames.UpperSnake(evse.Availability.ToString()),
                Offers.Of(ledger, state, leg, now, planOf(car))));

    /// <summary>Null when the trip came from no device of this node.</summary>
    private DeviceAddress? CarOf(TripId trip) =>
        store.FindReservation(trip) is { } kept
        && DeviceAddress.TryParseUser(ledger.Self, kept.Device, out DeviceAddress? car)
            ? car
            : null;
}
