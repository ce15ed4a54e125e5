using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Roaming.Cpo;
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

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    public async Task Every_proposal_is_billed_as_shown_alone_or_by_its_cause(int seed)
    {
        Random random = new(seed);
        SessionReview review = _world.Cpo.Review;
        for (int round = 0; round < 16; round++)
        {
            int kind = round % 4;
            CpoSession held = await _world.FinishAsync(await SpoilAsync(kind, random));
            if (review.Propose(held) is not { } proposal)
            {
                Assert.True(kind == 3, $"No proposal for: {held.Review}");
                Assert.NotNull(await BillAsync(held.Report, held.MainCause!.Value));
                continue;
            }

            ReviewResult result = await (random.Next(2) == 0
                ? review.BillAsync(held.Id, null, null, null, null, held.MainCause)
                : review.BillAsync(
                    held.Id, proposal.EnergyWh, held.Total.At, null, new(Amount: proposal.Amount)));
            Assert.Null(result.Why);
            CpoSession billed = await _world.UntilAsync(held.Report, x => !x.IsOpen);
            Assert.Equal(CpoState.Billed, billed.State);
            Cdr cdr = _world.Ledger.State.Cdrs[billed.Cdr!.Value];
            Assert.Equal(proposal.EnergyWh, cdr.EnergyWh);
            Assert.InRange(
                cdr.Total.Amount, proposal.Owed!.Amount.Amount, proposal.Owed.Uncapped.Amount);
        }
    }

    /// <summary>Returns a report with impossible, falling or doubtful energy, or without a payer.
    /// </summary>
    private async Task<ReportRequest> SpoilAsync(int kind, Random random)
    {
        ReportRequest report = kind == 3 ? _world.Begin(null) : await _world.BeginAsync();
        int minutes = random.Next(3, 10);
        long energyWh = kind == 0 ? random.Next(50_000, 90_000) : random.Next(500, 2_000);
        report = _world.Charge(report, minutes, energyWh);
        return kind switch
        {
            1 => _world.Charge(report, 1, energyWh - random.Next(1, 300)),
            2 => report with { Doubt = new("the meter jumped", energyWh - 100) },
            _ => report,
        };
    }

    private async Task<string?> BillAsync(ReportRequest report, HoldCode cause) =>
        (await _world.Cpo.Review.BillAsync(CpoWorld.IdOf(report), null, null, null, null, cause))
            .Why;
}
