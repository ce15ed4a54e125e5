using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Billing.Tests.Cpo;

/// <summary>The life of a reservation of 30 minutes whose no-show fee is 3.00.</summary>
internal static class FeeSteps
{
    private static readonly EvseId s_reserved = EvseId.Parse("br-aaa/dc-2");

    public static OcpiTariff Tariff { get; } = new(
        Currency.Brl,
        TaxIncluded.NotApplicable,
        [
            new OcpiElement(
                [new OcpiPrice(PriceDimension.Flat, 3_000_000, null, 1)],
                new PriceRestrictions { Reservation = ReservationKind.ReservationExpires }),
            new OcpiElement([new OcpiPrice(PriceDimension.Energy, 2_000_000, null, 1)]),
        ],
        null,
        null,
        LocalClock.Version);

    public static Rules Archiving { get; } = Rules.Default with { ArchiveThreshold = 0 };

    /// <summary>Reserves, and stores a watch that saw so many minutes of the window.</summary>
    public static (LegId Leg, Timestamp From) Reserve(
        CpoWorld world, int? seenMinutes, bool isAtBackend = false)
    {
        PublicKey? key = isAtBackend ? null : new(Digest.Of([8]));
        world.Ledger.Offer(s_reserved, key, world.Ledger.Now().Plus(TimeSpan.FromDays(5)));
        world.Ledger.Submit(new PutOcpiTariff(new(CpoWorld.Owner, "day"), Tariff));
        (LegId leg, Timestamp from) =
            world.Ledger.Reserve(CpoWorld.Home, s_reserved, new byte[32], cap: 2_000);
        if (seenMinutes is { } minutes)
        {
            Watch(world, leg, new(from.Plus(TimeSpan.FromMinutes(minutes)), null));
        }

        return (leg, from);
    }

    /// <summary>Stores a watch as the keeper does. Null deletes it.</summary>
    public static void Watch(CpoWorld world, LegId leg, LegWatch? watch) =>
        StoredWatches.Put(world.Database, leg, watch);

    /// <summary>Lets time pass, and makes a block that runs the deadlines.</summary>
    public static Task PassAsync(CpoWorld world, TimeSpan time)
    {
        world.Pass(time);
        world.Ledger.Submit(new CancelTrip(new TripId(Digest.Zero)));
        return Task.CompletedTask;
    }

    public static Task LapseAsync(CpoWorld world) =>
        PassAsync(world, TimeSpan.FromHours(27));

    /// <summary>Leaves a fee that the node has found to be due.</summary>
    public static async Task<(LegId Leg, Timestamp From)> MissReservationAsync(CpoWorld world)
    {
        await world.SettleAsync();
        (LegId leg, Timestamp from) = Reserve(world, seenMinutes: 30);
        await LapseAsync(world);
        await world.SettleAsync();
        Assert.True(world.Cpo.Fees.MayForget(leg, new(from, null)));
        Watch(world, leg, null);
        Assert.Equal(300, OwedOf(world, leg));
        return (leg, from);
    }

    public static async Task<BatchContent> ArchiveAsync(CpoWorld world, LegId leg)
    {
        await RemoveFromStateAsync(world, leg, TimeSpan.FromHours(2));
        return world.Ledger.Blocks.Select(x => x.Retired.Batch).OfType<BatchContent>().Single();
    }

    public static async Task RetireAsync(CpoWorld world, LegId leg)
    {
        world.Ledger.Submit(new ClosePeriod(world.Ledger.State.OpenPeriodNumber));
        await RemoveFromStateAsync(world, leg, TimeSpan.FromDays(3));
        await PassAsync(world, TimeSpan.Zero);
    }

    public static void RenewOffer(CpoWorld world)
    {
        SetEvseAvailability offer =
            new(s_reserved, Availability.Available, world.Ledger.Now().Plus(TimeSpan.FromDays(5)));
        Assert.Equal(Outcome.Applied, world.Ledger.Submit(offer).Outcome);
    }

    /// <summary>Charges at another EVSE of the location, whose station was offline.</summary>
    public static async Task<CpoSession> ChargeAsync(
        CpoWorld world, string card, Timestamp start, long energyWh)
    {
        ReportRequest report =
            world.Begin((await world.TapAsync(card, start)).Reply!.Authorization);
        return await world.FinishAsync(report with
        {
            StartedAt = start,
            Readings = [new(start.Plus(TimeSpan.FromMinutes(10)), energyWh)],
        });
    }

    /// <summary>Reports a backend's session at the reserved EVSE, as its CDR does.</summary>
    public static async Task SendCdrAsync(CpoWorld world, Timestamp start)
    {
        ReportRequest report = CpoWorld.Ended(world.Begin(null)) with
        {
            Evse = s_reserved,
            StartedAt = start,
            Readings = [new(start.Plus(TimeSpan.FromMinutes(10)), 2_000)],
        };
        CpoSession? session = await world.Cpo.BackendReports.ReportAsync(
            new(report, BackendStage.Final), new(WhyNobody: "no voucher", Home: CpoWorld.Home));
        await world.Cpo.Fees.ReviewAsync(session!);
    }

    public static async Task<string[]> ListNoticesAsync(CpoWorld world, TimeSpan after)
    {
        await world.SettleAsync();
        world.Pass(after);
        await world.SettleAsync();
        return [.. world.Cpo.Fees.CheckHealth().Select(each => each.Message)];
    }

    public static BrokenLeg FeeOf(CpoWorld world, LegId leg) =>
        world.Ledger.State.Of(Tables.BrokenLegs)[leg];

    public static long OwedOf(CpoWorld world, LegId leg) =>
        (world.Ledger.State.Of(Tables.Disputes).GetValueOrDefault(leg)?.Remaining
            ?? FeeOf(world, leg).Penalty).Amount;

    public static CreditReason? ReasonOf(CpoWorld world, LegId leg) =>
        world.Cpo.Store.FindCreditReason(leg);

    private static async Task RemoveFromStateAsync(CpoWorld world, LegId leg, TimeSpan step)
    {
        for (int steps = 0; steps < 50 && world.Ledger.State.Trips.ContainsKey(leg.Trip); steps++)
        {
            await PassAsync(world, step);
        }

        Assert.False(world.Ledger.State.Trips.ContainsKey(leg.Trip));
    }
}
