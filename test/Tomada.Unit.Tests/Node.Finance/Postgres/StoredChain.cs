using Microsoft.Extensions.Logging.Abstractions;
using Tomada.Ledger;
using Tomada.Node.Configuration;
using Tomada.Node.Postgres;
using Tomada.Node.Storage;
using Tomada.Node.Storage.History;
using Tomada.Testing.Driver;

namespace Tomada.Node.Finance.Tests.Postgres;

/// <summary>A node's databases with a finished chain. A writer can stand at any of its blocks.
/// </summary>
internal sealed class StoredChain : IAsyncDisposable
{
    public const string Edition1 = "1f07707";
    public const string Edition2 = "80d72838";
    public const string Corrected = "corrections";

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("tomada-chain-");
    private readonly List<PostgresTarget> _targets = [];

    public StoredChain(IReadOnlyList<AppliedBlock> blocks, bool isIndexed = true)
    {
        Blocks = blocks;
        Store = NodeStore.Open(_folder.FullName);
        Store.Write(new StoreBatch
        {
            Blocks = [.. blocks.Select(each => new AppendedBlock(
                each.Seal.Height, each.Seal.FirstIndex, Block.Codec.Encode(each.Block), [1], []))],
        });
        Store.History.Stand(blocks.Count);
        if (isIndexed)
        {
            Index();
        }
    }

    public IReadOnlyList<AppliedBlock> Blocks { get; }

    public NodeStore Store { get; }

    public HistoryView Newest => new(Blocks[^1].After, Store.History);

    /// <param name="name">A release and one of its chains, "random" and a seed, or
    /// <see cref="Corrected"/>.</param>
    public static IReadOnlyList<AppliedBlock> Read(string name)
    {
        if (name == Corrected)
        {
            return AdHocBilling.CreateCorrections().Blocks;
        }

        string[] parts = name.Split('/');
        if (parts[0] != "random")
        {
            return Release.Of(parts[0]).Chain(parts[1]);
        }

        List<AppliedBlock> blocks = [];
        History history = History.Of(long.Parse(parts[1], provider: null));
        Assert.Null(new HistoryRun(history, (_, block) => blocks.Add(block)).Run());
        return blocks;
    }

    public void Index()
    {
        foreach (AppliedBlock block in Blocks)
        {
            Store.History.Offer(block, isPatient: true);
        }

        Store.History.Stand(Blocks.Count);
        Store.History.WaitUntilWritten();
    }

    public PostgresTarget Target(PostgresConfig config)
    {
        _targets.Add(new PostgresTarget(config, _folder.FullName));
        return _targets[^1];
    }

    /// <param name="config">The schema.</param>
    /// <param name="height">Returns the block at which the node stands. Default: the last.</param>
    /// <param name="batch">Log entries in one transaction.</param>
    public PostgresWriter Writer(
        PostgresConfig config, Func<int>? height = null, int batch = int.MaxValue) => new(
        Target(config), Store, () => Blocks[(height?.Invoke() ?? Blocks.Count) - 1].After,
        TimeProvider.System, NullLogger.Instance)
        {
            BatchEntries = batch,
        };

    public static async Task WriteAsync(PostgresWriter writer) => Assert.True(
        await writer.TryWriteAsync(TestContext.Current.CancellationToken), writer.Problem);

    /// <summary>Requires a write to fail, and returns the health check's message.</summary>
    public static async Task<string> FailAsync(PostgresWriter writer)
    {
        Assert.False(await writer.TryWriteAsync(TestContext.Current.CancellationToken));
        return Assert.Single(writer.Check()).Message;
    }

    public async ValueTask DisposeAsync()
    {
        foreach (PostgresTarget target in _targets)
        {
            await target.DisposeAsync();
        }

        Store.Dispose();
        _folder.Delete(recursive: true);
    }
}
