using Tomada.Ledger;
using Tomada.Primitives;
using static Tomada.Golden.World;

namespace Tomada.Golden;

/// <summary>Sessions by both kinds of price lists, one over a change of clocks.</summary>
internal static class ChargingStory
{
    private static readonly TimeSpan s_minute = TimeSpan.FromMinutes(1);

    /// <param name="chain">The chain, before the trip's first window.</param>
    /// <param name="trip">A confirmed trip; its second leg stays unused.</param>
    public static void Tell(Chain chain, TripId trip)
    {
        Plug plug = new(chain, trip);
        Starts(chain, plug);
        Reports(chain, plug);
        Cdrs(chain, plug);
        Overstayed(chain);
        OverTheChangeOfClocks(chain);
    }

    /// <summary>A session from start to end, with one reading, that nobody disturbs.</summary>
    public static SessionId Charge(
        Chain chain, CompanyId home, EvseId evse, TimeWindow window, long energyWh = 15_000) =>
        Charge(chain, home, Trip(Leg(chain, evse, window)), energyWh);

    /// <summary>The same for the first leg of a given trip.</summary>
    public static SessionId Charge(
        Chain chain, CompanyId home, ProposeTrip trip, long energyWh = 15_000)
    {
        TimeWindow window = trip.Legs[0].Window;
        Plug plug = new(chain, TripStory.Confirm(chain, home, trip));
        chain.At(window.From.Plus(2 * s_minute));
        chain.Ok(plug.Owner, plug.Begin(window.From.Plus(s_minute)));
        chain.Seal();
        chain.At(window.Until);
        chain.Ok(plug.Owner, plug.Report(1, window.From.Plus(10 * s_minute), energyWh / 2));
        chain.Seal();
        chain.Ok(plug.Owner, plug.End(2, window.From.Plus(25 * s_minute), energyWh));
        chain.Seal();
        return plug.Id;
    }

    /// <summary>A session for the first leg, whose CDR the eMSP accepts.</summary>
    public static SessionId Accepted(Chain chain, CompanyId home, params LegRequest[] legs)
    {
        SessionId session = Charge(chain, home, Trip([.. legs]));
        chain.Apply(home, new AcknowledgeCdr(session));
        chain.Apply(home, new AcceptCdr(session));
        return session;
    }

    private static void Starts(Chain chain, Plug plug)
    {
        Timestamp at = plug.Request.Window.From.Plus(s_minute);
        SessionStart good = plug.Start(at);
        chain.At(at.Plus(s_minute));
        chain.No(
            B,
            plug.Begin(good with { Session = new SessionId(new LegId(NoTrip, 1), 1) }),
            "session: its leg is not on the ledger");
        chain.No(C, plug.Begin(good), "session: the leg's owner is br-bbb");
        chain.No(
            B,
            plug.Begin(good with { Evse = Evse(B, 2) }),
            "evse: the leg is booked at br-bbb/evse-1");
        chain.No(
            B,
            plug.Begin(good with { Session = new SessionId(plug.Leg, 2) }),
            "session: attempt is 2, not 1");
        chain.No(
            B, plug.Begin(good with { Secret = new byte[32] }), "secret: it does not match");
        chain.No(B, plug.Begin(good with { At = Start }), "is outside");
        chain.No(B, plug.Begin(good with { At = at.Plus(5 * s_minute) }), "lies ahead of");
        chain.No(
            B,
            plug.Begin(good, isForged: true),
            "stationSignature: it is not by the station key of br-bbb/evse-1");
        chain.Seal();
        chain.Ok(B, plug.Begin(good));
        chain.Seal();
        chain.No(B, plug.Begin(good), "session: the leg is Charging");
        chain.No(
            B,
            plug.Break(BreakReason.Faulted, chain.Next, true),
            "leg 1: its session runs, and ends by EndSession with reason FAULT");
        chain.Seal();
    }

    private static void Reports(Chain chain, Plug plug)
    {
        Timestamp from = plug.Request.Window.From;
        Timestamp at = from.Plus(10 * s_minute);
        chain.At(at);
        chain.Ok(B, plug.Report(1, at, 5_000));
        chain.Seal();
        Timestamp next = at.Plus(s_minute);
        chain.At(next);
        ReportMeter good = plug.Report(2, next, 6_000);
        chain.No(
            B,
            good with { Reading = good.Reading with { Session = new SessionId(plug.Leg, 2) } },
            "session: it is not on the ledger");
        chain.No(C, good, "session: its owner is br-bbb");
        chain.No(B, plug.Report(3, next, 6_000), "sequence: 3 does not follow 1");
        chain.No(B, plug.Report(2, at, 6_000), "does not come after");
        chain.No(B, plug.Report(2, next, 4_000), "is less than the last 1005000");
        chain.No(B, plug.Report(2, next, 1_000_001), "Wh in one session exceed 1000000");
        chain.No(B, plug.Report(2, next.Plus(s_minute), 6_000), "lies ahead of");
        chain.No(B, plug.Report(2, next, 6_000, true), "stationSignature: it is not by the");
        chain.No(B, plug.End(2, from, 6_000), "does not come after");
        chain.No(B, plug.End(2, next, 6_000, true), "stationSignature: it is not by the");
        chain.Seal();
        chain.At(from.Plus(21 * s_minute));
        chain.Ok(B, plug.End(2, from.Plus(20 * s_minute), 20_000));
        chain.Seal();
        chain.No(B, plug.Report(3, chain.Next, 20_000), "session: it has ended");
        chain.Seal();
    }

    private static void Cdrs(Chain chain, Plug plug)
    {
        SessionId none = new(plug.Leg, 2);
        chain.No(A, new AcknowledgeCdr(none), "session: it has no CDR on the ledger");
        chain.No(C, new AcknowledgeCdr(plug.Id), "session: its home company is br-aaa");
        chain.No(A, new AcceptCdr(plug.Id), "session: its CDR is Issued, not Acknowledged");
        chain.Seal();
        chain.Ok(A, new AcknowledgeCdr(plug.Id));
        chain.Seal();
        chain.No(A, new AcknowledgeCdr(plug.Id), "session: its CDR is Acknowledged, not Issued");
        chain.Seal();
        chain.Ok(A, new AcceptCdr(plug.Id));
        chain.Seal();
    }

    /// <summary>
    /// A car stays after its window, and the next one has to wait; of that one the end is never
    /// heard. The first CDR is accepted by silence.
    /// </summary>
    private static void Overstayed(Chain chain)
    {
        TimeWindow window = Window("2026-10-24T18:30");
        TimeWindow after = Window("2026-10-24T19:00");
        Plug stays = new(chain, TripStory.Confirm(
            chain, A, Trip(Leg(chain, Evse(B), window, 4_200))));
        Plug waits = new(chain, TripStory.Confirm(
            chain, C, Trip(Leg(chain, Evse(B), after))));
        chain.At(window.From.Plus(2 * s_minute));
        chain.Ok(B, stays.Begin(window.From.Plus(s_minute)));
        chain.Seal();
        chain.At(after.From.Plus(10 * s_minute));
        chain.No(B, waits.Begin(after.From.Plus(s_minute)), "evse: the session of leg 1 of trip");
        chain.Seal();
        chain.Ok(B, stays.End(1, after.From.Plus(9 * s_minute), 30_000));
        chain.Seal();
        chain.No(B, waits.Begin(after.From.Plus(s_minute)), "at: the session before ended at");
        chain.Seal();
        chain.Ok(B, waits.Begin(after.From.Plus(9 * s_minute)));
        chain.Ok(A, new AcknowledgeCdr(stays.Id));
        chain.Seal();
        chain.At(after.From.Plus(20 * s_minute));
        chain.Ok(B, waits.Report(1, after.From.Plus(19 * s_minute), 12_000));
        chain.Seal();
    }

    /// <summary>In Lisbon's night, whose second hour comes twice; and a night in Bahia.</summary>
    private static void OverTheChangeOfClocks(Chain chain)
    {
        TimeWindow window = Window("2026-10-24T23:30", 180);
        Plug lisbon = new(chain, TripStory.Confirm(
            chain, A, Trip(Leg(chain, Evse(C, 2), window))));
        Plug bahia = new(chain, TripStory.Confirm(
            chain, C, Trip(Leg(chain, Evse(B, 2), window))));
        foreach (Plug plug in (Plug[])[lisbon, bahia])
        {
            chain.At(chain.Next.UnixMs > window.From.Plus(5 * s_minute).UnixMs
                ? chain.Next
                : window.From.Plus(5 * s_minute));
            chain.Ok(plug.Owner, plug.Begin(window.From.Plus(4 * s_minute)));
            chain.Seal();
        }

        // Until 00:00, 00:59, 01:01, 01:40, 02:10 of UTC; nothing flows in the last stretch.
        (int Minutes, long EnergyWh)[] readings =
            [(30, 10_000), (89, 22_000), (91, 22_500), (130, 31_000), (160, 31_000)];
        for (int i = 0; i < readings.Length; i++)
        {
            Timestamp at = window.From.Plus(readings[i].Minutes * s_minute);
            chain.At(at);
            chain.Ok(C, lisbon.Report(i + 1, at, readings[i].EnergyWh));
            chain.Ok(B, bahia.Report(i + 1, at, readings[i].EnergyWh));
            chain.Seal();
        }

        Timestamp end = window.From.Plus(170 * s_minute);
        chain.At(end);
        chain.Ok(C, lisbon.End(readings.Length + 1, end, 31_000));
        chain.Ok(B, bahia.End(readings.Length + 1, end, 33_000));
        chain.Seal();
        chain.Ok(A, new AcknowledgeCdr(lisbon.Id));
        chain.Ok(C, new AcknowledgeCdr(bahia.Id));
        chain.Seal();
        chain.Ok(A, new AcceptCdr(lisbon.Id));
        chain.Ok(C, new AcceptCdr(bahia.Id));
        chain.Seal();
    }
}
