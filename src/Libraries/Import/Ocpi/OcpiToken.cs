using System.Net.Http.Headers;
using System.Text;
using Tomada.Common;

namespace Tomada.Import.Ocpi;

/// <summary>Reads the credentials token of a feed (OCPI 2.2.1, 4.1.1).</summary>
public static class OcpiToken
{
    /// <summary>
    /// OCPI tokens have up to 64 characters, but bearer tokens can be much longer.
    /// </summary>
    private const int LengthMax = 8_192;

    /// <summary>
    /// Returns the Authorization header. A bare token is encoded in Base64, as OCPI 2.2.1 requires.
    /// A token with a scheme, such as 'Token' or 'Bearer', is sent unchanged.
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
                $"{file} does not contain a token. Write the token alone, or a scheme and the "
                + "token, such as 'Token abc123'."),
        };
    }
}
