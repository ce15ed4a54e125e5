using System.Collections.Immutable;
using System.Text;
using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Roaming.Cpo;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Cpo;

/// <summary>Reports a backend's session or CDR to the node's billing, by the node's clock.
/// </summary>
internal sealed class ChargeReports(OcpiContext context, PayerFinder payers, CpoService cpo)
{
    public const string NoRoom = "too many sessions are open";

    public const string NoReservationYet = "it is still fetching its archived reservation";

    public static string DescribeUnknownEvse(ChargeFields given) =>
        $"the backend has not sent EVSE {given.Evse} of location {given.Location}, or that EVSE "
        + "cannot be published";

    /// <summary>Returns the ID by which a session knows its backend's CDR.</summary>
    public static Digest IdOf(ChargeFields cdr) =>
        Digest.Of(Encoding.UTF8.GetBytes(cdr.Id.ToUpperInvariant()));

    /// <returns>Null if too many sessions are open.</returns>
    public Task<CpoSession?> SendAsync(
        Charge charge, ChargeFields given, BackendStage stage, string? whyNobody,
        CdrTerms? terms = null, DateTimeOffset? receivedAt = null)
    {
        LedgerState state = context.Ledger.State();
        DateTimeOffset now = receivedAt ?? context.Clock.GetUtcNow();
        TimeSpan shift = charge.ShiftOf(given);
        if (!given.IsEnded && shift != TimeSpan.Zero)
        {
            // The time of an update can come from the backend's clock or from the station's.
            given = given with { End = now - shift > given.Start ? now - shift : given.Start };
        }

        ReportedPeriods periods = ChargePeriods.Of(given, ToLedger);
        ReportRequest report = new(
            charge.Key, charge.Evse, periods.Window.From, ChargePeriods.ToReadings(given, periods),
            charge.LegKey is null && Digest.TryParse(charge.Payer, out Digest id) ? id : null,
            Connector: charge.Connector,
            Reason: stage == BackendStage.Running ? null : SessionEndReason.Driver,
            Doubt: FindEnergyDoubt(charge, ChargePeriods.EnergyWhOf(given), periods.EnergyWh),
            SignedValues: given.Signed,
            TimeDoubt: FindTimeDoubt(charge, given, now));
        Grant? fallback = charge.LegKey is null
            ? null
            : cpo.Cards.CreateOffline(charge.Token, charge.Evse, report.StartedAt);
        Digest? cdr = stage == BackendStage.Final ? IdOf(given) : null;
        long doubtMs = ChargePeriods.ToLedger(state, charge.Start + charge.Doubt).UnixMs
            - ChargePeriods.ToLedger(state, charge.Start).UnixMs;
        ImmutableArray<TimeWindow> unordered =
            terms?.Total is null ? ChargePeriods.ListUnordered(given, ToLedger) : [];

        // A session whose CDR never arrives has the same doubts.
        terms ??= doubtMs == 0 && unordered.IsEmpty ? null : new CdrTerms(null);
        terms = terms is null ? null : terms with
        {
            ClockDoubtMs = doubtMs,
            Details = new(charge.Connector, given.MeterId, given.Remark),
            Unordered = unordered.IsEmpty ? null : unordered,
        };
        return cpo.BackendReports.ReportAsync(
            new(report, stage, cdr, terms),
            new BackendPayer(
                charge.LegKey, fallback, whyNobody,
                whyNobody is null ? null : payers.FindHome(charge.Token)));

        Timestamp ToLedger(DateTimeOffset time) => ChargePeriods.ToLedger(state, time + shift);
    }

    private static EnergyDoubt? FindEnergyDoubt(Charge charge, long claimedWh, long energyWh)
    {
        if (charge.IsInConflict)
        {
            return new("it may repeat an earlier CDR with the same card or session ID");
        }

        return claimedWh > energyWh ? new($"the backend reports {claimedWh} Wh", claimedWh) : null;
    }

    /// <summary>Only the start is too early if the clock was set during the session.</summary>
    private static string? FindTimeDoubt(Charge charge, ChargeFields given, DateTimeOffset now) =>
        given.IsEnded && charge.Doubt > TimeSpan.Zero
        && given.End > given.Start + charge.Doubt + BackendChargingLimits.ClockSlack
        && given.End + charge.Doubt > now + BackendChargingLimits.ClockAheadMax
            ? $"it was authorized {(long)charge.Doubt.TotalMinutes} minute(s) after its start, so "
                + "it began offline or the charging station's clock was set"
            : null;
}
