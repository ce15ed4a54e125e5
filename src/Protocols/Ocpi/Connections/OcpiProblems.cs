using System.Collections.Concurrent;
using System.Collections.Immutable;
using Microsoft.Data.Sqlite;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Node.Sqlite;

namespace Tomada.Node.Ocpi.Connections;

/// <summary>Something that staff must look at. No field may contain a card ID.</summary>
/// <param name="Connection">The connection's name.</param>
/// <param name="Kind">A name such as <c>cdr-difference</c>, which the manual explains.</param>
/// <param name="Key">The object, unique within the kind.</param>
/// <param name="Text">What is wrong, and what to do.</param>
internal sealed record OcpiProblem(string Connection, string Kind, string Key, string Text)
{
    /// <summary>Problems with the same cause, such as one tariff, are listed together.</summary>
    public string Group { get; init; } = "";

    /// <summary>
    /// Single words such as <c>accept</c>, for <see cref="OcpiProblems.Handle"/>. A problem without
    /// actions can be dismissed.
    /// </summary>
    public ImmutableArray<string> Actions { get; init; } = [];

    /// <summary>Whether money is in doubt. Such a problem is never dropped to save space.</summary>
    public bool IsAboutMoney { get; init; }

    /// <summary>The number that staff use. It is set when the problem is read.</summary>
    public long Number { get; init; }

    /// <summary>When it was first raised. It is set when the problem is read.</summary>
    public DateTimeOffset Since { get; init; }
}

/// <summary>The list of problems for staff. Thread-safe.</summary>
internal sealed class OcpiProblems(Database database, TimeProvider clock)
{
    public const string Dismiss = "dismiss";

    private const string Select =
        "SELECT connection, kind, key, text, grouping, actions, is_money, number, since "
        + "FROM problems ";

    private readonly ConcurrentDictionary<
        string, Func<OcpiProblem, string, CancellationToken, Task<string?>>> _handlers = [];

    public static StoreExtension Tables { get; } = new("problems", [
        """
        CREATE TABLE problems (
            number INTEGER PRIMARY KEY AUTOINCREMENT, connection TEXT NOT NULL, kind TEXT NOT NULL,
            key TEXT NOT NULL, text TEXT NOT NULL, grouping TEXT NOT NULL, actions TEXT NOT NULL,
            is_money INTEGER NOT NULL, since INTEGER NOT NULL, UNIQUE (connection, kind, key));
        """,
        "UPDATE problems SET actions = 'separate dismiss' WHERE kind = 'second-cdr';",
    ]);

    /// <summary>Adds or updates a problem, inside the caller's write.</summary>
    public void Raise(SqliteConnection db, OcpiProblem problem)
    {
        string text = Line(problem.Text);
        object[] values =
        [
            problem.Connection, problem.Kind, problem.Key, text, Line(problem.Group),
            string.Join(' ', problem.Actions), problem.IsAboutMoney,
        ];
        // An upsert would use up a number at each repetition.
        if (db.Execute(
            "UPDATE problems SET text = ?4, grouping = ?5, actions = ?6, is_money = ?7 "
            + "WHERE connection = ?1 AND kind = ?2 AND key = ?3", values) == 0)
        {
            db.Execute(
                "INSERT INTO problems VALUES (NULL, ?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8)",
                [.. values, clock.GetUtcNow().ToUnixTimeMilliseconds()]);
        }
    }

    public Task RaiseAsync(OcpiProblem problem) => database.WriteAsync(db => Raise(db, problem));

    /// <summary>Removes a problem if it is listed, inside the caller's write.</summary>
    public static void Clear(SqliteConnection db, string connection, string kind, string key) =>
        db.Execute(
            "DELETE FROM problems WHERE connection = ?1 AND kind = ?2 AND key = ?3",
            connection, kind, key);

    public bool Has(string connection, string kind, string key) => database.Read(db => db.Number(
        "SELECT count(*) FROM problems WHERE connection = ?1 AND kind = ?2 AND key = ?3",
        connection, kind, key)) > 0;

    public Task ClearAsync(string connection, string kind, string key) =>
        database.WriteAsync(db => Clear(db, connection, kind, key));

    /// <summary>
    /// Sets the handler for the actions of a kind. It gets the problem and the action, and returns
    /// why the action failed. If it returns null, the problem is cleared.
    /// </summary>
    public void Handle(
        string kind, Func<OcpiProblem, string, CancellationToken, Task<string?>> handler) =>
        _handlers[kind] = handler;

    /// <summary>Lists problems in the order in which they were raised.</summary>
    public List<OcpiProblem> List(
        string? connection = null, string? kind = null, long after = 0,
        int limit = OcpiLimits.PageSizeMax) =>
        database.Read(db => db.Select(
            Select + "WHERE number > ?3 AND ?1 IN ('', connection) AND ?2 IN ('', kind) "
            + "ORDER BY number LIMIT ?4",
            Read, connection ?? "", kind ?? "", after, limit));

    public OcpiProblem? Find(long number) =>
        database.Read(db => db.Select(Select + "WHERE number = ?1", Read, number)).FirstOrDefault();

    public long Count(string connection, bool onlyMoney = false) => database.Read(db => db.Select(
        "SELECT count(*) FROM problems WHERE connection = ?1 AND is_money >= ?2",
        row => row.GetInt64(0), connection, onlyMoney))[0];

    /// <summary>Runs an action that staff chose; returns why it failed, or null.</summary>
    public async Task<string?> ResolveAsync(
        OcpiProblem problem, string action, CancellationToken ct)
    {
        ImmutableArray<string> allowed = problem.Actions.IsEmpty ? [Dismiss] : problem.Actions;
        if (!allowed.Contains(action))
        {
            return $"Problem {problem.Number} has no action '{action}'. Use "
                + $"{string.Join(" or ", allowed)}.";
        }

        if (!problem.Actions.IsEmpty && _handlers.TryGetValue(problem.Kind, out var handler)
            && await handler(problem, action, ct) is { } why)
        {
            return why;
        }

        // The handler may have raised the problem again with a new text.
        await database.WriteAsync(db => db.Execute(
            "DELETE FROM problems WHERE number = ?1 AND text = ?2", problem.Number, problem.Text));
        return null;
    }

    /// <summary>Drops the oldest problems of each kind that has too many.</summary>
    public Task TrimAsync(int perKindMax = OcpiLimits.ProblemsPerKindMax) =>
        database.WriteAsync(db => db.Execute(
            """
            DELETE FROM problems WHERE number IN (SELECT number FROM (
                SELECT number, row_number() OVER (
                    PARTITION BY connection, kind ORDER BY number DESC) AS place
                FROM problems WHERE NOT is_money) WHERE place > ?1)
            """,
            perKindMax));

    private static string Line(string text) => string.Concat(text.EnumerateRunes()
        .Take(OcpiLimits.ProblemTextMax)
        .Select(each => System.Text.Rune.IsControl(each) ? " " : each.ToString()));

    private static OcpiProblem Read(SqliteDataReader row) =>
        new(row.GetString(0), row.GetString(1), row.GetString(2), row.GetString(3))
        {
            Group = row.GetString(4),
            Actions = [.. row.GetString(5).Split(' ', StringSplitOptions.RemoveEmptyEntries)],
            IsAboutMoney = row.GetBoolean(6),
            Number = row.GetInt64(7),
            Since = DateTimeOffset.FromUnixTimeMilliseconds(row.GetInt64(8)),
        };
}
