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
    /// session, the leg's promise and the pinned tariff.
    /// </summary>
    public static bool Recomputes(LedgerState state, Cdr cdr) =>
        Recomputes(ClearingRows.Of(state), cdr);

    /// <summary>What a session would cost that ended with its newest reading.</summary>
    /// <param name="state">The ledger.</param>
    /// <param name="session">On it, with a reading after its start.</param>
    public static Money CostOf(LedgerState state, Session session)
    {
        LegId leg = session.Id.Leg;
        LegRequest request = state.Trips[leg.Trip].Legs[leg.Number - 1].Request;
        int? idlePermille =
            session.LastAt > request.Window.Until ? state.Rules.IdleCapPermille : null;
        return state.OcpiTariffs.TryGetValue(request.Tariff, out OcpiTariff? tariff)
            ? CdrRules.Compute(
                session, request, tariff, state.Of(Tables.Readings)[session.Id], state.Time,
                idlePermille).Cdr.Total
            : CdrRules.Compute(
                session, request, state.Tariffs[request.Tariff], state.Time, idlePermille).Total;
    }

    internal static bool Recomputes(ClearingRows rows, Cdr cdr)
    {
        LegId leg = cdr.Session.Leg;
        return rows.Sessions.TryGetValue(cdr.Session, out Session? session)
            && rows.Trips.TryGetValue(leg.Trip, out Trip? trip)
            && Again(rows, session, trip.Legs[leg.Number - 1].Request, cdr) is { } again
            && again.Lines.AsSpan().SequenceEqual(cdr.Lines.AsSpan())
            && again with { Lines = cdr.Lines } == cdr;
    }

    /// <summary>The CDR as the rules make it; null when its price is not what they make.</summary>
    private static Cdr? Again(ClearingRows rows, Session session, LegRequest request, Cdr cdr)
    {
        Cdr? again = null;
        if (rows.Tariffs.TryGetValue(request.Tariff, out Tariff? simple))
        {
            again = CdrRules.Compute(session, request, simple, cdr.IssuedAt, cdr.IdlePermille);
        }
        else if (rows.OcpiTariffs.TryGetValue(request.Tariff, out OcpiTariff? tariff)
            && rows.Readings.TryGetValue(cdr.Session, out SessionReadings? readings)
            && rows.Prices.TryGetValue(cdr.Session, out CdrPrice? kept))
        {
            (Cdr made, CdrPrice price) = CdrRules.Compute(
                session, request, tariff, readings, cdr.IssuedAt, cdr.IdlePermille);
            bool isSame = CdrPrice.Codec.Encode(kept).AsSpan()
                .SequenceEqual(CdrPrice.Codec.Encode(price));
            again = isSame ? made : null;
        }

        return again is null ? null : InStateOf(again, cdr);
    }

    /// <summary>Returns a CDR with the fields that change after issue taken from another.</summary>
    internal static Cdr InStateOf(Cdr priced, Cdr other) => priced with
    {
        State = other.State,
        AcknowledgedAt = other.AcknowledgedAt,
        AcceptedAt = other.AcceptedAt,
        DueIn = other.DueIn,
        SettledIn = other.SettledIn,
    };
}
