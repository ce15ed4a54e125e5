using CsCheck;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Primitives;
using static Tomada.Charging.Tests.Site;

namespace Tomada.Charging.Tests;

/// <summary>What is billed of a failed attempt, and of a session with a doubt.</summary>
public class DoubtTests
{
    private static readonly EndChecks s_passing = new(() => null, (_, _, _) => null);

    private readonly Site _site = new();

    [Fact]
    public void An_ad_hoc_attempt_is_free_if_a_reserved_one_would_be() => Gen
        .Select(Gen.Int[1, 150], Gen.Int[1, 15], Gen.Bool, Gen.Bool)
        .Sample((wh, minutes, isBackend, hasPayer) =>
        {
            CpoSession session = Charge(x => x with { Readings = [new(At(minutes), wh)] });
            CpoSession ended = End(session with
            {
                Backend = isBackend ? new(BackendStage.Final) : null,
                Grant = hasPayer ? session.Grant : null,
            });

            Assert.Equal(
                FailedAttempts.Allows(1, At(0), At(minutes), wh, new(At(0), At(60))),
                ended is { State: CpoState.Recorded, Cost.Amount: 0, NeedsReview: false });
        });

    [Theory]
    [InlineData(99, SessionTask.End)]
    [InlineData(100, SessionTask.UseLeg)]
    public void A_failed_attempt_at_a_backend_keeps_the_reservation(long wh, SessionTask next)
    {
        CpoSession session = _site.ChargeReserved(0);
        session = session with { Report = session.Report with { Readings = [new(At(1), wh)] } };

        Assert.Equal(next, BillingPolicy.NextTask(session));
    }

    [Fact]
    public void Energy_in_doubt_is_billed_only_if_it_is_a_stations_lower_bound() => Gen
        .Select(Gen.Int[-5, 15], Gen.Bool).Sample((steps, isBackend) =>
        {
            EnergyDoubt doubt = new("jump", 10_000 + (100 * steps));
            CpoSession ended = End(Charge(x => x with { Doubt = doubt }) with
            {
                Backend = isBackend ? new(BackendStage.Final) : null,
            });

            bool isBilled = steps > 0 && !isBackend;
            Assert.Equal(isBilled ? CpoState.Reporting : CpoState.Held, ended.State);
            Assert.Equal(isBilled && steps >= 10, ended.HasCause(HoldCode.CertainEnergyBilled));
            Assert.Equal((doubt, Brl(2_000)), (ended.Report.Doubt, ended.Cost));
        });

    [Theory]
    [InlineData(5_000, SessionEndReason.Fault, CpoState.Reporting, false)]
    [InlineData(5_000, SessionEndReason.Driver, CpoState.Reporting, true)]
    [InlineData(0, SessionEndReason.Fault, CpoState.Recorded, false)]
    [InlineData(0, SessionEndReason.Driver, CpoState.Held, true)]
    public void Missing_readings_are_no_parking_and_are_listed_unless_the_power_failed(
        long wh, SessionEndReason reason, CpoState state, bool isListed)
    {
        CpoSession ended = End(Charge(x => x with
        {
            Readings = [new(At(10), wh), new(At(30), wh)],
            Reason = reason,
            Doubt = new("not metered"),
            Gateway = true,
        }));

        Assert.Equal((state, isListed), (ended.State, ended.NeedsReview));
        Assert.Equal(TimeUse.Unbilled, ended.Readings()[^1].Time);
    }

    [Fact]
    public void An_unknown_start_gets_the_lowest_price_unless_the_hour_matters() => Gen
        .Select(Gen.Int[1, 4], Gen.Bool).Sample((perKwh, isByHour) =>
        {
            CpoSession session = Charge(x => x with { TimeDoubt = "the clock was reset" });
            TariffContent present = _site.TariffOf(session.Offer!);
            OcpiElement element = new(
                [
                    new(PriceDimension.Energy, perKwh * 1_000_000, null, 1),
                    new(PriceDimension.Time, 6_000_000, null, 1),
                ],
                isByHour ? new PriceRestrictions(StartTime: new(1, 0)) : null);
            TariffContent past =
                present with { Ocpi = present.Ocpi! with { Elements = [element] } };
            CpoSession ended = End(session, s_passing with
            {
                FindTariff = offer => offer == session.Offer ? present : past,
                ListPastOffers = () => [session.Offer! with { Tariff = past.Hash() }],
            });

            Money due = Brl(isByHour ? 2_000 : Math.Min(perKwh, 2) * 1_000);
            CpoSession stored = CpoSession.Codec.Decode(CpoSession.Codec.Encode(ended));
            Assert.Equal(isByHour, ended.HasCause(HoldCode.TimeInDoubt));
            Assert.Equal((due, due), (ended.Cost, _site.Priced(stored).Cost));
        });

    private CpoSession Charge(Func<ReportRequest, ReportRequest> change)
    {
        CpoSession usual = _site.Charge(10_000);
        return _site.Priced(usual with { Report = change(usual.Report) });
    }

    private CpoSession End(CpoSession session, EndChecks? checks = null) =>
        session.Apply(new CpoEvent.Ended(_site.State, Cpo, checks ?? s_passing, At(30)));
}
