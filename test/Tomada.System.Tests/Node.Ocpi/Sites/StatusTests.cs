using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Ocpi.Sites;
using Tomada.Primitives;
using static Tomada.Node.Ocpi.Tests.Sites.SiteRig;

namespace Tomada.Node.Ocpi.Tests.Sites;

public sealed class StatusTests
{
    private static readonly TimeSpan s_second = TimeSpan.FromSeconds(1);

    [Fact]
    public async Task The_newest_status_counts_is_stored_and_stays_off_the_ledger()
    {
        using SiteRig rig = await StartAsync();
        await rig.AddAsync(rig.Location("L1", "E1", "E2"));
        int blocks = rig.Ledger.Blocks.Count;
        StationShown before = rig.Module.Evses.Describe([])[0];
        List<EvseId> events = [];
        rig.Module.Evses.StatusChanged += events.Add;
        Assert.Same(before, rig.Module.Evses.Describe([])[0]);

        await rig.SetStatusAsync("L1/E1", "BLOCKED", 0.5);
        await rig.SetStatusAsync("L1/E1", "CHARGING", 0.5);
        await rig.SetStatusAsync("L1/E1", "AVAILABLE", 0.25);
        await rig.PullAsync();

        StationShown after = rig.Module.Evses.Describe([])[0];
        Assert.Equal(EvseStatus.Charging, after.Evses[0].Shown.Status);
        Assert.Same(before.Evses[1], after.Evses[1]);
        Assert.Equal([Id("e1"), Id("e1")], events);
        await rig.RestartAsync();
        JsonNode stored = (await rig.SendAsync(HttpMethod.Get, "locations/L1")).Data!;
        Assert.Equal("CHARGING", stored["evses"]![0]!["status"]!.ToString());
        Assert.Equal(rig.Time(0.5), stored["last_updated"]!.ToString());
        Assert.Equal(BackendStatus.Charging, rig.Module.Evses.StatusOf(Id("e1")));
        Assert.Equal(blocks, rig.Ledger.Blocks.Count);
    }

    [Fact]
    public async Task Wrong_timestamps_do_not_freeze_a_status()
    {
        using SiteRig rig = await StartAsync();
        await rig.AddAsync(rig.Location("L1", "E1"));

        await rig.SetStatusAsync("L1/E1", "BLOCKED", 100_000);
        await rig.SetStatusAsync("L1/E1", "CHARGING", 0.25);
        Assert.Equal(BackendStatus.Charging, rig.Module.Evses.StatusOf(Id("e1")));

        // The EVSE's own time in the pull is older than the last push.
        rig.Locations[0]["last_updated"] = rig.Time(0.5);
        await rig.PullAsync();
        Assert.Equal(BackendStatus.Available, rig.Module.Evses.StatusOf(Id("e1")));
    }

    [Fact]
    public async Task Statuses_are_unknown_after_90_seconds_of_silence()
    {
        using SiteRig rig = await StartAsync();
        await rig.AddAsync(rig.Location("L1", "E1"));
        using CancellationTokenSource stop = new();
        Task watch = rig.Partner.WatchAsync(stop.Token);
        await Eventually.UntilAsync(() => rig.Partner.IsReachable);
        rig.IsDown = true;

        await rig.PassAsync(89 * s_second);
        Assert.Equal(BackendStatus.Available, rig.Module.Evses.StatusOf(Id("e1")));

        await rig.PassAsync(s_second);
        Assert.Equal(BackendStatus.Unknown, rig.Module.Evses.StatusOf(Id("e1")));
        Assert.Equal(StatusSource.Silence, rig.Module.Evses.Describe([])[0].Evses[0].Shown.Source);
        await stop.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => watch);
    }

    [Fact]
    public async Task Only_a_lasting_fault_leaves_the_offer()
    {
        using SiteRig rig = await StartAsync();
        await rig.AddAsync(rig.Location("L1", "E1"));
        await rig.SetStatusAsync("L1/E1", "OUTOFORDER");
        await rig.PassAsync(s_second);
        await rig.SetStatusAsync("L1/E1", "AVAILABLE");
        await rig.SetStatusAsync("L1/E1", "INOPERATIVE");

        await rig.PassAsync(ChargingLimits.BackendFaultDelay - s_second);
        Assert.Equal(Availability.Available, rig.Published("e1")!.Availability);
        await rig.PassAsync(s_second);
        Assert.Equal(Availability.OutOfOrder, rig.Published("e1")!.Availability);

        await rig.SetStatusAsync("L1/E1", "AVAILABLE");
        await rig.PassAsync(ChargingLimits.FaultPause - s_second);
        Assert.Equal(Availability.OutOfOrder, rig.Published("e1")!.Availability);
        await rig.PassAsync(s_second);
        Assert.Equal(Availability.Available, rig.Published("e1")!.Availability);
    }

    [Fact]
    public async Task Offers_are_renewed_and_the_choices_of_staff_stay()
    {
        using SiteRig rig = await StartAsync();
        await rig.AddAsync(rig.Location("L1", "E1", "E2"));
        Timestamp until = rig.Ledger.Now().Plus(TimeSpan.FromDays(20));
        rig.Ledger.Submit(new SetEvseAvailability(Id("e1"), Availability.Available, until, false));
        rig.Ledger.Submit(new SetEvseAvailability(Id("e2"), Availability.Inoperative, until));

        await rig.PassAsync(TimeSpan.FromDays(15));
        Assert.Equal(
            rig.Ledger.Now().Plus(SiteLimits.OfferLife), rig.Published("e1")!.AvailableUntil);
        Assert.False(rig.Published("e1")!.Reservable);
        Assert.Equal(Availability.Inoperative, rig.Published("e2")!.Availability);

        await rig.PassAsync(TimeSpan.FromDays(6));
        Assert.Equal(Availability.Available, rig.Published("e2")!.Availability);
    }

    [Fact]
    public async Task A_rejected_transaction_is_listed_and_retried()
    {
        using SiteRig rig = await StartAsync();
        rig.Ledger.Delay = body =>
        {
            // The location disappears just before its EVSE is published.
            rig.Ledger.Submit(body is PutEvse evse ? new WithdrawLocation(evse.Location) : body);
            return Task.CompletedTask;
        };
        await rig.AddAsync(rig.Location("L1", "E1"));
        Assert.Contains("rejected", Assert.Single(rig.Problems()).Text, StringComparison.Ordinal);

        rig.Ledger.Delay = _ => Task.CompletedTask;
        await rig.PassAsync(SubmitLimits.RejectedMin);

        Assert.True(rig.Published("e1")!.IsInService(rig.Ledger.Now()));
        Assert.Empty(rig.Problems());
    }
}
