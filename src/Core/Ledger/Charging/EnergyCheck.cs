using System.Collections.Immutable;
using System.Text;
using Tomada.Primitives;

namespace Tomada.Ledger;

/// <summary>
/// Checks whether an EVSE could have delivered the energy of a CDR in its time. The eMSP's node
/// uses it to decide whether to accept or dispute. From edition 4 on, the rules use it too, so
/// its results must never change.
/// </summary>
public static class EnergyCheck
{
    /// <summary>Energy that is always plausible, in Wh: meters report in steps.</summary>
    public const long ToleranceWh = 1_000;

    /// <summary>Allowance for meter error and high grid voltage, in percent.</summary>
    public const int TolerancePercent = 10;

    /// <summary>Allowance for a station's clock, in ms. Times the clock factor.</summary>
    public const long ToleranceMs = 10_000;

    /// <summary>Most power over AC, in W: three phases of 63 A at 480 V, rounded up.</summary>
    public const int AcPowerMaxW = 55_000;

    /// <summary>Most power over CHAdeMO, in W: 600 A at 1,500 V.</summary>
    public const int ChademoPowerMaxW = 900_000;

    /// <summary>Most power over any other DC connector, in W.</summary>
    public const int DcPowerMaxW = 1_500_000;

    private const long HourMs = 60 * 60 * 1_000;

    /// <summary>
    /// Returns the power of the EVSE's strongest connector, in W. The CPO chooses what it
    /// publishes, so the value is limited to what such a connector can physically carry.
    /// </summary>
    public static int PowerOf(PutEvse evse) =>
        evse.Connectors.Max(connector => Math.Min(connector.MaxPowerW, CeilingOf(connector)));

    /// <summary>
    /// Returns the power of a published EVSE, in W. The EVSE of an ad hoc session may have left the
    /// state, and then only the physical limit applies.
    /// </summary>
    public static int PowerOf(LedgerState state, EvseId evse) =>
        state.Evses.TryGetValue(evse, out Evse? known) ? PowerOf(known.Published) : DcPowerMaxW;

    /// <summary>Returns the most energy that is plausible, tolerances included, in Wh.</summary>
    public static long MostWh(int powerW, TimeWindow period, int clockFactor)
    {
        long durationMs = period.Until.UnixMs - period.From.UnixMs + (ToleranceMs * clockFactor);
        Int128 energy = (Int128)powerW * durationMs * (100 + TolerancePercent) / (100 * HourMs);
        return (long)energy + ToleranceWh;
    }

    /// <summary>
    /// Returns the dispute for a CDR with impossible energy. It admits the price of the most energy
    /// that is plausible. Returns null if the CDR is plausible or the excess costs nothing.
    /// </summary>
    /// <param name="state">The ledger, which contains the CDR.</param>
    /// <param name="cdr">The CDR to check.</param>
    /// <param name="powerW">From <see cref="PowerOf(PutEvse)"/>.</param>
    public static DisputeCdr? DisputeOf(LedgerState state, Cdr cdr, int powerW)
    {
        long mostWh = MostWh(powerW, cdr.Period, state.Clock.Factor);
        if (!Books.Moves(cdr) || cdr.EnergyWh <= mostWh)
        {
            return null;
        }

        Money admitted = CostOf(state, cdr, mostWh);
        return admitted.Amount < cdr.Total.Amount
            ? new DisputeCdr(
                cdr.Session, DisputeReason.LessEnergy, EvidenceOf(cdr.Session), admitted)
            : null;
    }

    /// <summary>Returns the total that a CDR in the state would have with less energy.</summary>
    public static Money CostOf(LedgerState state, Cdr cdr, long energyWh) =>
        CostOf(ClearingRows.Of(state), cdr, energyWh);

    /// <summary>
    /// Returns the EVSE's power if a new CDR has more energy than that gives. The CDR keeps it, so
    /// that a later change of the EVSE decides no dispute.
    /// </summary>
    internal static int? ExceededPowerW(Working state, Cdr cdr)
    {
        if (!state.Edition.ChecksDisputes)
        {
            return null;
        }

        int powerW = state.Evses.TryGet(cdr.Evse, out Evse? known)
            ? PowerOf(known.Published)
            : DcPowerMaxW;
        return cdr.EnergyWh > MostWh(powerW, cdr.Period, state.Clock.Factor) ? powerW : null;
    }

    /// <summary>
    /// Returns the price of the most energy that is plausible. Null if the CDR has no more.
    /// </summary>
    internal static Money? PlausibleCost(Working state, Cdr cdr)
    {
        if (cdr.ExceededPowerW is not { } powerW)
        {
            return null;
        }

        if (cdr.Voucher is null)
        {
            SessionRules.CountPricing(state, state.Sessions.Get(cdr.Session));
        }
        else
        {
            state.Tariffs.TryGet(cdr.Tariff, out Tariff? simple);
            state.OcpiTariffs.TryGet(cdr.Tariff, out OcpiTariff? ocpi);
            state.Work.Add(ReportPricing.StepsOf(
                state.Of(Tables.Reports).Get(cdr.Session).Report, TariffContent.Of(simple, ocpi)!));
        }

        return CostOf(ClearingRows.Of(state), cdr, MostWh(powerW, cdr.Period, state.Clock.Factor));
    }

    private static Money CostOf(ClearingRows rows, Cdr cdr, long energyWh)
    {
        if (energyWh >= cdr.EnergyWh)
        {
            return cdr.Total;
        }

        (Cdr less, CdrPrice? price) = cdr.Voucher is null
            ? PriceSession(rows, cdr, energyWh)
            : PriceReport(rows, cdr, energyWh);
        return ReverseCharging.Apply(less, price, cdr.ReverseChargedTax is not null).Total;
    }

    /// <summary>Returns whether a dispute names this check as its evidence.</summary>
    public static bool IsReasonOf(Dispute dispute) =>
        dispute.Evidence == EvidenceOf(dispute.Session);

    // The facts are on the ledger, so a fixed sentence is enough, and every member recognizes it.
    private static Digest EvidenceOf(ChargeId charge) => Digest.Of(Encoding.ASCII.GetBytes(
        $"The EVSE cannot deliver the energy of session {charge} in its time."));

    private static int CeilingOf(Connector connector) => connector switch
    {
        { Standard: ConnectorStandard.Chademo } => ChademoPowerMaxW,
        { Standard: not ConnectorStandard.Iec62196T2Combo, PowerType: not PowerType.Dc } =>
            AcPowerMaxW,
        _ => DcPowerMaxW,
    };

    /// <summary>Prices an ad hoc session again with all its periods scaled down.</summary>
    private static (Cdr, CdrPrice?) PriceReport(ClearingRows rows, Cdr cdr, long energyWh)
    {
        ReportCharge report = rows.Reports[cdr.Session].Report;
        report = report with { Periods = Scaled(report.Periods, cdr, energyWh) };
        rows.Tariffs.TryGetValue(cdr.Tariff, out Tariff? simple);
        rows.OcpiTariffs.TryGetValue(cdr.Tariff, out OcpiTariff? ocpi);
        return ReportPricing.Compute(report, TariffContent.Of(simple, ocpi)!, cdr.IssuedAt);
    }

    private static ImmutableArray<ReportedPeriod> Scaled(
        ImmutableArray<ReportedPeriod> periods, Cdr cdr, long energyWh) =>
    [
        .. periods.Select(each => each with { EnergyWh = each.EnergyWh * energyWh / cdr.EnergyWh }),
    ];

    /// <summary>Prices the session again with all its readings scaled down.</summary>
    private static (Cdr, CdrPrice?) PriceSession(ClearingRows rows, Cdr cdr, long energyWh)
    {
        Session session = rows.Sessions[cdr.Session];
        LegId leg = cdr.Session.Leg;
        LegRequest request = rows.Trips[leg.Trip].Legs[leg.Number - 1].Request;
        long startWh = session.Start.MeterWh;
        session = session with { LastMeterWh = startWh + energyWh };
        if (!rows.OcpiTariffs.TryGetValue(cdr.Tariff, out OcpiTariff? tariff))
        {
            Tariff simple = rows.Tariffs[cdr.Tariff];
            return (
                CdrRules.Compute(session, request, simple, cdr.IssuedAt, cdr.IdlePermille), null);
        }

        if (session.Backend is { } backend)
        {
            backend = backend with { Periods = Scaled(backend.Periods, cdr, energyWh) };
            session = session with
            {
                Backend = backend,
                LastMeterWh = backend.Periods.Sum(each => each.EnergyWh),
            };
            return CdrRules.Compute(
                session, request, tariff, readings: null, cdr.IssuedAt, cdr.IdlePermille);
        }

        SessionReadings readings = rows.Readings[cdr.Session];
        readings = readings with { Readings = [.. readings.Readings.Select(Scale)] };
        return CdrRules.Compute(session, request, tariff, readings, cdr.IssuedAt, cdr.IdlePermille);

        TimedReading Scale(TimedReading reading) => reading with
        {
            MeterWh = startWh + ((reading.MeterWh - startWh) * energyWh / cdr.EnergyWh),
        };
    }
}
