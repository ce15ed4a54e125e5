using System.Globalization;
using Tomada.Api.Control;
using Tomada.Api.Public;
using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Node.Control.Http;
using Tomada.Node.Control.Staff;
using Tomada.Node.Keys;
using Tomada.Primitives;

namespace Tomada.Node.Control;

/// <summary>The routes that sign reader tokens with the company's identity key.</summary>
internal sealed class ReaderTokenEndpoints(LedgerClient ledger, NodeKeys keys, StaffServices staff)
{
    public static void Map(ControlRoutes routes, Func<ReaderTokenEndpoints> self)
    {
        routes.Post(
            new("/reader-tokens", "createReaderToken", StaffRole.Token,
                "Create a token that opens the whole ledger."),
            (ReaderTokenRequest request, HttpContext _) => self().Create(request.ValidMs));

        // Other members' nodes do not learn of a revocation, so the token must expire soon.
        routes.Post(
            new("/reader-tokens/explorer", "createExplorerToken", StaffRole.Look,
                "Create a token that opens the whole ledger for one hour."),
            (EmptyRequest _, HttpContext context) => self().CreateForExplorer(context));
    }

    private ReaderTokenAnswer CreateForExplorer(HttpContext context) =>
        staff.ExplorerTokens.Issue(context, Create);

    private ReaderTokenAnswer Create(long validMs)
    {
        if (!ReaderLimits.Allows(validMs))
        {
            throw ControlProblem.Invalid(
                "validMs", validMs.ToString(CultureInfo.InvariantCulture),
                "from one minute to 366 days", "de um minuto a 366 dias");
        }

        Timestamp expires = new(ledger.WallNow().UnixMs + validMs);
        ReaderToken token = new(ledger.State.Network, keys.IdentityKey, expires);
        return new(token.Sign(keys.SignIdentity), expires);
    }
}
