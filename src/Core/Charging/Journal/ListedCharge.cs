using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Charging;

/// <summary>A charge's price under a retail plan, after all credits.</summary>
/// <param name="Plan">The plan's name.</param>
/// <param name="Owed">The amounts, summed over all tax rates.</param>
/// <param name="Margin">The net amount minus that of the list price.</param>
/// <param name="Original">The total before a credit; null if there was none.</param>
public sealed record ListedRetail(string Plan, TaxPart Owed, Money Margin, Money? Original)
{
    public static Codec<ListedRetail> Codec { get; } = RecordCodec<ListedRetail>.Part()
        .Field(1, "plan", x => x.Plan, Codecs.Text(0, ushort.MaxValue))
        .Field(2, "owed", x => x.Owed, TaxPart.Codec)
        .Field(3, "margin", x => x.Margin, Money.Codec)
        .OptionalValue(4, "original", x => x.Original, Money.Codec);
}

/// <summary>
/// A priced <see cref="CompanyCharge"/> as one company lists and counts it. It has no names,
/// because those can change. <c>Billed</c> is what the payer owes, and <c>DueIn</c> is the period
/// that will net an accepted CDR.
/// </summary>
public sealed record ListedCharge(
    string Id, ChargeType Type, ChargeState Status, ChargeRole Role, CompanyId? Emsp, EvseId Evse,
    Timestamp StartedAt, Timestamp At, long EnergyWh, Money? Remaining, Money? Original,
    Money? ReverseChargedTax, int? Period, int? DueIn, CompanyId? Partner, Money? Billed,
    ListedRetail? Retail, bool IsPlanMissing, long? Card)
{
    public static Codec<ListedCharge> Codec { get; } = RecordCodec<ListedCharge>.Versioned(1)
        .Field(1, "id", x => x.Id, Codecs.Text(0, ushort.MaxValue))
        .Field(2, "type", x => x.Type, Codecs.Enum<ChargeType>())
        .Field(3, "status", x => x.Status, Codecs.Enum<ChargeState>())
        .Field(4, "role", x => x.Role, Codecs.Enum<ChargeRole>())
        .OptionalValue(5, "emsp", x => x.Emsp, CompanyId.Codec)
        .Field(6, "evse", x => x.Evse, EvseId.Codec)
        .Field(7, "startedAt", x => x.StartedAt, Timestamp.Codec)
        .Field(8, "at", x => x.At, Timestamp.Codec)
        .Field(9, "energyWh", x => x.EnergyWh, Codecs.Long(0, long.MaxValue))
        .OptionalValue(10, "remaining", x => x.Remaining, Money.Codec)
        .OptionalValue(11, "original", x => x.Original, Money.Codec)
        .OptionalValue(12, "reverseChargedTax", x => x.ReverseChargedTax, Money.Codec)
        .OptionalValue(13, "period", x => x.Period, Codecs.Int(1, LedgerLimits.PeriodMax))
        .OptionalValue(14, "dueIn", x => x.DueIn, Codecs.Int(1, LedgerLimits.PeriodMax))
        .OptionalValue(15, "partner", x => x.Partner, CompanyId.Codec)
        .OptionalValue(16, "billed", x => x.Billed, Money.Codec)
        .Optional(17, "retail", x => x.Retail, ListedRetail.Codec)
        .Field(18, "isPlanMissing", x => x.IsPlanMissing, Codecs.Bool)
        .OptionalValue(19, "card", x => x.Card, Codecs.Long(0, long.MaxValue));

    /// <summary>The ID of an own driver. It is stored apart, so that it can be erased.</summary>
    public string? Driver { get; init; }

    public bool IsEstimate => CompanyCharge.IsEstimated(Status);

    /// <summary>A duplicate is written off without energy, and is no session.</summary>
    public bool IsSession => Type is ChargeType.Reserved or ChargeType.AdHoc
        && this is not { Status: ChargeState.WrittenOff, EnergyWh: 0 };

    /// <summary>What one member owes the other.</summary>
    public Money? Owed => ReverseChargedTax is { } tax ? Remaining - tax : Remaining;

    public static ListedCharge Of(CompanyCharge charge, CompanyId self)
    {
        (ChargeRole role, AmountDue? sale, AmountDue? purchase) = ChargeAmounts.Of(charge, self);
        ListedRetail? retail = charge is { Plan: { } plan, Retail: { } price }
            ? new(
                plan, price.Owed, price.Margin,
                charge.Original is not null || price.Original != price.Total
                    ? price.Original
                    : null)
            : null;
        return new(
            charge.Id, charge.Type, charge.Status, role, charge.Emsp, charge.Evse, charge.StartedAt,
            charge.At, charge.EnergyWh, charge.Remaining, charge.Original, charge.ReverseChargedTax,
            charge.Period, charge.Status == ChargeState.Accepted ? charge.DueIn : null,
            charge.Partner, (charge.Type == ChargeType.Penalty ? sale ?? purchase : sale)?.Total,
            retail, charge.IsPlanMissing, null);
    }

    /// <summary>Returns "in" if the company receives, "out" if it pays, or else "own".</summary>
    public static string DirectionOf(ChargeRole role, ChargeType type) => role switch
    {
        ChargeRole.Own => "own",
        _ => role == ChargeRole.Visitor == (type == ChargeType.Penalty) ? "out" : "in",
    };

    /// <summary>The end of a period nets its CDRs without changing their records.</summary>
    public ListedCharge StandingIn(int openPeriod) => DueIn < openPeriod
        ? this with { Status = ChargeState.Settled, Period = DueIn, DueIn = null }
        : this;
}
