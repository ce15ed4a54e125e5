using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Charging;

/// <summary>The kind of an EVSE. It is DC if any of its connectors is.</summary>
public enum CurrentKind
{
    Ac = 1,
    Dc = 2,
}

/// <summary>
/// Derives a price from the list price. All prices are without tax, in millionths of the currency's
/// unit, and 10,000 basis points are the list amount.
/// </summary>
/// <param name="Currency">The currency of the sessions to which it applies.</param>
/// <param name="Current">Limits it to AC or DC.</param>
/// <param name="EnergyBasisPoints">The share of the list amount for energy. Give either this or
/// `energyPriceMicros`.</param>
/// <param name="EnergyPriceMicros">A fixed price per kWh.</param>
/// <param name="OtherBasisPoints">The share of the list amount for time and fees.</param>
/// <param name="PlusPerKwhMicros">A retail plan's fee per kWh.</param>
/// <param name="PlusPerSessionMicros">A retail plan's fee per session.</param>
/// <param name="ListMaxPerKwhMicros">The highest price per kWh at which drivers may charge. A fixed
/// retail price needs it, and only then does an agreed discount count.</param>
/// <param name="Cpo">Limits a retail plan's rule to one CPO.</param>
public sealed record PriceRule(
    Currency Currency,
    CurrentKind? Current,
    int? EnergyBasisPoints,
    long? EnergyPriceMicros,
    int OtherBasisPoints,
    long? PlusPerKwhMicros = null,
    long? PlusPerSessionMicros = null,
    long? ListMaxPerKwhMicros = null,
    CompanyId? Cpo = null)
{
    /// <summary>The basis points of the list amount.</summary>
    public const int Whole = 10_000;

    public static Codec<PriceRule> Codec { get; } = RecordCodec<PriceRule>.Part()
        .Field(1, "currency", x => x.Currency, Currency.Codec)
        .OptionalValue(2, "current", x => x.Current, Codecs.Enum<CurrentKind>())
        .OptionalValue(3, "energyBasisPoints", x => x.EnergyBasisPoints, Share)
        .OptionalValue(4, "energyPriceMicros", x => x.EnergyPriceMicros, Price)
        .Field(5, "otherBasisPoints", x => x.OtherBasisPoints, Share)
        .OptionalValue(6, "plusPerKwhMicros", x => x.PlusPerKwhMicros, Price)
        .OptionalValue(7, "plusPerSessionMicros", x => x.PlusPerSessionMicros, Price)
        .OptionalValue(8, "listMaxPerKwhMicros", x => x.ListMaxPerKwhMicros, Price)
        .OptionalValue(9, "cpo", x => x.Cpo, CompanyId.Codec);

    private static Codec<int> Share => Codecs.Int(0, PriceLimits.BasisPointsMax);

    private static Codec<long> Price => Codecs.Long(0, PriceLimits.PriceMicrosMax);

    public static CurrentKind CurrentOf(PutEvse evse) =>
        evse.Connectors.Any(each => each.PowerType == PowerType.Dc)
            ? CurrentKind.Dc
            : CurrentKind.Ac;

    /// <summary>Returns the first rule that matches; null if the list price applies.</summary>
    /// <param name="rules">The rules in their order.</param>
    /// <param name="cpo">The session's CPO.</param>
    /// <param name="currency">Its currency.</param>
    /// <param name="current">Its EVSE's kind. If unknown, only rules for both match.</param>
    public static PriceRule? Find(
        IEnumerable<PriceRule> rules, CompanyId cpo, Currency currency, CurrentKind? current) =>
        rules.FirstOrDefault(each => each.Currency == currency
            && (each.Cpo is null || each.Cpo == cpo)
            && (each.Current is null || each.Current == current));

    /// <summary>Returns the first field that the rule's use does not allow, or null.</summary>
    public (string Field, RuleFault Fault)? FindFault(bool isRetail)
    {
        if (EnergyBasisPoints is null == EnergyPriceMicros is null)
        {
            return ("energyBasisPoints", RuleFault.NeedsOneEnergyPrice);
        }

        if (isRetail)
        {
            return EnergyPriceMicros is not null && ListMaxPerKwhMicros is null
                ? ("listMaxPerKwhMicros", RuleFault.NeedsListMax)
                : null;
        }

        (string Field, RuleFault Fault, bool IsWrong)[] checks =
        [
            ("energyBasisPoints", RuleFault.AboveList, EnergyBasisPoints > Whole),
            ("otherBasisPoints", RuleFault.AboveList, OtherBasisPoints > Whole),
            ("plusPerKwhMicros", RuleFault.OnlyRetail, PlusPerKwhMicros is not null),
            ("plusPerSessionMicros", RuleFault.OnlyRetail, PlusPerSessionMicros is not null),
            ("listMaxPerKwhMicros", RuleFault.OnlyRetail, ListMaxPerKwhMicros is not null),
            ("cpo", RuleFault.OnlyRetail, Cpo is not null),
        ];
        return Array.Find(checks, each => each.IsWrong) is ({ } field, var fault, _)
            ? (field, fault)
            : null;
    }
}

/// <summary>Why a price rule is rejected.</summary>
public enum RuleFault
{
    NeedsOneEnergyPrice = 1,
    NeedsListMax,
    AboveList,
    OnlyRetail,
}
