using System.Collections.Immutable;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Charging;

/// <summary>
/// Why staff must look at a session. Only the causes are stored. The amount and the deadline are
/// derived, because a higher cap or an outage of the network changes them.
/// </summary>
/// <param name="Causes">At least one. The first is the main one.</param>
public sealed record SessionHold(ImmutableArray<HoldCause> Causes)
{
    private const int CausesMax = 8;

    public static Codec<SessionHold> Codec { get; } = RecordCodec<SessionHold>.Part()
        .Field(1, "causes", x => x.Causes, Codecs.List(HoldCause.Codec, 1, CausesMax));

    /// <summary>
    /// Proposes the amount of an unbilled session: its price, lowered to its cap and to the limit
    /// of each cause. It is not certain, because the energy may be wrong or billed already.
    /// </summary>
    public static Money? ProposeAmount(CpoSession session)
    {
        if (session.State is not (CpoState.Charging or CpoState.Held or CpoState.Reporting)
            || session.CappedCost is not { } cost)
        {
            return null;
        }

        return session.Request?.Amount ?? session.Causes
            .Select(each => each.Limit ?? cost)
            .Where(each => each.Currency == cost.Currency && each.Amount >= 0)
            .Append(cost)
            .MinBy(each => each.Amount);
    }

    /// <summary>
    /// Returns the last ledger time at which staff can bill or correct a session, or null if there
    /// is none. Without a usable voucher, it is the last time to ask an eMSP.
    /// </summary>
    public static Timestamp? DeadlineOf(LedgerState state, CompanyId self, CpoSession session)
    {
        bool isOwn = session.HasPayer && session.IsOffLedger(self) && session.Request is null;
        if (isOwn || session.State == CpoState.Reserved)
        {
            return null;
        }

        Timestamp? usual = BillingPolicy.DeadlineOf(state, session);
        bool hasExpired = session.Leg is null && usual < state.Time;
        return usual is null || hasExpired || session.Request is not null
            ? CorrectionPolicy.DeadlineOf(state, session.Start)
            : usual;
    }

    public bool Equals(SessionHold? other) =>
        other is not null && Causes.SequenceEqual(other.Causes);

    public override int GetHashCode() => Causes.Length;
}
