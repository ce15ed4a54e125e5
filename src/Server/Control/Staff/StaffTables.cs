using Microsoft.Data.Sqlite;
using Tomada.Node.Common;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage;

namespace Tomada.Node.Control.Staff;

/// <summary>The schema of staff.db, and the conversions that its queries share.</summary>
internal static class StaffTables
{
    // Times are Unix milliseconds. A row of codes or sign_ins without an account belongs to a link
    // from 'tomada company open', and carries its own roles.
    private const string Schema =
        """
        CREATE TABLE accounts (
            name TEXT NOT NULL PRIMARY KEY, roles INTEGER NOT NULL, handle BLOB NOT NULL,
            oidc_user TEXT UNIQUE, last_sign_in INTEGER, confirmed INTEGER NOT NULL DEFAULT 1);
        CREATE TABLE passkeys (
            id BLOB NOT NULL PRIMARY KEY, account TEXT NOT NULL, public_key BLOB NOT NULL,
            counter INTEGER NOT NULL);
        CREATE INDEX passkeys_by_account ON passkeys (account);
        CREATE TABLE tokens (
            name TEXT NOT NULL PRIMARY KEY, hash BLOB NOT NULL UNIQUE, roles INTEGER NOT NULL,
            created_by TEXT NOT NULL, created INTEGER NOT NULL, until INTEGER,
            confirmed INTEGER NOT NULL DEFAULT 1);
        CREATE TABLE codes (
            hash BLOB NOT NULL PRIMARY KEY, id TEXT NOT NULL, account TEXT UNIQUE,
            roles INTEGER NOT NULL, until INTEGER NOT NULL);
        CREATE TABLE sign_ins (
            hash BLOB NOT NULL PRIMARY KEY, id TEXT NOT NULL, account TEXT,
            roles INTEGER NOT NULL, method TEXT NOT NULL, address TEXT NOT NULL,
            until INTEGER NOT NULL);
        CREATE TABLE audit_log (
            number INTEGER NOT NULL PRIMARY KEY, time INTEGER NOT NULL, actor TEXT NOT NULL,
            address TEXT NOT NULL, action TEXT NOT NULL, subject TEXT, status INTEGER);
        CREATE INDEX audit_log_by_actor ON audit_log (actor, number);
        """;

    // Settings and sent problems are JSON. The ID changes with the settings.
    private const string Notifications =
        """
        CREATE TABLE notifications (
            channel TEXT NOT NULL PRIMARY KEY, id TEXT NOT NULL, settings TEXT NOT NULL,
            sent TEXT NOT NULL, sent_at INTEGER NOT NULL);
        """;

    public static DatabaseSpec Spec { get; } = Databases.Staff.WithSteps(Schema, Notifications);

    public static long NowMs(this TimeProvider wall) => wall.GetUtcNow().ToUnixTimeMilliseconds();

    public static StaffRole RolesAt(this SqliteDataReader row, int column) =>
        (StaffRole)row.GetInt32(column);

    /// <summary>Returns the name of an account or API token in lower case.</summary>
    /// <exception cref="ControlProblemException">The name is invalid.</exception>
    public static string ParseName(string name)
    {
        // A token's secret that is pasted in place of its name must not reach a log.
        if (ApiTokens.IsSecret(name))
        {
            throw ControlProblem.BadRequest(
                "The name looks like the secret of an API token. Send the token's name from "
                + "'tomada token list' instead.");
        }

        return TryParseName(name) ?? throw ControlProblem.Invalid(
            "name", name,
            $"1 to {StaffLimits.NameLengthMax} letters, digits and . _ - + ' @, such as "
            + "ana@aratu.example");
    }

    /// <summary>Returns null if the name is invalid.</summary>
    public static string? TryParseName(string name) =>
        name.Length is > 0 and <= StaffLimits.NameLengthMax
        && name.All(each => char.IsAsciiLetterOrDigit(each) || "._-+'@".Contains(each))
            ? name.ToLowerInvariant()
            : null;
}
