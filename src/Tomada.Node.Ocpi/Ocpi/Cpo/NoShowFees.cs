using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Roaming.Cpo;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Cpo;

/// <summary>Finds the no-show fee of a reservation whose session was reported too late.</summary>
internal static class NoShowFees
{
    /// <summary>The problem of such a fee in an edition that has no credits.</summary>
    public const string Problem = "no-show-fee";

    /// <summary>Why a CDR that is already billed must be applied again.</summary>
    public const string Waiting = "it is still fetching the archive";

    /// <summary>
    /// Lists the fees that a session disproves. Only the eMSP knows whose card it was, but if
    /// another of its drivers had taken the EVSE, no fee is due either.
    /// </summary>
    private static IEnumerable<BrokenLeg> Find(LedgerState state, Charge charge, Timestamp start) =>
        from fee in state.Of(Tables.BrokenLegs).Values
        where fee.Home == charge.Home && fee.Owner == charge.Evse.Company
        where NoShowPolicy.CreateCredit(state, fee.Leg) is not null
        let leg = state.FindLeg(fee.Leg)
        where leg is { State: LegState.Unused } && !(start >= leg.GivenUpAt)
        where leg.Request.Evse == charge.Evse || fee.Leg == charge.LegKey?.Leg
        where LegReports.StartWindow(state.Rules, leg).Contains(start)
        select fee;

    /// <returns><see cref="Waiting"/> if a fee may be left to credit, or else null.</returns>
    public static async Task<string?> CreditAsync(
        OcpiContext context, FeeCredits credits, Charge charge, ReceivedObject cdr)
    {
        // A card that was authorized in real time would have opened its reservation.
        if (charge is { Reference: not null, LegKey: null })
        {
            return null;
        }

        LedgerState state = context.Ledger.State();
        Timestamp start = ChargePeriods.ToLedger(state, charge.Start);

        // A trip is archived some time after its fee, and the fee is later than the start.
        bool mustRetry = state.Time.UnixMs >= start.UnixMs + ArchiveLimits.TripStaysMs
            && context.Ledger.Archive.HasGaps(state);

        // A session can begin a lead time before its window.
        TimeWindow near = new(start, new Timestamp(start.UnixMs + state.Rules.LeadMs + 1));
        state = context.Ledger.Archive.FindAt(state, charge.Evse, near).View;
        state = context.Ledger.Archive.Include(state, charge.LegKey?.Leg.Trip);
        state = context.Ledger.Archive.IncludePastFees(state, charge.Evse.Company, near);
        foreach (BrokenLeg fee in Find(state, charge, start))
        {
            if (state.Edition.CorrectsCharges)
            {
                await credits.AddAsync(state, fee.Leg);
                continue;
            }

            await context.Problems.RaiseAsync(new OcpiProblem(
                cdr.Connection, Problem, cdr.Name,
                $"It shows that reservation {fee.Leg} was used. Ask {fee.Home} to dispute the "
                + $"no-show fee of {fee.Penalty}, and then credit it.")
            {
                IsAboutMoney = true,
            });
        }

        return mustRetry ? Waiting : null;
    }
}
