using System.Text;
using Tomada.Ledger;
using Tomada.Node.Configuration;
using Tomada.Node.Postgres;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage;
using Tomada.Node.Storage.History;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;
using static Tomada.Node.Finance.Tests.Postgres.StoredChain;

namespace Tomada.Node.Finance.Tests.Postgres;

/// <summary>The tables equal the ledger, however the blocks are divided among writes.</summary>
[Collection(nameof(Database))]
public sealed class HistoryTests(Database database)
{
    private const string Disputes = Edition2 + "/disputes";

    public static TheoryData<string> Chains => CheckLevel.IsLong
        ?
        [
            .. Release.All.SelectMany(x => x.ChainNames, (each, chain) => $"{each.Name}/{chain}"),
            .. Enumerable.Range(2, 40).Select(seed => $"random/{seed}"),
            Corrected,
        ]
        : [Disputes, "random/2", Corrected];

    [Theory]
    [MemberData(nameof(Chains))]
    public async Task Two_writers_in_small_steps_equal_one_write_and_the_ledger(string name)
    {
        await using StoredChain chain = new(Read(name));
        (PostgresConfig atOnce, PostgresConfig inSteps) =
            (database.NewSchema(), database.NewSchema());
        await WriteAsync(chain.Writer(atOnce));

        int last = chain.Blocks.Count;
        int[] heights = [1, 1];
        Random random = new(last);
        PostgresWriter[] writers =
            [chain.Writer(inSteps, () => heights[0], 7), chain.Writer(inSteps, () => heights[1])];
        while (writers.Any(each => each.Height != last))
        {
            heights = [.. heights.Select(
                each => Math.Min(
                    last, each + random.Next(CheckLevel.IsLong ? 4 : 2 + (last / 10))))];
            await Task.WhenAll(writers.Select(WriteAsync));
        }

        Assert.Equal(await database.DumpAsync(atOnce), await database.DumpAsync(inSteps));
        Assert.Equal(
            [$"{last}|{chain.Blocks.Sum(each => each.Transactions.Count(x => x is not null))}"],
            await database.QueryAsync(inSteps, "SELECT count(*), sum(transactions) FROM blocks"));
        await AssertLedgerAsync(chain.Newest, inSteps);
    }

    [Fact]
    public async Task Credits_in_parts_and_set_offs_are_right_after_every_block()
    {
        await using StoredChain chain = new(Read(Corrected));
        PostgresConfig schema = database.NewSchema();
        int height = 0;
        PostgresWriter writer = chain.Writer(schema, () => height);
        while (++height <= chain.Blocks.Count)
        {
            await WriteAsync(writer);
            await AssertPositionsAsync(
                new HistoryView(chain.Blocks[height - 1].After, chain.Store.History), schema);
        }

        Assert.Equal(
            ["4|5.95|OVERDUE|KEPT", "4|5.95|SET_OFF|KEPT", "5|5.95|SET_OFF|",
                "5|11.90|CONFIRMED|DIRECT"],
            await database.QueryAsync(
                schema,
                "SELECT period, amount::text, state, kind FROM payments WHERE period > 3 "
                + "ORDER BY period, payment_number"));
    }

    /// <summary>Fails when a rule changes a record in a way that the writer does not notice.
    /// </summary>
    [Fact]
    public async Task Every_block_that_changes_a_row_names_its_trip_or_session()
    {
        int changed = 0;
        foreach (int seed in Enumerable.Range(2, CheckLevel.IsLong ? 150 : 2))
        {
            await using StoredChain chain = new(Read($"random/{seed}"));
            Dictionary<object, (string Rows, string Keys)> before = [];
            foreach (AppliedBlock block in chain.Blocks)
            {
                HistoryView view = new(block.After, chain.Store.History);
                BlockChanges changes = new(view);
                changes.Add(BlockView.Of(block));
                foreach ((object id, ChargeSource source) in Standing(view))
                {
                    (string Rows, string Keys) old = before.GetValueOrDefault(id, ("", ""));
                    List<SqlRow> rows = LedgerRows.Of(source, view);
                    before[id] = (Encoding.UTF8.GetString(RowBuffer.Json(rows)), KeysOf(rows));
                    bool isNamed = id is TripId trip
                        ? changes.Trips.Contains(trip)
                        : changes.Reports.Contains(((SessionId, Timestamp))id);
                    string where = $"seed {seed}, block {block.Seal.Height}:\n{old}\n{before[id]}";
                    Assert.True(old == before[id] || isNamed || changes.HasNetted, where);
                    Assert.True(
                        old.Keys.Split('\n').Skip(1).All(before[id].Keys.Contains)
                        || changes.Reshaped.Contains((TripId)id),
                        where);
                    changed += old == before[id] ? 0 : 1;
                }
            }
        }

        Assert.InRange(changed, 50, int.MaxValue);
    }

    [Fact]
    public async Task A_pruned_node_starts_a_new_schema_late_but_leaves_no_gap_in_an_old_one()
    {
        await using StoredChain chain = new(Read(Edition2 + "/network"));
        (PostgresConfig old, PostgresConfig fresh) = (database.NewSchema(), database.NewSchema());
        await WriteAsync(chain.Writer(old, () => 3));
        PostgresConfig whole = database.NewSchema();
        await WriteAsync(chain.Writer(whole));
        const string complete = "SELECT period FROM period_coverage WHERE complete ORDER BY 1";
        Assert.NotEmpty(await database.QueryAsync(whole, complete));
        Assert.Equal(
            await database.QueryAsync(
                whole, "SELECT period FROM periods WHERE state <> 'OPEN' ORDER BY 1"),
            await database.QueryAsync(whole, complete));
        int kept = chain.Blocks.Count - 5;
        chain.Store.Chain.Keep(new KeptFrom(
            new LogEdge(
                kept - 1, chain.Blocks[kept - 1].Seal.FirstIndex, Digest.Zero.ToArray(),
                Digest.Zero.ToArray()),
            Digest.Zero));

        Assert.Contains(
            $"needs block 4, but this node's history begins at block {kept}",
            await FailAsync(chain.Writer(old)));
        Assert.Equal(["3"], await database.QueryAsync(old, "SELECT max(height) FROM blocks"));

        await WriteAsync(chain.Writer(fresh));
        LedgerState state = chain.Newest.State;
        Assert.Equal(
            [$"{kept}|6|{state.Evses.Count}"],
            await database.QueryAsync(
                fresh,
                "SELECT first_height, (SELECT count(*) FROM blocks), (SELECT count(*) FROM evses) "
                + "FROM sync_status"));
        Assert.Empty(await database.QueryAsync(fresh, complete));

        // A late start is complete once it lies far enough before a period whose lines add up.
        List<string> netted = [.. await database.QueryAsync(whole, complete)];
        await database.QueryAsync(whole, "UPDATE sync_status SET first_height = 2");
        await database.QueryAsync(whole, "UPDATE blocks SET block_time = '2000-01-01'");
        Assert.Equal(netted, await database.QueryAsync(whole, complete));
        await database.QueryAsync(whole, "DELETE FROM cdrs");
        Assert.NotEqual(netted, await database.QueryAsync(whole, complete));
        await database.QueryAsync(
            whole, "UPDATE sync_status SET first_height = 1, ledger_height = height + 1");
        Assert.Empty(await database.QueryAsync(whole, complete));
        Assert.NotEmpty(state.Cdrs);
        Assert.Empty(state.Cdrs.Keys.Select(each => each.ToString())
            .Except(await database.QueryAsync(fresh, "SELECT session_id FROM cdrs")));
    }

    [Fact]
    public async Task A_pruned_node_writes_the_archive_and_waits_for_a_missing_batch()
    {
        LedgerWorld world = AdHocBilling.CreateCorrections(archiveThreshold: 0);
        AdHocBilling billing = new(world);
        billing.Pass(TimeSpan.FromHours(1));
        int before = world.Blocks.Count;
        billing.Bill(LedgerWorld.A, LedgerWorld.B);
        billing.Pass(TimeSpan.FromHours(1));
        billing.Pass(TimeSpan.FromHours(1));
        await using StoredChain chain = new(world.Blocks);
        (PostgresConfig whole, PostgresConfig old) = (database.NewSchema(), database.NewSchema());
        await WriteAsync(chain.Writer(whole));
        Prune(before);
        await WriteAsync(chain.Writer(old, () => before));

        chain.Store.History.Read(db => db.Execute(
            "DELETE FROM reach WHERE part = ?1", (int)HistoryPart.Batches));
        chain.Store.History.Read(db => db.Execute("DELETE FROM archived"));
        PostgresConfig fresh = database.NewSchema();
        Assert.Contains("needs archived records", await FailAsync(chain.Writer(old)));
        Prune(world.Blocks.Count);
        Assert.Contains("needs archived records", await FailAsync(chain.Writer(fresh)));
        foreach (BatchContent batch in
            world.Blocks.Select(each => each.Retired.Batch).OfType<BatchContent>())
        {
            chain.Store.History.Fill(batch);
        }

        await WriteAsync(chain.Writer(fresh));

        const string Lines = "SELECT * FROM statement_lines s WHERE period IS NULL OR period > 3 "
            + "ORDER BY s::text";
        Assert.Empty(world.State.Cdrs);
        Assert.NotEmpty(await database.QueryAsync(fresh, Lines));
        Assert.Equal(
            await database.QueryAsync(whole, Lines), await database.QueryAsync(fresh, Lines));

        void Prune(int kept) => chain.Store.Chain.Keep(new KeptFrom(
            new LogEdge(
                kept - 1, chain.Blocks[kept - 1].Seal.FirstIndex, Digest.Zero.ToArray(),
                Digest.Zero.ToArray()),
            Digest.Zero));
    }

    [Fact]
    public async Task Unwritten_blocks_are_kept_until_the_disk_is_nearly_full()
    {
        await using StoredChain chain = new(Read(Disputes));
        PostgresWriter writer = chain.Writer(database.NewSchema(), () => 5);
        Assert.Equal(1, writer.FirstNeeded(null));

        await WriteAsync(writer);
        Assert.Equal(6, writer.FirstNeeded(new DiskSpace(50L << 30, 100L << 30)));
        Assert.Equal(long.MaxValue, writer.FirstNeeded(new DiskSpace(1L << 30, 100L << 30)));
    }

    [Fact]
    public async Task The_writer_waits_while_the_history_index_is_rebuilt()
    {
        await using StoredChain chain = new(Read(Disputes), isIndexed: false);
        PostgresConfig schema = database.NewSchema();
        PostgresWriter writer = chain.Writer(schema);
        Assert.Contains("rebuilding history.db", await FailAsync(writer));

        chain.Index();
        await WriteAsync(writer);
        Assert.Empty(writer.Check());
        await AssertLedgerAsync(chain.Newest, schema);
    }

    [Fact]
    public async Task A_schema_with_other_blocks_is_not_continued_and_a_dropped_one_is_rewritten()
    {
        await using StoredChain chain = new(Read(Disputes));
        PostgresConfig schema = database.NewSchema();
        await WriteAsync(chain.Writer(schema, () => 5));
        await database.QueryAsync(schema, "UPDATE sync_status SET block_digest = 'other'");
        PostgresWriter writer = chain.Writer(schema);
        Assert.Contains("a different block 5", await FailAsync(writer));

        // After a restore, the database can also be ahead of the new chain.
        await WriteAsync(chain.Writer(schema, () => 4));
        await database.QueryAsync(schema, "UPDATE blocks SET digest = 'other' WHERE height = 4");
        Assert.Contains("a different block 4", await FailAsync(chain.Writer(schema, () => 4)));

        await database.QueryAsync(schema, $"DROP SCHEMA {schema.Schema} CASCADE");
        await WriteAsync(writer);
        await AssertLedgerAsync(chain.Newest, schema);
    }

    [Fact]
    public async Task Any_text_and_the_largest_amounts_are_stored()
    {
        // PostgreSQL would reject this character, and one member could then stop every writer.
        Assert.False(Codecs.Text(1, 9).TryDecode(new byte[] { 0x61, 0 }, out _, out _));

        await using StoredChain chain = new(Read(Disputes));
        PostgresConfig schema = database.NewSchema();
        await WriteAsync(chain.Writer(schema, () => 1));
        CompanyId company = CompanyId.Parse("br-zzz");
        Position[] positions =
        [
            new(company, new Money(Money.AmountMax - 1, Currency.Parse("KWD"))),
            new(company, new Money(-Money.AmountMax, Currency.Parse("JPY"))),
            new(company, new Money(0, Currency.Brl)),
        ];
        await using (SqlTransaction sql = await SqlTransaction.BeginAsync(
            chain.Target(schema), TestContext.Current.CancellationToken))
        {
            RowBuffer rows = new(sql);
            await rows.AddAsync(
            [
                LedgerRows.Of(new PutLocation(
                    new LocationId(company, "a"), "São'; --", @"\u0000", "⚡🚗", -1, 0, "UTC")),
                .. LedgerRows.Of(
                    new Period(9, PeriodState.Final, new(0), null, [.. positions], [])),
            ]);
            await rows.SendAsync();
            await sql.SaveAsync();
        }

        Assert.Equal(
            [
                "São'; --|\\u0000|⚡🚗|-0.000001",
                "0.00", "-1000000000000000", "999999999999.999",
            ],
            await database.QueryAsync(
                schema,
                "SELECT name, address, city, latitude FROM locations WHERE cpo = 'br-zzz'; "
                + "SELECT amount::text FROM positions WHERE period = 9 ORDER BY currency"));
    }

    private static string KeysOf(List<SqlRow> rows) => string.Concat(rows.Select(row =>
        $"\n{row.Table.Name} {string.Join(' ', row.Table.Key.Split(", ").Select(x => row[x]))}"));

    private static IEnumerable<(object Id, ChargeSource Source)> Standing(HistoryView view) =>
    [
        .. view.State.Trips.Keys.Select(
            id => ((object)id, new ChargeSource(0, view.Trip(id), null))),
        .. view.State.Of(Tables.Reports).Keys.Select(id => (
            (object)(id, view.State.Cdrs[id].IssuedAt),
            new ChargeSource(0, null, view.Report(id)))),
    ];

    /// <summary>Compares the sums of the lines with the positions that the ledger netted.</summary>
    private async Task AssertPositionsAsync(HistoryView history, PostgresConfig schema)
    {
        LedgerState state = history.State;
        IEnumerable<string> positions =
            from number in Enumerable.Range(1, state.OpenPeriodNumber)
            from each in number < state.OpenPeriodNumber
                ? history.Period(number)!.Positions
                : OpenPeriod.Of(state).Positions
            where each.Net.Amount != 0
            select $"{number}|{each.Company}|{each.Net}";
        Assert.Equal(positions.Order(), (await database.QueryAsync(
            schema,
            """
            SELECT period, company, sum(amount) || ' ' || currency
            FROM partner_totals,
              LATERAL (VALUES (creditor, total), (debtor, -total)) x (company, amount)
            GROUP BY period, company, currency HAVING sum(amount) <> 0
            """)).Order());
    }

    private async Task AssertLedgerAsync(HistoryView history, PostgresConfig schema)
    {
        LedgerState state = history.State;
        await AssertPositionsAsync(history, schema);
        Assert.Equal(
            state.TariffHashes.Select(each => $"{each.Key}|{each.Value}").Order(),
            (await database.QueryAsync(
                schema,
                """
                SELECT * FROM (SELECT DISTINCT ON (tariff_id) tariff_id, tariff_hash
                  FROM tariff_versions ORDER BY tariff_id, log_index DESC) newest
                WHERE tariff_hash IS NOT NULL
                """)).Order());

        ChargeSource[] all = [.. Pages(history).SelectMany(each => each.Sources)];
        Assert.Equal(
            [
                $"{all.Count(each => each.Trip is not null)}|{all.Sum(each => each.Cdrs.Count())}"
                + $"|{state.Evses.Values.Count(each => !each.IsWithdrawn)}|0",
            ],
            await database.QueryAsync(
                schema,
                """
                SELECT (SELECT count(*) FROM trips), (SELECT count(*) FROM cdrs),
                  (SELECT count(*) FROM evses WHERE NOT withdrawn),
                  (SELECT count(*) FROM cdrs
                    WHERE tariff_hash NOT IN (SELECT tariff_hash FROM tariffs))
                """));
    }

    private static IEnumerable<ChargePage> Pages(HistoryView history)
    {
        for (long? next = long.MaxValue; next is { } below;)
        {
            ChargePage page = ChargePage.Read(history, below, 500);
            next = page.Next;
            yield return page;
        }
    }
}
