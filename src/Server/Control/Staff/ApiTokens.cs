using Microsoft.Data.Sqlite;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Node.Common;
using Tomada.Node.Roaming.Cards;
using Tomada.Node.Sqlite;

namespace Tomada.Node.Control.Staff;

/// <summary>Stores the named tokens with which programs call the control API.</summary>
internal sealed class ApiTokens(StaffDatabase database, TimeProvider wall)
{
    /// <summary>Lets secret scanners recognize a token.</summary>
    private const string Prefix = "tomada_";

    private const string Scheme = "Bearer ";

    // A health check reads only memory. Each write replaces this copy.
    private volatile Expiry[] _expiries = [];

    /// <summary>Returns whether a text has the form of a token.</summary>
    public static bool IsSecret(string text) => text.Length >= Prefix.Length + StaffSecret.Length
        && text.StartsWith(Prefix, StringComparison.OrdinalIgnoreCase);

    /// <exception cref="ControlProblemException">The name is taken, or there are too many tokens.
    /// </exception>
    public Task<NewApiTokenAnswer> CreateAsync(
        string name, StaffRole roles, int days, string creator) =>
        database.WriteAsync(connection =>
        {
            if (connection.Number("SELECT count(*) FROM tokens WHERE name = ?1", name) > 0)
            {
                throw ControlProblem.Unprocessable(
                    $"The API token {name} exists already. Choose another name, or revoke it with "
                    + "'tomada token revoke'.",
                    $"O token {name} já existe. Escolha outro nome ou revogue-o.");
            }

            if (connection.Number("SELECT count(*) FROM tokens") >= StaffLimits.TokensMax)
            {
                throw ControlProblem.Unprocessable(
                    $"Cannot create {name}: the limit is {StaffLimits.TokensMax} API tokens. "
                    + "Revoke one with 'tomada token revoke'.",
                    $"O limite é de {StaffLimits.TokensMax} tokens de API. Revogue um deles.");
            }

            string secret = Prefix + StaffSecret.Create();
            DateTimeOffset now = DateTimeOffset.FromUnixTimeMilliseconds(wall.NowMs());
            DateTimeOffset until = now.AddDays(days);
            connection.Execute(
                "INSERT INTO tokens VALUES (?1, ?2, ?3, ?4, ?5, ?6, 1)",
                name, StaffSecret.Hash(secret), (int)roles, creator, now.ToUnixTimeMilliseconds(),
                until.ToUnixTimeMilliseconds());
            _expiries = ReadExpiries(connection);
            return new NewApiTokenAnswer(
                new ApiTokenAnswer(name, roles.Names(), creator, now, until, Confirmed: true),
                secret);
        });

    /// <summary>Returns the owner of the token in an Authorization header, or null.</summary>
    public async Task<Caller?> FindAsync(string? header) =>
        header is not null && header.StartsWith(Scheme + Prefix, StringComparison.Ordinal)
            ? await database.ReadAsync(connection => connection.Select(
                """
                SELECT name, roles, until FROM tokens
                WHERE hash = ?1 AND confirmed AND (until IS NULL OR until > ?2)
                """,
                row => new Caller(
                    Caller.TokenActor(row.GetString(0)), row.RolesAt(1), row.TimeOrNull(2)),
                StaffSecret.Hash(header[Scheme.Length..]), wall.NowMs()).SingleOrDefault())
            : null;

    /// <summary>Reads the stored expiries. Call it before the first request.</summary>
    public async Task LoadAsync() => _expiries = await database.ReadAsync(ReadExpiries);

    /// <summary>The tasks name no token, because all staff see them.</summary>
    public IEnumerable<HealthFinding> CheckHealth()
    {
        DateTimeOffset now = wall.GetUtcNow();
        return
            from each in _expiries
            where (each.Until - now).Duration() <= each.Notice
            group each by each.Until into same
            let hasExpired = same.Key <= now
            select new HealthFinding(
                HealthCodes.TaskOpen, $"tokens/{same.Key.ToUnixTimeMilliseconds()}",
                $"An API token {(hasExpired ? "expired" : "expires")} at {Display.Time(same.Key)}. "
                + "Find it with 'tomada token list', give its program a new one, and revoke it.")
            {
                Duty = new(hasExpired ? "replaceExpiredToken" : "replaceToken", "settings/tokens"),
            };
    }

    public Task<ApiTokenAnswer[]> ListAsync() => database.ReadAsync(
        connection => connection.Select(
            "SELECT name, roles, created_by, created, until, confirmed FROM tokens ORDER BY name",
            row => new ApiTokenAnswer(
                row.GetString(0), row.RolesAt(1).Names(), row.GetString(2),
                row.TimeOrNull(3)!.Value, row.TimeOrNull(4), row.GetBoolean(5))).ToArray());

    /// <exception cref="ControlProblemException">There is no such token.</exception>
    public async Task RevokeAsync(string name)
    {
        long revoked = await database.WriteAsync(connection =>
        {
            long rows = connection.Execute("DELETE FROM tokens WHERE name = ?1", name);
            _expiries = ReadExpiries(connection);
            return rows;
        });
        if (revoked == 0)
        {
            throw ControlProblem.NotFound(
                $"There is no API token {name}. Check the name with 'tomada token list'.",
                $"O token {name} não existe. Recarregue a página.");
        }
    }

    private static Expiry[] ReadExpiries(SqliteConnection connection) =>
    [
        .. connection.Select(
            "SELECT until, min((until - created) / 10, ?1) FROM tokens WHERE until IS NOT NULL",
            row => new Expiry(row.TimeOrNull(0)!.Value, TimeSpan.FromMilliseconds(row.GetInt64(1))),
            (long)StaffLimits.TokenNotice.TotalMilliseconds),
    ];

    private sealed record Expiry(DateTimeOffset Until, TimeSpan Notice);
}
