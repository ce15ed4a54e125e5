using System.Security.Cryptography;
using System.Text.Json;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Node.Keys;

/// <summary>
/// A company's offline recovery key. Only commands read it; a node never receives it.
/// </summary>
/// <param name="Network">The network in which the key signs.</param>
/// <param name="Company">The company whose keys it can replace.</param>
/// <param name="Seed">The private Ed25519 key.</param>
public sealed record RecoveryKeyFile(Digest Network, CompanyId Company, byte[] Seed)
{
    private const int SeedSize = 32;
    private const int BytesMax = 4_096;

    public static Codec<RecoveryKeyFile> Codec { get; } = RecordCodec<RecoveryKeyFile>.Versioned(1)
        .Field(1, "network", x => x.Network, Digest.Codec)
        .Field(2, "company", x => x.Company, CompanyId.Codec)
        .Field(3, "seed", x => x.Seed, Codecs.Bytes(SeedSize, SeedSize));

    /// <summary>Generates a key.</summary>
    public static RecoveryKeyFile Generate(Digest network, CompanyId company) =>
        new(network, company, RandomNumberGenerator.GetBytes(SeedSize));

    /// <summary>Reads the key of a company.</summary>
    /// <exception cref="UserException">The file is not a recovery key of that company.</exception>
    public static RecoveryKeyFile Read(FileInfo file, CompanyId company)
    {
        // The parser's own message could quote the secret.
        RecoveryKeyFile key = TryParse(Files.ReadAll(file, BytesMax))
            ?? throw UserException.Configuration(
                $"{file} is not a recovery key. Pass the file that 'tomada keys "
                + "create-recovery-key' wrote.");
        return key.Company == company
            ? key
            : throw UserException.Configuration(
                $"{file} is the recovery key of {key.Company}, not of {company}. Check "
                + "--recovery-key and --data.");
    }

    /// <summary>Writes the file, which only its owner can read, and syncs it.</summary>
    /// <exception cref="UserException">The file cannot be written.</exception>
    public void Write(FileInfo file)
    {
        try
        {
            AtomicFile.Replace(file.FullName, [.. Codec.EncodeJson(this), (byte)'\n']);
        }
        catch (Exception failure) when (Files.IsFailure(failure))
        {
            throw Files.CannotWrite(file, failure);
        }
    }

    /// <summary>Returns the change that puts this key in force.</summary>
    /// <param name="current">The key that is in force now, if any.</param>
    public KeyChange.RecoveryKey ToChange(RecoveryKeyFile? current)
    {
        using Ed25519Key key = new(Seed);
        return new(
            key.Public,
            key.Sign(KeyChange.SignedMessage(Network, Company, key.Public)),
            current?.Sign(KeyChange.RecoveryKey.RecoveryMessage(Network, Company, key.Public)));
    }

    /// <summary>Signs new keys, which then need no vote.</summary>
    public byte[] Approve(MemberRecord keys) =>
        Sign(MemberChange.ReplaceKeys.RecoveryMessage(Network, keys));

    private static RecoveryKeyFile? TryParse(byte[] bytes)
    {
        try
        {
            using JsonDocument json = JsonDocument.Parse(bytes);
            return Codec.TryReadJson(json.RootElement, out RecoveryKeyFile? key, out _)
                ? key
                : null;
        }
        catch (JsonException)
        {
            return null;
        }
    }

    private byte[] Sign(byte[] message)
    {
        using Ed25519Key key = new(Seed);
        return key.Sign(message);
    }
}
