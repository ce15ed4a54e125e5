using System.Collections.Immutable;
using System.Security.Cryptography;
using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Node.Roaming.Emsp.Trips;

/// <summary>Checks and prices the legs of a request, and describes trips for drivers.</summary>
internal static class ReservationMaking
{
    /// <summary>Returns the rejection of a request that must not be proposed, or null.</summary>
    public static Reply? Reject(
        MessageId id, LedgerState state, ReserveRequest request, RetailPlan? plan)
    {
        if ((Refuse(state, request) ?? WaitMaking.Refuse(state, request)) is var (code, why))
        {
            return Reply.Refused(id, code, why);
        }

        Digest version = plan?.Hash() ?? Digest.Zero;
        foreach (LegBody leg in LegsOf(request))
        {
            Digest tariff = TariffOf(state, leg);
            if (leg.Tariff is { } expected && expected != tariff)
            {
                return Changed($"the tariff of {leg.Evse} is no longer {expected}");
            }

            if (leg.Plan is { } shown && shown != version)
            {
                return Changed("the driver's retail plan has changed");
            }

            if (plan?.At(state, leg.Evse, tariff, leg.Window.Until).IsAllowed == false)
            {
                return Excluded(id, leg.Evse);
            }
        }

        return null;

        Reply Changed(string what) => new(
            id, Ok: false, ReplyCode.Conflict,
            Why: $"{what}; send request/preview for the current price", Reason: "PRICE_CHANGED");
    }

    /// <summary>Fixes a plan's rules for every choice of a request that was not rejected.</summary>
    public static PinnedPlan? PinPlan(
        LedgerState state, ReserveRequest request, RetailPlan? plan) =>
        plan?.Pin(state, LegsOf(request).Select(
            leg => (leg.Evse, TariffBook.CurrencyOf(state, TariffOf(state, leg))!.Value)));

    /// <summary>Rejects a request at an EVSE whose price the plan does not accept.</summary>
    public static Reply Excluded(MessageId id, EvseId evse) => new(
        id, Ok: false, ReplyCode.Unavailable,
        Why: $"the price per kWh at {evse} is above what the driver's plan covers; choose "
            + "another EVSE",
        Reason: "NOT_IN_PLAN");

    /// <summary>Returns the name of the ledger rule that rejected a transaction.</summary>
    public static string? ReasonOf(Outcome outcome) => ReasonSentences.Of(outcome) is { } reason
        ? EnumNames.UpperSnake(reason.Code.ToString())
        : null;

    /// <summary>
    /// What must hold before a leg can be priced; the rest is for the rules to judge.
    /// </summary>
    public static (ReplyCode Code, string Why)? Refuse(LedgerState state, ReserveRequest request)
    {
        for (int i = 0; i < request.Legs.Length; i++)
        {
            LegBody leg = request.Legs[i];
            if (!state.Evses.ContainsKey(leg.Evse))
            {
                return (
                    ReplyCode.NotFound,
                    $"body.legs[{i}].evse: {leg.Evse} is not on the ledger");
            }

            if (leg.Connector is { } plug && PlugOf(state, leg) is null)
            {
                return (
                    ReplyCode.NotFound,
                    $"body.legs[{i}].connector: {leg.Evse} has no connector {plug}");
            }

            if (leg.Window.Until.UnixMs - leg.Window.From.UnixMs > state.Rules.WindowMaxMs)
            {
                return (
                    ReplyCode.Invalid,
                    $"body.legs[{i}].window: {leg.Window}; a leg can last at most "
                        + $"{state.Rules.WindowMaxMs / 3_600_000} hours");
            }

            if (state.ListPriceGaps(leg.Evse, TariffOf(state, leg), leg.Window) is [var gap, ..])
            {
                return (
                    ReplyCode.Unavailable,
                    $"body.legs[{i}].window: {leg.Evse} has no price from {gap.From}; choose "
                        + "another time or EVSE");
            }
        }

        return null;
    }

    /// <summary>
    /// How long the owners have, unless the car says it: as long as the rules allow, but not where
    /// one of them is away and most likely will not answer at all.
    /// </summary>
    public static long DecideWithinMs(
        LedgerState state, ReserveRequest request, ImmutableSortedSet<CompanyId> silent) =>
        request.DecideWithinMs
        ?? (request.Legs.Any(leg => silent.Contains(leg.Evse.Company))
            ? Math.Min(
                state.Rules.DecisionMaxMs,
                (long)EmspLimits.OwnerAnswer.TotalMilliseconds * state.Clock.Factor)
            : state.Rules.DecisionMaxMs);

    /// <summary>
    /// As the driver asks; where his company has no emergency left today he is asked for like any
    /// other, for a refusal would help him least.
    /// </summary>
    public static PriorityClass PriorityOf(
        LedgerState state, CompanyId self, ReserveRequest request) => request.Priority switch
        {
            TripPriority.Emergency when ConductRules.EmergenciesLeft(state, self) > 0 =>
                PriorityClass.Emergency,
            TripPriority.Flexible => PriorityClass.Flexible,
            _ => PriorityClass.Normal,
        };

    /// <summary>
    /// A pseudonym for one trip. It is drawn and not derived, so that no key leads from a car to
    /// its trips: only the company's own rows do, and those can be erased.
    /// </summary>
    public static Digest Pseudonym() => new(RandomNumberGenerator.GetBytes(Digest.Size));

    /// <summary>
    /// Pins today's tariff. The cap is what the promised energy over the whole window would cost:
    /// no session that keeps the promise can cost more.
    /// </summary>
    public static LegRequest Pin(LedgerState state, LegBody leg, byte[] secret)
    {
        Digest tariff = TariffOf(state, leg);
        return new LegRequest(
            leg.Evse,
            leg.Window,
            leg.EnergyWh,
            tariff,
            TariffBook.Most(state, tariff, leg.Window, leg.EnergyWh),
            LegRequest.HashSecret(secret),
            PricedConnectorOf(state, leg)?.Number);
    }

    private static IEnumerable<LegBody> LegsOf(ReserveRequest request) =>
        request.Legs.Concat((request.Wait?.Others ?? []).SelectMany(choice => choice.Legs));

    private static Digest TariffOf(LedgerState state, LegBody leg) => state.TariffHashes[
        PricedConnectorOf(state, leg)?.Tariff ?? state.Evses[leg.Evse].Published.Tariff];

    private static Connector? PricedConnectorOf(LedgerState state, LegBody leg) =>
        PlugOf(state, leg) is { Tariff: not null } connector ? connector : null;

    private static Connector? PlugOf(LedgerState state, LegBody leg) => state.Evses[leg.Evse]
        .Published.Connectors.FirstOrDefault(each => each.Number == leg.Connector);

    public static ReplyCode CodeOf(OutcomeCode code) => code switch
    {
        OutcomeCode.WindowTaken => ReplyCode.Occupied,
        OutcomeCode.NotAvailable or OutcomeCode.LimitExceeded => ReplyCode.Unavailable,
        OutcomeCode.NotFound => ReplyCode.NotFound,
        OutcomeCode.OutOfRules => ReplyCode.Invalid,
        _ => ReplyCode.Conflict,
    };

    /// <summary>A leg of the ledger as a car asks for it.</summary>
    public static LegBody Body(LegRequest leg) =>
        new(leg.Evse, leg.Window, leg.EnergyWh, leg.Connector);

    public static ReservationBody Body(Trip trip)
    {
        ImmutableArray<MovedLegBody> moved =
        [
            .. from leg in trip.Legs
               where leg.MovedFrom is not null
               select new MovedLegBody(
                   new LegId(trip.Id, leg.Number), leg.Request.Evse, leg.Request.Connector),
        ];
        ReservationBody body = new(
            trip.Id, (ReservationState)trip.State,
            [.. trip.Legs.Select(leg => leg.State.ToString().ToUpperInvariant())]);
        return moved.IsEmpty ? body : body with { Moved = moved };
    }
}
