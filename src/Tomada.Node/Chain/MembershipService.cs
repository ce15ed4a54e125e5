using Tomada.Ledger;
using Tomada.Node.Configuration;
using Tomada.Node.Keys;
using Tomada.Node.Peers;
using Tomada.Node.Peers.Bootstrap;
using Tomada.Primitives;
using Tomada.Replication;

namespace Tomada.Node.Chain;

/// <summary>
/// What the node does by itself about the members: says that it is ready for an approved change,
/// lets in who was invited where the operator chose so, takes over its new keys, and tells the
/// peers' side whom the ledger knows.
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
    /// <summary>How often it looks, in wall time.</summary>
    public static readonly TimeSpan Period = TimeSpan.FromMilliseconds(200);

    /// <summary>
    /// How long who was not let in is not proposed again, in wall time: each try is a transaction
    /// on the ledger, and with wrong keys it is refused each time.
    /// </summary>
    public static readonly TimeSpan RefusedFor = TimeSpan.FromMinutes(10);

    private readonly Dictionary<Digest, long> _refused = [];
    private LedgerState? _seen;

    /// <summary>
    /// Runs until stopped; ends by itself only when the node must open anew with its new keys.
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

            // One at a time: the next decision is made on a state that knows the last one.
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

        // Almost always there is nothing to think about. Who cannot vote is not ready.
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
