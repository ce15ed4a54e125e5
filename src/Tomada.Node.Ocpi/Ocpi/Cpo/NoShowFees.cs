using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Roaming.Cpo;

namespace Tomada.Node.Ocpi.Cpo;

/// <summary>Finds the no-show fee of a reservation whose session was reported too late.</summary>
internal static class NoShowFees
{
    /// <summary>The problem of such a fee in an edition that has no credits.</summary>
    public const string Problem = "no-show-fee";

    public static async Task CreditAsync(
        OcpiContext context, FeeJudge fees, CpoSession session, ReceivedObject cdr)
    {
        foreach (BrokenLeg fee in await fees.ReviewAsync(session))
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
