using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Scenario.Tests.Outside;

namespace Tomada.Scenario.Tests;

/// <summary>B bills A for impossible energy, and A never pays what is left of it.</summary>
public sealed class DishonestChargeTests : IAsyncDisposable
{
    private readonly OutsideNetwork _network = new() { IsSimulated = true, IsInProcess = true };

    public ValueTask DisposeAsync() => _network.DisposeAsync();

    [Fact(Timeout = Waiting.TestMs)]
    public async Task The_node_disputes_it_and_a_quorum_writes_off_the_rest()
    {
        CancellationToken stop = TestContext.Current.CancellationToken;
        await _network.UpAsync();
        SignedCharges charges = new(_network);
        SessionId session =
            await charges.ChargeAsync(await charges.ReserveAsync(stop), 20_000, stop);

        await Eventually.UntilAsync(
            () => _network.B.ControlAsync("/control/v1/money", null, stop),
            money => money.Json["disputes"]!.AsArray().Count > 0,
            "the dispute");
        await MoneyShowsAsync(
            "(br-aaa) admits 2.85 BRL of 41.80 BRL\n    Reason: the EVSE cannot deliver that",
            stop);
        await charges.PublishAsync(new CreditCdr(session), CreditCdr.Codec, stop);
        await charges.PublishAsync(new ClosePeriod(1), ClosePeriod.Codec, stop);

        await VoteAsync(_network.B, stop);
        await MoneyShowsAsync("Votes to write it off: Company br-bbb (br-bbb).", stop);
        await VoteAsync(_network.C, stop);
        await _network.SettledAsync(stop);

        JsonNode period = (await _network.A.GetAsync("/v1/settlements/1", stop)).Json;
        Assert.Equal(
            ("FINAL", "WRITTEN_OFF"),
            ((string?)period["state"], (string?)period["payments"]![0]!["state"]));
        Ended payments = await _network.A.RunAsync(stop, "company", "payments");
        Assert.Contains("0 open payments", payments.Output, StringComparison.Ordinal);
    }

    private async Task VoteAsync(Company voter, CancellationToken stop)
    {
        string file = Path.Combine(_network.NewFolder(), "vote.json");
        await File.WriteAllTextAsync(
            file, """{"period": 1, "number": 1, "approves": true}""", stop);
        Ended ended = await voter.RunAsync(stop, "company", "vote-write-off", file);
        Assert.True(ended.ExitCode == 0, $"{ended.Output} {ended.Errors}");
    }

    private async Task MoneyShowsAsync(string text, CancellationToken stop)
    {
        await _network.SettledAsync(stop);
        Ended money = await _network.A.RunAsync(stop, "company", "money");
        Assert.Contains(text, money.Output, StringComparison.Ordinal);
    }
}
