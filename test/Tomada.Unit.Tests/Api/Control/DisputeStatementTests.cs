using Tomada.Node.Peers.Calls;
using Tomada.Node.Roaming.Disputes;
using Tomada.Node.Storage;
using Tomada.Primitives;

namespace Tomada.Api.Tests.Control;

/// <summary>A member that votes on a dispute gets exactly the statement that a party wrote.
/// </summary>
public sealed class DisputeStatementTests : IDisposable
{
    private static readonly CompanyId s_author = CompanyId.Parse("br-aaa");
    private static readonly CompanyId s_other = CompanyId.Parse("br-bbb");
    private static readonly DisputeStatement s_written =
        new(Digest.Of([1]), "Só 3 kWh.\nAna", null);

    private readonly Unpacked _directory = new();
    private readonly Members _members = new();
    private readonly NodeStore _store;
    private readonly DisputeStatements _statements;

    public DisputeStatementTests()
    {
        _store = NodeStore.Open(_directory.Path, DisputeStatements.Extension);
        _statements = new DisputeStatements(_store, _members, TimeProvider.System);
    }

    public void Dispose()
    {
        _store.Dispose();
        _directory.Dispose();
    }

    [Fact]
    public async Task A_changed_statement_is_ignored()
    {
        _members.Replies[s_author] = new(s_written with { Text = "Só 1 kWh." });
        Assert.Equal((null, false), await FetchAsync());
    }

    [Fact]
    public async Task Another_member_supplies_it_while_the_author_is_offline_and_the_copy_stays()
    {
        Assert.Equal((null, true), await FetchAsync());
        _members.Replies[s_other] = new(s_written);
        Assert.Equal((s_written, false), await FetchAsync());
        _members.Replies.Clear();
        Assert.Equal((s_written, false), await FetchAsync());
    }

    [Fact]
    public void The_hash_does_not_reveal_the_text() => Assert.NotEqual(
        _statements.Add("No energy.", null).Hash, _statements.Add("No energy.", null).Hash);

    private Task<(DisputeStatement?, bool)> FetchAsync() => _statements.FetchAsync(
        s_written.Hash, s_author, [s_author, s_other], TestContext.Current.CancellationToken);

    private sealed class Members : IPeerCalls
    {
        public Dictionary<CompanyId, FetchStatementResult> Replies { get; } = [];

        public void Handle<TRequest, TReply>(
            PeerCall<TRequest, TReply> call,
            Func<CompanyId, TRequest, CancellationToken, Task<TReply>> handler)
            where TRequest : class
            where TReply : class
        {
        }

        public Task<TReply?> CallAsync<TRequest, TReply>(
            CompanyId to, PeerCall<TRequest, TReply> call, TRequest request, TimeSpan timeout,
            CancellationToken ct)
            where TRequest : class
            where TReply : class => Task.FromResult(Replies.GetValueOrDefault(to) as TReply);
    }
}
