using System.Diagnostics.CodeAnalysis;
using System.Text;
using Tomada.Primitives;

namespace Tomada.DeviceApi;

/// <summary>
/// A leg's secret in a form that a person can type at a charger: 20 characters, as long as an
/// idTag of OCPP 1.6 may be. It has 100 bits, and the secret is made of it.
/// </summary>
public static class PlugCode
{
    /// <summary>Characters of a code.</summary>
    public const int Length = 20;

    // Digits and capital letters without I, L, O and U: nobody reads one for another.
    private const string Characters = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";

    /// <summary>The code of 20 random bytes.</summary>
    public static string Of(ReadOnlySpan<byte> random)
    {
        StringBuilder code = new(Length);
        foreach (byte each in random[..Length])
        {
            code.Append(Characters[each % Characters.Length]);
        }

        return code.ToString();
    }

    /// <summary>
    /// Reads what a person typed: small letters, spaces and dashes do not matter, nor whether 0 was
    /// read as O, or 1 as I or L.
    /// </summary>
    public static bool TryParse(string? text, [NotNullWhen(true)] out string? code)
    {
        StringBuilder read = new(Length);
        foreach (char each in text ?? string.Empty)
        {
            char plain = char.ToUpperInvariant(each) switch
            {
                'O' => '0',
                'I' or 'L' => '1',
                char other => other,
            };
            if (plain is ' ' or '-')
            {
                continue;
            }

            if (read.Length == Length || !Characters.Contains(plain, StringComparison.Ordinal))
            {
                code = null;
                return false;
            }

            read.Append(plain);
        }

        code = read.Length == Length ? read.ToString() : null;
        return code is not null;
    }

    /// <summary>The leg's secret: 32 bytes.</summary>
    /// <param name="code">As <see cref="TryParse"/> gives it.</param>
    public static byte[] SecretOf(string code) =>
        Digest.Tagged("tomada/v1/plug-code", Encoding.ASCII.GetBytes(code)).ToArray();
}
