using System.Collections.Immutable;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Charging;

/// <summary>The costly checks of an ended session. Each runs only when it is needed.</summary>
/// <param name="FindEarlierCdr">Finds a CDR that may already bill the session.</param>
/// <param name="CheckSigned">Returns why signed meter values do not prove an energy.</param>
/// <param name="FindTariff">Finds a pinned tariff. Without it, every price depends on time.</param>
public sealed record EndChecks(
    Func<SessionId?> FindEarlierCdr,
    Func<EvseId, long, ImmutableArray<SignedValue>, string?> CheckSigned,
    Func<Offer, TariffContent>? FindTariff = null)
{
    /// <summary>Lists the offers that it could have had with another start.</summary>
    public Func<IEnumerable<Offer>> ListPastOffers { get; init; } = () => [];

    /// <summary>Returns whether its CDR could be in a part of the archive that the node lacks.
    /// </summary>
    public Func<bool> LacksArchive { get; init; } = () => false;

    /// <summary>Applies <see cref="TotalPolicy.WhyHeld"/>.</summary>
    public Func<CpoSession, HoldCause?> CheckTotal { get; init; } = _ => null;
}

/// <summary>Decides whether an ended session is billed, only recorded, or held for staff.</summary>
public static class EndPolicy
{
    /// <summary>Returns whether the operator waived the price, or there is nothing to bill.
    /// </summary>
    public static bool IsFree(CpoSession session)
    {
        if (session is { Grant: null, Report.Free: true })
        {
            return true;
        }

        if (session.IsBillable)
        {
            return false;
        }

        if (session.Report.Readings.Any(each => each.EnergyWh >= LedgerLimits.FailedAttemptWh))
        {
            return false;
        }

        return session.Report.Doubt is null || (session.HasPayer
            && DoubtPolicy.IsLowerBound(session) && !DoubtPolicy.IsWorthReview(session));
    }

    /// <summary>Applies the ledger's limits for a failed attempt to any session.</summary>
    public static bool IsFailedAttempt(long energyWh, TimeSpan length) =>
        energyWh < LedgerLimits.FailedAttemptWh && length <= ChargingLimits.FailedAttemptTime;

    internal static bool IsFailedAttempt(CpoSession session) =>
        IsFailedAttempt(session.Total.EnergyWh, session.Total.At.Since(session.Start));

    /// <summary>
    /// Names an overlapping session that is billed, or will be once its eMSP accepts it. Returns
    /// null if there is none.
    /// </summary>
    public static HoldCause? WhyOverlaps(CpoSession session, Neighbors others) =>
        ListOverlapping(session, others)
            .FirstOrDefault(each => IsPaid(each) || each.Request is not null) is { Id: var id }
            ? new(HoldCode.OverlapsSession, Id: id.ToShortString())
            : null;

    /// <summary>
    /// Returns whether a cause is an overlap with a session that the backend has since credited or
    /// moved. A write-off by staff ends no overlap, because they may have meant to waive the charge
    /// that both sessions report.
    /// </summary>
    public static bool EndsOverlap(
        CpoSession held, HoldCause cause, CpoSession other, int clockFactor)
    {
        bool isNamed = (cause.Code, cause.Id) == (HoldCode.OverlapsCdr, $"{other.Cdr}")
            || (cause.Code, cause.Id) == (HoldCode.OverlapsSession, other.Id.ToShortString());
        bool isGone = other.State == CpoState.WrittenOff
            || (IsPaid(other) && !Overlaps.Conflict(other.Period, held.Period, clockFactor));
        return isNamed && isGone && other.Decided is null;
    }

    /// <summary>
    /// Returns whether a session without energy is priced by its tariff. Only time that is stated
    /// as charging or parking counts, and none does after a fault.
    /// </summary>
    public static bool HasBillableTime(CpoSession session)
    {
        if (session.Report.Reason == SessionEndReason.Fault)
        {
            return false;
        }

        (Timestamp from, long statedMs) = (session.Start, 0);
        foreach (EnergyReading each in session.Readings())
        {
            statedMs += each.Time is TimeUse.Charging or TimeUse.Parking
                ? each.At.UnixMs - from.UnixMs
                : 0;
            from = each.At;
        }

        return statedMs > (long)ChargingLimits.FailedAttemptTime.TotalMilliseconds;
    }

    /// <summary>
    /// Returns the doubt about a backend's new total, or null. Unlike a station's meter reading, an
    /// OCPI session replaces its earlier versions, so a lower total is a correction. A total that
    /// falls to zero is a missing value, and would let the session end unbilled without review.
    /// </summary>
    public static EnergyDoubt? FindDoubtOfTotal(long earlierWh, long totalWh) =>
        totalWh == 0 && earlierWh > 0
            ? new EnergyDoubt("the backend's total fell to 0 Wh", earlierWh)
            : null;

    /// <summary>Returns the most energy that the EVSE can deliver until an end, in Wh.</summary>
    public static long MostWh(LedgerState state, CpoSession session, Timestamp end) =>
        EnergyCheck.MostWh(
            session.Offer!.PowerW,
            new TimeWindow(session.Start, end > session.Start ? end : session.Start),
            state.Clock.Factor);

    /// <summary>
    /// Returns whether a backend's session is at a connector that its authorization or the ledger
    /// lacks. A connector whose tariff cannot be priced is not published, but it still works.
    /// </summary>
    private static bool HasTariffOfOtherConnector(LedgerState state, CpoSession session) =>
        session is { Backend: not null, Report.Connector: { } used, Offer: { } offer }
        && offer.Connector != used
        && (session.Grant?.Offers ?? Offer.At(state, offer.Evse))
            .All(each => each.Evse != offer.Evse || each.Connector != used);

    internal static IEnumerable<CpoSession> ListOverlapping(CpoSession session, Neighbors others) =>
        others.List().Where(each => each.Id != session.Id
            && Overlaps.Conflict(each.Period, session.Period, others.ClockFactor));

    // The times of a backend's session are not final until its CDR arrives.
    internal static bool IsPaid(CpoSession session) => session is
    {
        State: CpoState.Reporting or CpoState.Billed or CpoState.Recorded,
        AwaitsCdr: false, HasPayer: true,
    } && (session.Cost?.Amount > 0 || IsWaivedByBackend(session));

    // Another report of a waived charge must not be billed either.
    private static bool IsWaivedByBackend(CpoSession session) =>
        session is { Backend.Most.Amount: 0, Total.EnergyWh: >= LedgerLimits.FailedAttemptWh };

    /// <summary>Lists what keeps a final report from being billed, the main cause first.</summary>
    internal static IEnumerable<HoldCause> ListCauses(
        LedgerState state, CpoSession session, EndChecks checks, Timestamp now)
    {
        long energyWh = session.Last.EnergyWh;
        if (!session.HasPayer)
        {
            string? cause = session is { Last.EnergyWh: 0, Report.Doubt: { } only }
                ? only.Why
                : session.Stop;
            yield return new(HoldCode.NoPayer, Detail: cause ?? "it has no authorization");
        }

        if (session.Offer is null)
        {
            yield break;
        }

        if (session.Report.Doubt is { } doubt
            && !(session.IsBillable && DoubtPolicy.IsLowerBound(session)))
        {
            yield return new(HoldCode.EnergyInDoubt, Detail: doubt.Why);
        }

        if (session.Report.Readings.Any(each => each.EnergyWh > energyWh))
        {
            yield return new(HoldCode.ReadingsFall, EnergyWh: energyWh);
        }

        if (session.Report.TimeDoubt is { } time
            && DoubtPolicy.FindCertainCost(session, checks) is null)
        {
            yield return new(HoldCode.TimeInDoubt, Detail: time);
        }

        if (HasTariffOfOtherConnector(state, session))
        {
            yield return new(HoldCode.NoConnectorTariff, Number: session.Report.Connector);
        }

        if (session.Last.At > now.Plus(ChargingLimits.ClockAheadMax * state.Clock.Factor))
        {
            yield return new(HoldCode.EndInFuture, At: session.Last.At);
        }

        if (checks.FindEarlierCdr() is { } earlier)
        {
            yield return new(HoldCode.OverlapsCdr, Id: $"{earlier}");
        }

        foreach (HoldCause each in ListEnergyLimits(state, session, checks))
        {
            yield return each;
        }
    }

    private static IEnumerable<HoldCause> ListEnergyLimits(
        LedgerState state, CpoSession session, EndChecks checks)
    {
        long energyWh = session.Last.EnergyWh;
        if (MostWh(state, session, session.Last.At) is var mostWh && energyWh > mostWh)
        {
            yield return new(HoldCode.ImpossibleEnergy, EnergyWh: energyWh, MostWh: mostWh);
        }

        if (session.Report.SignedValues is { IsEmpty: false } values
            && checks.CheckSigned(session.Report.Evse, energyWh, values) is { } why)
        {
            yield return new(HoldCode.SignedValuesFail, Detail: why);
        }
    }
}
