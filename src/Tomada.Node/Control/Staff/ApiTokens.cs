using Tomada.Api.Control;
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

    /// <summary>Returns whether a text has the form of a token.</summary>
    public static bool IsSecret(string text) => text.Length >= Prefix.Length + StaffSecret.Length
        && text.StartsWith(Prefix, StringComparison.OrdinalIgnoreCase);

    /// <exception cref="ControlProblemException">The name is taken, or there are too many tokens.
    /// </exception>
    public Task<NewApiTokenAnswer> CreateAsync(
        string name, StaffRole roles, int? days, string creator) =>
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
            DateTimeOffset? until = days is { } valid ? now.AddDays(valid) : null;
            connection.Execute(
                "INSERT INTO tokens VALUES (?1, ?2, ?3, ?4, ?5, ?6, 1)",
                name, StaffSecret.Hash(secret), (int)roles, creator, now.ToUnixTimeMilliseconds(),
                CardTables.OrNull(until?.ToUnixTimeMilliseconds()));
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

    public Task<ApiTokenAnswer[]> ListAsync() => database.ReadAsync(
        connection => connection.Select(
            "SELECT name, roles, created_by, created, until, confirmed FROM tokens ORDER BY name",
            row => new ApiTokenAnswer(
                row.GetString(0), row.RolesAt(1).Names(), row.GetString(2),
                row.TimeOrNull(3)!.Value, row.TimeOrNull(4), row.GetBoolean(5))).ToArray());

    /// <exception cref="ControlProblemException">There is no such token.</exception>
    public async Task RevokeAsync(string name)
    {
        if (await database.WriteAsync(
            connection => connection.Execute("DELETE FROM tokens WHERE name = ?1", name)) == 0)
        {
            throw ControlProblem.NotFound(
                $"There is no API token {name}. Check the name with 'tomada token list'.",
                $"O token {name} não existe. Recarregue a página.");
        }
    }
}
