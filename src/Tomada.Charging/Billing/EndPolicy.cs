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
    /// <summary>Returns whether an earlier start could have given it another tariff.</summary>
    public Func<bool> HadOtherTariff { get; init; } = () => false;

    /// <summary>Returns whether other times could give the session another price.</summary>
    public bool DependsOnTime(CpoSession session) => FindTariff?.Invoke(session.Offer!) switch
    {
        { Simple: { } simple } => simple.Elements.SelectMany(each => each.Components)
            .Any(each => each is { Type: TariffDimension.Time, PriceMicros: > 0 }),
        { Ocpi: { } ocpi } => ocpi.Elements.Where(each => each.Restrictions?.Reservation is null)
            .Any(each => each.Components.Any(IsTimePrice) || HasTimeRestriction(each)),
        _ => true,
    };

    private static bool IsTimePrice(OcpiPrice price) =>
        price is { Type: PriceDimension.Time or PriceDimension.ParkingTime, PriceMicros: > 0 };

    private static bool HasTimeRestriction(OcpiElement element) =>
        element.Restrictions is { } given
        && given with { MinWh = null, MaxWh = null } != new PriceRestrictions();
}

/// <summary>Decides whether an ended session is billed, only recorded, or held for staff.</summary>
public static class EndPolicy
{
    private const string Also = "; also, ";

    /// <summary>Returns the session in the state that it enters with its final report.</summary>
    public static CpoSession Decide(
        LedgerState state, CompanyId self, CpoSession session, EndChecks checks, Timestamp now)
    {
        bool isFree = session is { Grant: null, Report.Free: true };
        bool isEmpty = session is { IsBillable: false, Report.Doubt: null }
            && session.Report.Readings.All(each => each.EnergyWh == 0);
        if (isFree || isEmpty)
        {
            // A reservation is marked as used even then, so that the driver pays no no-show fee.
            CpoState free = session switch
            {
                { Leg: not null, Reservation: null } => CpoState.Reporting,
                _ when BillingPolicy.FindCdr(state, session).IsLive => CpoState.Revoking,
                _ => CpoState.Recorded,
            };
            return session with { State = free, Review = null };
        }

        string? why = WhyHeld(state, session, checks, now);
        CpoState billed = session.IsOffLedger(self) ? CpoState.Recorded : CpoState.Reporting;
        return session with { State = why is null ? billed : CpoState.Held, Review = why };
    }

    /// <summary>Holds an ended session if it overlaps one that is billed, and tells staff so.
    /// </summary>
    /// <param name="session">The session.</param>
    /// <param name="others">Lists the sessions at its EVSE that started before its end.</param>
    /// <param name="clockFactor">The speed of the ledger clock.</param>
    public static CpoSession HoldIfOverlapping(
        CpoSession session, Func<IEnumerable<CpoSession>> others, int clockFactor)
    {
        bool isHeld = session.State == CpoState.Held;
        if (!(isHeld || IsPaid(session)) || session.Decided is not null
            || WhyOverlaps(session, others(), clockFactor) is not { } why)
        {
            return session;
        }

        return session with
        {
            State = CpoState.Held,
            Review = isHeld ? $"{session.Review}{Also}{why}" : why,
        };
    }

    /// <summary>Names a billed session that overlaps this one, or returns null.</summary>
    public static string? WhyOverlaps(
        CpoSession session, IEnumerable<CpoSession> others, int clockFactor) =>
        others.FirstOrDefault(each => each.Id != session.Id && IsPaid(each)
            && Overlaps.Conflict(each.Period, session.Period, clockFactor)) is { Id: var id }
            ? NameOverlap($"session {id.ToShortString()}")
            : null;

    /// <summary>
    /// Returns a held session to its final checks if it waited only because of another one, which
    /// the backend has since credited or moved. Otherwise it returns null. A write-off by staff
    /// releases nothing, because they may have meant to waive the charge that both sessions report.
    /// </summary>
    public static CpoSession? Release(CpoSession held, CpoSession other, int clockFactor)
    {
        if (held is not { State: CpoState.Held, Decided: null, Backend.Stage: BackendStage.Final })
        {
            return null;
        }

        bool isGone = other.State == CpoState.WrittenOff
            || (IsPaid(other) && !Overlaps.Conflict(other.Period, held.Period, clockFactor));
        bool isOnlyCause = held.Review?.Split(Also).All(each =>
            each == NameOverlap($"session {other.Id.ToShortString()}")
            || each == NameOverlap($"CDR {other.Cdr}")) == true;
        return isGone && isOnlyCause && other.Decided is null
            ? held with { State = CpoState.Charging, Review = null, IsEndSent = false }
            : null;
    }

    /// <summary>
    /// Returns whether a session without energy is priced by its tariff. Only time that is stated
    /// as charging or parking counts. A short session or a fault is a failed attempt.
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

        return statedMs >= (long)ChargingLimits.FailedAttemptTime.TotalMilliseconds;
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

    private static string NameOverlap(string other) =>
        $"{other} overlaps it at this EVSE, so it may be billed already";

    // The times of a backend's session are not final until its CDR arrives.
    private static bool IsPaid(CpoSession session) => session is
    {
        State: CpoState.Reporting or CpoState.Billed or CpoState.Recorded,
        AwaitsCdr: false, HasPayer: true, Cost.Amount: > 0,
    };

    private static string? WhyHeld(
        LedgerState state, CpoSession session, EndChecks checks, Timestamp now)
    {
        long energyWh = session.Last.EnergyWh;
        if (!session.HasPayer)
        {
            string? cause = session is { Last.EnergyWh: 0, Report.Doubt: { } only }
                ? only.Why
                : session.Stop;
            return $"nobody pays: {cause ?? "it has no authorization"}";
        }

        if (session.Report.Doubt is { } doubt)
        {
            return $"the energy is in doubt: {doubt.Why}";
        }

        if (session.Report.Readings.Any(each => each.EnergyWh > energyWh))
        {
            return $"the energy is in doubt: the readings fall to {energyWh} Wh";
        }

        if (session.Report.TimeDoubt is { } time
            && (checks.DependsOnTime(session) || checks.HadOtherTariff()))
        {
            return $"the time is in doubt: {time}";
        }

        if (HasTariffOfOtherConnector(state, session))
        {
            return $"connector {session.Report.Connector} had no tariff for this session, so its "
                + "price comes from another connector";
        }

        if (session.Last.At > now.Plus(ChargingLimits.ClockAheadMax * state.Clock.Factor))
        {
            return $"its end {session.Last.At} is in the future";
        }

        if (checks.FindEarlierCdr() is { } earlier)
        {
            return NameOverlap($"CDR {earlier}");
        }

        if (MostWh(state, session, session.Last.At) is var mostWh && energyWh > mostWh)
        {
            return $"the EVSE delivers at most {mostWh} Wh in that time, not {energyWh} Wh";
        }

        return session.Report.SignedValues is { IsEmpty: false } values
            && checks.CheckSigned(session.Report.Evse, energyWh, values) is { } why
                ? $"the signed meter values fail: {why}"
                : null;
    }
}
