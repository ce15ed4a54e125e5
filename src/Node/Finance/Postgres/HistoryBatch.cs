using Tomada.Common;
using Tomada.Ledger;
using Tomada.Node.Storage;
using Tomada.Node.Storage.History;
using Tomada.Primitives;

namespace Tomada.Node.Postgres;

/// <summary>Writes the next blocks, and moves the position in the same transaction.</summary>
/// <param name="sql">The transaction. The caller saves it.</param>
/// <param name="chain">The node's blocks.</param>
/// <param name="history">The node's newest state, and what has left it.</param>
/// <param name="entriesMax">The block that reaches this many log entries is the last.</param>
internal sealed class HistoryBatch(
    SqlTransaction sql, ChainStore chain, HistoryView history, int entriesMax)
{
    private const string Unnetted =
        """
        SELECT trip_id, session_id, issued_at FROM cdrs WHERE period IS NULL AND state = 'ACCEPTED'
        UNION ALL SELECT trip_id, leg_id, issued_at FROM penalties
          WHERE period IS NULL AND total > 0 AND state = 'ACCEPTED'
        UNION ALL SELECT trip_id, charge_id, charge_issued_at FROM disputes
          WHERE period IS NULL AND credit_total > 0
        """;

    private readonly RowBuffer _rows = new(sql);
    private readonly BlockChanges _changes = new(history);

    private LedgerState State => history.State;

    /// <param name="status">The position before the batch. It is below the state's height.</param>
    /// <param name="written">The state that the previous batch used, if this node wrote it.</param>
    /// <exception cref="UserException">This node lacks the blocks, or has other ones.</exception>
    public async Task<SyncStatus> WriteAsync(SyncStatus status, WeakReference? written)
    {
        long first = status.FirstHeight ?? FirstAvailable();
        long from = Math.Max(first, status.Height + 1);
        RequireHistory(from);
        if (status.FirstHeight is null && first > 1)
        {
            await AddArchiveAsync();
            await AddStateAsync(Read(first).Seal);
        }

        // Without the first blocks, the newest edition is the only one that is known.
        _changes.Edition = status.Edition is { } number ? new Edition(number)
            : Edition.Of(first == 1 ? State.Genesis.Draft.Rules : State.Rules);
        BlockView last = await AddBlocksAsync(from, status.Digest);
        await AddChangesAsync(isWhole: first == 1);
        if (written?.Target != State.Periods)
        {
            await AddPeriodsAsync(isWhole: first == 1);
        }

        await _rows.AddAsync(LedgerRows.Companies(State));
        await _rows.SendAsync();
        await WithdrawEvsesAsync();
        // A damaged index is replaced by an empty one, which could have happened meanwhile.
        RequireHistory(from);
        await sql.RunAsync(
            """
            UPDATE sync_status SET first_height = $1, height = $2, block_digest = $3,
              block_time = $4, ledger_height = $5, edition = $6, written_at = clock_timestamp()
            """,
            first, last.Seal.Height, last.Digest.ToString(), last.Seal.Time.ToDateTimeOffset(),
            State.Height, _changes.Edition.Number);
        return new SyncStatus(
            first, last.Seal.Height, last.Digest.ToString(), State.Height,
            _changes.Edition.Number);
    }

    /// <summary>Checks that a database that is not behind has the node's newest block.</summary>
    /// <exception cref="UserException">It has another block at that height.</exception>
    public static async Task RequireSameTipAsync(SqlTransaction sql, LedgerState state)
    {
        if (await sql.SelectAsync(
            "SELECT 1 FROM blocks WHERE height = $1 AND digest <> $2",
            _ => true, state.Height, state.Tip.ToString()) is not [])
        {
            throw DifferentBlock(state.Height);
        }
    }

    private static UserException DifferentBlock(long height) => UserException.Failed(
        $"PostgreSQL has a different block {height} than this node. The network was probably "
        + "restored to an earlier block. Drop the schema, and the node writes it again.");

    /// <summary>A node that keeps all blocks fetches missing ones, so the writer waits for them.
    /// </summary>
    private long FirstAvailable() => chain.KeptHeight == 1
        ? 1
        : Math.Max(chain.KeptHeight, Math.Min(State.Height, Indexed(HistoryPart.Retired)));

    private long Indexed(HistoryPart part) =>
        history.Index.Read(db => HistoryReach.From(db, part, State.Height));

    private void RequireHistory(long from)
    {
        long available = chain.KeptHeight == 1 ? 1 : FirstAvailable();
        if (from < available)
        {
            throw UserException.Failed(
                $"PostgreSQL needs block {from}, but this node's history begins at block "
                + $"{available}. Run a follower that keeps all blocks with the same PostgreSQL "
                + "settings until it has closed the gap.");
        }

        // Reports are looked up by their earlier entries, and other records by later blocks.
        if (Indexed(HistoryPart.Retired) > from
            || (chain.KeptHeight == 1 && Indexed(HistoryPart.Entries) > 1))
        {
            throw UserException.Failed(
                "The node is still fetching old blocks or rebuilding history.db. It continues to "
                + "write to PostgreSQL when that is complete.");
        }
    }

    private BlockView Read(long height) => BlockView.Of(chain.ReadBlock(height)
        ?? throw UserException.Failed(
            $"PostgreSQL needs block {height}, which this node is missing. Writing continues when "
            + "the node has fetched it."));

    private async Task<BlockView> AddBlocksAsync(long height, string? previous)
    {
        for (int entries = 0; ; height++)
        {
            BlockView block = Read(height);
            if (entries == 0 && previous is not null && block.Seal.Previous.ToString() != previous)
            {
                throw DifferentBlock(height - 1);
            }

            await _rows.AddAsync(_changes.Add(block));
            entries += block.Entries.Length;
            if (entries >= entriesMax || height == State.Height)
            {
                return block;
            }
        }
    }

    private static UserException MissingBatch() => UserException.Failed(
        "PostgreSQL needs archived records that this node is missing. Writing continues when the "
        + "node has fetched them.");

    /// <summary>Adds the archived records, of which only one batch is in memory at a time.
    /// </summary>
    private async Task AddArchiveAsync()
    {
        // Otherwise every retry would write all batches before the gap.
        if (history.Archive.HasGaps(State))
        {
            throw MissingBatch();
        }

        foreach ((int number, ArchiveBatch batch) in State.Of(Tables.Archive))
        {
            BatchContent content = history.Archive.ReadBatch(number) ?? throw MissingBatch();
            foreach (int position in Enumerable.Range(0, batch.Count).Except(batch.Restored))
            {
                ArchivedRecord record = content.Read(position).StandingIn(State.OpenPeriodNumber);
                IEnumerable<ChargeSource> sources = record.ToTrip() is { } trip
                    ? [new(0, trip, null)]
                    : record.ToReports().Select(each => new ChargeSource(0, null, each));
                await _rows.AddAsync(sources.SelectMany(each => LedgerRows.Of(each, history)));
            }
        }
    }

    /// <summary>Returns null, unless the record is in a batch that the node has yet to fetch.
    /// </summary>
    private T? NotArchived<T>(TripId id)
        where T : class =>
        history.Archive.TryInclude(State, id) is null ? throw MissingBatch() : null;

    /// <summary>Adds what is in the state, in place of the blocks that this node lacks.</summary>
    private async Task AddStateAsync(Seal first)
    {
        _changes.Trips.UnionWith(State.Trips.Keys);
        _changes.Reports.UnionWith(
            State.Of(Tables.Reports).Keys.Select(id => (id, State.Cdrs[id].IssuedAt)));
        await _rows.AddAsync(State.Locations.Values.Select(LedgerRows.Of));
        await _rows.AddAsync(State.Evses.Values.Select(x => LedgerRows.Of(x.Published, State)));
        await _rows.AddAsync(State.Tariffs.Keys.Concat(State.OcpiTariffs.Keys)
            .Select(hash => LedgerRows.Of(TariffContent.Find(State, hash)!)));
        await _rows.AddAsync(
            State.TariffHashes.Select(each => LedgerRows.Of(each.Key, 0, first.Time, each.Value)));
    }

    private async Task AddChangesAsync(bool isWhole)
    {
        if (_changes.HasNetted)
        {
            await NoteUnnettedAsync();
        }

        if (_changes.Reshaped.Count > 0)
        {
            await sql.RunAsync(
                "WITH gone AS (DELETE FROM legs WHERE trip_id = ANY ($1)) "
                + "DELETE FROM sessions WHERE trip_id = ANY ($1)",
                _changes.Reshaped.Select(each => each.ToString()).ToList());
        }

        foreach (TripId id in _changes.Trips)
        {
            if (Found(history.Trip(id) ?? NotArchived<RetiredTrip>(id), id, isWhole) is { } trip)
            {
                await _rows.AddAsync(LedgerRows.Of(new ChargeSource(0, trip, null), history));
            }
        }

        foreach ((SessionId id, Timestamp issuedAt) in _changes.Reports)
        {
            RetiredReport? known = history.Report(new ReportPlace(0, id, issuedAt, default))
                ?? NotArchived<RetiredReport>(id.Leg.Trip);
            if (Found(known, id, isWhole) is { } report)
            {
                await _rows.AddAsync(LedgerRows.Of(new ChargeSource(0, null, report), history));
            }
        }
    }

    private async Task NoteUnnettedAsync()
    {
        foreach ((string? trip, string charge, DateTimeOffset at) in await sql.SelectAsync(
            Unnetted,
            row => (row.GetValue(0) as string, row.GetString(1),
                row.GetFieldValue<DateTimeOffset>(2))))
        {
            _ = trip is null
                ? _changes.Reports.Add((SessionId.Parse(charge), new(at.ToUnixTimeMilliseconds())))
                : _changes.Trips.Add(new TripId(Digest.Parse(trip)));
        }
    }

    /// <summary>Writes the new periods, and those that could still change.</summary>
    private async Task AddPeriodsAsync(bool isWhole)
    {
        List<int> numbers = await sql.SelectAsync(
            """
            SELECT period FROM periods WHERE state <> 'FINAL'
            UNION SELECT generate_series(coalesce(max(period), 0) + 1, $1) FROM periods
            """,
            row => row.GetInt32(0), State.OpenPeriodNumber);
        // Each step of netting computes the payments again, and there can be fewer.
        await sql.RunAsync(
            "WITH gone AS (DELETE FROM positions WHERE period = ANY ($1)) "
            + "DELETE FROM payments WHERE period = ANY ($1)",
            numbers);
        foreach (int number in numbers)
        {
            if (Found(history.Period(number), $"period {number}", isWhole) is { } period)
            {
                await _rows.AddAsync(LedgerRows.Of(period));
            }
        }
    }

    private async Task WithdrawEvsesAsync()
    {
        if (_changes.WithdrawnCompanies.Count > 0)
        {
            _changes.WithdrawnEvses.UnionWith(await sql.SelectAsync(
                "SELECT evse_id FROM evses WHERE cpo = ANY ($1) AND NOT withdrawn",
                row => EvseId.Parse(row.GetString(0)), _changes.WithdrawnCompanies.ToList()));
        }

        if (_changes.WithdrawnEvses.Count > 0)
        {
            await sql.RunAsync(
                "UPDATE evses SET withdrawn = true WHERE evse_id = ANY ($1)",
                _changes.WithdrawnEvses.Where(each => LedgerRows.IsWithdrawn(each, State))
                    .Select(each => each.ToString()).ToList());
        }
    }

    /// <summary>A record can be missing only if it began before the first written block.</summary>
    private static T? Found<T>(T? record, object id, bool isWhole)
        where T : class => record ?? (isWhole
            ? throw UserException.Failed(
                $"PostgreSQL needs {id}, which is missing in history.db. Let a node or follower "
                + "that keeps all blocks write to the schema.")
            : null);
}
