using System.Security.Cryptography;
using System.Text;
using Tomada.Primitives;

namespace Tomada.Ocpp;

/// <summary>
/// A charger's password: 32 hexadecimal digits, drawn by the gateway. What is random needs no slow
/// hash, so wrong ones cost the others nothing.
/// </summary>
public static class ChargerPassword
{
    /// <summary>The file in a station's folder with the passwords sent to it over OCPP.</summary>
    public const string ChangeFileName = "password.json";

    private const int Bytes = 16;

    /// <summary>A new one, to be shown once.</summary>
    public static string New() => Convert.ToHexStringLower(RandomNumberGenerator.GetBytes(Bytes));

    /// <summary>What is kept of it.</summary>
    public static Digest HashOf(string password) => Digest.Of(Encoding.UTF8.GetBytes(password));

    /// <summary>A station may send such digits as bytes, which no longer show their case.</summary>
    internal static bool IsMixedCaseHex(string password) => password.All(char.IsAsciiHexDigit)
        && password.Any(char.IsAsciiLetterLower) && password.Any(char.IsAsciiLetterUpper);

    /// <summary>
    /// Whether an Authorization header shows it. The user's name does not matter, and there are
    /// chargers that send the bytes that the digits mean.
    /// </summary>
    internal static bool IsRight(string? authorization, Digest hash)
    {
        const string Scheme = "Basic ";
        byte[] shown = new byte[512];
        if (authorization?.StartsWith(Scheme, StringComparison.OrdinalIgnoreCase) != true
            || !Convert.TryFromBase64String(
                authorization[Scheme.Length..].Trim(), shown, out int length))
        {
            return false;
        }

        int colon = Array.IndexOf(shown, (byte)':', 0, length);
        ReadOnlySpan<byte> password = shown.AsSpan(colon + 1, length - colon - 1);
        byte[] wanted = hash.ToArray();
        bool isText = CryptographicOperations.FixedTimeEquals(SHA256.HashData(password), wanted);
        bool isBytes = CryptographicOperations.FixedTimeEquals(
            SHA256.HashData(Encoding.ASCII.GetBytes(Convert.ToHexStringLower(password))), wanted);
        bool isUpperBytes = CryptographicOperations.FixedTimeEquals(
            SHA256.HashData(Encoding.ASCII.GetBytes(Convert.ToHexString(password))), wanted);
        return isText | isBytes | isUpperBytes;
    }
}
