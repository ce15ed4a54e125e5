using System.Collections.Immutable;

namespace Tomada.Ledger;

/// <summary>What is netted at once: as much of what waits for it as there is room for.</summary>
internal sealed record PeriodContent(
    ImmutableArray<Cdr> Cdrs,
    ImmutableArray<BrokenLeg> Penalties,
    ImmutableArray<Dispute> Credits)
{
    public IEnumerable<Claim> Claims => Cdrs.Select(PeriodRules.ClaimOf)
        .Concat(Penalties.Select(PeriodRules.ClaimOf))
        .Concat(Credits.Select(PeriodRules.ClaimOf));

    public int Count => Cdrs.Length + Penalties.Length + Credits.Length;

    /// <summary>In this order, each by id.</summary>
    public static PeriodContent Take(
        PeriodRoom room,
        IEnumerable<Cdr> accepted,
        IEnumerable<BrokenLeg> penalties,
        IEnumerable<Dispute> credits) => new(
        room.Take(accepted, PeriodRules.ClaimOf),
        room.Take(penalties, PeriodRules.ClaimOf),
        room.Take(credits, PeriodRules.ClaimOf, each => each.Session.Leg));
}
