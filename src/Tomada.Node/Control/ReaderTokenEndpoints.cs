using System.Globalization;
using Tomada.Api.Control;
using Tomada.Api.Public;
using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Node.Control.Http;
using Tomada.Node.Control.Staff;
using Tomada.Primitives;

namespace Tomada.Node.Control;

/// <summary>The routes that sign reader tokens with the company's identity key.</summary>
internal static class ReaderTokenEndpoints
{
    public static void MapReaderTokens(this ControlRoutes routes, NodeStatus status)
    {
        routes.Post(
            new("/reader-tokens", "createReaderToken", StaffRole.Token,
                "Create a token that opens a restricted ledger."),
            (ReaderTokenRequest request, HttpContext _) => Create(status, request.ValidMs));

        // Nobody can revoke a single token, so one for staff must not outlast their account long.
        routes.Post(
            new("/reader-tokens/explorer", "createExplorerToken", StaffRole.Look,
                "Create a token that opens a restricted ledger for one hour."),
            (EmptyRequest _, HttpContext _) =>
                Create(status, (long)ReaderLimits.StaffValidity.TotalMilliseconds));
    }

    private static ReaderTokenAnswer Create(NodeStatus status, long validMs)
    {
        LedgerClient ledger = status.RequireLedger();
        if (!ReaderLimits.Allows(validMs))
        {
            throw ControlProblem.Invalid(
                "validMs", validMs.ToString(CultureInfo.InvariantCulture),
                "from one minute to 366 days", "de um minuto a 366 dias");
        }

        Timestamp expires = new(ledger.WallNow().UnixMs + validMs);
        Keys.NodeKeys keys = status.Keys ?? throw ControlProblem.NotReady();
        ReaderToken token = new(ledger.State.Network, keys.IdentityKey, expires);
        return new(token.Sign(keys.SignIdentity), expires);
    }
}
