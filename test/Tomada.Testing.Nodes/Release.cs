using System.Buffers.Binary;
using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Formats.Tar;
using System.IO.Compression;
using Tomada.Ledger;
using Tomada.Node.Keys;
using Tomada.Node.Peers.Bootstrap;
using Tomada.Node.Storage;

namespace Tomada.Testing.Nodes;

/// <summary>What the programs of one release stored; see test/golden/README.md.</summary>
internal sealed class Release
{
    private const string NetworkChain = "network";
    private const string BlocksSuffix = ".blocks.br";

    /// <summary>The project's folder.</summary>
    public static string Root { get; } = FindRoot();

    private static readonly ImmutableSortedDictionary<string, Release> s_all =
        Directory.GetDirectories(Path.Combine(Root, "test", "golden"))
            .Where(each => File.Exists(Path.Combine(each, "network.tar.br")))
            .Select(each => new Release(each))
            .ToImmutableSortedDictionary(each => each.Name, each => each, StringComparer.Ordinal);

    private readonly string _path;
    private readonly ConcurrentDictionary<string, Lazy<ImmutableArray<AppliedBlock>>> _chains = [];

    private Release(string path) => _path = path;

    /// <summary>The names of all, for theories.</summary>
    public static TheoryData<string> Names => [.. s_all.Keys];

    public static IEnumerable<Release> All => s_all.Values;

    /// <summary>The commit that the release was made of.</summary>
    public string Name => Path.GetFileName(_path);

    /// <summary>The network's chain as the rules of today make it.</summary>
    public ImmutableArray<AppliedBlock> Network => Chain(NetworkChain);

    /// <summary>The names of its chains.</summary>
    public IEnumerable<string> ChainNames => Directory.GetFiles(_path, $"*{BlocksSuffix}")
        .Select(each => Path.GetFileName(each)[..^BlocksSuffix.Length])
        .Append(NetworkChain)
        .Order(StringComparer.Ordinal);

    /// <summary>The blocks of all those chains.</summary>
    public IEnumerable<AppliedBlock> Blocks => ChainNames.SelectMany(name => Chain(name));

    /// <summary>The names of the releases that stored a file, for theories.</summary>
    public static TheoryData<string> With(string file) =>
        [.. All.Where(each => each.Has(file)).Select(each => each.Name)];

    /// <summary>The same, but all releases except the usual ones are explicit tests.</summary>
    public static IEnumerable<TheoryDataRow<string>> With(string file, params string[] usual) =>
        from each in All
        where each.Has(file)
        select new TheoryDataRow<string>(each.Name) { Explicit = !usual.Contains(each.Name) };

    public static Release Of(string name) => s_all[name];

    public string[] Lines(string file) => File.ReadAllLines(Path.Combine(_path, file));

    /// <summary>Executes a chain with today's rules, once for all tests.</summary>
    public ImmutableArray<AppliedBlock> Chain(string name) => _chains.GetOrAdd(
        name,
        new Lazy<ImmutableArray<AppliedBlock>>(() =>
        {
            (Genesis genesis, Block[] blocks) = Read(name);
            return [.. Execute(genesis, blocks)];
        })).Value;

    /// <summary>Reads a chain without executing it.</summary>
    public (Genesis Genesis, Block[] Blocks) Read(string name)
    {
        if (name == NetworkChain)
        {
            return ReadNetwork();
        }

        using BinaryReader reader = new(Open(name + BlocksSuffix));
        return (Genesis.Codec.Decode(ReadItem(reader)!), [.. ReadBlocks(reader)]);
    }

    /// <summary>Unpacks an archive into a folder of its own.</summary>
    public Unpacked Unpack(string archive = "network.tar.br")
    {
        Unpacked unpacked = new();
        using BrotliStream tar = Open(archive);
        TarFile.ExtractToDirectory(tar, unpacked.Path, overwriteFiles: false);
        return unpacked;
    }

    /// <summary>Each block is made again by the rules, and must be the same to the byte.</summary>
    public static IEnumerable<AppliedBlock> Execute(Genesis genesis, IEnumerable<Block> blocks)
    {
        LedgerState state = LedgerState.FromGenesis(genesis);
        foreach (Block block in blocks)
        {
            bool follows = BlockExecution.TryApply(
                state, block, Ed25519.Verify, out AppliedBlock? applied, out string? why);
            Assert.True(follows, $"block {state.Height + 1} does not follow: {why}");
            state = applied!.After;
            yield return applied;
        }
    }

    private (Genesis Genesis, Block[] Blocks) ReadNetwork()
    {
        using Unpacked unpacked = Unpack();
        using NodeStore store = unpacked.OpenStore(unpacked.Companies[0]);
        Block[] blocks =
        [
            .. store.Chain.ReadBlocks(1, (int)store.Chain.TipHeight).Select(each => each.Decode()),
        ];
        return (FoundingService.ReadGenesis(store)!, blocks);
    }

    private static IEnumerable<Block> ReadBlocks(BinaryReader reader)
    {
        while (ReadItem(reader) is { } bytes)
        {
            yield return Block.Codec.Decode(bytes);
        }
    }

    private static byte[]? ReadItem(BinaryReader reader)
    {
        byte[] length = reader.ReadBytes(sizeof(int));
        return length.Length == 0
            ? null
            : reader.ReadBytes(BinaryPrimitives.ReadInt32BigEndian(length));
    }

    public bool Has(string file) => File.Exists(Path.Combine(_path, file));

    public FileStream Create(string file) => File.Create(Path.Combine(_path, file));

    public BrotliStream Open(string file) =>
        new(File.OpenRead(Path.Combine(_path, file)), CompressionMode.Decompress);

    private static string FindRoot()
    {
        string? folder = AppContext.BaseDirectory;
        while (folder is not null && !File.Exists(Path.Combine(folder, "Tomada.slnx")))
        {
            folder = Path.GetDirectoryName(folder);
        }

        return folder ?? throw new InvalidOperationException("Tomada.slnx is in no folder above.");
    }
}

/// <summary>A release's network on this disk, until the test is over.</summary>
internal sealed class Unpacked : IDisposable
{
    public string Path { get; } = Directory.CreateTempSubdirectory("tomada-golden-").FullName;

    /// <summary>The companies that have a data directory.</summary>
    public string[] Companies =>
    [
        .. Directory.GetDirectories(Path)
            .Where(each => File.Exists(System.IO.Path.Combine(each, StoreFile.Name)))
            .Select(each => System.IO.Path.GetFileName(each))
            .Order(StringComparer.Ordinal),
    ];

    public string this[string name] => System.IO.Path.Combine(Path, name);

    public NodeStore OpenStore(string company) => NodeStore.Open(this[company]);

    public void Dispose() => Directory.Delete(Path, recursive: true);
}
