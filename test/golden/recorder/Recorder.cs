using System.Buffers.Binary;
using System.Collections.Concurrent;
using System.Text;
using System.Text.Json;
using Tomada.Ledger;
using Tomada.Node.Keys;
using Tomada.Primitives;
using Tomada.Testing.Driver;
using Xunit;

namespace Tomada.Testing;

/// <summary>
/// Writes the chains that a release's ledger tests build into the folder that TOMADA_RECORDINGS
/// names. The maker chooses among them.
/// </summary>
public class Recorder
{
    private static readonly ConcurrentDictionary<PublicKey, Ed25519Key> s_keys = [];
    private static readonly ConcurrentDictionary<object, string> s_files = [];

    /// <summary>Records the first histories of the random driver that start in an edition.
    /// </summary>
    [Theory]
    [InlineData(3, 1)]
    [InlineData(4, 4)]
    public void Record_random_histories(int edition, int count)
    {
        foreach (History history in Enumerable.Range(2, 100).Select(seed => History.Of(seed))
            .Where(each => each.Genesis.Draft.Rules.Edition == edition
                && each.Genesis.Draft.Founders.Length >= 3)
            .Take(count))
        {
            Assert.Null(new HistoryRun(
                history, (_, block) => Write($"random-{history.Seed}.0", block)).Run());
        }
    }

    internal static PublicKey CreateKey(string name)
    {
        Ed25519Key key = new(Digest.Tagged("golden", Encoding.UTF8.GetBytes(name)).ToArray());
        return s_keys.GetOrAdd(key.Public, key).Public;
    }

    /// <summary>Signs a message. A key that a test invented gets an invalid signature.</summary>
    internal static byte[] Sign(PublicKey key, ReadOnlySpan<byte> message) =>
        s_keys.TryGetValue(key, out Ed25519Key? known) ? known.Sign(message) : new byte[64];

    /// <summary>Appends a block to a file that is named after the running test class.</summary>
    internal static void Append(LedgerWorld world, AppliedBlock block)
    {
        string subject = JsonNamingPolicy.KebabCaseLower.ConvertName(
            TestContext.Current.TestClass!.TestClassSimpleName[..^"Tests".Length]);
        Write(s_files.GetOrAdd(world, $"{subject}.{Guid.NewGuid():N}"), block);
    }

    private static void Write(string name, AppliedBlock block)
    {
        using FileStream file = new(
            Path.Combine(Environment.GetEnvironmentVariable("TOMADA_RECORDINGS")!, name),
            FileMode.Append);
        if (file.Length == 0)
        {
            WriteItem(file, Genesis.Codec.Encode(block.After.Genesis));
        }

        WriteItem(file, Block.Codec.Encode(block.Block));
    }

    private static void WriteItem(FileStream file, byte[] item)
    {
        Span<byte> length = stackalloc byte[sizeof(int)];
        BinaryPrimitives.WriteInt32BigEndian(length, item.Length);
        file.Write(length);
        file.Write(item);
    }
}
