using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Testing.Driver;

/// <summary>Moves that stop the network, recover it, and park deadlines.</summary>
internal static class OutageMoves
{
    /// <summary>Stops the network, mostly for longer than a deadline for a response.</summary>
    public static void Outage(Turn turn) => turn.Stall(turn.Dice.Of(
        turn.Dice.Long(Turn.HourMs, 10 * Turn.DayMs), 73 * Turn.HourMs, 8 * Turn.DayMs));

    /// <summary>Stops the network until every voucher and report would have expired.</summary>
    public static void LongOutage(Turn turn) => turn.Stall(turn.Dice.Long(38, 100) * Turn.DayMs);

    /// <summary>Ends an outage with a recovery block, which may remove a member.</summary>
    public static void Recover(Turn turn)
    {
        LedgerState state = turn.State;
        CompanyId? absent = turn.Dice.Maybe(3, turn.Market.Selfish ?? turn.AnyMember);
        CompanyId[] present =
            [.. state.Members.Keys.Where(each => each != absent || state.Members.Count == 1)];
        bool isQuorum = present.Length >= Governance.QuorumOf(state.Members.Count);
        Outage(turn);
        turn.Recovery = new RecoveryPlan(
            isQuorum ? RecoveryKind.Resume : RecoveryKind.Break,
            [
                .. from company in present
                   let key = new PublicKey(turn.Dice.Digest())
                   let message = KeyChange.SignedMessage(state.Network, company, key)
                   select new RecoveryParticipant(
                       company, new KeyChange.VotingKey(key, LedgerWorld.Sign(key, message))),
            ],
            RecoveryPlan.RemovedBy(present, state.Members));
    }

    /// <summary>Reports a reserved session that started while the network was down.</summary>
    public static void StartLate(Turn turn)
    {
        ChargingMoves.Start(turn);
        turn.Insisted.AddRange(
            from sent in turn.Sent
            where sent.Body is StartSession { Start: var start }
                && turn.Market.WasDown(start.At)
                && turn.State.Members.ContainsKey(sent.Sender)
                && !IsInUse(start.Evse)
                && !IsOvertaken(start)
            select (Guarantee.Outages, sent.Body));

        // A charging station reports the end of one session before the start of the next.
        bool IsInUse(EvseId evse) => turn.State.Sessions.Values.Any(each =>
            each.Evse == evse && each is { State: SessionState.Active, Backend: null });

        // It also reports its sessions in the order in which they happened.
        bool IsOvertaken(SessionStart start) =>
            turn.State.Of(Tables.ChargedUntil).GetValueOrDefault(start.Evse) > start.At
            || turn.State.Sessions.Values.Any(each =>
                each.Evse == start.Evse && each.Backend is null && each.LastAt > start.At);
    }

    /// <summary>Lets all members vote for another heartbeat, if the network has one.</summary>
    public static Move Beat(long everyMs) => turn =>
    {
        if (turn.State.Rules.HeartbeatMs is not null)
        {
            MemberMoves.Agree(turn, turn.State.Rules with { HeartbeatMs = everyMs });
        }
    };

    /// <summary>Parks the next deadline that runs, as if its rule had thrown.</summary>
    public static void Park(Turn turn) => turn.Parks = true;

    /// <summary>Lets all members vote for the same rules, which releases parked work.</summary>
    public static void Release(Turn turn)
    {
        if (!turn.State.Of(Tables.Parked).IsEmpty)
        {
            MemberMoves.Agree(turn, turn.State.Rules);
        }
    }
}
