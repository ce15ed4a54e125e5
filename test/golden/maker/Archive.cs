using System.Buffers.Binary;
using System.Formats.Tar;
using System.IO.Compression;
using Tomada.Ledger;
using Tomada.Node.Hosting;
using Tomada.Node.Storage;
using Tomada.Primitives;
using Tomada.Replication;

namespace Tomada.Golden;

/// <summary>
/// Packs what the tests unpack, by Brotli: its window holds what the three directories share.
/// </summary>
internal static class Archive
{
    private const int Quality = 11;
    private const int Window = 24;

    /// <summary>A folder as a tar archive, its files in the order of their names.</summary>
    public static void PackFolder(string folder, string file)
    {
        using MemoryStream bytes = new();
        using (TarWriter tar = new(bytes, TarEntryFormat.Ustar, leaveOpen: true))
        {
            // Alike beside alike: the blocks of one company are those of the next.
            foreach (string path in Directory.GetFiles(folder, "*", SearchOption.AllDirectories)
                .OrderBy(Path.GetFileName, StringComparer.Ordinal)
                .ThenBy(each => each, StringComparer.Ordinal))
            {
                using FileStream content = File.OpenRead(path);
                tar.WriteEntry(new UstarTarEntry(
                    TarEntryType.RegularFile, Path.GetRelativePath(folder, path))
                {
                    Mode = File.GetUnixFileMode(path),
                    DataStream = content,
                });
            }
        }

        Write(file, bytes.ToArray());
    }

    /// <summary>The genesis and every block, each after its length in four bytes.</summary>
    public static void PackChain(IReadOnlyList<AppliedBlock> blocks, string file)
    {
        using MemoryStream bytes = new();
        foreach (byte[] each in blocks.Select(block => Block.Codec.Encode(block.Block))
            .Prepend(Genesis.Codec.Encode(blocks[0].After.Genesis)))
        {
            byte[] length = new byte[sizeof(int)];
            BinaryPrimitives.WriteInt32BigEndian(length, each.Length);
            bytes.Write(length);
            bytes.Write(each);
        }

        Write(file, bytes.ToArray());
    }

    /// <summary>Executes what a data directory holds, from genesis on.</summary>
    public static IEnumerable<AppliedBlock> Read(string dataDirectory)
    {
        using NodeStore store = NodeHost.OpenStore(dataDirectory);
        Invariant.Require(
            Enumerable.Range(1, (int)store.Chain.TipHeight).Any(height => BlockProof.Codec.Decode(
                store.Chain.ReadCertificate(height)!).Certificate.Ballot > 0),
            "a block was decided above ballot 0");
        LedgerState state = LedgerState.FromGenesis(
            Node.Peers.Bootstrap.FoundingService.ReadGenesis(store)!);
        for (long height = 1; height <= store.Chain.TipHeight; height++)
        {
            Invariant.Require(
                BlockExecution.TryApply(
                    state,
                    store.Chain.ReadBlock(height)!.Decode(),
                    Node.Keys.Ed25519.Verify,
                    out AppliedBlock? applied,
                    out string? why),
                $"block {height} follows: {why}");
            state = applied!.After;
            yield return applied;
        }
    }

    private static void Write(string file, byte[] bytes)
    {
        byte[] packed = new byte[BrotliEncoder.GetMaxCompressedLength(bytes.Length)];
        Invariant.Require(
            BrotliEncoder.TryCompress(bytes, packed, out int length, Quality, Window),
            "what is packed fits");
        File.WriteAllBytes(file, packed[..length]);
        Console.WriteLine($"{Path.GetFileName(file)}: {bytes.Length} bytes, packed {length}");
    }
}
