using Tomada.Primitives;

namespace Tomada.Api.Control;

/// <summary>The result of checking a session's signed meter values.</summary>
/// <param name="Session">The session's ID, which is also the ID of its CDR.</param>
/// <param name="Emsp">The company that pays for the session.</param>
/// <param name="Evse">The EVSE.</param>
/// <param name="Status">VERIFIED, UNVERIFIED, MISMATCH, INVALID or MISSING.</param>
/// <param name="Why">The reason for the status.</param>
/// <param name="EnergyWh">The session's energy.</param>
/// <param name="SignedWh">The energy that the meter signed, if its signatures are valid.</param>
/// <param name="Formats">The format of each signed value.</param>
/// <param name="MeterKey">The SHA-256 hash of the key that came with the values, if any.</param>
/// <param name="Hash">The salted hash of the values, as the CDR has it. Null if they are missing.
/// </param>
public sealed record SignedValuesAnswer(
    string Session, string Emsp, string Evse, string Status, string Why, long EnergyWh,
    long? SignedWh, string[] Formats, Digest? MeterKey, Digest? Hash);

/// <summary>Stores a meter's public key, for a charging station that does not send it.</summary>
/// <param name="Key">An ECDSA public key as PEM, hexadecimal or Base64.</param>
public sealed record MeterKeyRequest(string Key);

/// <summary>A meter's public key.</summary>
/// <param name="Hash">The value for the field meterKey of the EVSE.</param>
/// <param name="Curve">The name of the key's elliptic curve.</param>
public sealed record MeterKeyAnswer(Digest Hash, string Curve);
