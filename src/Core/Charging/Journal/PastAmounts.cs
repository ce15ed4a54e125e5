using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Charging;

/// <summary>
/// Retraces the credits of a charge that the journal finds late, as after an upgrade. A credit of
/// a netted charge is on a later invoice, so it must not lower the charge in its own month.
/// </summary>
public static class PastAmounts
{
    /// <summary>Lists how the charge stood from each time on, the oldest first. Only the amount
    /// between the members is retraced.</summary>
    /// <param name="charge">The charge as it stands now.</param>
    /// <param name="recordedAt">The time of its record.</param>
    /// <param name="dispute">Its dispute or credit on the ledger.</param>
    /// <param name="credits">Its credits outside the ledger.</param>
    public static List<(Timestamp At, CompanyCharge Charge)> List(
        CompanyCharge charge, Timestamp recordedAt, Dispute? dispute,
        IEnumerable<IssuedCredit> credits)
    {
        Money owed = charge.Owed!.Value;
        List<(Timestamp At, Money From, Money To)> refunds =
        [
            .. from part in dispute?.Parts() ?? []
               where part.Corrects is not null
               select (part.EndedAt!.Value, part.Total, part.Admitted),
            .. from each in credits
               orderby each.Terms.From.Amount descending
               select (each.At, each.Terms.From, each.Terms.To),
        ];

        // Going back from the present leaves out what a failed dispute netted and took back.
        List<(Timestamp, CompanyCharge)> past = [];
        CompanyCharge then = charge;
        foreach ((Timestamp at, Money from, Money to) in Enumerable.Reverse(refunds))
        {
            if (to == owed)
            {
                past.Insert(0, (at, then));
                owed = from;
                then = charge with
                {
                    Remaining = from,
                    ReverseChargedTax =
                        charge.ReverseChargedTax is null ? null : Money.Zero(from.Currency),
                };
            }
        }

        return [(recordedAt, then), .. past];
    }
}
