using Tomada.Ledger;
using Tomada.Primitives;
using static Tomada.Golden.World;

namespace Tomada.Golden;

/// <summary>What edition 2 added to stations and trips, with every rejection.</summary>
internal static class ReservationStory
{
    public static Chain Tell()
    {
        Chain chain = new("golden reservations", isSimulated: false, Start, A, B, C);
        StationStory.Publish(chain);
        chain.Ok(A, new PublishPage(PageOrigin.Parse("https://aaa.example")));
        chain.Ok(B, new PublishPage(PageOrigin.Parse("http://bbb.example:8090")));
        chain.No(
            A,
            new SetRules(chain.State.Rules with { Version = 2, Edition = Edition.Most }),
            ReasonCode.EditionSkipped);
        chain.Seal();
        chain.Apply(B, new PublishPage(null));
        OpenAndWithdraw(chain);
        Wait(chain);
        Crowd(chain);
        AcceptTogether(chain);
        Extend(chain);
        CancelLate(chain);
        ChargeNowAndReplace(chain);

        // No-shows end, and a week later the trips and the withdrawn EVSE leave the state.
        for (int i = 0; i < 3; i++)
        {
            chain.Skip(TimeSpan.FromDays(8));
            chain.Apply(A, new ClosePeriod(i + 1));
        }

        chain.Expect(!chain.State.Evses.ContainsKey(Evse(B, 5)), "the withdrawn EVSE is removed");
        return chain;
    }

    /// <summary>A shop with opening hours and a price per connector opens and closes.</summary>
    private static void OpenAndWithdraw(Chain chain)
    {
        LocationId site = LocationId.Parse("br-bbb/shop");
        TariffId slow = TariffOf(B, "slow");
        OpenHours hours = new(
            [new OpenSpan(Weekday.Saturday, 8 * 60, 18 * 60)],
            [Window("2026-10-25T15:00", 60)],
            [Window("2026-10-24T18:00", 60)]);
        PutLocation shop = Location(B) with { Location = site, Hours = hours };
        chain.No(
            B,
            shop with { Hours = hours with { Week = [new OpenSpan(Weekday.Monday, 600, 60)] } },
            ReasonCode.HoursReversed);
        chain.Ok(B, shop);
        chain.Ok(B, shop with { Location = LocationId.Parse("br-bbb/empty") });
        chain.Ok(B, new PutTariff(slow, PerKwh(1_200_000)));
        chain.Ok(B, new PutTariff(TariffOf(B, "unused"), PerKwh(1_300_000)));
        chain.Seal();
        PutEvse evse = Plug(Evse(B, 5)) with { Location = site };
        StationStory.Add(chain, evse with
        {
            Connectors = [evse.Connectors[0], evse.Connectors[1] with { Tariff = slow }],
        });

        LegRequest open = Leg(chain, evse.Evse, Window("2026-10-24T15:00"));
        foreach (string closed in (string[])["2026-10-24T17:45", "2026-10-24T20:45"])
        {
            chain.No(A, Trip(open with { Window = Window(closed) }), ReasonCode.SiteClosed);
        }

        chain.No(A, Trip(open with { Connector = 3 }), ReasonCode.ConnectorUnknown);
        chain.No(A, Trip(open with { Connector = 2 }), ReasonCode.TariffChanged);
        chain.No(B, new WithdrawTariff(slow), ReasonCode.TariffInUse);
        chain.No(B, new WithdrawLocation(site), ReasonCode.SiteInUse);
        chain.No(A, new WithdrawEvse(evse.Evse), ReasonCode.NotOwn);
        chain.No(A, new WithdrawTariff(slow), ReasonCode.NotOwn);
        chain.No(A, new WithdrawLocation(site), ReasonCode.NotOwn);
        chain.No(B, new WithdrawEvse(Evse(B, 9)), ReasonCode.NotPublished);
        chain.No(B, new WithdrawTariff(TariffOf(B, "none")), ReasonCode.NotPublished);
        chain.Seal();
        TripStory.Confirm(chain, A, Trip(Leg(chain, evse.Evse, Window("2026-10-25T15:00"))));
        ChargingStory.Accepted(
            chain, A, open with { Connector = 2, Tariff = chain.State.TariffHashes[slow] });

        chain.Ok(B, new WithdrawEvse(evse.Evse));
        chain.Ok(B, new WithdrawTariff(TariffOf(B, "unused")));
        chain.Ok(B, new WithdrawLocation(LocationId.Parse("br-bbb/empty")));
        chain.Seal();
        chain.No(
            B,
            new SetEvseAvailability(evse.Evse, Availability.Available, open.Window.Until),
            ReasonCode.EvseWithdrawn);
        chain.Seal();
    }

    private static void Wait(Chain chain)
    {
        LegRequest taken = Leg(chain, Evse(B), Later(chain, 3));
        LegRequest free = Leg(chain, Evse(A), taken.Window);
        WaitRequest wait = new(taken.Window.From, []);
        TripId first = TripStory.Confirm(chain, A, Trip(taken));
        TripId snoozed = Propose(chain, C, Trip(taken) with { Wait = wait });
        TripId canceled = Propose(chain, B, Trip(taken) with { Wait = wait });
        TripId expired = Propose(chain, A, Trip(taken) with
        {
            Wait = wait with { Until = chain.Next.Plus(TimeSpan.FromMinutes(5)) },
        });
        TripId other = Propose(
            chain, C, Trip(taken) with { Wait = wait with { Others = [[free]] } });
        Timestamp wake = chain.Next.Plus(TimeSpan.FromMinutes(20));
        chain.Ok(A, new AnswerLeg(new LegId(other, 1), null));
        chain.Ok(C, new SnoozeTrip(snoozed, wake));
        chain.Ok(B, new CancelTrip(canceled));
        chain.No(A, new SnoozeTrip(first, wake), ReasonCode.CannotSnooze);
        chain.No(A, new SnoozeTrip(snoozed, wake), ReasonCode.TripOfOther);
        chain.No(A, new SnoozeTrip(NoTrip, wake), ReasonCode.TripUnknown);
        chain.No(
            C,
            Trip(taken) with { Wait = wait with { Others = [[free, free]] } },
            ReasonCode.ChoicesDiffer);
        chain.Seal();
        chain.Skip(TimeSpan.FromMinutes(10));
        chain.Apply(A, new CancelTrip(first));
        chain.Expect(chain.State.Trips[expired].State == TripState.Expired, "one wait has ended");
        chain.Expect(chain.State.Trips[snoozed].State == TripState.Waiting, "one trip snoozes");
        chain.At(wake);
        chain.Seal();
        chain.Apply(B, new AnswerLeg(new LegId(snoozed, 1), null));
    }

    /// <summary>A full waiting list, in which an emergency is served first.</summary>
    private static void Crowd(Chain chain)
    {
        LegRequest taken = Leg(chain, Evse(C), Later(chain, 5));
        TripId first = TripStory.Confirm(chain, A, Trip(taken));
        ProposeTrip waiting = Trip(taken) with
        {
            Wait = new WaitRequest(chain.Next.Plus(TimeSpan.FromMinutes(5)), []),
        };
        for (int i = 0; i < LedgerLimits.WaitingPerCompanyMax; i++)
        {
            chain.Ok(A, waiting);
        }

        chain.Seal();
        ProposeTrip emergency = waiting with { Priority = PriorityClass.Emergency };
        TripId urgent = Propose(chain, B, emergency);
        chain.No(A, waiting, ReasonCode.WaitingExceeded);
        chain.No(B, emergency, ReasonCode.EmergenciesExceeded);
        chain.Seal();
        chain.Apply(A, new CancelTrip(first));
        chain.Apply(C, new AnswerLeg(new LegId(urgent, 1), null));
        chain.Skip(TimeSpan.FromMinutes(10));
        chain.Seal();
    }

    private static void AcceptTogether(Chain chain)
    {
        TripId[] trips =
        [
            .. Enumerable.Range(10, 4).Select(
                hours => Propose(chain, A, Trip(Leg(chain, Evse(B), Later(chain, hours))))),
        ];
        LegId[] legs = [.. trips.Select(trip => new LegId(trip, 1))];
        chain.No(B, new AcceptLegs([legs[0], legs[0]]), ReasonCode.LegNamedTwice);
        chain.No(C, new AcceptLegs([legs[0]]), ReasonCode.LegOfOther);
        chain.No(B, new AcceptLegs([legs[0], new LegId(NoTrip, 1)]), ReasonCode.LegUnknown);
        chain.Ok(A, new CancelTrip(trips[1]));
        chain.Seal();
        chain.OkTogether(
            B,
            new AcceptLegs([legs[0], legs[1]]),
            new AnswerLeg(legs[2], null),
            new AnswerLeg(legs[3], RefusalReason.StationRefused));
        chain.Seal();
        TripId replacement = Propose(
            chain, A, Trip(Leg(chain, Evse(B), Later(chain, 15))) with { Replaces = trips[0] });
        chain.No(
            B, new AcceptLegs([new LegId(replacement, 1)]), ReasonCode.ReplacementAcceptedAlone);
        chain.Seal();
        chain.Apply(B, new AnswerLeg(new LegId(replacement, 1), null));
    }

    private static void Extend(Chain chain)
    {
        LegRequest leg = Leg(chain, Evse(A, 2), Later(chain));
        Plug plug = new(chain, TripStory.Confirm(chain, B, Trip(leg)));
        TripId next = TripStory.Confirm(chain, C, Trip(Leg(chain, Evse(A, 2), Later(chain, 3))));
        ExtendLeg more = new(plug.Leg, After(30), 30_000, Brl(12_000));
        chain.No(B, more with { PriceCap = Brl(1) }, ReasonCode.NothingMore);
        chain.No(B, more with { Until = After(31) }, ReasonCode.WindowOffGrid);
        chain.No(B, more with { Until = After(120) }, ReasonCode.WindowTaken);
        chain.No(B, more with { Until = After(31 * 24 * 60) }, ReasonCode.WindowTooFar);
        chain.No(C, more, ReasonCode.TripOfOther);
        chain.Seal();
        chain.Apply(C, new CancelTrip(next));
        chain.No(C, more with { Leg = new LegId(next, 1) }, ReasonCode.LegNotExtendable);
        chain.Apply(B, more);
        chain.At(leg.Window.From);
        chain.Apply(A, plug.Begin(leg.Window.From));
        chain.Apply(B, more with { Until = After(45) });
        chain.At(After(50));
        chain.No(B, more with { Until = After(60) }, ReasonCode.ExtendedTooLate);
        chain.Seal();
        chain.Apply(A, plug.End(1, After(50), 25_000));

        Timestamp After(int minutes) => leg.Window.Until.Plus(TimeSpan.FromMinutes(minutes));
    }

    private static void CancelLate(Chain chain)
    {
        LegRequest leg = Leg(chain, Evse(B, 2), Later(chain, 1, 60));
        Plug plug = new(chain, TripStory.Confirm(chain, A, Trip(leg)));
        chain.At(leg.Window.From.Plus(TimeSpan.FromMinutes(20)));
        chain.Apply(A, new CancelTrip(plug.Leg.Trip));
        chain.Apply(B, plug.Break(BreakReason.NotUsed, chain.Next, true));
    }

    /// <summary>A reservation that starts at once fails, and another one replaces it.</summary>
    private static void ChargeNowAndReplace(Chain chain)
    {
        TimeWindow window = Later(chain, 20);
        chain.At(window.From.Plus(TimeSpan.FromMinutes(1)));
        Plug plug = new(chain, TripStory.Confirm(chain, B, Trip(Leg(chain, Evse(A), window))));
        chain.Apply(A, plug.Break(BreakReason.Faulted, chain.Next, true));
        ProposeTrip replacement = Trip(Leg(chain, Evse(A, 2), window)) with
        {
            Replaces = plug.Leg.Trip,
            ReplacedLeg = 1,
        };
        TripStory.Confirm(chain, B, replacement);
        chain.No(B, replacement, ReasonCode.LegNotCancelable);
        chain.Seal();
    }

    private static TripId Propose(Chain chain, CompanyId home, ProposeTrip trip) =>
        new(chain.Apply(home, trip).Digest);
}
