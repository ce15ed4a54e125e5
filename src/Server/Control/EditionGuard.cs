using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Node.Control.Http;
using Tomada.Node.Control.Staff;

namespace Tomada.Node.Control;

/// <summary>
/// Rejects changes to the company's business before edition 4. Reading, staff accounts, membership,
/// keys and recovery still work, because a network may need them to get its vote through.
/// </summary>
internal sealed class EditionGuard(Started<LedgerClient> ledger)
{
    /// <summary>Whether the features have started without their daily work.</summary>
    public bool IsHeld { get => Volatile.Read(ref field); set => Volatile.Write(ref field, value); }

    private Edition? Old =>
        ledger.Current?.State.Edition is { AllowsDailyWork: false } edition ? edition : null;

    public Task PassAsync(HttpContext context, RequestDelegate next)
    {
        // The route for all transactions also has the role govern, and checks each body itself.
        if (!StaffSite.IsRead(context.Request)
            && context.GetEndpoint()?.Metadata.GetMetadata<ControlRoute>() is { } route
            && route.Roles is StaffRole.Operate or StaffRole.Money
                or (StaffRole.Operate | StaffRole.Money))
        {
            Require();
        }

        return next(context);
    }

    /// <exception cref="ControlProblemException">The transaction is daily work.</exception>
    public void Require(Body body)
    {
        if (body is not (SetRules or ProposeMember or VoteMember or RotateKey or Leave))
        {
            Require();
        }
    }

    public IEnumerable<HealthFinding> Check() => Old is { } edition
        ? [new(HealthCodes.UpgradeNeeded, "", Explain(edition))
            { Duty = new("upgradeNetwork", "network/votes") }]
        : [];

    private static string Explain(Edition edition) =>
        $"The ledger is on {edition} of its rules, and charging and billing need edition 4. A "
        + "quorum of members must run 'tomada network upgrade', once for each edition.";

    private void Require()
    {
        if (Old is { } edition)
        {
            throw ControlProblem.Unprocessable(
                $"{Explain(edition)} If this node is catching up, wait until it has finished.",
                $"O livro-razão usa a edição {edition.Number} das regras, e recargas e cobranças "
                + "exigem a edição 4. Vote na atualização em Rede > Votações.");
        }

        if (IsHeld)
        {
            // The vote has passed, and the features are about to restart.
            throw ControlProblem.NotReady();
        }
    }
}
