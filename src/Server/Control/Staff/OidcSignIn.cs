using Microsoft.Data.Sqlite;
using Tomada.Node.Common;
using Tomada.Node.Sqlite;

namespace Tomada.Node.Control.Staff;

/// <summary>
/// Signs in the users of an OpenID Connect provider. A user needs an account, and is linked to it
/// at the first sign-in: by an invitation's link, or while the invitation is valid, by a verified
/// email address that equals the account's name.
/// </summary>
internal sealed class OidcSignIn(
    OidcProvider provider,
    StaffDatabase database,
    StaffAccounts accounts,
    SignIns signIns,
    TimeProvider wall)
{
    private readonly Challenges<Attempt> _attempts = new(wall);

    public OidcProvider Provider => provider;

    /// <summary>Starts a sign-in. Returns its state and the URL to open.</summary>
    /// <exception cref="ControlProblemException">The invitation is not valid, or the provider
    /// cannot be used.</exception>
    public async Task<(string State, string Url)> StartAsync(
        string? invitation, CancellationToken stop)
    {
        if (invitation is not null)
        {
            await database.ReadAsync(connection => accounts.InvitedBy(connection, invitation));
        }

        Attempt attempt = new(StaffSecret.Create(), StaffSecret.Create(), invitation);
        string state = _attempts.Add(attempt);
        return (state,
            await provider.AuthorizationUrlAsync(state, attempt.Nonce, attempt.Verifier, stop));
    }

    /// <exception cref="ControlProblemException">The sign-in is rejected.</exception>
    public async Task<NewSignIn> FinishAsync(
        string code, string state, string address, CancellationToken stop)
    {
        Attempt attempt = _attempts.Take(state);
        OidcUser user = await provider.RedeemAsync(code, attempt.Nonce, attempt.Verifier, stop);
        return await database.WriteAsync(connection => signIns.Start(
            connection, AccountOf(connection, user, attempt.Invitation), "oidc", address));
    }

    private string LinkByEmail(SqliteConnection connection, OidcUser user)
    {
        if (user.VerifiedEmail is not { } email || !email.Contains('@', StringComparison.Ordinal))
        {
            throw ControlProblem.Unauthorized(
                "You have no account here, and the provider sent no verified email address. Open "
                + "an invitation from your administrator.",
                "Você não tem conta aqui, e o provedor não enviou um e-mail verificado. Abra "
                + "um convite do seu administrador.");
        }

        // An address can pass to another person, and a lost device can still be signed in at the
        // provider. An address therefore opens only an account that nobody has used.
        string name = StaffTables.TryParseName(email) ?? "";
        if (connection.Execute(
            """
            UPDATE accounts SET oidc_user = ?2 WHERE name = ?1 AND last_sign_in IS NULL
                AND EXISTS (SELECT 1 FROM codes WHERE account = ?1 AND until > ?3)
            """,
            name, user.Id, wall.NowMs()) == 0)
        {
            throw ControlProblem.Unauthorized(
                $"'{ControlProblem.Shorten(email)}' has no account here, its invitation has "
                + "expired, or its account is not linked to you. Ask your administrator for an "
                + "invitation.",
                $"{ControlProblem.Shorten(email)} não tem conta aqui, o convite expirou ou a "
                + "conta não está vinculada a você. Peça um convite ao administrador.");
        }

        // The unused invitation would let whoever finds it add a passkey.
        connection.Execute("DELETE FROM codes WHERE account = ?1", name);
        return name;
    }

    private string AccountOf(SqliteConnection connection, OidcUser user, string? invitation)
    {
        string? linked = connection.Select(
            "SELECT name FROM accounts WHERE oidc_user = ?1", row => row.GetString(0), user.Id)
            .SingleOrDefault();
        if (invitation is null)
        {
            return linked ?? LinkByEmail(connection, user);
        }

        string invited = accounts.Accept(connection, invitation);
        if (linked is not null && linked != invited)
        {
            throw ControlProblem.Unauthorized(
                $"This invitation is for {invited}, but you are signed in at {provider.Host} as "
                + $"the owner of the account {linked}. Sign out there and try again.",
                $"Este convite é para {invited}, mas você entrou em {provider.Host} como "
                + $"{linked}. Saia de lá e tente novamente.");
        }

        connection.Execute("UPDATE accounts SET oidc_user = ?2 WHERE name = ?1", invited, user.Id);
        return invited;
    }

    private sealed record Attempt(string Nonce, string Verifier, string? Invitation);
}
