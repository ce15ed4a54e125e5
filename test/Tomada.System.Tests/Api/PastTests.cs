using System.Net;
using System.Text;
using System.Text.Json;
using Microsoft.Extensions.Logging.Abstractions;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.PublicApi;
using Tomada.Node.PublicApi.Http;
using Tomada.Node.Sqlite;
using Tomada.Node.Statements;
using Tomada.Node.Storage.History;
using Tomada.Primitives;
using Tomada.Transparency;

namespace Tomada.Api.Tests;

/// <summary>What left the state is shown as before, whatever becomes of the index's file.</summary>
public sealed class PastTests : IAsyncLifetime
{
    private readonly OneCompany _company = new();

    public ValueTask InitializeAsync() => _company.InitializeAsync();

    public ValueTask DisposeAsync() => _company.DisposeAsync();

    [Fact]
    public async Task Every_page_stays_the_same_when_its_rows_leave_the_state()
    {
        Dictionary<string, string> before = await ReadAsync();
        await _company.PassAsync(TimeSpan.FromDays(10));
        Assert.Empty(_company.Desk.State.Trips);
        Assert.Empty(_company.Desk.State.Cdrs);
        Assert.DoesNotContain(1, _company.Desk.State.Periods.Keys);
        await AssertShownAsync(before);

        await _company.CloseAsync();
        await _company.OpenAsync();
        await AssertShownAsync(before);

        string trip = $"/v1/trips/{_company.Driven}";
        await _company.SubmitAsync(new WithdrawEvse(OneCompany.Evse));
        await _company.PassAsync(TimeSpan.FromDays(10));
        Assert.Empty(_company.Desk.State.Evses);
        Assert.Equal(before[trip], (await _company.Client.ReadAsync(trip)).GetRawText());
    }

    [Theory]
    [InlineData("deleted")]
    [InlineData("half-written")]
    [InlineData("flipped")]
    public async Task A_lost_index_is_made_again_from_the_blocks_while_the_node_works(string damage)
    {
        Dictionary<string, string> before = await ReadAsync();
        await _company.PassAsync(TimeSpan.FromDays(10));
        string path = Path.Combine(await _company.CloseAsync(), HistoryIndex.FileName);
        Assert.False(File.Exists(path + "-wal"), "a closed file has no log beside it");
        Spoil(path, damage);

        await _company.OpenAsync();
        await _company.AddBlockAsync();
        await FilledAsync();
        await AssertShownAsync(before);
    }

    [Fact]
    public async Task A_trip_is_shown_whose_blocks_are_not_kept()
    {
        Dictionary<string, string> before = await ReadAsync();
        before.Remove("/v1/trips");
        before.Remove($"/v1/trips/{_company.NeverHeld}", out _);
        await _company.PassAsync(TimeSpan.FromDays(10));
        // The log's tree is there when its newest head is cosigned.
        await _company.Client.TextAsync(
            $"/v1/log/{_company.Desk.State.Size - 1}/receipt?wait=10s");
        OldBlocks old = new(
            _company.Desk, _company.Store, _company.Log, TimeSpan.FromDays(7), _company.Wall,
            NullLogger.Instance);
        _company.Store.Chain.Keep(old.Before(_company.Desk.State.Height)!);
        await old.RemoveAsync(TestContext.Current.CancellationToken);

        foreach ((string path, string page) in before)
        {
            Assert.Equal(page, (await _company.Client.ReadAsync(path)).GetRawText());
        }

        Assert.Equal(HttpStatusCode.Gone, (await _company.Client.GetAsync("/v1/trips")).Status);
        Assert.Equal(
            HttpStatusCode.Gone,
            (await _company.Client.GetAsync($"/v1/trips/{_company.Driven}/receipt?wait=10s"))
                .Status);
        ApiAnswer refused =
            await _company.Client.GetAsync($"/v1/trips/{_company.NeverHeld}");
        Assert.Equal(HttpStatusCode.NotFound, refused.Status);
        Assert.Contains(
            "ask another member",
            refused.Body.GetProperty("detail").GetString(),
            StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_pruned_node_builds_its_charges_and_sums_after_an_upgrade()
    {
        await _company.PassAsync(TimeSpan.FromDays(10));
        await _company.Client.TextAsync(
            $"/v1/log/{_company.Desk.State.Size - 1}/receipt?wait=10s");
        OldBlocks old = new(
            _company.Desk, _company.Store, _company.Log, TimeSpan.FromDays(7), _company.Wall,
            NullLogger.Instance);
        _company.Store.Chain.Keep(old.Before(_company.Desk.State.Height)!);
        await old.RemoveAsync(TestContext.Current.CancellationToken);
        HistoryView history = new(_company.Desk.State, _company.Store.History);
        Assert.Empty(history.State.Cdrs);

        history.Read(connection =>
        {
            connection.RunScript("DELETE FROM charges; DELETE FROM reach WHERE part = 6");
            connection.RunScript("DELETE FROM line_owner; DELETE FROM line_sums");
            return true;
        });

        await Eventually.UntilAsync(() => history.Charges(_ => []) is not null);
        ChargePage page = ChargePage.ReadOf(history, OneCompany.Company, 1, 1, long.MaxValue, 9);
        Assert.Equal(_company.Session, Assert.Single(Assert.Single(page.Sources).Cdrs).Session);

        StatementPages pages = new(
            _company.Desk, new HistoryReader(_company.Desk, _company.Store),
            new MoneyProofs(_company.Log, _company.Store.Chain));
        using CancellationTokenSource stop = new();
        Task worker = pages.CreateWorker().RunAsync(_company.Wall, NullLogger.Instance, stop.Token);
        await Eventually.UntilAsync(() => history.Read(db => LineSums.Read(db, 1)).Count > 0);
        await stop.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => worker);
        Assert.Equal(
            page.Cdrs.Single().Total.Amount,
            history.Read(db => LineSums.Read(db, 1)).Sum(each => each.Total.Amount));
    }

    [Fact]
    public async Task A_filtered_list_of_CDRs_skips_its_empty_pages()
    {
        for (int sent = 0; sent < PublicApiLimits.CdrScanMax; sent += 50)
        {
            await Task.WhenAll(Enumerable.Range(0, 50)
                .Select(_ => _company.SubmitAsync(_company.Trip(_company.OnGrid(-9)))));
        }

        string newest = ApiQuery.Cursor(CursorKind.Cdrs, _company.Desk.State.Size);
        JsonElement all = await _company.Client.ReadAsync("/v1/cdrs");
        JsonElement netted = await _company.Client.ReadAsync($"/v1/cdrs?period=1&before={newest}");
        JsonElement disputed = await _company.Client.ReadAsync("/v1/cdrs?disputed=true");

        Assert.Equal(
            [(0, true), (1, false), (0, false)],
            new[] { all, netted, disputed }.Select(each => (
                each.GetProperty("items").GetArrayLength(),
                each.GetProperty("next").GetString() is not null)));
    }

    [Fact]
    public async Task An_index_of_another_chain_is_not_used()
    {
        OneCompany other = new();
        await other.InitializeAsync();
        string path = Path.Combine(await other.CloseAsync(), HistoryIndex.FileName);
        Dictionary<string, string> before = await ReadAsync();
        string own = Path.Combine(await _company.CloseAsync(), HistoryIndex.FileName);
        File.Copy(path, own, overwrite: true);
        await other.OpenAsync();
        await other.DisposeAsync();

        await _company.OpenAsync();
        await FilledAsync();
        await AssertShownAsync(before);
    }

    private static void Spoil(string path, string damage)
    {
        if (damage == "deleted")
        {
            File.Delete(path);
            return;
        }

        byte[] bytes = File.ReadAllBytes(path);
        if (damage == "half-written")
        {
            File.WriteAllBytes(path, bytes[..(bytes.Length / 2)]);
            return;
        }

        // Not the header: the file opens, and a reader comes to it later.
        for (int i = 4_096; i < bytes.Length; i++)
        {
            bytes[i] ^= 1;
        }

        File.WriteAllBytes(path, bytes);
    }

    /// <summary>Waits until the index has the whole past.</summary>
    private async Task FilledAsync()
    {
        HistoryIndex history = _company.Store.History;
        while (true)
        {
            Task moved = history.Moved;
            long height = _company.Desk.State.Height;
            if (history.Hole(HistoryPart.Entries, height) is null
                && history.Hole(HistoryPart.Retired, height) is null)
            {
                return;
            }

            await moved.WaitAsync(TestContext.Current.CancellationToken);
        }
    }

    private async Task<Dictionary<string, string>> ReadAsync()
    {
        Dictionary<string, string> pages = [];
        foreach (string path in (string[])
        [
            $"/v1/trips/{_company.Driven}",
            $"/v1/trips/{_company.NotAccepted}",
            $"/v1/trips/{_company.NeverHeld}",
            $"/v1/sessions/{_company.Session}",
            $"/v1/cdrs/{_company.Session}",
            "/v1/settlements/1",
            "/v1/companies/br-abc",
        ])
        {
            pages[path] = (await _company.Client.ReadAsync(path)).GetRawText();
        }

        pages["/v1/trips"] = Join(await _company.Client.WalkAsync("/v1/trips?limit=2"));
        return pages;
    }

    private async Task AssertShownAsync(Dictionary<string, string> before)
    {
        Assert.Equal(before, await ReadAsync());
        Assert.Equal(
            ["2", "1"],
            (await _company.Client.WalkAsync("/v1/settlements"))
                .Select(each => each.GetProperty("period").GetString()));
        Assert.Equal(
            HttpStatusCode.NotFound,
            (await _company.Client.GetAsync($"/v1/trips/{Digest.Zero}")).Status);
        string receipt =
            await _company.Client.TextAsync($"/v1/trips/{_company.Driven}/receipt?wait=10s");
        Assert.True(TlogProof.TryParse(
            Encoding.UTF8.GetBytes(receipt), out TlogProof? proof, out string? why), why);
        Assert.Equal(proof.Extra, _company.Store.Chain.ReadEntry(proof.Index));
        Assert.Equal(
            HttpStatusCode.NotFound,
            (await _company.Client.GetAsync($"/v1/trips/{_company.NotAccepted}/receipt")).Status);
    }

    private static string Join(IEnumerable<JsonElement> items) =>
        string.Join('\n', items.Select(each => each.GetRawText()));
}
