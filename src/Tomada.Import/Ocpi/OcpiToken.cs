using System.Net.Http.Headers;
using System.Text;
using Tomada.Common;

namespace Tomada.Import.Ocpi;

/// <summary>The token that opens a company's feed: OCPI 2.2.1, 4.1.1.</summary>
public static class OcpiToken
{
    /// <summary>OCPI's tokens have up to 64 characters; others' may be longer.</summary>
    private const int LengthMax = 8_192;

    /// <summary>
    /// The header that a file's token makes. One alone is sent as OCPI 2.2.1 wants it, in Base64;
    /// one with its kind before it, as 'Token …' or 'Bearer …', as it stands.
    /// </summary>
    /// <exception cref="UserException">The file has no token.</exception>
    public static AuthenticationHeaderValue? Read(FileInfo? file)
    {
        if (file is null)
        {
            return null;
        }

        string[] words = Encoding.UTF8.GetString(Files.ReadAll(file, LengthMax))
            .Split([' ', '\t', '\r', '\n', '\uFEFF'], StringSplitOptions.RemoveEmptyEntries);
        bool isPrintable = words.All(word => word.All(each => each is > ' ' and < '\u007F'));
        return (isPrintable ? words : []) switch
        {
            [var token] => new AuthenticationHeaderValue(
                "Token", Convert.ToBase64String(Encoding.UTF8.GetBytes(token))),
            [var kind, var token] => new AuthenticationHeaderValue(kind, token),
            _ => throw UserException.Configuration(
                $"{file}: allowed is one token, or its kind and the token, as 'Token abc123'"),
        };
    }
}
