using CsCheck;
using Tomada.DeviceApi;
using Tomada.Ledger;
using static Tomada.Charging.Tests.Site;

namespace Tomada.Charging.Tests;

public class AdmissionTests
{
    [Theory]
    [InlineData(EvseStatus.Available, -40, ReplyCode.Ok, -15)]
    [InlineData(EvseStatus.Unknown, -25, ReplyCode.Ok, -15)]
    [InlineData(EvseStatus.Available, -24, ReplyCode.Occupied, null)]
    [InlineData(EvseStatus.Reserved, 5, ReplyCode.Occupied, null)]
    [InlineData(EvseStatus.Available, 60, ReplyCode.Ok, null)]
    [InlineData(EvseStatus.Unknown, 60, ReplyCode.Ok, null)]
    [InlineData(EvseStatus.Charging, 60, ReplyCode.Occupied, null)]
    [InlineData(EvseStatus.OUTOFORDER, 60, ReplyCode.Unavailable, null)]
    [InlineData(EvseStatus.Inoperative, -40, ReplyCode.Unavailable, null)]
    public void A_driver_gets_a_time_to_leave_or_is_rejected(
        EvseStatus status, int minute, ReplyCode code, int? leaveBy)
    {
        LedgerState state = new Site().State;
        foreach (Capabilities can in new[] { Capabilities.Station, Capabilities.Backend })
        {
            AdmissionResult result = AdHocPolicy.Decide(state, Site.Evse, status, can, At(minute));

            Assert.Equal(code, result.Code);
            Assert.Equal(leaveBy is { } leave ? At(leave) : null, result.LeaveBy);
        }
    }

    [Fact]
    public void A_canceled_reservation_blocks_only_a_station()
    {
        Site site = new Site().CancelLate();

        Assert.Equal(
            new(ReplyCode.Occupied, $"too close to a reservation: {site.Leg.Request.Window}"),
            Decide(site, Capabilities.Station, 0));
        Assert.Equal(new(ReplyCode.Ok), Decide(site, Capabilities.Backend, 0));
    }

    [Fact]
    public void An_evse_that_is_not_offered_rejects_drivers_only_at_a_backend()
    {
        Site site = new Site().CloseEvse();

        Assert.Equal(new(ReplyCode.Ok), Decide(site, Capabilities.Station, 60));
        Assert.Equal(
            new(ReplyCode.Unavailable, $"EVSE {Site.Evse} is not in service"),
            Decide(site, Capabilities.Backend, 60));
    }

    [Fact]
    public void An_admitted_driver_has_ten_minutes_and_leaves_before_the_lead_time()
    {
        Site site = new();
        Gen.Select(Gen.Int[-60, 59], Gen.Bool).Sample((minute, isBackend) =>
        {
            AdmissionResult result = Decide(site, Of(isBackend), minute);

            Assert.Equal(minute <= -25, result.Code == ReplyCode.Ok);
            Assert.Equal(minute <= -25 ? site.Id : null, result.Next);
            Assert.Equal(minute <= -25, result.Why is null);
        });
    }

    private static AdmissionResult Decide(Site site, Capabilities can, int minute) =>
        AdHocPolicy.Decide(site.State, Site.Evse, EvseStatus.Available, can, At(minute));
}
