using CsCheck;
using Tomada.Primitives;

namespace Tomada.Ledger.Tests.AdHoc;

public class ReportedPeriodsTests
{
    [Fact]
    public void Rising_energy_is_charging_and_the_rest_is_parking()
    {
        ReportedPeriods session = ReportedPeriods.Of(
            At(0), [new(At(0), 0), new(At(5), 700), new(At(6), 700), new(At(9), 700)]);

        Assert.Equal(
            [new(At(0), Activity.Charging, 700), new ReportedPeriod(At(5), Activity.Parking, 0)],
            session.Periods);
        Assert.Equal(At(9), session.End);
    }

    [Fact]
    public void A_long_session_keeps_the_moments_at_which_charging_stopped_and_resumed()
    {
        ReportedPeriods session = ReportedPeriods.Of(At(0), Enumerable.Range(1, 500)
            .Select(i => new TimedReading(At(i), i > 300 ? i - 1 : i)));

        Assert.Equal(VoucherLimits.PeriodsMax, session.Periods.Length);
        Assert.Contains(new ReportedPeriod(At(300), Activity.Parking, 0), session.Periods);
        Assert.Contains(At(301), session.Periods.Select(each => each.From));
    }

    [Fact]
    public void Any_readings_give_a_valid_report_with_their_highest_energy()
    {
        LedgerWorld world = LedgerWorld.WithStations();
        AdHocSession valid = new(world);
        world.AppendAt(valid.At(30 * 24 * 60));
        Gen.Select(Gen.Int[-10, 60_000], Gen.Long[-10, 1_100_000]).Array[0, 300].Sample(raw =>
        {
            TimedReading[] readings =
                [.. raw.Select(x => new TimedReading(valid.At(x.Item1), x.Item2))];
            ReportedPeriods session = ReportedPeriods.Of(valid.At(0), readings);

            ReportCharge report =
                valid.Report with { Periods = session.Periods, End = session.End };
            Assert.Null(Vouchers.Check(world.State, report, world.State.Time, LedgerWorld.Verify));
            long highestWh = readings.Select(each => each.MeterWh).Append(0).Max();
            Assert.Equal(Math.Min(highestWh, LedgerLimits.EnergyWhMax), session.EnergyWh);
        });
    }

    private static Timestamp At(int minutes) =>
        LedgerWorld.Start.Plus(TimeSpan.FromMinutes(minutes));
}
