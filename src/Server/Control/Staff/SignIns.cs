using Microsoft.Data.Sqlite;
using Tomada.Api.Control;
using Tomada.Node.Common;
using Tomada.Node.Roaming.Cards;
using Tomada.Node.Sqlite;

namespace Tomada.Node.Control.Staff;

/// <summary>A new sign-in and the secret for its cookie.</summary>
internal sealed record NewSignIn(string Secret, Caller Caller);

/// <summary>Stores single-use links and the browsers that are signed in.</summary>
internal sealed class SignIns(StaffDatabase database, AuditLog audit, TimeProvider wall)
{
    /// <summary>Creates a link that is valid for one sign-in.</summary>
    public async Task<(string Id, string Code, DateTimeOffset Until)> CreateLinkAsync(
        StaffRole roles)
    {
        (string id, string code) = (StaffSecret.CreateId(), StaffSecret.Create());
        DateTimeOffset until = wall.GetUtcNow() + StaffLimits.LinkLife;
        await database.WriteAsync(connection =>
        {
            connection.Execute(
                """
                DELETE FROM codes WHERE hash IN (SELECT hash FROM codes WHERE account IS NULL
                    ORDER BY until DESC LIMIT -1 OFFSET ?1)
                """,
                StaffLimits.LinksMax - 1);
            return connection.Execute(
                "INSERT INTO codes VALUES (?1, ?2, NULL, ?3, ?4)",
                StaffSecret.Hash(code), id, (int)roles, until.ToUnixTimeMilliseconds());
        });
        return (id, code, until);
    }

    /// <summary>Signs in with a link. Returns null if it is used, expired or unknown.</summary>
    public Task<NewSignIn?> RedeemLinkAsync(string code, string address) =>
        database.WriteAsync(connection => connection.Select(
            """
            DELETE FROM codes WHERE hash = ?1 AND account IS NULL AND until > ?2
            RETURNING id, roles
            """,
            row => (Id: row.GetString(0), Roles: row.RolesAt(1)),
            StaffSecret.Hash(code), wall.NowMs()) is [var link]
            ? Add(connection, link.Id, null, link.Roles, "link", address)
            : null);

    /// <summary>Signs an account in, within the write that checked its credential.</summary>
    /// <exception cref="ControlProblemException">The account is not confirmed.</exception>
    public NewSignIn Start(
        SqliteConnection connection, string account, string method, string address) =>
        connection.Select(
            "UPDATE accounts SET last_sign_in = ?2 WHERE name = ?1 AND confirmed RETURNING roles",
            row => row.RolesAt(0), account, wall.NowMs()) is [var roles]
            ? Add(connection, StaffSecret.CreateId(), account, roles, method, address)
            : throw ControlProblem.Unauthorized(
                $"The account {account} is disabled, because the node was restored from a backup. "
                + "Ask its operator to run 'tomada staff confirm'.",
                $"A conta {account} está desativada, porque o nó foi restaurado de um backup. "
                + "Peça ao responsável que execute 'tomada staff confirm'.");

    /// <summary>Returns the owner of a cookie with its current roles, or null.</summary>
    public Task<Caller?> FindAsync(string secret) => database.ReadAsync(
        connection => connection.Select(
            """
            SELECT id, account, coalesce(accounts.roles, sign_ins.roles), until
            FROM sign_ins LEFT JOIN accounts ON name = account
            WHERE hash = ?1 AND until > ?2 AND (account IS NULL OR confirmed)
            """,
            row => new Caller(ActorOf(row), row.RolesAt(2), row.TimeOrNull(3), row.TextOrNull(1)),
            StaffSecret.Hash(secret), wall.NowMs()).SingleOrDefault());

    /// <summary>Returns the owner of the first valid cookie, or null.</summary>
    public async Task<Caller?> FindAsync(string[] secrets)
    {
        foreach (string secret in secrets)
        {
            if (await FindAsync(secret) is { } caller)
            {
                return caller;
            }
        }

        return null;
    }

    public Task<StaffSignInAnswer[]> ListAsync() => database.ReadAsync(
        connection => connection.Select(
            """
            SELECT id, account, method, address, until FROM sign_ins WHERE until > ?1
            ORDER BY until DESC
            """,
            row => new StaffSignInAnswer(
                row.GetString(0), ActorOf(row), row.GetString(2), row.GetString(3),
                row.TimeOrNull(4)!.Value),
            wall.NowMs()).ToArray());

    /// <summary>Ends the sign-in of a cookie.</summary>
    public Task EndAsync(string secret) => database.WriteAsync(connection =>
        connection.Execute("DELETE FROM sign_ins WHERE hash = ?1", StaffSecret.Hash(secret)));

    /// <summary>Ends one sign-in by its ID, or all of an account. Returns how many ended.</summary>
    public Task<int> RevokeAsync(string accountOrId) => database.WriteAsync(connection =>
        connection.Execute(
            "DELETE FROM sign_ins WHERE (account = ?1 OR id = ?1) AND until > ?2",
            accountOrId, wall.NowMs()));

    private static string ActorOf(SqliteDataReader row) =>
        ActorOf(row.GetString(0), row.TextOrNull(1));

    private static string ActorOf(string id, string? account) =>
        account is null ? Caller.LinkActor(id) : Caller.AccountActor(account);

    private NewSignIn Add(
        SqliteConnection connection, string id, string? account, StaffRole roles, string method,
        string address)
    {
        string secret = StaffSecret.Create();
        DateTimeOffset until = wall.GetUtcNow() + StaffLimits.SignInLife;
        connection.Execute(
            """
            DELETE FROM sign_ins WHERE until <= ?1 OR hash IN (
                SELECT hash FROM sign_ins WHERE account IS ?2
                ORDER BY until DESC LIMIT -1 OFFSET ?3)
            """,
            wall.NowMs(), CardTables.OrNull(account), StaffLimits.SignInsMax - 1);
        connection.Execute(
            "INSERT INTO sign_ins VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7)",
            StaffSecret.Hash(secret), id, CardTables.OrNull(account), (int)roles, method, address,
            until.ToUnixTimeMilliseconds());
        string actor = ActorOf(id, account);
        audit.Add(connection, actor, address, "signIn", method, StatusCodes.Status204NoContent);
        return new NewSignIn(secret, new Caller(actor, roles, until, account));
    }
}
