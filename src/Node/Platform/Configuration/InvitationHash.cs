using System.Text;
using NSec.Cryptography;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Node.Configuration;

/// <summary>
/// The hash of a network's name and invitation code, which can be stored instead of the code.
/// Anyone who connects sees a hash of it, so each guess at the code must be expensive: it takes
/// 64 MiB of memory and about a fifth of a second.
/// </summary>
public sealed record InvitationHash(Digest Hash)
{
    // Names the algorithm, so that a hash from an earlier release is rejected, not misread.
    private const string Prefix = "scrypt:";
    private const string Domain = "tomada/v2/invitation";

    private static readonly Scrypt s_scrypt = PasswordBasedKeyDerivationAlgorithm.Scrypt(
        new ScryptParameters { Cost = 1 << 16, BlockSize = 8, Parallelization = 1 });

    public static Codec<InvitationHash> Codec { get; } =
        Codecs.Text(Prefix.Length, Prefix.Length + (2 * Digest.Size)).Convert(
            Parse,
            each => each.ToString(),
            $"{Prefix} followed by 64 hexadecimal digits, as written by 'tomada init --hide-code'");

    /// <summary>scrypt (RFC 7914) of the code; the salt is a hash of the name.</summary>
    public static InvitationHash Of(string name, string code) => new(new Digest(
        s_scrypt.DeriveBytes(
            Encoding.UTF8.GetBytes(code),
            Digest.Tagged(Domain, Encoding.UTF8.GetBytes(name)).ToArray(),
            Digest.Size)));

    public override string ToString() => $"{Prefix}{Hash}";

    private static InvitationHash Parse(string text) =>
        text.StartsWith(Prefix, StringComparison.Ordinal)
        && Digest.TryParse(text[Prefix.Length..], out Digest hash)
            ? new InvitationHash(hash)
            : throw new FormatException("The hash is not in the format that this version writes.");
}
