using System.Collections.Immutable;
using Tomada.Ledger;
using Tomada.Primitives;
using static Tomada.Lab.Bench.BlockParts;
using static Tomada.Lab.Bench.BlockWorld;

namespace Tomada.Lab.Bench;

/// <summary>The slowest known blocks of corrections, defaults and outages.</summary>
internal static class MoneyCases
{
    private const int Home = Members - 2;

    /// <summary>
    /// Disputes, replaces and credits the longest reports, which have impossible energy and the
    /// most complex tariff.
    /// </summary>
    public static void Corrections(BlockWorld world)
    {
        BenchEvse[] evses = world.Publish(30, i => Sender(i, 4), ComplexTariff());
        Timestamp start = world.State.Time;
        world.Pass(DayMs);
        ImmutableArray<ReportedPeriod> periods = [.. Times(VoucherLimits.PeriodsMax, i =>
            new ReportedPeriod(new(start.UnixMs + (i * MinuteMs)), Activity.Charging, 4_500))];
        (int Owner, ReportCharge Report)[] reports =
            [.. evses.Select(evse => (evse.Owner, Report(world, Home, evse, periods)))];
        world.Send(reports.Select(each => (each.Owner, (Body)each.Report)));

        Money none = new(0, Currency.Brl);
        world.Watch(reports.Select(each => (Home, (Body)new DisputeCdr(
            each.Report.Session, DisputeReason.LessEnergy, Digest.Zero, none))));
        world.Watch(reports.Select(
            each => (each.Owner, (Body)(each.Report with { Attempt = 2, Replaces = true }))));
        world.Watch(world.State.Cdrs.Values
            .Select(cdr => (NumberOf(cdr.Owner), (Body)new CreditCdr(cdr.Session, none))));
    }

    /// <summary>Closes a period of 200 positions in which the overdue members trade again.
    /// </summary>
    public static void SetOffs(BlockWorld world)
    {
        BenchEvse[] evses = [.. TariffCurrencies.All.Take(2)
            .SelectMany(currency => world.Publish(Members, i => i, currency: currency))];
        Trade(world, evses, partners: 10, step: 1);
        world.Send([(1, new ClosePeriod(1))]);
        world.Pass(DayMs + MinuteMs);
        world.Pass(DayMs + MinuteMs);
        Trade(world, evses, partners: 10, step: -1);
        world.Watch(Times(800, i => (Sender(i, 400), (Body)new ClosePeriod(9)))
            .Prepend((1, new ClosePeriod(2))));
        world.Watch([(1, new ClosePeriod(2))]);
    }

    /// <summary>Checks the credit of a member at its limit, with the most unpaid periods.</summary>
    public static void UnpaidPeriods(BlockWorld world)
    {
        BenchEvse[] evses = world.Publish(Members - 1, i => i + 1);
        world.Load(rows => rows.Rules = rows.Rules with { PaymentMs = null, CreditLimit = 1 });
        for (int period = 1; period <= ClearingLimits.UnpaidPeriodsMax; period++)
        {
            Bill(world, evses.Select(evse => (0, evse)));
            world.Send([(1, new ClosePeriod(period))]);
        }

        world.Watch(Times(200, i => (0, (Body)Trip([evses[0].Leg(300 * DayMs)]))));
    }

    /// <summary>Extends the deadlines of 2,000 CDRs after the most outages.</summary>
    public static void Outages(BlockWorld world)
    {
        BenchEvse[] evses = world.Publish(Members, i => i);
        world.Load(rows => rows.Rules = rows.Rules with { HeartbeatMs = MinuteMs });
        world.Send(Reports(world, Times(2_000, i => ((i + 1) % Members, evses[i % Members]))));
        for (int i = 0; i < LedgerLimits.OutagesMax; i++)
        {
            world.Pass(12 * MinuteMs);
        }

        world.Watch(Times(1_000, i => (Sender(i, 500), (Body)new ClosePeriod(2))), 3 * DayMs);
    }

    private static void Trade(BlockWorld world, BenchEvse[] evses, int partners, int step) => Bill(
        world,
        from evse in evses
        from distance in Times(partners, i => step * (i + 1))
        select ((evse.Owner + Members + distance) % Members, evse));

    /// <summary>Reports sessions, and lets their time for acceptance pass.</summary>
    private static void Bill(BlockWorld world, IEnumerable<(int Home, BenchEvse Evse)> sessions)
    {
        world.Send(Reports(world, sessions));
        world.Pass(world.State.Rules.AcceptanceMs);
    }

    private static IEnumerable<(int, Body)> Reports(
        BlockWorld world, IEnumerable<(int Home, BenchEvse Evse)> sessions)
    {
        Timestamp start = world.State.Time;
        world.Pass(5 * MinuteMs);
        return sessions.Select((each, i) => (each.Evse.Owner, (Body)Report(
            world, each.Home, each.Evse, [new(start, Activity.Charging, 1 + (i * 7_919 % 9_000))],
            number: i)));
    }

    private static ReportCharge Report(
        BlockWorld world, int home, BenchEvse evse, ImmutableArray<ReportedPeriod> periods,
        int number = 0)
    {
        Timestamp start = periods[0].From;
        Money most = new(VoucherLimits.CapMax, evse.Currency);
        StandingVoucher standing = new(
            Company(home), evse.Id.Company, most, most, start, new(start.UnixMs + DayMs),
            Vouchers.ReportBy(world.State.Rules, start));
        LocationId location = world.State.Evses[evse.Id].Published.Location;
        Digest id = Digest.Tagged(
            evse.Id.ToString(), Hash(start.UnixMs).ToArray(), Hash(number).ToArray());
        SignedVoucher voucher = StandingVouchers.For(
            standing, SignAs(home, standing.SignedMessage(world.State.Network)), id,
            (location, world.State.Locations[location].TimeZone), evse.Tariff);
        return new ReportCharge(
            voucher, 1, evse.Id, evse.Tariff, periods,
            new Timestamp(periods[^1].From.UnixMs + MinuteMs), ChargeWitness.Backend);
    }
}
