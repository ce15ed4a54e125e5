using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Primitives;

namespace Tomada.Billing.Tests.Cpo;

/// <summary>Billing a cause settles that doubt and no other.</summary>
public sealed class CauseBillingTests : IAsyncDisposable
{
    private readonly CpoWorld _world = new();

    public ValueTask DisposeAsync() => _world.DisposeAsync();

    [Fact]
    public async Task A_doubt_behind_the_cause_keeps_the_session_held()
    {
        _world.SignedFault = "the meter signed less";
        ReportRequest report =
            _world.Charge(_world.Charge(await _world.BeginAsync(), 9, 5_000), 1, 2_000);

        await _world.FinishAsync(report with { SignedValues = [new("OCMF", "data")] });

        Assert.Contains("the meter signed less", await BillAsync(report, HoldCode.ReadingsFall));
    }

    [Fact]
    public async Task Two_duplicates_of_a_written_off_session_are_billed_once()
    {
        ReportRequest[] twins = [await _world.BeginAsync(), await _world.BeginAsync()];
        CpoSession first =
            await _world.FinishAsync(_world.Charge(await _world.BeginAsync(), 10, 5_000));
        foreach (ReportRequest each in twins)
        {
            await _world.FinishAsync(each with { Readings = first.Report.Readings });
        }

        HoldCode cause = _world.Cpo.Store.Find(CpoWorld.IdOf(twins[0]))!.MainCause!.Value;
        Assert.Contains("a doubt remains", await BillAsync(twins[0], cause));
        await _world.Cpo.Review.WriteOffAsync(first.Id, null);
        await _world.UntilAsync(first.Report, x => x.State == CpoState.WrittenOff);

        Assert.Null(await BillAsync(twins[0], cause));
        Assert.Contains("a doubt remains", await BillAsync(twins[1], cause));
    }

    [Fact]
    public async Task An_earlier_decision_of_staff_stands()
    {
        ReportRequest report = _world.Charge(await _world.BeginAsync(), 10, 5_000);
        await _world.SendAsync(report);
        await _world.Cpo.Review.StopAsync(CpoWorld.IdOf(report), null);
        await _world.Cpo.Review.WriteOffAsync(CpoWorld.IdOf(report), null);

        await _world.FinishAsync(_world.Charge(report, 5, 6_000));

        Assert.Contains("decided before", await BillAsync(report, HoldCode.LateReport));
    }

    [Fact]
    public async Task A_duplicate_of_a_session_that_its_backend_waived_is_held()
    {
        ReportRequest twin = await _world.BeginAsync();
        ReportRequest report = CpoWorld.Ended(_world.Charge(await _world.BeginAsync(), 10, 5_000));
        await _world.Cpo.BackendReports.ReportAsync(
            new(report, BackendStage.Final, Digest.Of([1]), new(Money.Zero(Currency.Brl))), new());
        CpoSession waived = await _world.UntilAsync(report, x => !x.IsOpen);
        Assert.Equal(1_000, _world.Cpo.Review.FindTariffCost(waived)?.Amount);

        CpoSession second = await _world.FinishAsync(twin with { Readings = report.Readings });

        Assert.Equal(HoldCode.OverlapsSession, second.MainCause);
        Assert.Equal(0, _world.Ledger.State.Cdrs.Values.Single().Total.Amount);
    }

    private async Task<string?> BillAsync(ReportRequest report, HoldCode cause) =>
        (await _world.Cpo.Review.BillAsync(CpoWorld.IdOf(report), null, null, null, null, cause))
            .Why;
}
