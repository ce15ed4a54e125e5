using Tomada.Ledger;
using Tomada.Node.Configuration;
using Tomada.Node.Keys;
using Tomada.Node.Peers;
using Tomada.Primitives;
using Tomada.Replication;

namespace Tomada.Node.Chain;

/// <summary>
/// Performs the node's automatic membership duties: reports readiness for approved changes, votes
/// for invited companies if so configured, switches to rotated keys, and notifies the peer layer of
/// membership changes.
/// </summary>
internal sealed partial class MembershipService(
    LedgerClient desk,
    NodeConfig config,
    NodeKeys keys,
    LostKey lostKey,
    PeerNetwork peers,
    TimeProvider wall,
    ILogger<MembershipService> log)
{
    /// <summary>The polling interval, in wall time.</summary>
    public static readonly TimeSpan Period = TimeSpan.FromMilliseconds(200);

    /// <summary>
    /// How long to wait before proposing a rejected candidate again, in wall time. Each attempt is
    /// a transaction, and one with wrong keys always fails.
    /// </summary>
    public static readonly TimeSpan RefusedFor = TimeSpan.FromMinutes(10);

    private readonly Dictionary<Digest, long> _refused = [];
    private LedgerState? _seen;

    /// <summary>
    /// Runs until stopped. Returns early only when the services must restart with new keys.
    /// </summary>
    public async Task RunAsync(CancellationToken stop)
    {
        Task<TransactionResult>? sent = null;
        using PeriodicTimer timer = new(Period, wall);
        do
        {
            LedgerState state = desk.State;
            if (IsNews(state))
            {
                peers.KnownChanged();
                if (state.Members.TryGetValue(desk.Self, out MemberRecord? own)
                    && keys.Adopt(own))
                {
                    LogRestarting();
                    return;
                }
            }

            // Submit one at a time, so that each decision sees the result of the previous one.
            if (sent is null or { IsCompleted: true } && NextDuty(state) is { } duty)
            {
                sent = SubmitAsync(duty, stop);
            }
        }
        while (await timer.WaitForNextTickAsync(stop));
    }

    private bool IsNews(LedgerState state)
    {
        LedgerState? before = _seen;
        _seen = state;
        return before is null
            || !ReferenceEquals(before.Members, state.Members)
            || !ReferenceEquals(before.Parties, state.Parties)
            || !ReferenceEquals(before.Proposals, state.Proposals);
    }

    private Body? NextDuty(LedgerState state)
    {
        if (!state.Edition.IsKnown)
        {
            return null;
        }

        // There are usually no proposals. A node that cannot vote is not ready.
        if (!state.Proposals.IsEmpty
            && !lostKey.IsNamed(desk)
            && MemberDuties.NextReady(
                state,
                new MemberRecord(
                    config.Company,
                    config.Name,
                    keys.IdentityKey,
                    keys.VotingKey,
                    keys.TlsKeyHash),
                peers.Reachable,
                desk.Now()) is { } ready)
        {
            return ready;
        }

        return config.Network.Admission == AdmissionPolicy.Invited
            ? MemberDuties.NextAdmission(
                state,
                desk.Self,
                peers.Connected.Where(each =>
                    !state.Members.ContainsKey(each.Member.Company) && !IsRefused(each)))
            : null;
    }

    private bool IsRefused(SignedMember candidate) =>
        _refused.TryGetValue(new MemberChange.Admit(candidate).Id, out long since)
        && wall.GetElapsedTime(since) < RefusedFor;

    private void Refused(Digest change)
    {
        foreach ((Digest old, long since) in _refused)
        {
            if (wall.GetElapsedTime(since) >= RefusedFor)
            {
                _refused.Remove(old);
            }
        }

        _refused[change] = wall.GetTimestamp();
    }

    private async Task<TransactionResult> SubmitAsync(Body duty, CancellationToken stop)
    {
        TransactionResult result = await desk.SubmitAsync(duty, stop);
        if (duty is ProposeMember proposed && result.Outcome is { IsApplied: false })
        {
            Refused(proposed.Change.Id);
        }

        string kind = duty.Kind;
        string how = result.Explain();
        LogDone(kind, how);
        return result;
    }

    [LoggerMessage(Level = LogLevel.Information, Message = "Submitted {Kind}: {Result}")]
    private partial void LogDone(string kind, string result);

    [LoggerMessage(
        Level = LogLevel.Information,
        Message = "The ledger accepted this company's new key. Restarting services to use it.")]
    private partial void LogRestarting();
}
