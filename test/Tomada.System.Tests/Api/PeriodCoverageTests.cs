using Tomada.Common;
using Tomada.Ledger;
using Tomada.Node.Sqlite;
using Tomada.Node.Statements;
using Tomada.Node.Storage;
using Tomada.Node.Storage.History;
using Tomada.Primitives;
using Tomada.Settlement.Statements;
using static Tomada.Testing.LedgerWorld;

namespace Tomada.Api.Tests;

/// <summary>A history with a gap gives every complete statement, and no other.</summary>
[Collection(nameof(SharedCompany))]
public sealed class PeriodCoverageTests(OneCompany company) : IDisposable
{
    private readonly TempDirectory _directory = new();
    private readonly AdHocBilling _billing = new(OfFive(Rules.Default));
    private NodeStore? _store;

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    private LedgerWorld World => _billing.World;

    private int Height => World.Blocks.Count;

    public void Dispose()
    {
        _store?.Dispose();
        _directory.Dispose();
    }

    [Fact]
    public async Task Missing_charges_that_cancel_out_give_no_statement()
    {
        BillBothWays();
        int gapEnd = Height;
        _billing.Pass(TimeSpan.FromMinutes(1));
        _billing.Pass(TimeSpan.FromDays(8));
        _billing.Close();
        _billing.Bill(A, B);
        _billing.Close();
        Skip(1, gapEnd, hasBlocks: false);

        await RejectsAsync(A, 1);
        Assert.Single(await ReadAsync(A, 2));

        // The public list of netted items covers all companies.
        HistoryView history = new(World.State, _store!.History);
        Assert.Equal([false, true], Enumerable.Range(1, 2).Select(
            period => new PeriodCoverage(history, _store.Chain, null).Covers(
                history.Period(period)!, null,
                ChargePage.ReadOf(history, period, long.MaxValue, 100))));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_snapshot_costs_only_the_periods_whose_records_it_skips(bool fillsCharges)
    {
        int kept = ClosePeriodWithCharges();
        PassUntilRecordsLeave();

        // A refund that waits keeps this period in the state, but not its other charges.
        SessionId refunded = _billing.Bill(C, B).Session;
        int lost = ClosePeriodWithCharges();
        _billing.Apply(B, new CreditCdr(refunded, AdHocBilling.Brl(0)));
        int gapStart = Height + 1;
        PassUntilRecordsLeave();
        int inState = ClosePeriodWithCharges();
        _billing.Pass(TimeSpan.FromDays(1));
        Skip(gapStart, Height, hasBlocks: true);
        if (fillsCharges)
        {
            HistoryView history = new(World.State, _store!.History);
            history.Index.Fill(
                ChargePage.Read(history, long.MaxValue, 100), World.State.OpenPeriodNumber);
            history.Index.CompleteCharges(Height);
        }

        Assert.Equal(2, (await ReadAsync(A, kept)).Count);
        Assert.Equal(2, (await ReadAsync(A, inState)).Count);
        Assert.Empty(await ReadAsync(A, World.State.OpenPeriodNumber));
        await RejectsAsync(A, lost);
    }

    [Fact]
    public async Task A_charge_table_that_was_filled_after_a_loss_does_not_show_the_loss()
    {
        SessionId refunded = _billing.Bill(C, B).Session;
        int lost = ClosePeriodWithCharges();
        _billing.Apply(B, new CreditCdr(refunded, AdHocBilling.Brl(0)));
        int gapStart = Height + 1;
        PassUntilRecordsLeave();
        _billing.Pass(TimeSpan.FromDays(1));
        Skip(gapStart, Height, hasBlocks: true);

        // An earlier release wrote no charge table.
        HistoryView history = new(World.State, _store!.History);
        history.Index.Read(db => db.Execute("DELETE FROM charges"));
        history.Index.Read(db => db.Execute("DELETE FROM reach WHERE part IN (6, 8)"));
        history.Index.Fill(
            ChargePage.Read(history, long.MaxValue, 100), World.State.OpenPeriodNumber);
        history.Index.CompleteCharges(Height);

        await RejectsAsync(A, lost);
    }

    [Fact]
    public async Task A_range_with_the_open_period_is_issued_long_after_a_gap()
    {
        _billing.Bill(A, B);
        int gapEnd = Height;
        _billing.Pass(TimeSpan.FromMinutes(1));
        _billing.Pass(TimeSpan.FromMilliseconds(HistoryLimits.UnnettedAgeMs));
        _billing.Close();
        _billing.Pass(TimeSpan.FromHours(2));
        _billing.Bill(A, B);
        Skip(1, gapEnd, hasBlocks: false);

        Assert.Single(await ReadAsync(A, World.State.OpenPeriodNumber, since: World.State.Time));
    }

    [Fact]
    public async Task A_range_with_the_open_period_is_rejected_soon_after_a_gap()
    {
        _billing.Bill(A, B);
        int gapEnd = Height;
        _billing.Pass(TimeSpan.FromMinutes(1));
        _billing.Pass(TimeSpan.FromDays(8));
        _billing.Close();
        _billing.Pass(TimeSpan.FromHours(2));
        Skip(1, gapEnd, hasBlocks: false);

        await RejectsAsync(A, World.State.OpenPeriodNumber, since: World.State.Time);
    }

    [Fact]
    public async Task Only_a_company_that_first_joined_after_the_gap_is_exempt()
    {
        CompanyId newcomer = CompanyId.Parse("br-new");
        BillBothWays();
        World.Leave(B);
        int gapEnd = Height + 1;
        _billing.Pass(TimeSpan.FromMinutes(1));
        _billing.Pass(TimeSpan.FromMinutes(1));
        Admit(B);
        Admit(newcomer);
        _billing.Close();
        Skip(1, gapEnd, hasBlocks: false);

        Assert.Empty(await ReadAsync(newcomer, 1));
        await RejectsAsync(B, 1);
    }

    private void Admit(CompanyId joining)
    {
        MemberChange admit = new MemberChange.Admit(Newcomer(joining));
        CompanyId[] members = [.. World.State.Members.Keys];
        Array.ForEach(members, each => World.Submit(each, new ProposeMember(admit)));
        foreach (CompanyId each in members.Prepend(joining))
        {
            LedgerState now = World.State;
            World.Submit(each, new Ready(admit.Id, now.Height, now.Tip, now.Time));
        }

        Assert.Contains(joining, World.State.Members.Keys);
    }

    private void BillBothWays()
    {
        _billing.Bill(A, B);
        _billing.Bill(B, A);
    }

    private int ClosePeriodWithCharges()
    {
        BillBothWays();
        _billing.Close();
        return World.State.OpenPeriodNumber - 1;
    }

    private void PassUntilRecordsLeave()
    {
        for (int hours = 0; hours < 2_400 && World.State.Cdrs.Values.Any(IsOfA); hours++)
        {
            _billing.Pass(TimeSpan.FromHours(1));
        }

        Assert.DoesNotContain(World.State.Cdrs.Values, IsOfA);

        static bool IsOfA(Cdr cdr) => cdr.Home == A || cdr.Owner == A;
    }

    /// <summary>Indexes all blocks but some, as after a snapshot of the last of those.</summary>
    private void Skip(int from, int to, bool hasBlocks)
    {
        _store = NodeStore.Open(_directory.Path);
        foreach (AppliedBlock block in World.Blocks)
        {
            Seal seal = block.Seal;
            if (seal.Height < from || seal.Height > to)
            {
                _store.History.Offer(block, isPatient: true);
            }

            if (seal.Height == from - 1 || seal.Height == to)
            {
                _store.Chain.Adopt(
                    new(seal.Height, seal.FirstIndex, Block.Codec.Encode(block.Block), [1], []),
                    []);
            }
        }

        _store.History.WaitUntilWritten();
        if (hasBlocks)
        {
            _store.History.Fill(World.Blocks[(from - 1)..to].ConvertAll(BlockView.Of));
        }
    }

    private async Task RejectsAsync(CompanyId party, int period, Timestamp? since = null)
    {
        UserException error =
            await Assert.ThrowsAsync<UserException>(() => ReadAsync(party, period, since));
        Assert.Contains("does not cover", error.Message, StringComparison.Ordinal);
    }

    private async Task<List<StatementLine>> ReadAsync(
        CompanyId party, int period, Timestamp? since = null)
    {
        HistoryView history = new(World.State, _store!.History);
        MoneyProofs proofs = new(company.Log, _store.Chain);
        Statement statement = await Statement.OpenAsync(
            (before, _) => Task.FromResult(StatementPages.Page(
                history, proofs, party, period, before ?? long.MaxValue, since, isExport: true)),
            Stop);
        return await statement.ReadAllAsync(Stop);
    }
}
