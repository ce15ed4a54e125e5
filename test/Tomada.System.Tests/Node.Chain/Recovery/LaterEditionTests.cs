using Tomada.Ledger;
using Tomada.Node.Common;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage;
using Tomada.Primitives;
using Tomada.Replication;

namespace Tomada.Node.Chain.Tests.Recovery;

public sealed class LaterEditionTests : IAsyncDisposable
{
    private static readonly CancellationToken s_stop = CancellationToken.None;
    private readonly TempDirectory _directory = new();

    public ValueTask DisposeAsync()
    {
        _directory.Dispose();
        return ValueTask.CompletedTask;
    }

    /// <summary>A company alone raises the edition above what this program knows.</summary>
    private async Task<LoneNode> RaisedAsync()
    {
        LoneNode node = new(_directory.Path);
        node.Start(snapshotEntriesMin: 1);
        Rules rules = node.Desk.State.Rules;
        TransactionResult raised = await node.Desk.SubmitAsync(
            new SetRules(rules with { Version = 2, Edition = Edition.Newest.Number + 1 }), s_stop);
        Assert.True(raised.IsApplied, raised.Explain());
        return node;
    }

    private Dictionary<string, Digest> Files() => Directory
        .EnumerateFiles(_directory.Path, "*", SearchOption.AllDirectories)
        .ToDictionary(file => file, file => Digest.Of(File.ReadAllBytes(file)));

    [Fact]
    public async Task A_node_goes_on_running_when_its_program_is_too_old_and_says_so()
    {
        await using LoneNode node = await RaisedAsync();
        TransactionResult late = await node.Desk.SubmitAsync(new Leave(), s_stop);
        Assert.Equal(TransactionEnd.Busy, late.End);
        Assert.Contains("update it", late.Why, StringComparison.Ordinal);
        Assert.True(node.Said("update it"));
        Assert.Equal(1, node.Desk.State.Height);
    }

    [Fact]
    public async Task Its_folder_is_left_alone_by_every_later_start()
    {
        LoneNode node = await RaisedAsync();
        await node.DisposeAsync();
        Dictionary<string, Digest> before = Files();
        DataDirectoryException refused =
            Assert.Throws<DataDirectoryException>(() => NodeStore.Open(_directory.Path));
        Assert.Contains("update it", refused.Message, StringComparison.Ordinal);
        Assert.Equal(before, Files());
    }

    [Fact]
    public async Task A_chain_without_a_word_on_its_edition_is_not_followed_either()
    {
        LoneNode node = await RaisedAsync();
        node.Store.Write(
            connection => connection.Execute("DELETE FROM meta WHERE key = 'edition'"));
        await node.StopAsync();
        Assert.Throws<LaterEditionException>(() => node.Open(snapshotEntriesMin: 1));
        await node.DisposeAsync();
    }
}
