using System.Text.Json;
using Microsoft.AspNetCore.Http;
using Tomada.Api.Control;
using Tomada.Ledger;
using Tomada.Node.Common;
using Tomada.Node.Statements;
using Tomada.Node.Storage.History;
using Tomada.Primitives;

namespace Tomada.Api.Tests;

/// <summary>What the control API tells of a period, for a statement.</summary>
[Collection(nameof(SharedCompany))]
public sealed class StatementPageTests(OneCompany company)
{
    [Fact]
    public async Task A_line_names_the_entry_that_priced_it_and_a_head_above_it()
    {
        JsonElement page = await ReadAsync(OneCompany.Company, 1);
        JsonElement line = Assert.Single(page.GetProperty("items").EnumerateArray());
        Assert.Equal(
            company.Session.ToString(),
            line.GetProperty("cdr").GetProperty("session").GetString());
        long index = line.GetProperty("index").GetInt64();
        TransactionEntry entry = Assert.IsType<TransactionEntry>(
            Entry.Codec.Decode(company.Store.Chain.ReadEntry(index)!));
        Assert.Contains(
            company.Session,
            entry.Effects.OfType<CdrIssued>().Select(issued => issued.Cdr.Session));
        long size = page.GetProperty("head").GetProperty("size").GetInt64();
        Assert.True(size > index);
        Assert.Equal(
            company.Log.View.RootAt(size).ToString(),
            page.GetProperty("head").GetProperty("root").GetString());
    }

    [Fact]
    public async Task A_period_that_no_transaction_closed_has_a_head_as_well()
    {
        await ReadAsync(OneCompany.Company, 1);
        HistoryView history = await HistoryAsync();
        MoneyProofs proofs = new(company.Log, company.Store.Chain);
        Period closed = history.Period(1)!;
        Assert.NotNull(proofs.HeadOf(history, closed));
        Assert.Equal(
            proofs.HeadOf(history, closed), proofs.HeadOf(history, closed with { Number = 999 }));
    }

    [Fact]
    public async Task A_date_range_includes_the_earlier_periods_that_can_have_its_lines()
    {
        HistoryView history = await HistoryAsync();
        Period open = history.State.Periods.Values.Last();
        StatementPageAnswer all = Since(history.Period(1)!.From);
        Assert.Equal(company.Session, Assert.Single(all.Items).Cdr!.Session);
        Assert.Equal(1, all.Earlier![^1].Number);
        StatementPageAnswer later = Since(open.From.Plus(TimeSpan.FromDays(1)));
        Assert.Equal((0, 0), (later.Items.Length, later.Earlier!.Length));

        StatementPageAnswer Since(Timestamp time) => StatementPages.Page(
            history, new MoneyProofs(company.Log, company.Store.Chain), OneCompany.Company,
            open.Number, long.MaxValue, time);
    }

    [Fact]
    public async Task A_company_has_only_its_own_lines()
    {
        JsonElement page = await ReadAsync(CompanyId.Parse("br-zzz"), 1);
        Assert.Empty(page.GetProperty("items").EnumerateArray());
    }

    [Fact]
    public async Task An_entry_of_which_only_the_time_is_known_is_found_by_halving()
    {
        HistoryView history = await HistoryAsync();
        Cdr cdr = Assert.Single(history.Trip(company.Driven)!.Cdrs);
        MoneyProofs proofs = new(company.Log, company.Store.Chain);
        long? known = proofs.IndexOf(cdr, history.Steps(history.Trip(company.Driven)!.Trip));
        Assert.NotNull(known);
        Assert.Equal(known, proofs.IndexOf(cdr, new TripSteps([])));
        Assert.Null(proofs.IndexOf(
            cdr with { IssuedAt = new Timestamp(cdr.IssuedAt.UnixMs + 1) }, new TripSteps([])));
    }

    [Fact]
    public async Task A_period_that_never_was_is_refused_with_the_open_ones_number()
    {
        HistoryView history = await HistoryAsync();
        ControlProblemException refused = Assert.Throws<ControlProblemException>(
            () => StatementPages.Page(
                history, new MoneyProofs(company.Log, company.Store.Chain), OneCompany.Company,
                999_999, long.MaxValue));
        Assert.Equal(StatusCodes.Status404NotFound, refused.Status);
        Assert.Contains(
            $"the open one is {history.State.Periods.Keys.Last()}",
            refused.Message,
            StringComparison.Ordinal);
    }

    private async Task<JsonElement> ReadAsync(CompanyId party, int period)
    {
        HistoryView history = await HistoryAsync();
        // The log's tree grows behind the state.
        await company.Client.TextAsync($"/v1/log/{history.State.Size - 1}/receipt?wait=10s");
        StatementPageAnswer page = StatementPages.Page(
            history, new MoneyProofs(company.Log, company.Store.Chain), party, period,
            long.MaxValue);
        return JsonSerializer.SerializeToElement(page, ControlJson.Default.StatementPageAnswer);
    }

    private async Task<HistoryView> HistoryAsync()
    {
        LedgerState state = company.Desk.State;
        await company.Store.History.ReachAsync(
            state.Height, TestContext.Current.CancellationToken);
        return new HistoryView(state, company.Store.History);
    }
}
