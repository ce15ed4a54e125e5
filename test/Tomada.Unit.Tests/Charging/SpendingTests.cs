using CsCheck;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Primitives;
using static Tomada.Charging.Tests.Site;

namespace Tomada.Charging.Tests;

/// <summary>An eMSP's ceilings and budget, and a CPO's checks of what the eMSP signs.</summary>
public class SpendingTests
{
    private readonly Site _site = new();

    /// <summary>The prices are high ones for fast charging, in major units per kWh.</summary>
    [Theory]
    [InlineData("EUR", 1)]
    [InlineData("KWD", 1)]
    [InlineData("BRL", 5)]
    [InlineData("JPY", 150)]
    [InlineData("HUF", 400)]
    [InlineData("COP", 3_000)]
    [InlineData("IDR", 5_000)]
    public void The_defaults_allow_a_truck_and_reject_an_absurd_price(string code, long perKwh)
    {
        Currency currency = Currency.Parse(code);
        SpendingLimits limits = new SessionsConfig().LimitsIn(currency);
        Money truck = CurrencyScale.FromMicros(perKwh * 1_000_000 * 1_000, currency);

        Assert.Null(limits.Check(TariffOf(perKwh * 1_000_000, 0, currency)));
        Assert.Null(limits.CheckSession(truck with { Amount = truck.Amount * 5 }));
        Assert.Null(limits.CheckDay(truck with { Amount = truck.Amount * 5_000 }));
        Assert.NotNull(limits.CheckSession(truck with { Amount = truck.Amount * 100 }));
        Assert.NotNull(limits.Check(TariffOf(perKwh * 10_000_000_000, 0, currency)));
    }

    [Fact]
    public void A_currency_that_is_not_listed_is_rejected() => Assert.Equal(
        "the currency BRL is not accepted (the eMSP's sessions.currencies)",
        new SessionsConfig(Currencies: [Currency.Eur]).LimitsIn(Currency.Brl)
            .Check(TariffOf(1, 0))?.Why);

    [Fact]
    public void A_low_cost_limit_applies_to_no_reservation_but_the_default_does()
    {
        SpendingLimits limits = new SessionsConfig(CostMax: [Brl(100)]).LimitsIn(Currency.Brl);

        Assert.NotNull(limits.CheckCdr(Brl(101), isReserved: false));
        Assert.Null(limits.CheckCdr(Brl(10_000_000), isReserved: true));
        Assert.NotNull(limits.CheckCdr(Brl(10_000_001), isReserved: true));
    }

    [Fact]
    public void A_first_cap_keeps_every_limit_and_lasts_until_the_first_reading() => Gen
        .Select(Gen.Int[0, 900], Gen.Int[0, 3_000], Gen.Int[1, 9_000], Gen.Int[0, 20_000])
        .Sample((perKwh, flat, ceiling, signed) =>
        {
            CapResult first = PolicyOf(perKwh, flat, ceiling, signed).First(At(0), "UTC");

            // At 60 kW, one minute delivers 1 kWh.
            int least = flat + perKwh;
            int cap = Math.Clamp(flat + (15 * perKwh), 1, ceiling);
            string? setting = perKwh > 800 ? "sessions.kwhPriceMax"
                : least > ceiling ? "sessions.costMax"
                : signed + cap > 20_000 ? "sessions.dailyBudget"
                : null;
            Assert.Equal((Brl(cap), setting), (first.Cap, first.Breach?.Setting));
        });

    [Fact]
    public void A_cap_never_rises_above_a_limit_and_a_shortfall_names_one()
    {
        Voucher voucher = _site.Charge(1, cap: 1_000).Voucher!;
        Gen.Select(Gen.Int[1, 60], Gen.Int[1_000, 15_000], Gen.Int[0, 25_000], Gen.Bool)
            .Sample((kwh, ceiling, signed, isEnded) =>
            {
                ProgressCall call = new(
                    voucher.Id, null, Spare, At(0), At(60), kwh * 1_000, Brl(kwh * 200), isEnded,
                    null, null);

                CapResult next =
                    PolicyOf(200, 0, ceiling, signed).Next(voucher, call, At(60), null);

                int most = Math.Min(ceiling, 1_000 + Math.Max(0, 20_000 - signed));
                Assert.InRange(next.Cap.Amount, Math.Clamp(kwh * 200, 1_000, most), most);
                Assert.Equal(kwh * 200 > most, next.Breach is not null);
            });
    }

    [Fact]
    public void A_CPO_starts_no_session_on_a_cap_below_the_first_reading()
    {
        // A kWh costs 2.00.
        long least = (long)Math.Ceiling(_site.Charge(1).Offer!.PowerW / 300m);
        Gen.Long[0, 2 * least].Where(cap => cap != least - 1).Sample(cap => Assert.Equal(
            cap < least,
            AdHocPolicy.WhyCapTooLow(_site.Charge(1).Grant!, Brl(cap), _site, At(0)) is not null));
    }

    /// <summary>The offline limit is 80.00.</summary>
    [Fact]
    public void An_offline_session_is_held_if_its_cap_is_below_its_price_and_the_offline_limit() =>
        Gen.Select(Gen.Int[1, 70], Gen.Int[1, 15_000], Gen.Bool).Sample((kwh, cap, isLate) =>
        {
            CpoSession session = _site.Charge(kwh * 1_000, cap);
            session = session with
            {
                State = CpoState.Reporting,
                Grant = session.Grant! with { IsLate = isLate },
            };

            Assert.Equal(
                isLate && cap < Math.Min(kwh * 200, 8_000),
                BillingPolicy.WhyHeld(session, _site) is not null);
            Assert.Null(BillingPolicy.WhyHeld(session with { Decided = session.Last }, _site));
        });

    [Fact]
    public void A_backdated_session_gets_the_present_budget() => Assert.Equal(
        Brl(100),
        new SessionsConfig(DailyBudget: [Brl(100)]).LimitsIn(Currency.Brl)
            .Or(new SessionsConfig().LimitsIn(Currency.Brl)).Daily);

    [Fact]
    public void The_default_standing_total_is_a_tenth_of_the_credit_limit() => Assert.Equal(
        Brl(10_000_000), new SessionsConfig().OfflineLimitsIn(Currency.Brl, Rules.Default).Total);

    [Fact]
    public void Nothing_more_is_signed_for_a_CPO_that_has_most_of_the_credit_limit()
    {
        // The reservation holds its price cap.
        long owed = _site.Leg.Request.PriceCap.Amount;
        Assert.Null(Check(owed / 4 * 5));
        LimitBreach breach = Check((owed / 4 * 5) - 1)!;
        CapPolicy policy = PolicyOf(200, 0, 9_000, 0) with { NoCredit = breach };
        Voucher voucher = _site.Charge(1, cap: 1_000).Voucher!;
        ProgressCall call =
            new(voucher.Id, null, Spare, At(0), At(60), 9_000, Brl(1_800), false, null, null);

        Assert.Contains("80% of the network's credit limit", breach.Why);
        Assert.Equal(breach, policy.First(At(0), "UTC").Breach);
        Assert.Equal(new CapResult(Brl(1_000), breach), policy.Next(voucher, call, At(60), null));
        _site.Apply(new SetCreditLimit(Emsp, Currency.Brl, 10 * owed));
        Assert.Null(Check(owed));

        LimitBreach? Check(long limit)
        {
            Rules rules = _site.State.Rules;
            SetRules vote = new(rules with { Version = rules.Version + 1, CreditLimit = limit });
            foreach (CompanyId member in LedgerWorld.Companies)
            {
                _site.World.Submit(member, vote);
            }

            Assert.Equal(limit, _site.State.Rules.CreditLimit);
            return SpendingLimits.CheckCredit(_site.State, Emsp, Cpo, Currency.Brl);
        }
    }

    [Fact]
    public void A_car_that_is_parked_overnight_is_billed()
    {
        OcpiPrice[] prices =
        [
            new(PriceDimension.Energy, 2_000_000, null, 1),
            new(PriceDimension.ParkingTime, 1_000_000, null, 1),
        ];
        _site.Apply(new PutOcpiTariff(
            LedgerWorld.TariffOf(Cpo),
            new OcpiTariff(
                Currency.Brl, TaxIncluded.NotApplicable, [new OcpiElement([.. prices])], null, null,
                LocalClock.Version)));
        CpoSession session = _site.Charge(10_000);
        ReportRequest report = session.Report with
        {
            Gateway = true,
            Readings = session.Report.Readings.Add(new(At(780), 10_000)),
        };
        session = _site.Priced(session with { State = CpoState.Reporting, Report = report });

        Assert.Null(BillingPolicy.WhyHeld(session, _site));
    }

    private static TariffContent TariffOf(
        long kwhMicros, long flatMicros, Currency? currency = null)
    {
        TariffElement element = new(
            [new(TariffDimension.Energy, kwhMicros, 1), new(TariffDimension.Flat, flatMicros, 1)]);
        return new TariffContent(new Tariff(currency ?? Currency.Brl, [element]), null);
    }

    /// <summary>Amounts are in cents. A kWh may cost 8.00, and the budget is 200.00.</summary>
    private static CapPolicy PolicyOf(long perKwh, long flat, long ceiling, long signed)
    {
        SessionsConfig config =
            new(CostMax: [Brl(ceiling)], KwhPriceMax: [Brl(800)], DailyBudget: [Brl(20_000)]);
        TariffContent tariff = TariffOf(perKwh * 10_000, flat * 10_000);
        return new([tariff], 60_000, config.LimitsIn(Currency.Brl), 1) { SignedToday = signed };
    }
}
