using System.Buffers.Text;
using System.Diagnostics.CodeAnalysis;
using Tomada.Ledger;

namespace Tomada.Node.Keys;

/// <summary>
/// A request for new keys as one line of text. It holds only public keys and signatures.
/// </summary>
public static class KeyRequest
{
    private const string Prefix = "tomada-keys-";

    /// <summary>Writes the line.</summary>
    public static string ToText(MemberChange.ReplaceKeys request) =>
        Prefix + Base64Url.EncodeToString(MemberChange.ReplaceKeys.Codec.Encode(request));

    /// <summary>Reads the line, and checks that the new keys signed it.</summary>
    public static bool TryParse(string text, [NotNullWhen(true)] out MemberChange.ReplaceKeys? read)
    {
        read = null;
        ReadOnlySpan<char> line = text.AsSpan().Trim();
        return line.StartsWith(Prefix, StringComparison.Ordinal)
            && Base64Url.IsValid(line[Prefix.Length..])
            && MemberChange.ReplaceKeys.Codec.TryDecode(
                Base64Url.DecodeFromChars(line[Prefix.Length..]), out read, out _)
            && read.IsProven(Ed25519.Verify);
    }
}
