using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Node.Statements;

/// <summary>One of a dispute's claims.</summary>
/// <param name="Credit">The claim, as a credit that is netted once.</param>
/// <param name="Follows">For a further part of a charge, the amount that was netted before.</param>
internal sealed record CreditPart(Dispute Credit, Money? Follows)
{
    /// <summary>Lists a dispute's claims, oldest first.</summary>
    public static IEnumerable<CreditPart> List(Dispute dispute)
    {
        NettedChange[] earlier = [.. dispute.Earlier ?? []];
        long netted = (dispute.Corrects is null ? 0 : dispute.Total.Amount)
            + earlier.Sum(each => each.To - each.From);
        return dispute.Parts().Zip(
            earlier.Select(each => each.From).Append(netted),
            (part, from) => new CreditPart(
                part,
                part.Corrects is null && from > 0 ? part.Total with { Amount = from } : null));
    }
}
