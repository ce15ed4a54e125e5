using Tomada.Ledger.Tests.Clearing;
using Tomada.Primitives;
using static Tomada.Ledger.Tests.AdHoc.AdHocSession;
using static Tomada.Testing.LedgerWorld;

namespace Tomada.Ledger.Tests.AdHoc;

public class ReportChargeTests
{
    /// <summary>1.00 per kWh before 09:10 local time, then 2.00. Parking is 6.00 an hour.</summary>
    private static readonly OcpiTariff s_ocpi = new(
        Currency.Brl,
        TaxIncluded.No,
        [
            new OcpiElement(
                [new(PriceDimension.Energy, 1_000_000, 100_000, 1)],
                new PriceRestrictions(EndTime: new TimeOnly(9, 10, 0))),
            new OcpiElement(
            [
                new(PriceDimension.Energy, 2_000_000, 100_000, 1),
                new(PriceDimension.ParkingTime, 6_000_000, 100_000, 1),
            ]),
        ],
        null,
        null,
        ZoneData.Newest);

    private readonly LedgerWorld _world = OfFive();
    private readonly AdHocSession _session;

    public ReportChargeTests() => _session = new AdHocSession(_world);

    private Voucher Voucher => _session.Voucher;

    [Fact]
    public void A_report_becomes_a_CDR_that_is_owed_accepted_and_netted()
    {
        Digest signed = Digest.Of([5]);
        _world.Apply(B, _session.Report with { SignedData = signed });

        Cdr cdr = _session.Cdr;
        Assert.Equal((A, B, 20_000, Brl(4_000)), (cdr.Home, cdr.Owner, cdr.EnergyWh, cdr.Total));
        Assert.Equal((Voucher.Id, signed), (cdr.Voucher, cdr.SignedData));
        Assert.Equal(Brl(4_000), ClearingRules.Exposure(_world.State, A, Currency.Brl));

        _world.PassDays(3);
        _world.Apply(C, new ClosePeriod(1));
        Payment payment = Assert.Single(_world.State.Periods[1].Payments);
        Assert.Equal((A, B, Brl(4_000)), (payment.From, payment.To, payment.Amount));
    }

    [Fact]
    public void The_cap_limits_the_total()
    {
        _world.Apply(B, _session.With(Voucher with { Cap = Brl(1_234) }));
        Assert.Equal(Brl(1_234), _session.Cdr.Total);
    }

    // The session starts 3 s after 09:00 in Bahia: 9.95 kWh at 1.00, the rest at 2.00, plus 10%.
    [Theory]
    [InlineData("America/Bahia", 3_416)]
    [InlineData("No/Where", 4_510)]
    public void An_OCPI_tariff_prices_each_period_in_the_vouchers_zone(string zone, long total)
    {
        TariffContent tariff = new(null, s_ocpi);
        ReportCharge report = _session.With(tariff);
        Voucher voucher = report.Voucher.Voucher with { TimeZone = zone };
        _world.Apply(B, report with { Voucher = _session.With(voucher).Voucher });

        Assert.Equal(Brl(total), _session.Cdr.Total);
        Assert.Equal(Brl(total), _world.State.Of(Tables.CdrPrices)[_session.Id].AfterTaxes);
        Assert.Equal(
            Brl(total), ReportPricing.Price(tariff, zone, new(report.Periods, report.End)));
    }

    [Fact]
    public void Each_fault_of_a_voucher_has_its_reason()
    {
        ReportCharge report = _session.Report;
        SignedVoucher forged = report.Voucher with { Voucher = Voucher with { Cap = Brl(9_000) } };
        Assert.Equal(ReasonCode.NotOwn, _world.ReasonOf(C, report));
        Rejected(ReasonCode.VoucherNotSigned, report with { Voucher = forged });
        Rejected(ReasonCode.VoucherNotSigned, _session.With(Voucher, KeyOf(B)));
        Rejected(ReasonCode.VoucherNotSigned, Voucher with { Home = CompanyId.Parse("br-zzz") });
        Rejected(ReasonCode.OwnVoucher, Voucher with { Home = B });
        Rejected(ReasonCode.VoucherCapOutOfRange, Voucher with { Cap = Brl(-1) });
        Rejected(
            ReasonCode.VoucherCapOutOfRange, Voucher with { Cap = Brl(VoucherLimits.CapMax + 1) });
        Rejected(ReasonCode.VoucherDiffers, Voucher with { Cap = new(5_000, Currency.Eur) });
        Rejected(ReasonCode.VoucherDiffers, Voucher with { Tariffs = [Digest.Zero] });
        Rejected(
            ReasonCode.VoucherDiffers, Voucher with { Location = LocationId.Parse("br-bbb/far") });
        Rejected(ReasonCode.VoucherDiffers, report with { Evse = Evse(C, 9) });
        Rejected(
            ReasonCode.StartOutsideVoucher,
            Voucher with { Start = new(_session.At(1), _session.At(2)) });
        Rejected(ReasonCode.VoucherExpired, Voucher with { ReportBy = _session.At(30) });
        Rejected(ReasonCode.AttemptWrong, report with { Attempt = 2 });
    }

    [Fact]
    public void Each_fault_of_the_periods_has_its_reason()
    {
        ReportCharge report = _session.Report;
        (ReportedPeriod first, ReportedPeriod last) = (report.Periods[0], report.Periods[1]);
        Rejected(ReasonCode.NotLater, report with { Periods = [first, first] });
        Rejected(ReasonCode.NotLater, report with { End = last.From });
        Rejected(ReasonCode.TimeAhead, report with { End = _session.At(60) });
        Rejected(ReasonCode.SessionTooLong, report with { End = _session.At(31 * 24 * 60) });
        Rejected(
            ReasonCode.PeriodActivityWrong,
            report with { Periods = [first, last with { EnergyWh = 1 }] });
        Rejected(
            ReasonCode.PeriodActivityWrong,
            report with { Periods = [first with { Activity = Activity.Reserved }] });
        Rejected(ReasonCode.TooMuchEnergy, report with
        {
            Periods = [first, new(last.From, Activity.Charging, LedgerLimits.EnergyWhMax)],
        });
    }

    [Fact]
    public void A_tariff_that_comes_with_the_report_is_checked()
    {
        ReportCharge report = _session.With(new TariffContent(null, s_ocpi));
        OcpiElement byCurrent = s_ocpi.Elements[1] with
        {
            Restrictions = new PriceRestrictions(MinCurrentMa: 1),
        };
        Rejected(ReasonCode.TariffContentMissing, report with { Content = null });
        Rejected(ReasonCode.TariffContentMissing, report with { Content = new(Price, null) });
        Rejected(ReasonCode.TariffContentMissing, report with { Content = new(null, null) });
        Rejected(
            ReasonCode.TariffContentMissing, _session.Report with { Content = new(Price, s_ocpi) });
        Rejected(
            ReasonCode.ZonesOfOtherVersion,
            _session.With(new TariffContent(null, s_ocpi with { TimeZones = "1999a" })));
        Rejected(
            ReasonCode.NeedsCurrent,
            _session.With(new TariffContent(null, s_ocpi with { Elements = [byCurrent] })));
    }

    [Fact]
    public void Credit_a_removed_EVSE_and_an_overlap_reject_nothing()
    {
        _world.Apply(B, new SetCreditLimit(A, Currency.Brl, 4_500));
        Assert.Null(Vouchers.CheckCredit(_world.State, A, B, Brl(4_500)));
        _world.Apply(B, new WithdrawEvse(Evse(B)));
        _world.Append();
        Assert.DoesNotContain(Evse(B), _world.State.Evses.Keys);

        Assert.Single(_world.Apply(B, _session.Report).Effects.OfType<CreditNearLimit>());
        _world.Apply(B, _session.With(Voucher with { Id = Digest.Zero }));

        Assert.Equal(
            ReasonCode.CreditorLimitExceeded,
            Vouchers.CheckCredit(_world.State, A, B, Brl(1))?.Reason?.Code);
        Assert.Equal(EnergyCheck.DcPowerMaxW, EnergyCheck.PowerOf(_world.State, Evse(B)));
    }

    [Fact]
    public void Reports_stop_before_a_debt_can_overflow()
    {
        PriceComponent dearest = new(TariffDimension.Energy, 1_000_000_000_000, 86_400);
        TariffContent tariff = new(new(Currency.Brl, [new([dearest])]), null);
        ReportCharge report = _session.With(tariff) with
        {
            Periods = [new(_session.At(0), Activity.Charging, LedgerLimits.EnergyWhMax)],
        };
        ReportCharge Numbered(int number) => report with
        {
            Voucher = _session.With(report.Voucher.Voucher with
            {
                Id = Digest.Of(Secret(number)),
                Cap = Brl(VoucherLimits.CapMax),
            }).Voucher,
        };

        const int Fitting = (int)(ClearingLimits.DebtMax / VoucherLimits.CapMax);
        _world.SubmitAll(B, Enumerable.Range(1, Fitting).Select(Numbered));

        Assert.Equal(ReasonCode.AmountTooLarge, _world.ReasonOf(B, Numbered(0)));
        Assert.Equal(Fitting, _world.State.Of(Tables.Footprints)[B].Reports);
    }

    [Fact]
    public void Impossible_energy_is_disputed_at_the_price_of_the_possible()
    {
        _world.Apply(B, _session.Report);

        // 11 kW for 30 minutes and 10 seconds, plus 10% and 1 kWh, are 7,083 Wh.
        DisputeCdr dispute = EnergyCheck.DisputeOf(_world.State, _session.Cdr, 11_000)!;
        Assert.Equal(Brl(1_417), dispute.Admitted);
        _world.Apply(A, dispute);
        _world.Apply(B, new CreditCdr(_session.Id));
        Assert.Equal(Brl(1_417), ClearingRules.Exposure(_world.State, A, Currency.Brl));
    }

    [Fact]
    public void The_hash_of_signed_meter_values_reaches_the_CDR_of_a_reserved_session()
    {
        Charging.Plug plug = Charging.Plug.Confirmed(_world, A, Evse(B), 0);
        plug.Begin();
        SessionEnd end = new(plug.Id, 1, plug.At(2), plug.Start.MeterWh + 1, EndReason.Driver);
        byte[] signature = Sign(StationKey(Evse(B)), end.SignedMessage(_world.State.Network));

        _world.Apply(B, new EndSession(end, signature, Digest.Of([5])));

        Assert.Equal(Digest.Of([5]), plug.Cdr.SignedData);
        Assert.False(new Edition(2).Reads(new EndSession(end, signature, Digest.Of([5]))));
    }

    [Fact]
    public void Edition_2_reads_nothing_that_is_new()
    {
        PutEvse evse = LedgerWorld.Plug(Evse(B));
        Body[] bodies =
        [
            _session.Report,
            new RevokeCharge(_session.Id),
            new SetRules(Rules.Default with { ReportMs = Rules.ReportMostMs }),
            evse with { Label = "1" },
            evse with { MeterKey = Digest.Zero },
            evse with { Connectors = [new(1, (ConnectorStandard)4, PowerType.Dc, 1)] },
        ];

        Assert.DoesNotContain(bodies, new Edition(2).Reads);
        Assert.All(bodies, body => Assert.True(new Edition(3).Reads(body)));
    }

    private void Rejected(ReasonCode code, Voucher voucher) =>
        Rejected(code, _session.With(voucher));

    private void Rejected(ReasonCode code, ReportCharge report) =>
        Assert.Equal(code, _world.ReasonOf(B, report));
}
