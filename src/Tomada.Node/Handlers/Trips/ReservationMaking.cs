using System.Collections.Immutable;
using System.Security.Cryptography;
using System.Text;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Node.Handlers.Trips;

/// <summary>How a car's words become the ledger's, and the other way round.</summary>
internal static class ReservationMaking
{
    /// <summary>The last line of a stored reservation whose driver charges until full.</summary>
    private const string UntilFullLine = "\nuntil full";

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
                (long)HandlerLimits.OwnerAnswer.TotalMilliseconds * state.Clock.Factor)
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
    /// What a proposal names as replaced. Where the rules replace no broken leg it names nothing:
    /// the driver gets his stop all the same, as a trip of its own.
    /// </summary>
    public static (TripId Trip, int? Leg)? Replaced(
        LedgerState state, (TripId Trip, int? Leg)? asked) =>
        !state.Edition.ReplacesBrokenLegs && asked is { Trip: var id, Leg: { } number }
        && state.Trips.GetValueOrDefault(id)?.Legs.ElementAtOrDefault(number - 1)
            is { State: LegState.Broken }
            ? null
            : asked;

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
        // Members of edition 1 cannot read a plug, and no plug has a price there.
        Connector? own = PlugOf(state, leg) is { Tariff: not null } plug ? plug : null;
        Digest tariff =
            state.TariffHashes[own?.Tariff ?? state.Evses[leg.Evse].Published.Tariff];
        return new LegRequest(
            leg.Evse,
            leg.Window,
            leg.EnergyWh,
            tariff,
            TariffBook.Most(state, tariff, leg.Window, leg.EnergyWh),
            LegRequest.HashSecret(secret),
            own?.Number);
    }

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

    /// <summary>What is kept of a reservation: the plug code of each leg.</summary>
    public static byte[] EncodeCodes(ImmutableArray<string> codes, bool isUntilFull = false) =>
        Encoding.ASCII.GetBytes(string.Join('\n', codes) + (isUntilFull ? UntilFullLine : null));

    /// <summary>Returns whether a stored reservation may pass its planned energy.</summary>
    public static bool IsUntilFull(byte[] kept) =>
        Encoding.ASCII.GetString(kept).EndsWith(UntilFullLine, StringComparison.Ordinal);

    /// <summary>
    /// The secret of each leg, and its code; none where a node of before the codes kept the secret
    /// itself.
    /// </summary>
    public static ImmutableArray<(byte[] Secret, string? Code)> DecodeCodes(byte[] kept) =>
    [
        .. Encoding.ASCII.GetString(kept).Replace(UntilFullLine, null, StringComparison.Ordinal)
            .Split('\n')
            .Select(each => each.Length == PlugCode.Length
                ? (PlugCode.SecretOf(each), each)
                : (Convert.FromHexString(each), (string?)null)),
    ];

    /// <summary>A leg of the ledger as a car asks for it.</summary>
    public static LegBody Body(LegRequest leg) =>
        new(leg.Evse, leg.Window, leg.EnergyWh, leg.Connector);

    public static ReservationBody Body(Trip trip) =>
        Body(trip.Id, trip.State, trip.Legs.Select(leg => leg.State));

    public static ReservationBody Body(
        TripId trip, TripState state, IEnumerable<LegState> legs) => new(
        trip, (ReservationState)state, [.. legs.Select(leg => leg.ToString().ToUpperInvariant())]);
}
