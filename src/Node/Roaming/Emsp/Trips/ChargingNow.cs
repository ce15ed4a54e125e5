using System.Collections.Immutable;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Emsp.Trips;

/// <summary>
/// Who stands at a plug asks for its time from now on: as long as his energy takes, and no longer
/// than it is free.
/// </summary>
internal static class ChargingNow
{
    /// <summary>Time to plug in and out, beside that of the energy.</summary>
    private const long HandlingMs = 10 * 60_000;

    /// <summary>
    /// The trip to be proposed; null when there can be none, and then why. The ledger judges the
    /// rest.
    /// </summary>
    public static ReserveRequest? Make(
        LedgerState state, Timestamp now, ChargeRequest request,
        out (ReplyCode Code, string Why) no)
    {
        no = default;
        if (!state.Evses.TryGetValue(request.Evse, out Evse? evse))
        {
            no = (ReplyCode.NotFound, $"body.evse: {request.Evse} is not on the ledger");
            return null;
        }

        long gridMs = state.Rules.GridMs;

        // The block that takes the proposal comes a moment later, perhaps in the next step.
        Timestamp from = Floor(now.Plus(EmspLimits.SoonDecided * state.Clock.Factor), gridMs);
        Timestamp until = Earliest(
            Ceiling(from.Plus(TimeFor(request.EnergyWh, request.Connector, evse)), gridMs),
            Floor(from.Plus(EmspLimits.NowAtMost), gridMs),
            FreeUntil(state, evse, now, from));
        if (until <= from || until < now.Plus(EmspLimits.NowAtLeast))
        {
            no = (ReplyCode.Occupied, WhyNotFree(state, request.Evse, until > from ? until : from));
            return null;
        }

        return new ReserveRequest(
            [
                new LegBody(
                    request.Evse, new TimeWindow(from, until), request.EnergyWh, request.Connector,
                    request.Tariff, request.Plan),
            ],
            Math.Min(
                (long)EmspLimits.NowDecidedWithin.TotalMilliseconds * state.Clock.Factor,
                state.Rules.DecisionMaxMs),
            UntilFull: request.UntilFull);
    }

    /// <summary>Until when nobody else has the EVSE that is free from a time on.</summary>
    public static Timestamp FreeUntil(
        LedgerState state, Evse evse, Timestamp now, Timestamp from) => Earliest(
        Floor(new Timestamp(now.UnixMs + state.Rules.HorizonMs), state.Rules.GridMs),
        TakenFrom(state, evse.Published.Evse, from),
        ClosedFrom(state, evse, from, state.Rules.GridMs));

    /// <summary>
    /// A car draws less than the plug gives, above all towards its end. Who does not name his plug
    /// may stand at the slowest.
    /// </summary>
    public static TimeSpan TimeFor(long energyWh, int? connector, Evse evse)
    {
        ImmutableArray<Connector> plugs = evse.Published.Connectors;
        long powerW = (plugs.FirstOrDefault(each => each.Number == connector)
            ?? plugs.MinBy(each => each.MaxPowerW)!).MaxPowerW;
        return TimeSpan.FromMilliseconds((energyWh * 3_600_000 / powerW * 3 / 2) + HandlingMs, 0);
    }

    /// <summary>The start of the first booking that ends after a time.</summary>
    private static Timestamp TakenFrom(LedgerState state, EvseId evse, Timestamp from) =>
        Booked(state, evse, from) is { } next ? next.Window.From : new Timestamp(long.MaxValue);

    private static Booking? Booked(LedgerState state, EvseId evse, Timestamp from) =>
        state.Calendar.TryGetValue(evse, out ImmutableArray<Booking> booked)
            ? booked.FirstOrDefault(each => each.Window.Until > from)
            : null;

    private static Timestamp ClosedFrom(
        LedgerState state, Evse evse, Timestamp from, long gridMs)
    {
        PutLocation site = state.Locations[evse.Published.Location];
        TimeWindow day = new(from, from.Plus(EmspLimits.NowAtMost));
        return site.Hours?.FirstClosed(day, site.TimeZone, LocalClock.VersionOf(state.Edition))
            is { } closed
                ? Floor(closed, gridMs)
                : new Timestamp(long.MaxValue);
    }

    private static string WhyNotFree(LedgerState state, EvseId evse, Timestamp from) =>
        Booked(state, evse, from) is { } taken && taken.Window.From <= from
            ? $"{evse} is reserved until {taken.Window.Until}"
            : $"the location of {evse} is closed or about to close";

    public static Timestamp Floor(Timestamp at, long gridMs) =>
        new(at.UnixMs - (at.UnixMs % gridMs));

    public static Timestamp Ceiling(Timestamp at, long gridMs) =>
        Floor(new Timestamp(at.UnixMs + gridMs - 1), gridMs);

    private static Timestamp Earliest(params ReadOnlySpan<Timestamp> all)
    {
        Timestamp first = all[0];
        foreach (Timestamp each in all)
        {
            first = each < first ? each : first;
        }

        return first;
    }
}
