using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using Fido2NetLib;
using Fido2NetLib.Objects;
using Tomada.Api.Control;
using Tomada.Node.Common;
using Tomada.Node.Sqlite;

namespace Tomada.Node.Control.Staff;

/// <summary>
/// Registers passkeys and signs in with them (WebAuthn). The Fido2 library verifies the browser's
/// responses. Every passkey is discoverable and verifies its user by a PIN or biometrics.
/// </summary>
internal sealed class Passkeys(
    StaffDatabase database, StaffAccounts accounts, SignIns signIns, TimeProvider wall)
{
    private const string Method = "passkey";
    private const int ChallengeBytes = 32;

    private readonly Challenges<Challenge> _challenges = new(wall);

    /// <summary>Creates a challenge for an existing passkey.</summary>
    public PasskeyChallengeAnswer StartSignIn(Uri origin)
    {
        string options = Verifier(origin).GetAssertionOptions(new GetAssertionOptionsParams
        {
            AllowedCredentials = [],
            UserVerification = UserVerificationRequirement.Required,
        }).ToJson();
        return new(_challenges.Add(new(origin, options, null)), JsonElement.Parse(options));
    }

    /// <summary>Creates a challenge for a new passkey of an invited account.</summary>
    /// <exception cref="ControlProblemException">The invitation is not valid.</exception>
    public async Task<PasskeyChallengeAnswer> StartRegistrationAsync(Uri origin, string invitation)
    {
        RequestNewCredentialParams request = await database.ReadAsync(connection =>
        {
            string name = accounts.InvitedBy(connection, invitation);
            byte[] handle = connection.Select(
                "SELECT handle FROM accounts WHERE name = ?1", row => row.Blob(0), name)
                .SingleOrDefault() ?? throw Unknown();
            return new RequestNewCredentialParams
            {
                User = new Fido2User { Id = handle, Name = name, DisplayName = name },
                ExcludeCredentials = connection.Select(
                    "SELECT id FROM passkeys WHERE account = ?1",
                    row => new PublicKeyCredentialDescriptor(row.Blob(0)), name),
                AuthenticatorSelection = new AuthenticatorSelection
                {
                    ResidentKey = ResidentKeyRequirement.Required,
                    UserVerification = UserVerificationRequirement.Required,
                },
                AttestationPreference = AttestationConveyancePreference.None,
            };
        });
        if (request.ExcludeCredentials.Count >= StaffLimits.PasskeysMax)
        {
            throw ControlProblem.Unprocessable(
                $"{request.User.Name} has {StaffLimits.PasskeysMax} passkeys, which is the limit. "
                + "Ask your administrator to reset the account.",
                "A conta atingiu o limite de chaves de acesso. Peça ao administrador que a "
                + "redefina.");
        }

        string options = Verifier(origin).RequestNewCredential(request).ToJson();
        return new(_challenges.Add(new(origin, options, invitation)), JsonElement.Parse(options));
    }

    /// <summary>Verifies the response to a challenge, and signs its account in.</summary>
    /// <exception cref="ControlProblemException">The response is not valid.</exception>
    public Task<NewSignIn> FinishAsync(PasskeySignInRequest response, string address)
    {
        Challenge challenge = _challenges.Take(response.Ticket);
        return challenge.Invitation is null
            ? SignInAsync(challenge, response.Credential, address)
            : RegisterAsync(challenge, response.Credential, address);
    }

    private static Fido2 Verifier(Uri origin) => new(new Fido2Configuration
    {
        RPID = origin.Host,
        RPName = "Tomada",
        Origins = new HashSet<string> { origin.GetLeftPart(UriPartial.Authority) },
        ChallengeSize = ChallengeBytes,
        Timeout = (uint)StaffLimits.ChallengeLife.TotalMilliseconds,
    });

    /// <summary>Turns any failure to parse or verify a response into a rejection.</summary>
    private static async Task<T> VerifyAsync<T>(Func<Task<T>> verify)
    {
        try
        {
            return await verify();
        }
        catch (Exception invalid) when (invalid is not OutOfMemoryException)
        {
            // The library reports malformed CBOR, keys and JSON with many types of exception.
            string why = invalid is Fido2VerificationException known
                ? known.Code.ToString()
                : "malformed response";
            throw ControlProblem.Unauthorized(
                $"The passkey could not be verified ({why}). Try again, or ask your administrator "
                + "for a new invitation.",
                "Não foi possível verificar a chave de acesso. Tente novamente ou peça um "
                + "novo convite ao administrador.");
        }
    }

    private static ControlProblemException Unknown() => ControlProblem.Unauthorized(
        "This passkey belongs to no account. Ask your administrator for a new invitation.",
        "Esta chave de acesso não pertence a nenhuma conta. Peça um novo convite ao "
        + "administrador.");

    /// <summary>WebAuthn allows unknown transports, but the library rejects them. The node does not
    /// use any.</summary>
    private static JsonNode? WithoutTransports(JsonElement response)
    {
        JsonNode? all = JsonNode.Parse(response.GetRawText());
        if ((all as JsonObject)?["response"] is JsonObject inner)
        {
            inner["transports"] = new JsonArray();
        }

        return all;
    }

    private async Task<NewSignIn> RegisterAsync(
        Challenge challenge, JsonElement response, string address)
    {
        RegisteredPublicKeyCredential passkey = await VerifyAsync(
            () => Verifier(challenge.Origin).MakeNewCredentialAsync(new MakeNewCredentialParams
            {
                AttestationResponse = WithoutTransports(response).Deserialize(
                    PasskeyJson.Default.AuthenticatorAttestationRawResponse)!,
                OriginalOptions = CredentialCreateOptions.FromJson(challenge.Options),
                // The write below checks this without a race.
                IsCredentialIdUniqueToUserCallback = (_, _) => Task.FromResult(true),
            }));
        return await database.WriteAsync(connection =>
        {
            string account = accounts.Accept(connection, challenge.Invitation!);
            if (connection.Number("SELECT count(*) FROM passkeys WHERE id = ?1", passkey.Id) > 0)
            {
                throw ControlProblem.Unauthorized(
                    "This passkey is registered already. Create a new one.",
                    "Esta chave de acesso já está cadastrada. Crie uma nova.");
            }

            connection.Execute(
                "INSERT INTO passkeys VALUES (?1, ?2, ?3, ?4)",
                passkey.Id, account, passkey.PublicKey, (long)passkey.SignCount);
            return signIns.Start(connection, account, Method, address);
        });
    }

    private async Task<NewSignIn> SignInAsync(
        Challenge challenge, JsonElement response, string address)
    {
        AuthenticatorAssertionRawResponse assertion = await VerifyAsync(() => Task.FromResult(
            response.Deserialize(PasskeyJson.Default.AuthenticatorAssertionRawResponse)
                is { RawId: not null, Response.UserHandle: not null } complete
                ? complete
                : throw new FormatException()));
        Stored stored = await database.ReadAsync(connection => connection.Select(
            """
            SELECT account, handle, public_key, counter
            FROM passkeys JOIN accounts ON name = account WHERE id = ?1
            """,
            row => new Stored(row.GetString(0), row.Blob(1), row.Blob(2), (uint)row.GetInt64(3)),
            assertion.RawId).SingleOrDefault()) ?? throw Unknown();
        VerifyAssertionResult result = await VerifyAsync(
            () => Verifier(challenge.Origin).MakeAssertionAsync(new MakeAssertionParams
            {
                AssertionResponse = assertion,
                OriginalOptions = AssertionOptions.FromJson(challenge.Options),
                StoredPublicKey = stored.PublicKey,
                StoredSignatureCounter = stored.Counter,
                IsUserHandleOwnerOfCredentialIdCallback = (claim, _) =>
                    Task.FromResult(claim.UserHandle.SequenceEqual(stored.Handle)),
            }));
        // The passkey may have been deleted during the verification.
        return await database.WriteAsync(connection => connection.Execute(
            "UPDATE passkeys SET counter = max(counter, ?3) WHERE id = ?1 AND account = ?2",
            assertion.RawId, stored.Account, (long)result.SignCount) == 1
            ? signIns.Start(connection, stored.Account, Method, address)
            : throw Unknown());
    }

    private sealed record Challenge(Uri Origin, string Options, string? Invitation);

    private sealed record Stored(string Account, byte[] Handle, byte[] PublicKey, uint Counter);
}

[JsonSerializable(typeof(AuthenticatorAssertionRawResponse))]
[JsonSerializable(typeof(AuthenticatorAttestationRawResponse))]
internal sealed partial class PasskeyJson : JsonSerializerContext;
