using Tomada.Ledger.Tests.AdHoc;
using Tomada.Primitives;
using static Tomada.Ledger.Tests.AdHoc.AdHocSession;
using static Tomada.Testing.LedgerWorld;
using Plug = Tomada.Ledger.Tests.Charging.Plug;

namespace Tomada.Ledger.Tests.Clearing;

/// <summary>B charges 2.00 per kWh and 10.00 for a no-show, plus 19% tax.</summary>
public class ReverseChargeTests
{
    private static readonly CompanyId s_abroad = CompanyId.Parse("nl-aaa");
    private static readonly Rules s_on = Rules.Default with { ReverseCharge = true };

    private static readonly OcpiTariff s_tariff = new(
        Currency.Brl,
        TaxIncluded.No,
        [
            new OcpiElement(
                [new(PriceDimension.Flat, 10_000_000, 190_000, 1)],
                new PriceRestrictions { Reservation = ReservationKind.ReservationExpires }),
            new OcpiElement([new(PriceDimension.Energy, 2_000_000, 190_000, 1)]),
        ],
        null,
        null,
        ZoneData.Newest);

    private LedgerWorld _world = World(s_on);

    [Theory]
    [InlineData(true, "nl-aaa", 20_000, 4_000, 760L)]
    [InlineData(true, "br-aaa", 20_000, 4_760, null)]
    [InlineData(null, "nl-aaa", 20_000, 4_760, null)]
    [InlineData(true, "nl-aaa", 30_000, 4_202, 798L)] // The cap of 50.00 includes tax.
    public void Only_a_foreign_eMSP_owes_the_amount_before_tax(
        bool? rule, string emsp, long energyWh, long owed, long? tax)
    {
        _world = World(s_on with { ReverseCharge = rule });
        CompanyId home = CompanyId.Parse(emsp);

        Cdr cdr = Accept(Charge(Reserve(home), energyWh));
        _world.Apply(C, new ClosePeriod(1));

        Assert.Equal((owed, tax), (cdr.Total.Amount, cdr.ReverseChargedTax?.Amount));
        Assert.Equal(owed + (tax ?? 0), cdr.DriverTotal.Amount);
        Payment payment = Assert.Single(_world.State.Periods[1].Payments);
        Assert.Equal((home, B, Brl(owed)), (payment.From, payment.To, payment.Amount));
        Snapshots.AssertComesBack(_world);
    }

    [Fact]
    public void A_tariff_without_tax_is_marked_and_owed_in_full()
    {
        Cdr cdr = _world.Accepted(s_abroad, C, 0).Cdr;
        Assert.Equal((Brl(4_000), Brl(0)), (cdr.Total, cdr.ReverseChargedTax));
    }

    [Fact]
    public void Credit_is_held_with_tax_and_then_used_without()
    {
        LegId leg = Reserve(s_abroad);
        Assert.Equal(Brl(5_000), ClearingRules.Exposure(_world.State, s_abroad, Currency.Brl));
        Charge(leg, 20_000);
        Assert.Equal(Brl(4_000), ClearingRules.Exposure(_world.State, s_abroad, Currency.Brl));
    }

    [Fact]
    public void A_running_session_costs_the_driver_more_than_the_eMSP_owes()
    {
        Plug plug = Begin(Reserve(s_abroad));
        plug.Report(1, plug.At(21), 10_000);

        Assert.Equal(Brl(2_380), CdrCheck.CostOf(_world.State, plug.Session));
        Assert.Equal(Brl(2_000), CdrCheck.OwedFor(_world.State, plug.Session));
    }

    [Fact]
    public void A_CDR_keeps_its_tax_treatment_when_the_rule_changes()
    {
        Plug plug = Charge(Reserve(s_abroad), 20_000);
        foreach (CompanyId voter in Companies)
        {
            // Both ways to turn the rule off count as the same vote.
            _world.Apply(voter, new SetRules(
                s_on with { Version = 2, ReverseCharge = voter == A ? false : null }));
        }

        Assert.Equal((2, null), (_world.State.Rules.Version, _world.State.Rules.ReverseCharge));
        Cdr cdr = _world.State.Cdrs[plug.Id];
        Assert.True(CdrCheck.Recomputes(_world.State, cdr));
        Assert.False(CdrCheck.Recomputes(_world.State, cdr with { ReverseChargedTax = null }));
        Assert.False(CdrCheck.Recomputes(_world.State, cdr with { ReverseChargedTax = Brl(1) }));
    }

    [Fact]
    public void Disputes_and_credits_are_in_amounts_before_tax()
    {
        Cdr cdr = Accept(Charge(Reserve(s_abroad), 20_000));
        _world.Apply(C, new ClosePeriod(1));
        Money half = EnergyCheck.CostOf(_world.State, cdr, 10_000);
        DisputeCdr dispute = new(cdr.Session, DisputeReason.LessEnergy, Digest.Zero, half);

        Assert.Equal(
            ReasonCode.AdmittedOutOfRange,
            _world.ReasonOf(s_abroad, dispute with { Admitted = Brl(4_500) }));
        _world.Apply(s_abroad, dispute);
        _world.Apply(B, new CreditCdr(cdr.Session));
        _world.Apply(C, new ClosePeriod(2));

        Payment refund = Assert.Single(_world.State.Periods[2].Payments);
        Assert.Equal((B, Brl(2_000)), (refund.From, refund.Amount));
        Assert.Equal(Brl(2_380), ReverseCharging.WithTax(half, cdr.Total, cdr.ReverseChargedTax));
    }

    [Fact]
    public void A_voucher_caps_the_price_with_tax()
    {
        AdHocSession session = new(_world);
        TariffContent tariff = new(null, s_tariff);
        Voucher voucher =
            session.Voucher with { Home = s_abroad, Tariffs = [tariff.Hash()], Cap = Brl(2_380) };

        _world.Apply(B, session.With(voucher) with { Tariff = tariff.Hash(), Content = tariff });

        Cdr cdr = Assert.Single(_world.State.Cdrs.Values);
        Assert.Equal((Brl(2_000), Brl(380)), (cdr.Total, cdr.ReverseChargedTax));
        Assert.Equal(Brl(1_000), EnergyCheck.CostOf(_world.State, cdr, 5_000));
        _world.Apply(B, new RevokeCharge(cdr.Session));
        Assert.Empty(_world.State.Of(Tables.Debts));
    }

    [Theory]
    [InlineData(false, 4_165, 4_000, 3_500)]
    [InlineData(true, 3_500, 4_760, 4_165)]
    public void A_dispute_continues_in_the_terms_of_the_corrected_CDR(
        bool wasOn, long admitted, long total, long admittedAfter)
    {
        _world = World(wasOn ? s_on : Rules.Default);
        AdHocSession session = new(_world);
        TariffContent tariff = new(null, s_tariff);
        Voucher voucher = session.Voucher with { Home = s_abroad, Tariffs = [tariff.Hash()] };
        ReportCharge report =
            session.With(voucher) with { Tariff = tariff.Hash(), Content = tariff };
        _world.Apply(B, report);
        _world.Apply(s_abroad, new DisputeCdr(
            report.Session, DisputeReason.LessEnergy, Digest.Zero, Brl(admitted)));
        foreach (CompanyId voter in Companies)
        {
            _world.Apply(voter, new SetRules(s_on with { Version = 2, ReverseCharge = !wasOn }));
        }

        _world.Apply(B, new RevokeCharge(report.Session));
        report = report with { Attempt = 2 };
        _world.Apply(B, report);

        Dispute dispute = _world.State.Of(Tables.Disputes)[report.Session];
        Assert.Equal((Brl(total), Brl(admittedAfter)), (dispute.Total, dispute.Admitted));
    }

    [Theory]
    [InlineData("nl-aaa", 1_000, 190L)]
    [InlineData("br-aaa", 1_190, null)]
    public void A_no_show_fee_is_treated_like_a_CDR(string emsp, long owed, long? tax)
    {
        LegId leg = Reserve(CompanyId.Parse(emsp));
        _world.PassDays(2);

        BrokenLeg fee = _world.State.Of(Tables.BrokenLegs)[leg];
        Assert.Equal((owed, tax), (fee.Claim.Amount.Amount, fee.ReverseChargedTax?.Amount));
        Assert.Equal(Brl(1_190), fee.DriverTotal);
    }

    [Fact]
    public void Edition_2_admits_no_vote_for_it() =>
        Assert.False(new Edition(2).Reads(new SetRules(s_on)));

    private static LedgerWorld World(Rules rules)
    {
        LedgerWorld world = Of([.. Companies, s_abroad], rules);
        world.Apply(B, new PutOcpiTariff(TariffOf(B), s_tariff));
        return world;
    }

    private LegId Reserve(CompanyId home) =>
        new(_world.Confirm(home, Leg(Evse(B), 0) with { Tariff = s_tariff.Hash() }), 1);

    private Plug Begin(LegId leg)
    {
        Plug plug = Plug.Of(_world, leg, Evse(B), 0);
        _world.AppendAt(plug.At(22));
        Assert.Equal(Outcome.Applied, plug.Begin().Outcome);
        return plug;
    }

    private Plug Charge(LegId leg, long energyWh)
    {
        Plug plug = Begin(leg);
        Assert.Equal(Outcome.Applied, plug.End(1, plug.At(21), energyWh).Outcome);
        return plug;
    }

    private Cdr Accept(Plug plug)
    {
        _world.Apply(plug.Cdr.Home, new AcknowledgeCdr(plug.Id));
        _world.Apply(plug.Cdr.Home, new AcceptCdr(plug.Id));
        return plug.Cdr;
    }
}
