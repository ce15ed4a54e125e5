using System.Buffers.Binary;
using System.Buffers.Text;
using System.Formats.Cbor;
using System.Security.Cryptography;
using System.Text;

namespace Tomada.Node.Tests.Control;

/// <summary>A browser with one passkey, following WebAuthn Level 3, sections 5 and 6.</summary>
internal sealed class SoftPasskey(StaffNode node)
{
    private const byte UserPresent = 0x01;
    private const byte UserVerified = 0x04;
    private const byte HasCredential = 0x40;

    private readonly byte[] _id = RandomNumberGenerator.GetBytes(16);
    private string? _handle;

    public ECParameters Key { get; set; } = NewKey();

    public uint Counter { get; set; }

    public bool VerifiesUser { get; set; } = true;

    /// <summary>The origin that the browser reports; null for the staff app's own.</summary>
    public string? Origin { get; set; }

    /// <summary>The body of the latest response to a challenge.</summary>
    public string? LastResponse { get; private set; }

    public static ECParameters NewKey()
    {
        using ECDsa key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        return key.ExportParameters(includePrivateParameters: true);
    }

    public async Task RegisterAsync(string invitation, int status = 204)
    {
        JsonNode challenge = await node.CallAsync(
            "POST /sign-in/passkey/start", $$"""{"invitation":"{{invitation}}"}""", token: null);
        _handle = (string)challenge["options"]!["user"]!["id"]!;
        CborWriter attestation = new();
        attestation.WriteStartMap(3);
        attestation.WriteTextString("fmt");
        attestation.WriteTextString("none");
        attestation.WriteTextString("attStmt");
        attestation.WriteStartMap(0);
        attestation.WriteEndMap();
        attestation.WriteTextString("authData");
        attestation.WriteByteString(
            [.. Header(HasCredential), .. new byte[16], 0, (byte)_id.Length, .. _id, .. CoseKey()]);
        attestation.WriteEndMap();
        await RespondAsync(challenge, status, new()
        {
            ["clientDataJSON"] = Base64Url.EncodeToString(ClientData("create", challenge)),
            ["attestationObject"] = Base64Url.EncodeToString(attestation.Encode()),
            ["transports"] = new JsonArray("cable", "internal"),
        });
    }

    public async Task SignInAsync(int status = 204)
    {
        JsonNode challenge = await node.CallAsync("POST /sign-in/passkey/start", "{}", token: null);
        (byte[] header, byte[] client) = (Header(0), ClientData("get", challenge));
        using ECDsa key = ECDsa.Create(Key);
        byte[] signed = [.. header, .. SHA256.HashData(client)];
        await RespondAsync(challenge, status, new()
        {
            ["clientDataJSON"] = Base64Url.EncodeToString(client),
            ["authenticatorData"] = Base64Url.EncodeToString(header),
            ["signature"] = Base64Url.EncodeToString(key.SignData(
                signed, HashAlgorithmName.SHA256, DSASignatureFormat.Rfc3279DerSequence)),
            ["userHandle"] = _handle,
        });
    }

    private Task<JsonNode> RespondAsync(JsonNode challenge, int status, JsonObject response)
    {
        LastResponse = new JsonObject
        {
            ["ticket"] = (string)challenge["ticket"]!,
            ["credential"] = new JsonObject
            {
                ["id"] = Base64Url.EncodeToString(_id),
                ["rawId"] = Base64Url.EncodeToString(_id),
                ["type"] = "public-key",
                ["response"] = response,
                ["clientExtensionResults"] = new JsonObject(),
            },
        }.ToJsonString();
        return node.CallAsync("POST /sign-in/passkey", LastResponse, status, token: null);
    }

    private byte[] ClientData(string ceremony, JsonNode challenge) => Encoding.UTF8.GetBytes(
        new JsonObject
        {
            ["type"] = $"webauthn.{ceremony}",
            ["challenge"] = (string)challenge["options"]!["challenge"]!,
            ["origin"] = Origin ?? node.Proxy!.GetLeftPart(UriPartial.Authority),
        }.ToJsonString());

    private byte[] Header(byte flags)
    {
        byte[] counter = new byte[sizeof(uint)];
        BinaryPrimitives.WriteUInt32BigEndian(counter, ++Counter);
        return
        [
            .. SHA256.HashData(Encoding.UTF8.GetBytes(node.Proxy!.Host)),
            (byte)(flags | UserPresent | (VerifiesUser ? UserVerified : 0)),
            .. counter,
        ];
    }

    /// <summary>Encodes the public key as an ES256 key on P-256 (RFC 9053).</summary>
    private byte[] CoseKey()
    {
        CborWriter key = new();
        key.WriteStartMap(5);
        foreach (int number in (int[])[1, 2, 3, -7, -1, 1, -2])
        {
            key.WriteInt32(number);
        }

        key.WriteByteString(Key.Q.X!);
        key.WriteInt32(-3);
        key.WriteByteString(Key.Q.Y!);
        key.WriteEndMap();
        return key.Encode();
    }
}
