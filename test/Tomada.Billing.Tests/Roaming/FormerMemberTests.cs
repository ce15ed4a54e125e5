using Tomada.Billing.Tests.Emsp;
using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Common;
using Tomada.Primitives;

namespace Tomada.Billing.Tests.Roaming;

/// <summary>A session with a former member gets its CDR, or staff can settle it.</summary>
public sealed class FormerMemberTests
{
    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Fact]
    public async Task The_CPO_lists_a_session_for_which_nobody_can_sign()
    {
        await using CpoWorld world = new();
        world.Emsp.IsReachable = false;
        ReportRequest report = world.Charge(await world.BeginUncoveredAsync(), 10, 5_000);
        Leave(world.Ledger, CpoWorld.Home);
        await world.SendAsync(CpoWorld.Ended(report));

        CpoSession stuck = await world.UntilAsync(
            report, x => x.HasCause(HoldCode.AwaitsEmsp), retriesOutage: true);
        await world.SettleAsync();
        Duty duty = Assert.Single(
            world.Cpo.InReview.CheckHealth(), x => x.Duty?.Action == "invoiceDirectly").Duty!;
        Assert.Equal((CpoWorld.Home, EmspWorld.Brl(1_000)), (duty.Partner, duty.Amount));

        Assert.Null((await world.Cpo.Review.WriteOffAsync(stuck.Id, "invoice 7")).Why);
        Assert.Empty(world.Cpo.InReview.CheckHealth());
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task The_eMSP_lists_a_session_until_it_is_billed_or_settled(bool isSettled)
    {
        await using EmspWorld world = new();
        SignedVoucher signed = await world.VoucherAsync();
        world.Wall.Advance(TimeSpan.FromMinutes(10));
        await world.ProgressAsync(signed, 5_000);
        Assert.Empty(world.Service.Unreported.List());

        Leave(world.Ledger, EmspWorld.Owner);
        world.Service.Unreported.Refresh();
        Assert.Equal(
            EmspWorld.Brl(1_000),
            Assert.Single(world.Service.Unreported.CheckHealth()).Duty!.Amount);
        if (isSettled)
        {
            Assert.True(await world.Service.Unreported.MarkSettledAsync(signed.Voucher.Leg, Stop));
            await world.RestartAsync();
            Assert.Empty(world.Service.Unreported.List());
        }

        SessionId cdr = world.Report(signed, signed.Voucher.IssuedAt, 5_000);
        await world.Service.NoteCdrsAsync([cdr], Stop);
        Assert.Empty(world.Service.Unreported.List());
        Assert.Equal(
            isSettled, world.Service.Find(cdr.Leg)!.WhyReview(EmspWorld.Evse, 5_000) is not null);
    }

    private static void Leave(LocalLedger ledger, CompanyId other)
    {
        ledger.Submit(other, new Leave());
        LedgerState state = ledger.State;
        ledger.Submit(
            new Ready(new MemberChange.Depart(other).Id, state.Height, state.Tip, state.Time));
        Assert.True(ledger.State.Parties.ContainsKey(other));
    }
}
