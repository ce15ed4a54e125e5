using Microsoft.Data.Sqlite;
using Tomada.Api.Control;
using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Roaming.Cpo;
using Tomada.Node.Roaming.Journal;
using Tomada.Node.Sessions;
using Tomada.Node.Sqlite;
using Tomada.Primitives;
using static Tomada.Billing.Tests.World.SimulatedNetwork;

namespace Tomada.Billing.Tests.Journal;

/// <summary>The rule: a search, its totals and its file agree with a plain scan of the records.
/// </summary>
public sealed class SessionSearchTests : IAsyncDisposable
{
    private static readonly CompanyId[] s_companies = [CpoId, EmspId];

    private static readonly string[] s_words =
    [
        "posto", "PÔSTO", "e1", "ana", "BIA", "br-aaa", "hub", "cartao", "azul", "1", "140", "ada",
        "nothing", "%", "\"",
    ];

    private readonly List<CpoSession> _sessions = [];
    private readonly HashSet<string> _states = [];
    private JournalWorld _world = new();
    private int _found;

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    private SessionReview Review => _world.Network.Cpo.Review;

    public ValueTask DisposeAsync() => _world.DisposeAsync();

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    public async Task Every_search_agrees_with_a_plain_scan(int seed)
    {
        Random random = new(seed);
        await _world.OpenAsync();
        for (int step = 0; step < 36; step++)
        {
            await ActAsync(random, step);
            await AssertSearchesAsync(random, count: step % 6 == 5 ? 40 : 0);
        }

        await _world.ChargeAsync(Payer.Member, 3, ends: false);
        await AssertSearchesAsync(random, count: 40);
        Assert.Subset(_states, new HashSet<string>(
            ["CHARGING", "HELD", "ISSUED", "ACCEPTED", "SETTLED", "CREDITED", "OWN"]));
        Assert.InRange(_found, 100, int.MaxValue);
    }

    [Fact]
    public async Task An_upgrade_builds_the_rows_from_the_records()
    {
        await _world.OpenAsync();
        foreach (Payer payer in Enum.GetValues<Payer>())
        {
            await _world.ChargeAsync(payer, 4);
        }

        await _world.MissAsync();

        // No period ever nets these two, and then they leave the state.
        Assert.True(_world.Submit(CpoId, new CreditCdr(await _world.MissAsync())));
        SessionId credited = (await _world.ChargeAsync(Payer.Member, 5)).Cdr!.Value;
        Assert.True(_world.Submit(CpoId, new CreditCdr(credited)));
        for (int week = 0; week < 12; week++)
        {
            await _world.PassAsync(TimeSpan.FromDays(6));
        }

        Assert.DoesNotContain(credited, _world.Network.Ledger.State.Cdrs.Keys);
        foreach (CompanyId company in s_companies)
        {
            await _world.KeeperOf(company).CatchUpAsync(Stop);
            Execute(
                company,
                "DELETE FROM session_list; DELETE FROM journal_places WHERE name GLOB 'listed-*'");

            // A start passes on the state.
            _world.KeeperOf(company).Take(_world.Network.Ledger.State);
        }

        await AssertSearchesAsync(new(1), count: 10);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task An_own_session_whose_CPO_record_is_lost_is_listed_once(bool isUpgrade)
    {
        await _world.OpenAsync();
        CpoSession session = await _world.ChargeAsync(Payer.OwnDriver, 4);
        await _world.ChargeAsync(Payer.OwnDriver, 5);
        await _world.KeeperOf(CpoId).CatchUpAsync(Stop);
        _world.Network.CpoNode.Store.Write(
            db => db.Execute("DELETE FROM cpo_sessions WHERE id = ?1", $"{session.Id}"));
        Execute(
            CpoId,
            "DELETE FROM journal_places WHERE name GLOB 'listed-*';"
                + (isUpgrade ? "DELETE FROM session_list" : ""));

        Assert.All(
            await _world.SumAsync(CpoId, new()),
            each => Assert.Equal((2, 9_000), (each.Sessions, each.EnergyWh)));
    }

    [Fact]
    public async Task A_charge_that_was_archived_unseen_is_listed_with_its_batch()
    {
        await _world.DisposeAsync();
        _world = new(archiveThreshold: 0);
        await _world.OpenAsync();
        await _world.ChargeAsync(Payer.Member, 4);
        await _world.PassAsync(TimeSpan.FromDays(4));
        await _world.PassAsync(TimeSpan.FromHours(2));
        await _world.PassAsync(TimeSpan.FromHours(2));
        Bookkeeper keeper = _world.KeeperOf(CpoId);
        await keeper.CatchUpAsync(Stop);
        Execute(CpoId, "DELETE FROM session_list");
        Assert.Empty((await _world.SearchAsync(CpoId, new())).ReadAll());

        await keeper.TakeAsync(keeper.Sources.History.Archive.ReadBatch(1)!, Stop);

        Assert.Single((await _world.SearchAsync(CpoId, new())).ReadAll());
    }

    [Fact]
    public async Task An_erasure_waits_for_a_booking_that_has_read_the_driver()
    {
        await _world.OpenAsync();
        CpoSession session = await _world.ChargeAsync(Payer.OwnDriver, 4);
        BillStore store = _world.KeeperOf(CpoId).Store;
        Task erasure = Task.CompletedTask;

        await store.StepAsync(
            async () =>
            {
                Action<BillRows> write =
                    new Listing(_world.SourcesOf(CpoId), _world.Now).Prepare(session);
                erasure = _world.Network.CpoNode.Emsp.ForgetAsync("bia", Stop);
                await store.WriteEachAsync([write], (rows, each) => each(rows), Stop);
            },
            Stop);
        await erasure;

        Assert.Null(Assert.Single((await _world.SearchAsync(CpoId, new())).ReadAll()).Driver);
    }

    [Fact]
    public async Task A_row_names_its_driver_no_longer_than_the_record_does()
    {
        await _world.OpenAsync();
        await _world.ChargeAsync(Payer.Member, 4);
        await _world.MissAsync();
        Assert.Equal(["NoShow ana", "AdHoc ana"], await ListAsync(days: 390));
        Assert.Equal(["NoShow "], await ListAsync(days: 410));

        async Task<IEnumerable<string>> ListAsync(int days)
        {
            await _world.KeeperOf(EmspId).CatchUpAsync(Stop);
            await _world.KeeperOf(EmspId).Store.WriteEachAsync(
                [_world.Now.Plus(TimeSpan.FromDays(days))], (x, now) => x.Listed.Prune(now), Stop);
            return (await _world.SearchAsync(EmspId, new())).ReadAll()
                .Select(each => $"{each.Type} {each.Driver}");
        }
    }

    [Fact]
    public async Task Each_currency_has_its_own_total()
    {
        await _world.OpenAsync();
        await _world.ChargeAsync(Payer.Member, 4);
        ListedCharge row = (await _world.SearchAsync(CpoId, new())).ReadAll().Single();
        Money euros = new(7, Currency.Parse("EUR"));
        ListedCharge other = row with { Remaining = euros, Billed = euros };
        await _world.KeeperOf(CpoId).Store.WriteEachAsync(
            ["a", "b"], (rows, key) => rows.Listed.Put(key, other, _world.Now), Stop);

        Assert.Equal(
            [row.Billed!.Value, euros + euros],
            (await _world.SearchAsync(CpoId, new())).Sum().Receivable);
    }

    private static long[] Flatten(SessionTotalsAnswer sums) =>
    [
        sums.Sessions, sums.EnergyWh, sums.Estimates,
        .. ((Money[][])[sums.Billed, sums.Margin, sums.Receivable, sums.Payable])
            .Select(amounts => amounts.Sum(each => each.Amount)),
    ];

    private static SessionQuery Choose(Random random, SessionRowAnswer[] rows)
    {
        Timestamp[] starts = [.. rows.Select(each => each.StartedAt)];
        return new(
            Pick(starts), Pick(starts), Pick([EvseOf(1), EvseOf(1), EvseOf(2)]),
            random.Next(5) == 0 ? random.GetItems(["ana", "bia", "eva"], 1)[0] : null,
            random.Next(8) == 0)
        {
            Direction = random.Next(4) == 0 ? random.GetItems(["in", "out", "own"], 1)[0] : null,
            State = Pick(Enum.GetValues<ChargeState>()),
            Text = string.Join(' ', random.GetItems(s_words, random.Next(3))),
            IsOwnDrivers = random.Next(5) == 0,
        };

        T? Pick<T>(T[] values)
            where T : struct =>
            values.Length > 0 && random.Next(4) == 0 ? random.GetItems(values, 1)[0] : null;
    }

    private async Task ActAsync(Random random, int step)
    {
        CpoSession? old = _sessions.TakeLast(random.Next(1, 6)).FirstOrDefault();
        Payer payer = step < 2 ? Payer.Member : random.GetItems(Enum.GetValues<Payer>(), 1)[0];
        Money less = new(random.Next(2) * 100, Currency.Brl);
        await (step switch
        {
            < 2 => ChargeAsync(payer),
            2 => ChargeAsync(null),
            3 => Do(() => _world.Submit(CpoId, new CreditCdr(_sessions[0].Cdr!.Value, less))),
            4 or 5 or 6 => _world.PassAsync(TimeSpan.FromDays(4)),
            20 => Do(() => _world.Network.CpoNode.Cards.Add(new(
                CardOf((int)Payer.OwnDriver), Label: "Cartão azul", Replace: true))),
            30 => _world.Network.EmspNode.Emsp.ForgetAsync("ana", Stop),
            _ => random.Next(14) switch
            {
                0 => _world.RestartAsync(random.GetItems(s_companies, 1)[0]),
                1 when step < 30 => _world.MissAsync(),
                2 => _world.PassAsync(TimeSpan.FromDays(random.Next(1, 9))),
                3 => ChargeAsync(null),
                4 => Review.WriteOffAsync(old!.Id, null),
                5 => Review.BillAsync(old!.Id, 1_000, null, null),
                6 or 7 => Review.BillAsync(
                    old!.Id, null, null, null, new(Card: CardOf((int)payer))),
                8 when old!.Cdr is { } cdr => Do(() => _world.Submit(
                    EmspId, new DisputeCdr(cdr, DisputeReason.OtherSide, Digest.Zero, less))),
                _ => ChargeAsync(payer),
            },
        });
        await _world.PassAsync(TimeSpan.FromSeconds(random.Next(2) * 90));

        async Task ChargeAsync(Payer? who) =>
            _sessions.Add(await _world.ChargeAsync(who, random.Next(2, 9)));

        static Task Do<T>(Func<T> action) => Task.FromResult(action());
    }

    /// <summary>Compares the whole list, and some random searches.</summary>
    private async Task AssertSearchesAsync(Random random, int count)
    {
        foreach (CompanyId company in s_companies)
        {
            SessionSources sources = _world.SourcesOf(company);
            SessionDescriber describer = new(sources);
            PlainScan scan = new(sources);
            _states.UnionWith(scan.Rows.Select(each => each.State));
            foreach (SessionQuery query in
                Enumerable.Range(0, count).Select(_ => Choose(random, scan.Rows)).Prepend(new()))
            {
                SessionRowAnswer[] expected = scan.Find(query);
                SessionHistory history = await _world.SearchAsync(company, query);
                List<ListedCharge> paged = [];
                for (SessionCursor? next = SessionCursor.First; next is not null;)
                {
                    (ListedCharge[] rows, next) =
                        history.Read(SessionCursor.Parse($"{next}"), random.Next(1, 9));
                    paged.AddRange(rows);
                }

                Assert.Equal(
                    expected.Select(each => $"{each}").Order(),
                    paged.Select(each => $"{describer.Describe(each)}").Order());
                Assert.Equal(paged.OrderByDescending(each => each.StartedAt), paged);
                Assert.Equal(paged, history.ReadAll());
                Assert.All(
                    await _world.SumAsync(company, query),
                    totals => Assert.Equal(scan.Sum(expected), Flatten(totals)));
                _found += query.Text is null or "" ? 0 : expected.Length;
            }
        }
    }

    private void Execute(CompanyId company, string sql)
    {
        using SqliteConnection db = SqliteFiles.Connect(
            Path.Combine(_world.Network.NodeOf(company).Folder, "drivers.db"),
            SqliteOpenMode.ReadWrite);
        db.RunScript(sql);
    }
}
