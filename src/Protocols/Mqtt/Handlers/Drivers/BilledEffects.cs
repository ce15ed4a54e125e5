using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Node.Handlers.Drivers;

/// <summary>Finds the effects of a block that change what a driver owes.</summary>
internal static class BilledEffects
{
    /// <summary>Returns the leg that ended, or whose no-show fee changed.</summary>
    public static LegId? LegOf(Effect effect) => effect switch
    {
        LegEnded ended => ended.Leg,
        DisputeEnded { Session.Session: null } dispute => dispute.Session.Leg,
        _ => null,
    };

    /// <summary>Returns the session whose CDR changed.</summary>
    public static SessionId? SessionOf(Effect effect) => effect switch
    {
        CdrIssued issued => issued.Cdr.Session,
        CdrAccepted accepted => accepted.Session,
        ChargeRevoked revoked => revoked.Session,
        DisputeWaits dispute => dispute.Session.Session,
        DisputeEnded dispute => dispute.Session.Session,
        _ => null,
    };
}
