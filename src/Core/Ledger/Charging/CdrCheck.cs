using Tomada.Primitives;

namespace Tomada.Ledger;

/// <summary>
/// Computes a CDR again from what stands on the ledger (I7): the invariants do after every block,
/// and its home company before it accepts. One formula, so that they never disagree.
/// </summary>
public static class CdrCheck
{
    /// <summary>
    /// Whether the CDR, and the price beside it where an OCPI tariff made it, follow from the
    /// pinned tariff, and from the session and its leg or from the report.
    /// </summary>
    public static bool Recomputes(LedgerState state, Cdr cdr) =>
        Recomputes(ClearingRows.Of(state), cdr);

    /// <summary>Returns the price with tax of a session that ends with its newest reading.
    /// </summary>
    /// <param name="state">The ledger.</param>
    /// <param name="session">On it, with a reading after its start.</param>
    public static Money CostOf(LedgerState state, Session session) =>
        PriceSoFar(state, session).Cdr.Total;

    /// <summary>Returns what the eMSP would owe for it, which reverse charge can lower.</summary>
    public static Money OwedFor(LedgerState state, Session session)
    {
        (Cdr cdr, CdrPrice? price) = PriceSoFar(state, session);
        bool isReversed = ReverseCharging.Applies(state.Rules, cdr.Home, cdr.Owner);
        return ReverseCharging.Apply(cdr, price, isReversed).Total;
    }

    private static (Cdr Cdr, CdrPrice? Price) PriceSoFar(LedgerState state, Session session)
    {
        LegId leg = session.Id.Leg;
        LegRequest request = state.Trips[leg.Trip].Legs[leg.Number - 1].Request;
        int? idlePermille =
            session.LastAt > request.Window.Until ? state.Rules.IdleCapPermille : null;
        return state.OcpiTariffs.TryGetValue(request.Tariff, out OcpiTariff? tariff)
            ? CdrRules.Compute(
                session, request, tariff,
                state.Of(Tables.Readings).GetValueOrDefault(session.Id)
                    ?.With(session.LastAt, session.LastMeterWh),
                state.Time, idlePermille)
            : (CdrRules.Compute(
                session, request, state.Tariffs[request.Tariff], state.Time, idlePermille), null);
    }

    internal static bool Recomputes(ClearingRows rows, Cdr cdr)
    {
        var priced = cdr.Voucher is null ? PriceSession(rows, cdr) : PriceReport(rows, cdr);
        if (priced is not var (taxed, price))
        {
            return false;
        }

        Cdr again = ReverseCharging.Apply(taxed, price, cdr.ReverseChargedTax is not null);
        return again.Lines.AsSpan().SequenceEqual(cdr.Lines.AsSpan())
            && InStateOf(again, cdr) with { Lines = cdr.Lines } == cdr
            && (price is null || IsKept(rows, price));
    }

    private static bool IsKept(ClearingRows rows, CdrPrice price) =>
        rows.Prices.TryGetValue(price.Session, out CdrPrice? kept)
        && CdrPrice.Codec.Encode(kept).AsSpan().SequenceEqual(CdrPrice.Codec.Encode(price));

    /// <summary>Prices an ad hoc session again. Returns null if a row is missing.</summary>
    private static (Cdr, CdrPrice?)? PriceReport(ClearingRows rows, Cdr cdr)
    {
        TariffContent? tariff = TariffContent.Of(
            rows.Tariffs.GetValueOrDefault(cdr.Tariff),
            rows.OcpiTariffs.GetValueOrDefault(cdr.Tariff));
        return tariff is not null && rows.Reports.TryGetValue(cdr.Session, out var reported)
            ? ReportPricing.Compute(reported.Report, tariff, cdr.IssuedAt)
            : null;
    }

    /// <summary>Prices a reserved session again. Returns null if a row is missing.</summary>
    private static (Cdr, CdrPrice?)? PriceSession(ClearingRows rows, Cdr cdr)
    {
        LegId leg = cdr.Session.Leg;
        if (!rows.Sessions.TryGetValue(cdr.Session, out Session? session)
            || !rows.Trips.TryGetValue(leg.Trip, out Trip? trip))
        {
            return null;
        }

        LegRequest request = trip.Legs[leg.Number - 1].Request;
        if (rows.Tariffs.TryGetValue(request.Tariff, out Tariff? simple))
        {
            return (
                CdrRules.Compute(session, request, simple, cdr.IssuedAt, cdr.IdlePermille), null);
        }

        SessionReadings? readings = rows.Readings.GetValueOrDefault(cdr.Session);
        return rows.OcpiTariffs.TryGetValue(request.Tariff, out OcpiTariff? tariff)
            && (readings is not null || session.Backend is not null)
            ? CdrRules.Compute(session, request, tariff, readings, cdr.IssuedAt, cdr.IdlePermille)
            : null;
    }

    /// <summary>Copies the fields that pricing does not decide from another CDR.</summary>
    internal static Cdr InStateOf(Cdr priced, Cdr other) => priced with
    {
        ExceededPowerW = other.ExceededPowerW,
        State = other.State,
        AcknowledgedAt = other.AcknowledgedAt,
        AcceptedAt = other.AcceptedAt,
        DueIn = other.DueIn,
        SettledIn = other.SettledIn,
    };
}
