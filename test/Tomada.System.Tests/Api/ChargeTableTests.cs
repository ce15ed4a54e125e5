using System.Text.Json;
using Tomada.Api.Control;
using Tomada.Ledger;
using Tomada.Node.Sqlite;
using Tomada.Node.Statements;
using Tomada.Node.Storage.History;
using Tomada.Primitives;
using Tomada.Settlement.Statements;
using Tomada.Testing.Driver;
using static Tomada.Testing.LedgerWorld;

namespace Tomada.Api.Tests;

/// <summary>The charge table gives what a scan of all sessions gives, and reads less.</summary>
[Collection(nameof(SharedCompany))]
public sealed class ChargeTableTests(OneCompany company) : IDisposable
{
    private const string Corrections = "corrections";

    private readonly string _folder = Directory.CreateTempSubdirectory("tomada-test-").FullName;
    private readonly MoneyProofs _proofs = new(company.Log, company.Store.Chain);

    public static TheoryData<string> Chains => CheckLevel.IsLong
        ?
        [
            .. Release.All.SelectMany(x => x.ChainNames, (each, chain) => $"{each.Name}/{chain}"),
            .. Enumerable.Range(2, 20).Select(seed => $"random/{seed}"),
        ]
        : ["1f07707/network", "80d72838/disputes", "random/2"];

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public Task Corrected_charges_are_found_after_every_block() => CheckAsync(Corrections, 1_000);

    [Theory]
    [MemberData(nameof(Chains))]
    public Task The_table_equals_a_scan_and_the_ledger(string chain) => CheckAsync(chain, 12);

    [Fact]
    public void A_refund_that_waits_is_in_each_period_that_opens()
    {
        AdHocBilling billing = new(OfFive(Rules.Default with { PaymentMs = 5 * 86_400_000L }));
        SessionId session = billing.Bill(A, B).Session;
        billing.Close(pays: false);
        billing.Apply(B, new CreditCdr(session, AdHocBilling.Brl(0)));
        billing.Close();

        using HistoryIndex index = Index(billing.World.Blocks);
        HistoryView history = new(billing.World.State, index);

        Assert.Empty(Items(history, A, 2, isExport: true));
        Assert.NotNull(Assert.Single(Items(history, A, 3, isExport: true)).Credit);
    }

    [Fact]
    public void Blocks_that_come_back_get_their_charges()
    {
        AdHocBilling billing = new(OfFive(Rules.Default));
        billing.Bill(A, B);
        int missing = billing.World.Blocks.Count;
        billing.Bill(A, B);
        using HistoryIndex index = Index(billing.World.Blocks[missing..]);
        index.CompleteCharges(billing.World.Blocks.Count);

        billing.World.Blocks.ForEach(each => index.Offer(each, isPatient: true));
        index.WaitUntilWritten();

        HistoryView history = new(billing.World.State, index);
        Assert.NotNull(history.Charges(_ => []));
        Assert.Equal(2, Items(history, A, 1, isExport: true).Count());
    }

    [Fact]
    public void Other_companies_and_periods_cost_an_export_nothing()
    {
        AdHocBilling billing = new(OfFive(Rules.Default));
        billing.Bill(A, B);
        billing.Bill(B, A);
        billing.Close();
        long[] few = Costs(billing.World.Blocks);
        for (int i = 0; i < 20; i++)
        {
            billing.Bill(A, B);
            billing.Bill(C, B);
        }

        long[] many = Costs(billing.World.Blocks);

        Assert.InRange(many[0], 1, few[0] * 11 / 10);
        Assert.InRange(many[1], 1, few[1] + 20);
        Assert.InRange(many[2], few[2] * 4, long.MaxValue);
    }

    [Fact]
    public void A_page_costs_the_same_however_many_follow_and_they_have_no_gap()
    {
        AdHocBilling billing = new(OfFive(Rules.Default));
        for (int i = 1; i <= 30; i++)
        {
            billing.Bill(i % 2 == 0 ? A : B, i % 2 == 0 ? B : A, energyWh: i * 100);
            if (i % 15 == 0)
            {
                billing.Close();
            }
        }

        using HistoryIndex index = Index(billing.World.Blocks);
        HistoryView history = new(billing.World.State, index);
        List<long> energies = [];
        List<long> costs = [];
        for (long? next = long.MaxValue; next is { } below;)
        {
            costs.Add(Steps(index, () =>
            {
                ChargePage page = ChargePage.ReadOf(history, A, 1, 2, below, 2);
                energies.AddRange(page.Cdrs.Select(each => each.EnergyWh));
                next = page.Next;
            }));
        }

        Assert.Equal(Enumerable.Range(1, 30).Reverse().Select(i => i * 100L), energies);
        Assert.InRange(costs[0], 1, costs[^3] * 5 / 4);
    }

    private static IReadOnlyList<AppliedBlock> Read(string name)
    {
        if (name == Corrections)
        {
            return AdHocBilling.CreateCorrections().Blocks;
        }

        string[] parts = name.Split('/');
        if (parts[0] != "random")
        {
            return Release.Of(parts[0]).Chain(parts[1]);
        }

        List<AppliedBlock> blocks = [];
        History history = History.Of(long.Parse(parts[1], provider: null));
        Assert.Null(new HistoryRun(history, (_, block) => blocks.Add(block)).Run());
        return blocks;
    }

    /// <summary>Counts the instructions that SQLite executes.</summary>
    private static long Steps(HistoryIndex index, Action read)
    {
        long steps = 0;
        Watch(_ =>
        {
            steps++;
            return 0;
        });
        read();
        Watch(null);
        return steps;

        void Watch(SQLitePCL.delegate_progress? count) => index.Read(connection =>
        {
            SQLitePCL.raw.sqlite3_progress_handler(connection.Handle, 1, count, null);
            return true;
        });
    }

    private static string Json(IEnumerable<StatementItemAnswer> items) => string.Join(
        '\n',
        items.Select(x => JsonSerializer.Serialize(x, ControlJson.Default.StatementItemAnswer)));

    private static void AssertOverview(LedgerState state)
    {
        OpenPeriod open = OpenPeriod.Of(state);
        Assert.Equal(
            [.. Netting.Positions(Claims(CdrState.Issued, CdrState.Acknowledged))],
            open.Unaccepted.ToArray());
        Assert.Equal(
            [
                .. Netting.Positions(Claims(CdrState.Disputed).Concat(
                    state.Of(Tables.BrokenLegs).Values
                        .Where(each => each.State == PenaltyState.Disputed)
                        .Select(each => each.Claim))),
            ],
            open.Disputed.ToArray());

        IEnumerable<Claim> Claims(params CdrState[] states) => state.Cdrs.Values
            .Where(each => states.Contains(each.State))
            .Select(each => new Claim(each.Home, each.Owner, each.Total))
            .Where(each => each.MovesMoney);
    }

    /// <summary>The public list finds each settled and each disputed CDR.</summary>
    private static void AssertListed(HistoryView history, List<ChargeSource> all)
    {
        foreach (ChargeSource source in all)
        {
            foreach (Cdr cdr in source.Cdrs)
            {
                bool isDisputed = source.Disputes.Any(x => x.Session == (ChargeId)cdr.Session);
                Assert.True(cdr.SettledIn is null || Has(ChargeKind.Cdr, cdr.SettledIn.Value));
                Assert.True(!isDisputed || Has(ChargeKind.DisputedCdr, 0));
                Assert.True(!isDisputed || Has(ChargeKind.DisputedCdr, cdr.SettledIn ?? 0));
            }

            bool Has(ChargeKind kind, int period) =>
                history.Charges(db => ChargeRows.OfKinds(db, [kind], period, source.Index + 1, 1))!
                    .Contains(source.Index);
        }
    }

    private async Task CheckAsync(string chain, int samples)
    {
        IReadOnlyList<AppliedBlock> blocks = Read(chain);
        using HistoryIndex index = HistoryIndex.Open(_folder);
        foreach (AppliedBlock block in blocks)
        {
            index.Offer(block, isPatient: true);
            AssertOverview(block.After);
            if (block.Seal.Height % (1 + (blocks.Count / samples)) == 0)
            {
                await AssertExportsAsync(new HistoryView(block.After, index), recent: 2);
            }
        }

        HistoryView history = new(blocks[^1].After, index);
        await AssertExportsAsync(history);
        await AssertExportsAsync(history with { State = blocks[blocks.Count / 2].After });

        // A file of an earlier release has no charges.
        index.Read(connection => connection.Execute("DELETE FROM charges"));
        index.Read(connection => connection.Execute("DELETE FROM reach WHERE part = 6"));
        Assert.Null(history.Charges(_ => []));
        Assert.Equal(Json(Items(history, A, 1, false)), Json(Items(history, A, 1, true)));
        index.Fill(
            ChargePage.Read(history, long.MaxValue, int.MaxValue), history.State.OpenPeriodNumber);
        index.CompleteCharges(blocks.Count);
        await AssertExportsAsync(history);
    }

    private async Task AssertExportsAsync(HistoryView history, int recent = 40)
    {
        List<ChargeSource> all = [.. ChargePage.Read(history, long.MaxValue, int.MaxValue).Sources];
        Assert.NotNull(history.Charges(_ => []));
        AssertListed(history, all);
        CompanyId[] parties =
        [
            .. all.SelectMany(each => each.Cdrs).SelectMany(x => new[] { x.Home, x.Owner })
                .Union(all.SelectMany(x => x.Broken).SelectMany(x => new[] { x.Home, x.Owner }))
                .Take(6),
        ];
        foreach (int period in Enumerable.Range(1, history.State.OpenPeriodNumber).TakeLast(recent))
        {
            foreach (CompanyId party in parties)
            {
                Assert.Equal(
                    Json(Items(history, party, period, isExport: false)),
                    Json(Items(history, party, period, isExport: true)));
                Statement statement = await Statement.OpenAsync(
                    (before, _) => Task.FromResult(StatementPages.Page(
                        history, _proofs, party, period, before ?? long.MaxValue, isExport: true)),
                    Stop);
                if (statement.HasAdvice)
                {
                    await statement.LinesAsync(Stop).CountAsync(Stop);
                    statement.RequireWhole();
                }
            }
        }
    }

    private IEnumerable<StatementItemAnswer> Items(
        HistoryView history, CompanyId party, int period, bool isExport)
    {
        for (long? next = long.MaxValue; next is { } below;)
        {
            StatementPageAnswer page =
                StatementPages.Page(history, _proofs, party, period, below, isExport: isExport);
            next = page.Before;
            foreach (StatementItemAnswer item in page.Items)
            {
                yield return item;
            }
        }
    }

    /// <summary>Measures an export, one of a company without charges, and a scan.</summary>
    private long[] Costs(List<AppliedBlock> blocks)
    {
        using HistoryIndex index = Index(blocks);
        HistoryView history = new(blocks[^1].After, index);
        return
        [
            Steps(index, () => Assert.Equal(2, Items(history, A, 1, isExport: true).Count())),
            Steps(index, () => Assert.Empty(Items(history, CompanyId.Parse("br-zzz"), 2, true))),
            Steps(index, () => Assert.Equal(2, Items(history, A, 1, isExport: false).Count())),
        ];
    }

    private HistoryIndex Index(List<AppliedBlock> blocks)
    {
        HistoryIndex index = HistoryIndex.Open(_folder);
        blocks.ForEach(each => index.Offer(each, isPatient: true));
        index.WaitUntilWritten();
        return index;
    }
}
