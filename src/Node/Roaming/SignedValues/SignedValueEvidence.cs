using System.Text;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.SignedValues;

/// <summary>
/// The evidence of a dispute about signed meter values. The CDR's hash already identifies the
/// values, so a fixed sentence is enough, and every member recognizes it.
/// </summary>
public static class SignedValueEvidence
{
    /// <summary>Returns whether a dispute was opened because of signed meter values.</summary>
    public static bool IsReasonOf(Dispute dispute) => dispute.Evidence == Of(dispute.Session);

    internal static Digest Of(ChargeId charge) => Digest.Of(Encoding.ASCII.GetBytes(
        $"The signed meter values do not prove the energy of session {charge}."));
}
