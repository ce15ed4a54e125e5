using Microsoft.Data.Sqlite;
using Tomada.Ledger;
using Tomada.Node.Sqlite;
using Tomada.OcpiSimulator;
using Tomada.Primitives;
using static Tomada.Golden.BillingStory;
using static Tomada.Golden.World;

namespace Tomada.Golden;

/// <summary>Closes nine periods under an agreement. Each rebate ends in another state.</summary>
internal sealed class RebateStory(CompanyNetwork network, MqttStation station)
{
    private int _period;

    private RunningNode Cpo => network.Cpo;

    private RunningNode Emsp => network.Emsp;

    public async Task RunAsync()
    {
        await AgreeAsync();
        await RestartAsync(TimeSpan.FromHours(12));
        await MakeDueAsync();
        await RestartAsync(TimeSpan.FromHours(36));
        await RebateAsync("OVERDUE");

        object paid = await MakeDueAsync();
        await Cpo.ControlAsync("rebates/paid", paid);
        await Emsp.ControlAsync("rebates/paid", paid);
        await RebateAsync("PAID");
        await Cpo.ControlAsync("rebates/paid", await MakeDueAsync());
        await RebateAsync("REPORTED");
        await MakeDueAsync();

        SessionId unpaid = await ChargeAsync(MqttEvse);
        await CloseAsync("WAITING");
        await Emsp.ApplyAsync(new ReportPayment(_period, 1, Nothing));
        await Cpo.ApplyAsync(new VoteWriteOff(_period, 1, true));
        await RebateAsync("LAPSED");
        await Cpo.ApplyAsync(new CreditCdr(unpaid, Brl(400)));
        await CloseAsync("UNCLEAR");
        await ChargeAsync(MqttEvse);
        await CloseAsync("WAITING");
        await DisagreeAsync();
    }

    /// <summary>Two nodes disagree only if one lacks a part of the history, as after pruning.
    /// </summary>
    private async Task DisagreeAsync()
    {
        await ChargeAsync(WithdrawnEvse);
        await Cpo.ApplyAsync(new WithdrawEvse(WithdrawnEvse));
        await ForgetAsync($"DELETE FROM currents WHERE evse = '{WithdrawnEvse}'");
        await CloseAsync("DIFFERS");
        await ChargeAsync(MqttEvse);

        // Another block archives the session, and the statement waits until it is in the history.
        await Emsp.ApplyAsync(new PutTariff(TariffOf(B), PerKwh(2_000_000)));
        await Emsp.ControlAsync("statements/9");
        await ForgetAsync("DELETE FROM charges WHERE period = 9");
        await CloseAsync("COMPARING");
    }

    /// <summary>Waits until the eMSP's node has written the rows that a statement deletes.
    /// </summary>
    private async Task ForgetAsync(string sql)
    {
        using SqliteConnection db =
            SqliteFiles.Connect(network["br-bbb/history.db"], SqliteOpenMode.ReadWrite);
        await Eventually.UntilAsync(() => db.Execute(sql) > 0, sql);
    }

    private async Task RestartAsync(TimeSpan later)
    {
        await network.RestartAsync(later);
        await station.ConnectAsync(Cpo);
    }

    private async Task AgreeAsync()
    {
        object rule = new
        {
            currency = "BRL",
            current = "DC",
            energyPriceMicros = 1_700_000,
            otherBasisPoints = 10_000,
        };
        await Cpo.ControlAsync("agreements", new
        {
            cpo = A.Value,
            emsp = B.Value,
            reason = "At least 20 MWh a month",
            paymentDays = 1,
            rules = (object[])[rule],
        });
        JsonNode proposed = await Emsp.FindAsync("agreements", "agreements", _ => true);
        await Emsp.ControlAsync("agreements/accepted", new { id = proposed.Text("id") });
        await Emsp.FindAsync("agreements", "agreements", each => each.Text("state") == "ACTIVE");
    }

    /// <summary>Returns the request that marks the new rebate as paid.</summary>
    private async Task<object> MakeDueAsync()
    {
        await ChargeAsync(MqttEvse);
        await CloseAsync("WAITING");
        await Cpo.ApplyAsync(new ConfirmPayment(_period, 1, Nothing));
        return new { reference = (await RebateAsync("DUE")).Text("reference") };
    }

    /// <summary>Bills 5 kWh and another 100 Wh for each period, including the open one.</summary>
    private async Task<SessionId> ChargeAsync(EvseId evse)
    {
        int energyWh = 5_100 + (100 * _period);
        await station.ReportAsync(evse, Card, MinutesAgo(600 - (20 * _period)), energyWh);
        string cdr = (await Cpo.FindAsync(
            "cpo-sessions", "items",
            each => each.Number("energyWh") == energyWh && each["cdr"] is not null)).Text("cdr")!;
        await Emsp.FindAsync(
            "session-history", "items",
            each => each.Number("energyWh") == energyWh && each.Text("state") == "ACCEPTED");
        return SessionId.Parse(cdr);
    }

    private async Task CloseAsync(string state)
    {
        await Emsp.ApplyAsync(new ClosePeriod(++_period));
        await RebateAsync(state);
    }

    private async Task<JsonNode> RebateAsync(string state)
    {
        await Emsp.FindAsync("agreements", "rebates", Matches);
        return await Cpo.FindAsync("agreements", "rebates", Matches);

        bool Matches(JsonNode each) =>
            each.Number("period") == _period && each.Text("state") == state;
    }
}
