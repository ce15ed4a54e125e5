using Microsoft.Extensions.Logging.Abstractions;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Roaming;
using Tomada.Node.Roaming.Emsp.Cdrs;
using Tomada.Node.Statements;
using Tomada.Node.Storage;
using Tomada.Node.Storage.History;
using Tomada.Primitives;
using Tomada.Settlement.Statements;
using static Tomada.Testing.LedgerWorld;

namespace Tomada.Api.Tests;

/// <summary>A node reads archived records as if they were in the state.</summary>
[Collection(nameof(SharedCompany))]
public sealed class ArchivedHistoryTests(OneCompany company) : IDisposable
{
    private readonly List<IDisposable> _owned = [];
    private readonly AdHocBilling _billing =
        new(OfFive(Rules.Default with { ArchiveThreshold = 0 }));

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    private LedgerWorld World => _billing.World;

    public void Dispose() => Enumerable.Reverse(_owned).ToList().ForEach(each => each.Dispose());

    [Fact]
    public async Task Statements_with_corrections_are_the_same_with_and_without_archiving()
    {
        LedgerWorld plain = AdHocBilling.CreateCorrections();
        LedgerWorld archived = AdHocBilling.CreateCorrections(archiveThreshold: 0);
        archived.AppendAt(archived.State.Time.Plus(TimeSpan.FromHours(1)));
        (NodeStore plainStore, NodeStore store) = (Open(plain.Blocks), Open(archived.Blocks));

        Assert.True(archived.State.Cdrs.Count < plain.State.Cdrs.Count / 2);
        for (int period = 1; period <= plain.State.OpenPeriodNumber; period++)
        {
            foreach (CompanyId party in Companies)
            {
                Assert.Equal(
                    await ReadAsync(plain, plainStore, party, period),
                    await ReadAsync(archived, store, party, period));
            }
        }
    }

    [Fact]
    public void An_older_state_gets_the_version_of_its_time_and_an_expired_record_stays()
    {
        SessionId id = _billing.Bill(A, B).Session;
        _billing.Pass(TimeSpan.FromMinutes(1));
        LedgerState before = World.State;
        _billing.Apply(B, new CreditCdr(id, AdHocBilling.Brl(100)));
        _billing.Pass(TimeSpan.FromHours(1));
        _billing.Close();
        _billing.Pass(TimeSpan.FromDays(40));
        HistoryIndex index = Open(World.Blocks).History;

        Assert.Empty(World.State.Of(Tables.Archive));
        Assert.Null(new HistoryView(before, index).Report(id)!.Dispute);
        Assert.Equal(1, new HistoryView(World.State, index).Report(id)!.Dispute!.SettledIn);
    }

    [Fact]
    public async Task A_missing_batch_gives_no_statement_until_an_honest_peer_has_sent_it()
    {
        SessionId id = _billing.Bill(A, B).Session;
        _billing.Pass(TimeSpan.FromMinutes(1));
        AppliedBlock missed = World.Blocks[^1];
        _billing.Close();
        NodeStore store = Open(World.Blocks.Except([missed]));
        store.History.Fill([BlockView.Of(missed)]);
        Seal seal = missed.Seal;
        store.Chain.Adopt(
            new(seal.Height, seal.FirstIndex, Block.Codec.Encode(missed.Block), [1], []), []);
        MemoryCalls calls = new(new StallProofClock());
        ArchiveExchange own = Exchange(A, store, calls);
        calls.Join(B).Handle(
            BatchRequest.Call, (_, _, _) => Task.FromResult(new BatchReply([[1, 2, 3]])));

        await own.FillAsync(Stop);
        Assert.True(LedgerOf(A, store).Lacks(id.Leg));
        Assert.Null(new ArchiveReader(store.History).ListVersions(World.State, id.Leg.Trip));
        UserException error =
            await Assert.ThrowsAsync<UserException>(() => ReadAsync(World, store, A, 1));
        Assert.Contains("does not cover", error.Message, StringComparison.Ordinal);

        Exchange(C, Open(World.Blocks), calls);
        await own.FillAsync(Stop);
        Assert.False(LedgerOf(A, store).Lacks(id.Leg));
        Assert.Single(await ReadAsync(World, store, A, 1));
    }

    [Fact]
    public void A_batch_that_expires_while_it_is_missing_leaves_a_gap()
    {
        _billing.Bill(A, B);
        _billing.Close();
        _billing.Pass(TimeSpan.FromDays(40));
        AppliedBlock missed = World.Blocks.Single(each => each.Retired.Batch is not null);
        HistoryIndex index = Open(World.Blocks.Except([missed])).History;

        Assert.Empty(Open(World.Blocks).History.LostRecords(World.State));
        Assert.Equal(
            [missed.Seal.Height, World.State.Height],
            index.LostRecords(World.State).Select(each => each.To));
        index.Fill(new MissingBlocks(missed.Seal.Height, missed.Seal.Height), [missed.Retired]);
        Assert.Empty(index.LostRecords(World.State));
    }

    [Fact]
    public void An_archived_or_restored_cdr_overlaps_until_it_is_revoked()
    {
        ReportCharge report = _billing.Bill(A, B);
        _billing.Pass(TimeSpan.FromMinutes(1));
        TimeWindow time = new(report.Periods[0].From, report.End);

        Assert.Equal(report.Session, Assert.Single(Find(Evse(B), time)).Session);
        Assert.Empty(Find(Evse(B, 2), time));
        Assert.Empty(Find(Evse(B), new(time.Until, World.State.Time)));
        _billing.Apply(B, new CreditCdr(report.Session, AdHocBilling.Brl(100)));
        Assert.Single(Find(Evse(B), time));
        _billing.Apply(B, new RevokeCharge(report.Session));
        _billing.Pass(TimeSpan.FromHours(1));
        Assert.Empty(World.State.Cdrs);
        Assert.Empty(Find(Evse(B), time));

        IEnumerable<Cdr> Find(EvseId evse, TimeWindow period) =>
            ArchivedOverlaps.Find(LedgerOf(A, Open(World.Blocks)), evse, period, own: null);
    }

    [Fact]
    public async Task An_emsp_disputes_an_impossible_cdr_that_was_archived_while_it_was_down()
    {
        SessionId wrong = _billing.Bill(A, B, 400_000, accepts: false, minutes: 10).Session;
        _billing.Bill(A, B, accepts: false);
        _billing.Pass(TimeSpan.FromDays(4));
        _billing.Pass(TimeSpan.FromMinutes(1));
        Assert.Empty(World.State.Cdrs);
        NodeStore store = Open(World.Blocks);
        HandlerLedger ledger = LedgerOf(A, store);
        ArchivedCharges charges = new(ledger, NullLogger.Instance, null, null);
        List<int> taken = [];

        // The second follower is that of a restart.
        for (int starts = 0; starts < 2; starts++)
        {
            ArchiveFollower follower = new(ledger, store, (batch, ct) =>
            {
                taken.Add(batch.Number);
                return charges.TakeAsync(batch, ct);
            });
            await follower.StepAsync(Stop);
            await follower.StepAsync(Stop);
        }

        Assert.Equal([1], taken);
        Assert.Equal(wrong, Assert.Single(World.State.Of(Tables.Disputes)).Key.Session);
    }

    private HandlerLedger LedgerOf(CompanyId self, NodeStore store) => new(
        self, () => World.State, () => World.State.Time,
        (body, _) =>
        {
            _billing.Apply(self, body);
            return Task.FromResult(new Submission(default, Outcome.Applied, null));
        },
        (_, _) => AsyncEnumerable.Empty<AppliedBlock>(), TimeProvider.System)
    { Archive = new ArchiveReader(store.History) };

    private ArchiveExchange Exchange(CompanyId self, NodeStore store, MemoryCalls calls) =>
        ArchiveExchange.OfMember(
            LedgerOf(self, store), store.History, calls.Join(self), NullLogger.Instance);

    private NodeStore Open(IEnumerable<AppliedBlock> blocks)
    {
        TempDirectory directory = new();
        NodeStore store = NodeStore.Open(directory.Path);
        _owned.AddRange([directory, store]);
        foreach (AppliedBlock block in blocks)
        {
            store.History.Offer(block, isPatient: true);
        }

        store.History.WaitUntilWritten();
        return store;
    }

    /// <summary>The two ledgers have different IDs and times, so lines are compared without them.
    /// </summary>
    private async Task<string[]> ReadAsync(
        LedgerWorld world, NodeStore store, CompanyId party, int period)
    {
        HistoryView history = new(world.State, store.History);
        MoneyProofs proofs = new(company.Log, store.Chain);
        Statement statement = await Statement.OpenAsync(
            (before, _) => Task.FromResult(StatementPages.Page(
                history, proofs, party, period, before ?? long.MaxValue, isExport: true)),
            Stop);
        return
        [
            .. (await statement.ReadAllAsync(Stop))
                .Select(x => $"{x.Kind} {x.Debtor} {x.Creditor} {x.Net} {x.Tax} {x.EnergyWh}"),
        ];
    }
}
