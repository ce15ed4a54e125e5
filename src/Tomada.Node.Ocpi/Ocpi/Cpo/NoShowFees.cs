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

    public static async Task CreditAsync(
        OcpiContext context, LateHolders holders, Charge charge, ReceivedObject cdr)
    {
        // A card that was authorized in real time would have opened its reservation.
        if (charge is { Reference: not null, LegKey: null } || charge.Home is not { } home)
        {
            return;
        }

        Timestamp start = ChargePeriods.ToLedger(context.Ledger.State(), charge.Start);
        foreach (BrokenLeg fee in
            await holders.CreditAsync(new FeeCheck(home, charge.Evse, start, charge.LegKey?.Leg)))
        {
            await context.Problems.RaiseAsync(new OcpiProblem(
                cdr.Connection, Problem, cdr.Name,
                $"It shows that reservation {fee.Leg} was used. Ask {fee.Home} to dispute the "
                + $"no-show fee of {fee.Penalty}, and then credit it.")
            {
                IsAboutMoney = true,
            });
        }
    }
}
