using System.Runtime.InteropServices;
using System.Security.Cryptography;
using System.Text;
using Tomada.Node.Ocpi.Protocol;

namespace Tomada.Node.Ocpi.Connections;

/// <summary>Which of a connection's tokens a request carries.</summary>
internal enum TokenUse
{
    Registration,
    Incoming,
    Previous,
    Offered,

    /// <summary>The token that only the node should send. It grants nothing.</summary>
    Outgoing,
}

/// <summary>A backend that was recognized by its token.</summary>
internal sealed record OcpiCaller(OcpiPartner Partner, TokenUse Use, string Token)
{
    public override string ToString() => Partner.Name;
}

/// <summary>Creates and recognizes credentials tokens.</summary>
internal static class PartnerTokens
{
    /// <summary>The hyphen shows a backend that guesses that the token is not Base64.</summary>
    public static string Create() =>
        "tomada-" + RandomNumberGenerator.GetHexString(48, lowercase: true);

    public static bool IsValid(string token) =>
        token.Length is > 0 and <= OcpiLimits.TokenLengthMax
        && !token.AsSpan().ContainsAnyExceptInRange('!', '~');

    /// <summary>Finds the backend of an Authorization header, with or without Base64.</summary>
    public static OcpiCaller? Recognize(IEnumerable<OcpiPartner> partners, string? header)
    {
        if (header?.Split(' ', StringSplitOptions.RemoveEmptyEntries) is not [var scheme, var sent]
            || !scheme.Equals("Token", StringComparison.OrdinalIgnoreCase)
            || sent.Length > 2 * OcpiLimits.TokenLengthMax)
        {
            return null;
        }

        // Some encoders include the line break after the token.
        byte[] bytes = new byte[sent.Length];
        string decoded = Convert.TryFromBase64String(sent, bytes, out int length)
            ? Encoding.UTF8.GetString(bytes, 0, length).TrimEnd()
            : "";
        return partners.Where(each => each.Connection.State != ConnectionState.Removing)
            .SelectMany(CallersOf)
            .Where(each => AreEqual(each.Token, sent) || AreEqual(each.Token, decoded))
            .MinBy(each => each.Use);
    }

    /// <summary>Returns whether a token has stopped working since it was recognized.</summary>
    public static bool IsRevoked(OcpiCaller caller) => !CallersOf(caller.Partner)
        .Any(each => each.Use != TokenUse.Outgoing && each.Token == caller.Token);

    private static IEnumerable<OcpiCaller> CallersOf(OcpiPartner partner)
    {
        ConnectionTokens all = partner.Connection.Tokens;
        string?[] tokens =
            [all.Registration, all.Incoming, all.Previous, all.Offered, all.Outgoing];
        return tokens.Index().Where(each => each.Item is not null)
            .Select(each => new OcpiCaller(partner, (TokenUse)each.Index, each.Item!));
    }

    private static bool AreEqual(string left, string right) =>
        CryptographicOperations.FixedTimeEquals(
            MemoryMarshal.AsBytes(left.AsSpan()), MemoryMarshal.AsBytes(right.AsSpan()));
}
