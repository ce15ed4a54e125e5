using Tomada.Ledger;
using Tomada.Primitives;
using static Tomada.Golden.World;

namespace Tomada.Golden;

/// <summary>
/// What edition 2 allows although it harms other members. Later editions reject or price these
/// transactions differently, but they must still replay this chain.
/// </summary>
internal static class LoopholeStory
{
    public static Chain Tell()
    {
        Chain chain = new("golden loopholes", isSimulated: false, Start, A, B, C, D);
        StationStory.Publish(chain);
        ChoosePriceCaps(chain);
        UseUnknownZoneAndCurrency(chain);
        MissReservations(chain);
        WaitWithInvalidChoice(chain);
        BlockEvses(chain);
        IgnoreCdrs(chain);
        return chain;
    }

    private static void ChoosePriceCaps(Chain chain)
    {
        SessionId free = ChargingStory.Accepted(chain, A, Leg(chain, Evse(B), Later(chain), 0));
        chain.Expect(chain.State.Cdrs[free].Total.Amount == 0, "a cap of zero makes energy free");

        // The penalty is a share of the cap, which the payer may raise without the CPO's consent.
        Plug huge = Confirm(chain, A, Leg(chain, Evse(B), Later(chain), 10_000_000));
        Plug raised = Confirm(chain, A, Leg(chain, Evse(B, 2), Later(chain), 4_000));
        chain.Apply(
            A, new ExtendLeg(raised.Leg, raised.Request.Window.Until, 20_001, Brl(50_000_000)));
        chain.Ok(B, huge.Break(BreakReason.Occupied, chain.Next, true));
        chain.Ok(B, raised.Break(BreakReason.Occupied, chain.Next, true));
        chain.Seal();

        // 1,000 kWh in one millisecond, for the cap of 1 kWh.
        Plug cheap = Confirm(
            chain, A, Leg(chain, Evse(B), Later(chain), 200) with { EnergyWh = 1_000 });
        Timestamp from = cheap.Request.Window.From;
        chain.Apply(
            A, new ExtendLeg(cheap.Leg, from.Plus(TimeSpan.FromDays(29)), 1_000_000, Brl(200)));
        chain.At(from.Plus(TimeSpan.FromSeconds(1)));
        chain.Apply(B, cheap.Begin(from));
        chain.Apply(B, cheap.End(1, new Timestamp(from.UnixMs + 1), 1_000_000));
        chain.Apply(A, new AcknowledgeCdr(cheap.Id));
    }

    private static void UseUnknownZoneAndCurrency(Chain chain)
    {
        Currency invented = Currency.Parse("QQQ");
        PutLocation site = Location(D, "America/Sao Paulo") with
        {
            Location = LocationId.Parse("br-ddd/mistyped"),
            Hours = new OpenHours(
                [.. Enum.GetValues<Weekday>().Select(day => new OpenSpan(day, 30, 4 * 60))],
                [],
                []),
        };
        chain.Ok(D, site);
        chain.Ok(D, new PutTariff(TariffOf(D, "invented"), PerKwh(2_000_000, invented)));
        chain.Ok(D, new PutOcpiTariff(
            TariffOf(D, "older"), Full(D) with { Currency = invented, TimeZones = "2026d" }));
        chain.Ok(D, new SetCreditLimit(A, invented, 1_000_000));
        chain.Seal();
        StationStory.Add(chain, Plug(Evse(D, 5), "older") with { Location = site.Location });
        StationStory.Add(chain, Plug(Evse(D, 6), "invented"));

        // The unknown zone counts as UTC, for the opening hours and for the night price.
        chain.No(A, Trip(In(Evse(D, 5), Window("2026-10-25T05:00"))), ReasonCode.SiteClosed);
        chain.Seal();
        ChargingStory.Accepted(chain, A, In(Evse(D, 5), Window("2026-10-25T01:00")));
        ChargingStory.Accepted(chain, A, In(Evse(D, 6), Later(chain)));
        ChargingStory.Accepted(chain, D, In(Evse(D, 6), Later(chain)));

        // Any member may close periods in a row, even if the rules give them a length.
        MembershipStory.Change(chain, chain.State.Rules with
        {
            PeriodMs = 7 * 86_400_000L,
            CreditLimit = Money.AmountMax,
        });
        for (int period = 1; period <= 3; period++)
        {
            chain.Apply(D, new ClosePeriod(period));
        }

        LegRequest In(EvseId evse, TimeWindow window) =>
            Leg(chain, evse, window) with { PriceCap = new Money(9_000, invented) };
    }

    /// <summary>No-shows under tariffs with RESERVATION and RESERVATION_EXPIRES elements.</summary>
    private static void MissReservations(Chain chain)
    {
        OcpiElement reserved = Element(ReservationKind.Reservation, PriceDimension.Time, 3);
        OcpiElement expires = Element(ReservationKind.ReservationExpires, PriceDimension.Time, 6);
        OcpiElement fee = Element(ReservationKind.ReservationExpires, PriceDimension.Flat, 4);
        OcpiElement energy = new([new OcpiPrice(PriceDimension.Energy, 250_000, 100_000, 1)]);
        OcpiElement[][] tariffs =
            [[expires, reserved, energy], [reserved, expires, energy], [fee, reserved, energy]];
        TimeWindow window = Later(chain, 1, 90);
        TripId last = NoTrip;
        foreach ((int i, OcpiElement[] elements) in tariffs.Index())
        {
            chain.Apply(B, new PutOcpiTariff(
                TariffOf(B, $"expires-{i}"),
                Full(B) with { Elements = [.. elements], MinPrice = null, MaxPrice = null }));
            foreach (EvseId evse in (EvseId[])[Evse(B, 10 + i), Evse(B, 20 + i)])
            {
                StationStory.Add(chain, Plug(evse, $"expires-{i}"));
                last = TripStory.Confirm(chain, A, Trip(Leg(chain, evse, window)));
            }
        }

        // The CPO cannot free the EVSE, however late the driver is.
        chain.At(window.From.Plus(TimeSpan.FromMinutes(40)));
        chain.No(
            B,
            new Plug(chain, last).Break(BreakReason.NotUsed, chain.Next, true),
            ReasonCode.NotUsedByRules);
        chain.Seal();
        chain.Apply(A, new CancelTrip(last));
        chain.Skip(TimeSpan.FromDays(2));
        chain.Seal();

        static OcpiElement Element(ReservationKind kind, PriceDimension of, int price) => new(
            [new OcpiPrice(of, price * 1_000_000, 200_000, 600)],
            new PriceRestrictions { Reservation = kind });
    }

    private static void WaitWithInvalidChoice(Chain chain)
    {
        LegRequest taken = Leg(chain, Evse(A), Later(chain, 2));
        LegRequest invalid = taken with
        {
            Evse = EvseId.Parse("xx-zzz/none"),
            Tariff = Nothing,
            PriceCap = Brl(-5),
        };
        LegRequest free = taken with { PriceCap = Brl(0) };
        LegRequest month = free with { Window = Later(chain, 2, 29 * 24 * 60) };
        TripId first = TripStory.Confirm(chain, B, Trip(taken));
        TripId served = new(chain.Apply(C, Trip(invalid) with
        {
            Wait = new WaitRequest(taken.Window.From, [[invalid], [free]]),
        }).Digest);
        chain.Apply(D, Trip(invalid) with
        {
            Wait = new WaitRequest(
                taken.Window.From, [.. Enumerable.Repeat(Trip(month).Legs, 12)]),
        });
        chain.Apply(B, new CancelTrip(first));
        chain.Apply(A, new AnswerLeg(new LegId(served, 1), null));
        chain.Skip(TimeSpan.FromDays(2));
        chain.Seal();
    }

    /// <summary>A member reserves for weeks and is removed. Its reservations stay.</summary>
    private static void BlockEvses(Chain chain)
    {
        Plug month = Confirm(chain, D, Leg(chain, Evse(A), Later(chain, 1, 29 * 24 * 60), 4_000));
        Plug future = Confirm(chain, D, Leg(chain, Evse(A, 2), Later(chain, 100)));
        Confirm(chain, D, Leg(chain, Evse(A, 2), Later(chain, 110)));
        Confirm(chain, A, Leg(chain, Evse(D), Later(chain, 100)));
        MembershipStory.Remove(chain, D);
        chain.No(B, Trip(Leg(chain, Evse(A), Later(chain, 200))), ReasonCode.WindowTaken);
        chain.Ok(A, future.Break(BreakReason.Inoperative, chain.Next, true));
        chain.Seal();
        chain.At(month.Request.Window.Until.Plus(TimeSpan.FromDays(2)));
        StationStory.Offer(chain, Founders);
        chain.Seal();
    }

    /// <summary>A CDR that its eMSP never acknowledges stays open.</summary>
    private static void IgnoreCdrs(Chain chain)
    {
        SessionId ignored = ChargingStory.Charge(chain, A, Evse(C), Later(chain));
        SessionId late = ChargingStory.Charge(chain, B, Evse(C), Later(chain));
        foreach (int days in (int[])[4, 30, 1_000])
        {
            chain.Skip(TimeSpan.FromDays(days));
            StationStory.Offer(chain, Founders);
            chain.Seal();
        }

        chain.Apply(B, new AcknowledgeCdr(late));
        chain.Skip(TimeSpan.FromDays(4));
        chain.Seal();
        chain.Expect(chain.State.Cdrs[ignored].State == CdrState.Issued, "one CDR is still open");
    }

    private static Plug Confirm(Chain chain, CompanyId home, LegRequest leg) =>
        new(chain, TripStory.Confirm(chain, home, Trip(leg)));
}
