using Tomada.Ledger;
using Tomada.Node.Common;
using Tomada.Node.Common.Work;
using Tomada.Node.Configuration;
using Tomada.Node.Keys;
using Tomada.Node.Peers;
using Tomada.Primitives;
using Tomada.Replication;

namespace Tomada.Node.Chain;

/// <summary>
/// Performs the node's automatic membership duties: reports readiness for approved changes, votes
/// for invited companies if so configured, switches to rotated keys, reports key changes, and
/// notifies the peer layer of membership changes.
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
    private Task<TransactionResult>? _sent;
    private volatile bool _hasOutdatedKeys;

    /// <summary>Reports waiting key changes, and keys that the ledger no longer has.</summary>
    /// <param name="networkHeight">The newest block that an honest member has.</param>
    public IEnumerable<HealthFinding> Check(long networkHeight)
    {
        LedgerState state = desk.State;
        IEnumerable<HealthFinding> pending = KeyChanges.Pending(state, desk.Self);
        return _hasOutdatedKeys && state.Height >= networkHeight
            ? pending.Append(new(
                HealthCodes.KeysOutdated,
                "",
                $"The identity key of {desk.Self} on the ledger is not the one in keys/, so this "
                + "node cannot act for the company. Restore the newer key from a backup, or "
                + "request new keys with 'tomada keys replace'."))
            : pending;
    }

    /// <summary>The worker finishes only when the services must restart with new keys.</summary>
    public Worker CreateWorker() =>
        new("membership", stop => Task.FromResult(Step(stop))) { Restarts = true };

    private Due Step(CancellationToken stop)
    {
        LedgerState state = desk.State;
        LogKeyChanges(state);
        if (IsNews(state))
        {
            peers.KnownChanged();
            MemberRecord? own = state.Members.GetValueOrDefault(desk.Self)
                ?? state.Parties.GetValueOrDefault(desk.Self)?.Member;
            if (own is not null && keys.Adopt(own))
            {
                LogRestarting();
                return Due.Done;
            }

            _hasOutdatedKeys = own is not null && own.IdentityKey != keys.IdentityKey;
        }

        // Submit one at a time, so that each decision sees the result of the previous one.
        if (_sent is null or { IsCompleted: true } && NextDuty(state) is { } duty)
        {
            _sent = SubmitAsync(duty, stop);
        }

        return Due.In(Period);
    }

    private void LogKeyChanges(LedgerState state)
    {
        if (_seen is not { } before || ReferenceEquals(before.MemberHistory, state.MemberHistory))
        {
            return;
        }

        foreach ((long height, ConcludedChange each) in state.MemberHistory)
        {
            if (height > before.Height && KeyChanges.Concluded(each) is { } change)
            {
                LogKeysChanged(KeyChanges.Of(each.Change)!.Company, height, change);
            }
        }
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
            && !lostKey.WouldStopNetwork(state)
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

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "The keys of {Company} changed in block {Height}: {Change}.")]
    private partial void LogKeysChanged(CompanyId company, long height, string change);

    [LoggerMessage(Level = LogLevel.Information, Message = "Submitted {Kind}: {Result}")]
    private partial void LogDone(string kind, string result);

    [LoggerMessage(
        Level = LogLevel.Information,
        Message = "The ledger accepted this company's new key. Restarting services to use it.")]
    private partial void LogRestarting();
}
