using Microsoft.Data.Sqlite;
using Tomada.Api.Control;
using Tomada.Charging;
using Tomada.Node.Roaming.Journal;
using Tomada.Node.Sqlite;
using Tomada.Primitives;

namespace Tomada.Node.Sessions;

/// <summary>
/// Searches the company's sessions and fees. The unfinished ones go into a temporary table, so the
/// list, its totals and its file apply the same condition to them and to the stored rows.
/// </summary>
internal sealed class SessionHistory
{
    private const string Unfinished = "temp.unfinished";

    private const string Sums =
        "count(energy_wh), sum(energy_wh), count(is_estimate), count(lacks_plan), sum(billed), "
        + "sum(margin), sum(receivable), sum(payable), min(currency), max(currency)";

    private readonly Dictionary<string, CompanyCharge?> _unfinished = [];
    private readonly Dictionary<string, ListedCharge> _rows = [];
    private readonly SessionSources _sources;
    private readonly SessionCondition _condition;
    private readonly BillStore _store;
    private readonly bool _isById;
    private readonly long _untilMs;

    private SessionHistory(BillStore store, SessionSources sources, SessionQuery query)
    {
        (_store, _sources, _untilMs) = (store, sources, query.Until?.UnixMs ?? long.MaxValue);

        // A text that is an ID needs no search through all sessions.
        List<CompanyCharge> named = query.Text is { } text
            ? new SessionFinder(sources, SessionHistoryLimits.RowsPerPage).Find(text, query.Named)
            : [];
        _isById = named.Count > 0;
        _condition = new(sources, _isById ? query with { Text = null } : query);
        ChargePricer pricer = new(sources);
        foreach ((string key, CompanyCharge? charge) in _isById
            ? named.Select(each => (each.Id, (CompanyCharge?)each))
            : Listing.ListUnfinished(sources, query.From?.UnixMs ?? 0, _untilMs))
        {
            _unfinished[key] = charge;
            if (charge is not null)
            {
                // An estimate is in no sum, so it is priced only if a page has it.
                _rows[key] = sources.List(charge.IsEstimate ? charge : pricer.Price(charge));
            }
        }
    }

    /// <summary>Whether no session of its time can be missing.</summary>
    public bool IsComplete { get; private set; }

    /// <summary>Books what has changed, for a search.</summary>
    /// <param name="keeper">Keeps the stored rows.</param>
    /// <param name="sources">The records.</param>
    /// <param name="query">The filter.</param>
    /// <param name="ct">Cancels the booking.</param>
    /// <param name="pagesMax">See <see cref="Bookkeeper.CatchUpAsync"/>.</param>
    public static async Task<SessionHistory> OpenAsync(
        Bookkeeper keeper, SessionSources sources, SessionQuery query, CancellationToken ct,
        int pagesMax = JournalLimits.PagesPerRequestMax)
    {
        // A session that finishes after this is still listed once, as it was here.
        SessionHistory history = new(keeper.Store, sources, query);
        history.IsComplete = (history._isById || await keeper.CatchUpAsync(ct, pagesMax))
            && sources.HasAll(query.From, query.Until);
        return history;
    }

    /// <summary>Reads a page, the latest start first. Its cursor is null after the last row.
    /// </summary>
    public (ListedCharge[] Rows, SessionCursor? Next) Read(SessionCursor after, int limit)
    {
        // With two upper bounds, SQLite could start each page at the higher one.
        after = after.StartedMs < _untilMs ? after : new(_untilMs, "");
        int at = _condition.Values.Count;
        (string Key, ListedCharge Row)[] found =
        [
            .. Select(
                ListRows.Content, after.StartedMs,
                $"AND (+started_ms < ?{at + 1} OR key < ?{at + 2}) "
                    + $"ORDER BY started_ms DESC, key DESC LIMIT ?{at + 3}",
                row => row.GetString(0) is var key && _rows.TryGetValue(key, out var unfinished)
                    ? (key, unfinished)
                    : (key, ListRows.Read(row)),
                after.Key, limit + 1)
                .OrderByDescending(each => each.Item2.StartedAt.UnixMs)
                .ThenByDescending(each => each.key, StringComparer.Ordinal).Take(limit + 1),
        ];
        ChargePricer pricer = new(_sources);
        int open = _sources.History.State.OpenPeriodNumber;
        return (
            [
                .. found.Take(limit).Select(x => _unfinished.GetValueOrDefault(x.Key) is { } charge
                    ? _sources.List(pricer.Price(charge))
                    : x.Row.StandingIn(open)),
            ],
            found.Length > limit
                ? new SessionCursor(found[^2].Row.StartedAt.UnixMs, found[^2].Key)
                : null);
    }

    /// <summary>Reads all rows, a page at a time.</summary>
    public IEnumerable<ListedCharge> ReadAll()
    {
        for (SessionCursor? next = SessionCursor.First; next is not null;)
        {
            (ListedCharge[] rows, next) = Read(next.Value, SessionHistoryLimits.RowsPerFilePage);
            foreach (ListedCharge row in rows)
            {
                yield return row;
            }
        }
    }

    /// <summary>Adds up all rows. Estimated amounts are left out.</summary>
    public SessionTotalsAnswer Sum()
    {
        // Grouping takes twice as long, and most companies have one currency.
        var sums = Select(Sums, _untilMs - 1, "", ReadSums);
        if (sums.Exists(each => each.IsMixed))
        {
            sums = Select(Sums, _untilMs - 1, "GROUP BY currency", ReadSums);
        }

        return new(
            Count(0), Count(1), Count(2), Count(3), Amounts(4), Amounts(5), Amounts(6), Amounts(7),
            IsComplete);

        long Count(int column) => sums.Sum(each => each.Values[column] ?? 0);

        Money[] Amounts(int column) => JournalSum.Amounts(
            from each in sums
            where each.Values[column] is not null
            select new JournalSum { Currency = each.Currency!, Value = each.Values[column] ?? 0 });

        static (long?[] Values, string? Currency, bool IsMixed) ReadSums(SqliteDataReader row) => (
            [.. Enumerable.Range(0, 8).Select(column => row[column] as long?)], row[8] as string,
            !Equals(row[8], row[9]));
    }

    /// <summary>Runs a query on both tables, for the rows that started at or before a time. That
    /// parameter follows those of the condition.</summary>
    private List<T> Select<T>(
        string columns, long lastMs, string end, Func<SqliteDataReader, T> read,
        params object[] more) => _store.Query(db =>
    {
        db.Execute(
            $"CREATE TABLE IF NOT EXISTS {Unfinished} AS SELECT * FROM session_list LIMIT 0");
        db.Execute("CREATE INDEX IF NOT EXISTS temp.unfinished_key ON unfinished (key)");
        foreach ((string key, ListedCharge row) in
            _rows.Where(each => each.Value.StartedAt.UnixMs <= lastMs))
        {
            new ListRows(db).Insert(Unfinished, key, row, 0, [], []);
        }

        object[] values = [.. _condition.Values, lastMs, .. more, Query.ToList(_unfinished.Keys)];
        string where = $"WHERE started_ms <= ?{_condition.Values.Count + 1} AND {_condition.Sql}";
        List<T> found =
            db.Select($"SELECT {columns} FROM {Unfinished} {where} {end}", read, values);
        db.Execute($"DELETE FROM {Unfinished}");
        return _isById
            ? found
            : [.. found, .. db.Select(
                $"SELECT {columns} FROM session_list INDEXED BY {_condition.Index} {where} "
                    + "AND number NOT IN (SELECT number FROM session_list "
                    + $"WHERE key IN {Query.ListAt(values.Length)}) {end}",
                read, values)];
    });
}
