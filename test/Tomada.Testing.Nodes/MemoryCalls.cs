using System.Collections.Concurrent;
using Microsoft.Extensions.Logging.Abstractions;
using Tomada.Node.Peers.Calls;
using Tomada.Primitives;

namespace Tomada.Testing.Nodes;

/// <summary>Joins the calls of several nodes in memory, with the real encodings.</summary>
/// <param name="wall">The clock for timeouts.</param>
/// <param name="traffic">Delays calls and replies. Without it, they arrive at once.</param>
internal sealed class MemoryCalls(TimeProvider wall, Traffic? traffic = null)
{
    private readonly ConcurrentDictionary<CompanyId, Member> _members = [];
    private readonly ConcurrentDictionary<CompanyId, bool> _isCut = [];

    /// <summary>Gets the caller, the receiver and the kind; true loses the call's reply.</summary>
    public Func<CompanyId, CompanyId, int, bool> LosesReply { get; set; } = (_, _, _) => false;

    /// <summary>Adds a company's node. It replaces an earlier one, as a restart does.</summary>
    public IPeerCalls Join(CompanyId company) =>
        _members[company] = new Member(this, company, wall);

    /// <summary>Makes calls from and to a company fail. Its own calls still work.</summary>
    public void Cut(CompanyId company) => _isCut[company] = true;

    public void Reconnect(CompanyId company) => _isCut.TryRemove(company, out _);

    private async Task<byte[]?> CarryAsync(CompanyId from, CompanyId to, int kind, byte[] request)
    {
        await DelayAsync($"call {kind} from {from} to {to}");
        if (_isCut.ContainsKey(from) || _isCut.ContainsKey(to)
            || !_members.TryGetValue(to, out Member? receiver))
        {
            return null;
        }

        byte[]? reply = await receiver.RunAsync(from, kind, request);
        await DelayAsync($"reply {kind} from {to} to {from}");
        return LosesReply(from, to, kind) ? null : reply;
    }

    // A node handles calls concurrently, so one can overtake another.
    private Task DelayAsync(string link) =>
        traffic?.CarryAsync(link, keepsOrder: false) ?? Task.CompletedTask;

    private sealed class Member(MemoryCalls network, CompanyId company, TimeProvider wall)
        : LocalCalls(company, wall, NullLogger.Instance, CancellationToken.None)
    {
        protected override Task<byte[]?> SendAsync(
            CompanyId to, int kind, byte[] request, CancellationToken ct) =>
            network.CarryAsync(Self, to, kind, request);
    }
}
