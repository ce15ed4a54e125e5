using System.Security.Cryptography;
using Microsoft.Data.Sqlite;
using Tomada.Api.Control;
using Tomada.Node.Common;
using Tomada.Node.Roaming.Cards;
using Tomada.Node.Sqlite;

namespace Tomada.Node.Control.Staff;

/// <summary>Stores named staff accounts and their invitations.</summary>
internal sealed class StaffAccounts(StaffDatabase database, TimeProvider wall)
{
    /// <summary>The size of the random WebAuthn user handle.</summary>
    private const int HandleBytes = 32;

    /// <summary>Creates the account if it is new, adds the roles to it, and replaces its open
    /// invitation.</summary>
    /// <exception cref="ControlProblemException">There are too many accounts.</exception>
    public Task<(string Code, StaffRole Roles, DateTimeOffset Until)> InviteAsync(
        string name, StaffRole roles, bool isReset) => database.WriteAsync(connection =>
    {
        (StaffRole granted, bool isConfirmed) = connection.Select(
            """
            INSERT INTO accounts (name, roles, handle) VALUES (?1, ?2, ?3)
            ON CONFLICT (name) DO UPDATE SET roles = roles | ?2
            RETURNING roles, confirmed
            """,
            row => (row.RolesAt(0), row.GetBoolean(1)),
            name, (int)roles, RandomNumberGenerator.GetBytes(HandleBytes))[0];
        if (connection.Number("SELECT count(*) FROM accounts") > StaffLimits.AccountsMax)
        {
            throw ControlProblem.Unprocessable(
                $"Cannot add {name}: the limit is {StaffLimits.AccountsMax} accounts. Remove one "
                + "with 'tomada staff remove'.",
                $"O limite é de {StaffLimits.AccountsMax} contas. Remova uma delas.");
        }

        // The credentials of an unconfirmed account may have been revoked after the backup.
        if (isReset || !isConfirmed)
        {
            DeleteCredentials(connection, name);
            connection.Execute(
                "UPDATE accounts SET oidc_user = NULL, confirmed = 1 WHERE name = ?1", name);
        }

        string code = StaffSecret.Create();
        DateTimeOffset until = wall.GetUtcNow() + StaffLimits.InvitationLife;
        connection.Execute("DELETE FROM codes WHERE account = ?1", name);
        connection.Execute(
            "INSERT INTO codes VALUES (?1, '', ?2, 0, ?3)",
            StaffSecret.Hash(code), name, until.ToUnixTimeMilliseconds());
        return (code, granted, until);
    });

    /// <summary>Returns the account of a valid invitation.</summary>
    /// <exception cref="ControlProblemException">The invitation is not valid.</exception>
    public string InvitedBy(SqliteConnection connection, string code) => connection.Select(
        "SELECT account FROM codes WHERE hash = ?1 AND account IS NOT NULL AND until > ?2",
        row => row.GetString(0), StaffSecret.Hash(code), wall.NowMs()).SingleOrDefault()
        ?? throw ControlProblem.Unauthorized(
            "This invitation has been used or replaced, or it has expired. Ask your administrator "
            + "for a new one.",
            "Este convite já foi usado, foi substituído ou expirou. Peça um novo ao "
            + "administrador.");

    /// <summary>Uses up an invitation within the caller's write, and returns its account.</summary>
    /// <exception cref="ControlProblemException">The invitation is not valid.</exception>
    public string Accept(SqliteConnection connection, string code)
    {
        string account = InvitedBy(connection, code);
        connection.Execute("DELETE FROM codes WHERE account = ?1", account);
        return account;
    }

    /// <exception cref="ControlProblemException">There is no such account, or it is the last
    /// administrator and would lose that role.</exception>
    public Task SetRolesAsync(string name, StaffRole roles) => database.WriteAsync(connection =>
    {
        if (!roles.HasFlag(StaffRole.Admin))
        {
            RequireNotLastAdmin(connection, name);
        }

        return RequireFound(
            connection.Execute("UPDATE accounts SET roles = ?2 WHERE name = ?1", name, (int)roles),
            name);
    });

    /// <summary>Deletes an account with its passkeys, invitation and sign-ins.</summary>
    /// <exception cref="ControlProblemException">There is no such account, or it is the last
    /// administrator.</exception>
    public Task RemoveAsync(string name) => database.WriteAsync(connection =>
    {
        RequireNotLastAdmin(connection, name);
        DeleteCredentials(connection, name);
        return RequireFound(connection.Execute("DELETE FROM accounts WHERE name = ?1", name), name);
    });

    public Task<StaffAccountAnswer[]> ListAsync() => database.ReadAsync(
        connection => connection.Select(
            """
            SELECT name, roles, (SELECT count(*) FROM passkeys WHERE account = name),
                oidc_user IS NOT NULL,
                (SELECT until FROM codes WHERE account = name AND until > ?1),
                last_sign_in, confirmed
            FROM accounts ORDER BY name
            """,
            row => new StaffAccountAnswer(
                row.GetString(0), row.RolesAt(1).Names(), row.GetInt32(2), row.GetBoolean(3),
                row.TimeOrNull(4), row.TimeOrNull(5), row.GetBoolean(6)),
            wall.NowMs()).ToArray());

    /// <summary>Another administrator counts only while they have a way to sign in.</summary>
    private void RequireNotLastAdmin(SqliteConnection connection, string name)
    {
        long last = connection.Number(
            """
            SELECT count(*) FROM accounts WHERE name = ?1 AND roles & ?2 AND NOT EXISTS (
                SELECT 1 FROM accounts other WHERE other.name != ?1 AND other.roles & ?2 AND (
                    other.oidc_user IS NOT NULL
                    OR other.name IN (SELECT account FROM passkeys)
                    OR other.name IN (SELECT account FROM codes WHERE until > ?3)))
            """,
            name, (int)StaffRole.Admin, wall.NowMs());
        if (last > 0)
        {
            throw ControlProblem.Unprocessable(
                $"{name} is the last administrator. First give that role to another person who "
                + "can sign in, or invite one with it.",
                $"{name} é a última conta com a permissão Administração. Antes, dê essa permissão "
                + "a outra pessoa que consiga entrar, ou convide alguém com ela.");
        }
    }

    private static void DeleteCredentials(SqliteConnection connection, string name)
    {
        connection.Execute("DELETE FROM passkeys WHERE account = ?1", name);
        connection.Execute("DELETE FROM sign_ins WHERE account = ?1", name);
        connection.Execute("DELETE FROM codes WHERE account = ?1", name);
    }

    private static int RequireFound(int rows, string name) => rows > 0
        ? rows
        : throw ControlProblem.NotFound(
            $"There is no account {name}. Check the name with 'tomada staff list'.",
            $"A conta {name} não existe. Recarregue a página.");
}
