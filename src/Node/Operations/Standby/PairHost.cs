using System.Security.Cryptography;
using Tomada.Api.Control;
using Tomada.Node.Common;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage;

namespace Tomada.Node.Standby;

/// <summary>The services that a node runs in its roles.</summary>
/// <param name="VoteAsync">Runs the whole node until it is stopped, and reports each start of its
/// features. When it ends, nothing signs and no database is written any more.</param>
/// <param name="FollowAsync">Runs a follower of the other node, and reports its database.</param>
/// <param name="OpenFile">Opens <c>node.db</c> while neither of those runs.</param>
/// <param name="RecordRestore">Prepares the local data for a start with changes missing.</param>
internal sealed record PairHost(
    Func<Action<Voter>, CancellationToken, Task> VoteAsync,
    Func<PairClient, Action<NodeStore>, CancellationToken, Task> FollowAsync,
    Func<Database> OpenFile,
    Action<RestoreRecord> RecordRestore)
{
    /// <summary>Returns the results of the follower's health checks.</summary>
    public Func<HealthAnswer>? DescribeHealth { get; init; }
}

/// <summary>The features of an active node, after one start.</summary>
/// <param name="Store">Its database.</param>
/// <param name="Health">Its health checks.</param>
/// <param name="DrainAsync">Stops accepting requests, and waits until the accepted ones are done.
/// </param>
/// <param name="GetPublicAsync">Requests a path of its public API.</param>
/// <param name="Stopping">Canceled when the features stop or restart.</param>
internal sealed record Voter(
    NodeStore Store,
    HealthSources Health,
    Func<CancellationToken, Task> DrainAsync,
    Func<string, CancellationToken, Task<HttpResponseMessage>> GetPublicAsync,
    CancellationToken Stopping);

/// <summary>One run of <c>tomada promote</c>.</summary>
/// <param name="request">Its options.</param>
/// <param name="wall">The wall clock.</param>
/// <param name="abandoned">Canceled when the command no longer waits.</param>
internal sealed class Promotion(
    PromoteRequest request, TimeProvider wall, CancellationToken abandoned)
{
    private readonly TaskCompletionSource<Promoted> _done =
        new(TaskCreationOptions.RunContinuationsAsynchronously);

    private readonly long _askedAt = wall.GetTimestamp();
    private long _begunAt = wall.GetTimestamp();

    public PromoteRequest Request => request;

    /// <summary>
    /// Each command has a new ticket. A copy of the directory may hold an earlier one, and would
    /// then take over too, with the same voting key.
    /// </summary>
    public string Ticket { get; } = RandomNumberGenerator.GetHexString(32, lowercase: true);

    /// <summary>Whether the operator still wants a takeover without the other node.</summary>
    public bool MayForce => request.Force && IsOpen;

    public Task<Promoted> Done => _done.Task;

    public bool IsOpen => !Done.IsCompleted && !abandoned.IsCancellationRequested;

    public bool IsOverdue => wall.GetElapsedTime(_askedAt) >= StandbyLimits.ReadyWaitMax;

    /// <summary>Starts the clock, at the moment that the service may be interrupted.</summary>
    public void Begin() => _begunAt = wall.GetTimestamp();

    public void Finish(Promoted result) => _done.TrySetResult(
        result with { ElapsedMs = (long)wall.GetElapsedTime(_begunAt).TotalMilliseconds });

    public void Fail(string why) => _done.TrySetException(new PairRejectedException(why));
}
