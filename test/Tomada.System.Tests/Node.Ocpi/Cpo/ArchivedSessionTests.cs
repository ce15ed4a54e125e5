using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Roaming.Cpo;
using Tomada.OcpiSimulator;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Tests.Cpo;

/// <summary>Real nodes that archive every session as soon as it is accepted.</summary>
public class ArchivedSessionTests
{
    [Fact]
    public async Task Archived_sessions_are_corrected_credited_and_disputed_like_any_other()
    {
        OcpiWorld network = await OcpiWorld.StartAsync();
        await using ChargingWorld world =
            new(network, await network.ConnectAsync(network.A, BackendRoles.Cpo));
        await network.SetRulesAsync(rules => rules with { ArchiveThreshold = 0 });
        SimulatedBackend emsp = await network.ConnectAsync(world.B, BackendRoles.Emsp);
        (await emsp.Emsp.PutCardAsync(ChargingWorld.Card)).EnsureSuccess();
        await world.Cpo.Tokens.WaitForAsync(each => each.Text("uid") == ChargingWorld.Card);
        await ChargingWorld.WaitForEvsesAsync(network);
        JsonObject credited = await world.ChargeOfflineAsync(1);
        await world.ChargeOfflineAsync(2);
        await world.ChargeOfflineAsync(4);
        await Eventually.UntilAsync(() => emsp.Emsp.Cdrs.Count == 3
            && world.A.State.Of(Tables.WaitingCdrs).IsEmpty);
        await world.A.SubmitAsync(new SetCreditLimit(world.B.Company, Currency.Brl, 1_000_000));
        Assert.Empty(world.A.State.Cdrs);
        await world.A.RestartAsync();

        (await world.Cpo.CreditAsync(credited)).EnsureSuccess();
        ReviewResult lowered = await world.A.Cpo.Review.BillAsync(
            (await world.WaitForAsync(2_000)).Id, 1_500, null, null);
        SessionId disputed = (await world.WaitForAsync(4_000)).Cdr!.Value;
        await world.B.SubmitAsync(
            new DisputeCdr(disputed, DisputeReason.LessEnergy, default, new(500, Currency.Brl)));
        await world.A.SubmitAsync(new CreditCdr(disputed));

        Assert.Null(lowered.Why);
        await world.WaitForAsync(1_000, CpoState.WrittenOff);
        Assert.Equal(2, (await world.WaitForAsync(1_500)).Cdr!.Value.Attempt);
        await Eventually.UntilAsync(() => emsp.Emsp.Cdrs.Count == 8);
        await world.A.SubmitAsync(new ClosePeriod(1));
        Assert.Equal(300 + 500, Assert.Single(world.A.State.Periods[1].Payments).Amount.Amount);
    }
}
