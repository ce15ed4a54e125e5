using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Node.Peers.Calls;

/// <summary>One kind of request between two members, and its reply.</summary>
/// <param name="Kind">Its number on the wire. Numbers are never reused.</param>
/// <param name="Request">The encoding of the request.</param>
/// <param name="Reply">The encoding of the reply.</param>
internal sealed record PeerCall<TRequest, TReply>(
    int Kind, Codec<TRequest> Request, Codec<TReply> Reply)
{
    /// <summary>Whether it also passes if either company has left the network.</summary>
    public bool OutlastsMembership { get; init; }
}

/// <summary>
/// Requests and replies between members, outside the ledger and behind consensus traffic. A call to
/// the node's own company is handled locally in every edition. A request may be lost or repeated,
/// so callers retry and handlers are idempotent.
/// </summary>
internal interface IPeerCalls
{
    /// <summary>Sets the handler of a kind. It gets the authenticated caller, on any thread.
    /// </summary>
    void Handle<TRequest, TReply>(
        PeerCall<TRequest, TReply> call,
        Func<CompanyId, TRequest, CancellationToken, Task<TReply>> handler)
        where TRequest : class
        where TReply : class;

    /// <summary>Returns null if the member is unreachable or does not reply in time.</summary>
    Task<TReply?> CallAsync<TRequest, TReply>(
        CompanyId to, PeerCall<TRequest, TReply> call, TRequest request, TimeSpan timeout,
        CancellationToken ct)
        where TRequest : class
        where TReply : class;
}
