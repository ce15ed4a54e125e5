using Tomada.Primitives;

namespace Tomada.Testing.Driver;

/// <summary>
/// What one company owes another for one session or leg, through all its corrections. Amounts are
/// in minor units.
/// </summary>
internal sealed class ModelCharge(CompanyId debtor, CompanyId creditor, Currency currency)
{
    public CompanyId Debtor => debtor;

    public CompanyId Creditor => creditor;

    public Currency Currency => currency;

    /// <summary>Whether a CPO owes it for a leg that it did not honor.</summary>
    public bool IsPenalty { get; init; }

    /// <summary>What the creditor asks for now.</summary>
    public long Asked { get; set; }

    /// <summary>Whether the debtor accepted that amount, or lost its chance to object.</summary>
    public bool IsAccepted { get; set; }

    /// <summary>What the debtor admits in its open dispute. Null if there is none.</summary>
    public long? Admitted { get; set; }

    /// <summary>Whether the open dispute began before the guarantees applied.</summary>
    public bool HasOldDispute { get; set; }

    /// <summary>Whether a deadline ended its last dispute.</summary>
    public bool WasDecidedBySilence { get; set; }

    /// <summary>The members when its last dispute ended. Null if none has ended.</summary>
    public CompanyId[]? MembersAtVerdict { get; set; }

    public bool IsRevoked { get; set; }

    /// <summary>Its session's new CDR.</summary>
    public ModelCharge? Next { get; set; }

    /// <summary>Its session's revoked CDR.</summary>
    public ModelCharge? Previous { get; set; }

    /// <summary>Whether the debtor may still have to pay again what the session's refunds return,
    /// for this CDR or for a later one.</summary>
    public bool AwaitsDebtor =>
        (!IsAccepted && (Admitted is null || Admitted < EarlierRefunds + NettedMost))
        || Next?.AwaitsDebtor == true;

    private long EarlierRefunds => (Previous?.NettedMost + Previous?.EarlierRefunds) ?? 0;

    /// <summary>Whether it replaced a CDR, of which the debtor may have accepted as much.</summary>
    public bool IsReplacement { get; set; }

    /// <summary>Whether a period netted its refund when the ledger could not hold that back.
    /// </summary>
    public bool HasUnguardedRefund { get; set; }

    /// <summary>The least that the closed periods must have netted of it.</summary>
    public long NettedLeast { get; set; }

    /// <summary>The most that the closed periods may have netted of it.</summary>
    public long NettedMost { get; set; }

    /// <summary>The periods that raised the netted amount, with the least and the most.</summary>
    public List<(int Period, long Least, long Most)> Netted { get; } = [];

    /// <summary>The most that each period may have refunded of it.</summary>
    public Dictionary<int, long> Refunded { get; } = [];

    public long LeastIn(int period) => Netted.Find(each => each.Period == period).Least;

    public long MostIn(int period) => Netted.Find(each => each.Period == period).Most;

    /// <summary>Notes what the period that closes now has to net.</summary>
    /// <param name="period">Its number.</param>
    /// <param name="mayHoldRefund">Whether a refund may wait for a later period.</param>
    public void Net(int period, bool mayHoldRefund)
    {
        (long least, long most) = this switch
        {
            { HasOldDispute: true } => (0, Math.Max(Asked, NettedMost)),
            { Admitted: { } admitted } =>
                (admitted, Math.Max(IsAccepted || IsReplacement ? Asked : admitted, NettedMost)),
            { IsAccepted: true } => (Asked, mayHoldRefund ? Math.Max(Asked, NettedMost) : Asked),
            _ => (Math.Min(Asked, NettedLeast), NettedMost),
        };

        // It waits with the refunds that have waited in this period.
        if (EarlierRefunds > 0 && least < EarlierRefunds + NettedMost)
        {
            least = Math.Min(least, NettedLeast);
        }

        if (most > NettedLeast)
        {
            Netted.Add((period, Math.Max(0, least - NettedMost), most - NettedLeast));
        }

        if (least < NettedMost)
        {
            Refunded[period] = NettedMost - least;
        }

        (NettedLeast, NettedMost) = (least, most);
    }

    public override string ToString() =>
        $"{debtor} owes {creditor} {new Money(Asked, currency)}, admitted: {Admitted}";
}
