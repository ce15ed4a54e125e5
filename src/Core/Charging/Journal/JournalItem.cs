using System.Collections.Immutable;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Charging;

/// <summary>
/// What stands on one account for a charge, a rebate or a payment. Release 1.3 stored a driver's
/// sale with the first twelve fields.
/// </summary>
/// <param name="Id">The newest CDR, or else the leg. A rebate or payment has its reference.</param>
/// <param name="Type">What it is for.</param>
/// <param name="Evse">The EVSE of a charge.</param>
/// <param name="StartedAt">The start of the session or the reservation, or the day of the item.
/// </param>
/// <param name="EnergyWh">The delivered energy.</param>
/// <param name="Net">The amount without tax.</param>
/// <param name="Tax">The tax.</param>
/// <param name="Cost">What stands of the charge at the list price, before rebates.</param>
/// <param name="Adjusted">The credits outside the ledger that these amounts include.</param>
/// <param name="Plan">The name of the retail plan.</param>
/// <param name="Location">The location's name.</param>
/// <param name="Card">The card's number.</param>
/// <param name="Role">The company's part in a charge.</param>
/// <param name="Party">The other company; null for an own driver.</param>
/// <param name="EndedAt">The end of the session.</param>
/// <param name="Rates">The amounts by tax rate; null if the rates are unknown.</param>
/// <param name="IsReverseCharged">True if the buyer accounts for the tax.</param>
/// <param name="IsWrittenOff">True if it was written off.</param>
public sealed record JournalItem(
    string Id, ChargeType Type, EvseId? Evse, Timestamp StartedAt, long EnergyWh, Money Net,
    Money Tax, Money Cost, Money Adjusted, string? Plan = null, string? Location = null,
    long? Card = null, ChargeRole? Role = null, CompanyId? Party = null, Timestamp? EndedAt = null,
    ImmutableArray<TaxPart>? Rates = null, bool? IsReverseCharged = null, bool? IsWrittenOff = null)
{
    public static Codec<JournalItem> Codec { get; } = RecordCodec<JournalItem>.Part()
        .Field(1, "charge", x => x.Id, Text)
        .Field(2, "kind", x => x.Type, Text.Convert(ParseType, NameOf))
        .OptionalValue(3, "evse", x => x.Evse, EvseId.Codec)
        .Field(4, "startedAt", x => x.StartedAt, Timestamp.Codec)
        .Field(5, "energyWh", x => x.EnergyWh, Codecs.Long(0, long.MaxValue))
        .Field(6, "net", x => x.Net, Money.Codec)
        .Field(7, "tax", x => x.Tax, Money.Codec)
        .Field(8, "cost", x => x.Cost, Money.Codec)
        .Field(9, "adjusted", x => x.Adjusted, Money.Codec)
        .Optional(10, "plan", x => x.Plan, Text)
        .Optional(11, "location", x => x.Location, Text)
        .OptionalValue(12, "card", x => x.Card, Codecs.Long(0, long.MaxValue))
        .OptionalValue(13, "role", x => x.Role, Codecs.Enum<ChargeRole>())
        .OptionalValue(14, "party", x => x.Party, CompanyId.Codec)
        .OptionalValue(15, "endedAt", x => x.EndedAt, Timestamp.Codec)
        .OptionalValue(16, "rates", x => x.Rates, Codecs.List(TaxPart.Codec, 1, ushort.MaxValue))
        .OptionalValue(17, "isReverseCharged", x => x.IsReverseCharged, Codecs.Bool)
        .OptionalValue(18, "isWrittenOff", x => x.IsWrittenOff, Codecs.Bool);

    /// <summary>The driver's ID. It is stored apart, so that it can be erased.</summary>
    public string? Driver { get; init; }

    /// <summary>The driver's name. It is erased with the ID.</summary>
    public string? DriverName { get; init; }

    public Money Total => Net + Tax;

    public ImmutableArray<TaxPart> Parts =>
        Rates ?? [new(null, EnergyWh, Money.Zero(Net.Currency), Net, Tax)];

    /// <summary>The ID of a charge.</summary>
    public ChargeId Charge => ChargeId.Parse(Id);

    private static Codec<string> Text => Codecs.Text(0, ushort.MaxValue);

    public static string NameOf(ChargeType type) => EnumNames.UpperSnake(type.ToString());

    /// <summary>Describes a rebate or a payment.</summary>
    public static JournalItem Of(
        string id, ChargeType type, Timestamp at, CompanyId? party, ImmutableArray<TaxPart> parts)
    {
        Money zero = Money.Zero(parts[0].Net.Currency);
        return new JournalItem(id, type, null, at, 0, zero, zero, zero, zero, Party: party)
            .With(parts);
    }

    public static JournalItem Of(CompanyCharge charge, ChargeRole role, AmountDue due) =>
        Of(charge.Id, charge.Type, charge.StartedAt, due.Party, due.Parts) with
        {
            Evse = charge.Evse,

            // A sale that is taken back whole can be billed again with the same energy.
            EnergyWh = due.Total.Amount == 0 && (due.Party is not null
                || charge.Status is ChargeState.WrittenOff or ChargeState.Own)
                    ? 0
                    : charge.EnergyWh,
            Cost = charge.Owed!.Value,
            Adjusted = due.Total with { Amount = charge.Adjusted },
            Plan = due.Account == JournalAccount.Purchases ? null : charge.Plan,
            Role = role,
            EndedAt = charge.At,
            IsReverseCharged = due.IsReverseCharged ? true : null,
            IsWrittenOff = charge.Status == ChargeState.WrittenOff ? true : null,
        };

    public JournalItem With(IEnumerable<TaxPart> parts)
    {
        ImmutableArray<TaxPart> rates =
        [
            .. parts.GroupBy(each => each.RateMicros)
                .Select(same => same.Aggregate((sum, each) => sum.Plus(each))),
        ];
        TaxPart all = rates.Aggregate((sum, each) => sum.Plus(each))!;
        return this with { Net = all.Net, Tax = all.Tax, Rates = rates };
    }

    /// <summary>Returns the item after all of it was taken back.</summary>
    public JournalItem Reverse()
    {
        Money zero = Money.Zero(Net.Currency);
        return this with { Net = zero, Tax = zero, EnergyWh = 0, Rates = null };
    }

    /// <summary>Returns whether it comes from outdated records, as during a rebuild of the history.
    /// On the ledger, a charge can only fall or be replaced by a later attempt.</summary>
    public bool IsOlderThan(JournalItem booked)
    {
        if (Type is ChargeType.Rebate or ChargeType.Payment || Type != booked.Type)
        {
            return false;
        }

        bool isOnLedger = Charge.Attempt > 0 || Type is ChargeType.NoShow or ChargeType.Penalty;
        return isOnLedger && (Charge < booked.Charge
            || (Charge == booked.Charge && Cost.Amount > booked.Cost.Amount));
    }

    /// <summary>Applies a higher sum of credits, when the session's records are gone.</summary>
    public JournalItem AdjustTo(Money adjusted)
    {
        Money cost = Cost with { Amount = Math.Max(0, (Cost + Adjusted - adjusted).Amount) };
        return With(Repricing.Scaled(Parts, Cost, cost)) with { Cost = cost, Adjusted = adjusted };
    }

    private static ChargeType ParseType(string name) =>
        Enum.TryParse(name.Replace("_", "", StringComparison.Ordinal), true, out ChargeType type)
            ? type
            : throw new FormatException($"'{name}' is not a kind of charge.");
}
