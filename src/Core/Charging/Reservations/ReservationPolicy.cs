using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Charging;

/// <summary>What the node knows about the EVSE of a confirmed leg.</summary>
/// <param name="Status">Its status. RESERVED means that it is reserved for somebody else.</param>
/// <param name="HasSession">Whether the leg's own car is using it.</param>
/// <param name="LockTrouble">The trouble with which the EVSE rejected the leg's lock.</param>
/// <param name="RejectsLock">Whether it rejects the lock, although another EVSE may not.</param>
public sealed record EvseObservation(
    EvseStatus Status, bool HasSession, BreakReason? LockTrouble = null, bool RejectsLock = false)
{
    /// <summary>Whether an ad hoc session has taken the place of the leg.</summary>
    public bool IsUsed { get; init; }
}

/// <summary>Another EVSE of the location, to which a leg might move.</summary>
public sealed record SpareEvse(EvseId Id, EvseStatus Status, bool RejectsLock = false);

/// <summary>Decides whether a confirmed leg is kept, moved to another EVSE or broken.</summary>
public static class ReservationPolicy
{
    /// <summary>Returns why the driver cannot use the leg's EVSE now, or null.</summary>
    public static BreakReason? FindTrouble(
        LedgerState state, Leg leg, EvseObservation seen, Capabilities can, Timestamp now) =>
        seen.Status switch
        {
            _ when seen.HasSession => null,
            EvseStatus.Unknown => BreakReason.StationUnreachable,
            EvseStatus.OUTOFORDER => BreakReason.Faulted,
            EvseStatus.Inoperative => BreakReason.Inoperative,
            _ when seen.LockTrouble == BreakReason.Inoperative => BreakReason.Inoperative,
            _ when can.FollowsOffer && !state.IsInService(leg.Request.Evse, now) =>
                BreakReason.Inoperative,
            _ when !HoldPolicy.IsDue(state, leg, now) => null,
            EvseStatus.Available => seen.LockTrouble,
            _ => BreakReason.Occupied,
        };

    /// <summary>Returns the move or the break that is due, or null to keep the leg.</summary>
    /// <param name="state">The ledger.</param>
    /// <param name="id">The leg.</param>
    /// <param name="seen">The state of its EVSE.</param>
    /// <param name="lasted">How long the result of <see cref="FindTrouble"/> has lasted.</param>
    /// <param name="spares">The EVSEs to consider for a move. Read only if one is due.</param>
    /// <param name="can">The capabilities of the EVSE.</param>
    /// <param name="now">The ledger time.</param>
    public static Body? Decide(
        LedgerState state, LegId id, EvseObservation seen, TimeSpan lasted,
        IEnumerable<SpareEvse> spares, Capabilities can, Timestamp now)
    {
        if (state.FindLeg(id) is not { State: LegState.Confirmed, GivenUpAt: null } leg
            || seen.HasSession || seen.IsUsed || now >= leg.Request.Window.Until)
        {
            return null;
        }

        bool isNear = now >= LegReports.StartWindow(state.Rules, leg).From;
        BreakReason? trouble = isNear ? FindTrouble(state, leg, seen, can, now) : null;
        bool isFault = IsFault(trouble);
        bool isUnusable = trouble is not null && !MayStillServe(leg, trouble.Value, can, now)
            && lasted >= (isFault ? can.FaultedFor : TakenFor(state, leg, can));
        bool needsLock = seen.RejectsLock && (leg.Moves ?? 0) < ChargingLimits.LockMovesMax
            && (!isNear || seen.Status != EvseStatus.Charging);
        if (!isUnusable && !needsLock)
        {
            return null;
        }

        ILookup<EvseStatus, SpareEvse> others = spares
            .Where(each => KnowsAttempts(state, leg, each.Id, can))
            .ToLookup(each => each.Status);
        SpareEvse[] busy =
        [
            .. others[EvseStatus.Charging], .. others[EvseStatus.Reserved],
            .. others[EvseStatus.Blocked],
        ];

        // An EVSE that cannot be locked is still better than none.
        MoveLeg? move = FindMove(others[EvseStatus.Available].Concat(isNear ? [] : busy)
            .Where(each => isUnusable || !each.RejectsLock).OrderBy(each => each.RejectsLock));

        // An offline EVSE breaks no leg, because the secret or a card may still work there.
        if (move is not null || !isUnusable || trouble == BreakReason.StationUnreachable)
        {
            return move;
        }

        // Until the driver has waited long enough, another car may leave this EVSE or a spare one.
        bool hasHope = !isFault || FindMove(busy) is not null;
        return hasHope && now.Since(leg.Request.Window.From) < WaitOf(leg)
            ? null
            : Break(state, id, trouble!.Value);

        MoveLeg? FindMove(IEnumerable<SpareEvse> candidates) =>
            LegMoves.Find(state, id, candidates.Select(each => each.Id), now);
    }

    /// <summary>
    /// Returns the move that lets the ledger accept a session at an EVSE that its leg has left, or
    /// null. The station there accepts the secret until it receives the release.
    /// </summary>
    public static MoveLeg? FindMoveBack(
        LedgerState state, LegId id, IEnumerable<SessionStart> starts, Timestamp now)
    {
        if (state.FindLeg(id) is not { MovedFrom: not null, Request: var request })
        {
            return null;
        }

        IEnumerable<EvseId> evses =
            from start in starts
            where start.Evse != request.Evse && request.Window.Contains(start.At)
                && LegRequest.HashSecret(start.Secret) == request.SecretHash
            select start.Evse;
        return LegMoves.Find(state, id, evses, now);
    }

    /// <summary>Creates the transaction that breaks or frees a leg.</summary>
    public static BreakLeg Break(LedgerState state, LegId id, BreakReason reason) =>
        new(new LegBreak(id, state.FindLeg(id)!.Request.Evse, reason, state.Time), null);

    internal static bool IsFault(BreakReason? trouble) =>
        trouble is BreakReason.Faulted or BreakReason.Inoperative;

    internal static TimeSpan WaitOf(Leg leg)
    {
        TimeSpan half = TimeSpan.FromTicks(leg.Request.Window.Length.Ticks / 2);
        return half < ChargingLimits.DriverWait ? half : ChargingLimits.DriverWait;
    }

    /// <summary>
    /// An EVSE with a calendar accepts the secret while it is offline, so after a move the driver
    /// could charge there without a bill. It also sends another car away before the window.
    /// </summary>
    private static bool MayStillServe(
        Leg leg, BreakReason trouble, Capabilities can, Timestamp now) =>
        can.HasCalendar && (trouble == BreakReason.StationUnreachable
            || (trouble == BreakReason.Occupied && now < leg.Request.Window.From));

    /// <summary>
    /// A station numbers a leg's attempts itself. After a failed one, another station would start
    /// at 1 again, and the ledger would reject its session.
    /// </summary>
    private static bool KnowsAttempts(LedgerState state, Leg leg, EvseId spare, Capabilities can) =>
        !can.HasCalendar || leg.Attempt == 0
        || state.Evses.GetValueOrDefault(spare)?.Published.StationKey
            == state.Evses[leg.Request.Evse].Published.StationKey;

    /// <summary>A short window, or one on a fast clock, must not end during the delay.</summary>
    private static TimeSpan TakenFor(LedgerState state, Leg leg, Capabilities can)
    {
        long waitTicks = WaitOf(leg).Ticks / (can.CountsWallTime ? state.Clock.Factor : 1);
        return TimeSpan.FromTicks(Math.Min(ChargingLimits.TakenFor.Ticks, waitTicks));
    }
}
