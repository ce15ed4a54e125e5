using System.Collections.Immutable;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Charging;

/// <summary>A line of the journal: one change of an item. It never changes itself.</summary>
/// <param name="Sequence">1 for the item's first line, and higher for each later one.</param>
/// <param name="BookedAt">The ledger time of the change.</param>
/// <param name="Item">The item after this line.</param>
/// <param name="Before">The item before it; null if nothing was owed.</param>
public sealed record JournalLine(
    int Sequence, Timestamp BookedAt, JournalItem Item, JournalItem? Before)
{
    public static Codec<JournalLine> Codec { get; } = RecordCodec<JournalLine>.Versioned(1)
        .Field(1, "sequence", x => x.Sequence, Codecs.Int(1, int.MaxValue))
        .Field(2, "bookedAt", x => x.BookedAt, Timestamp.Codec)
        .Field(3, "sale", x => x.Item, JournalItem.Codec)
        .Optional(4, "before", x => x.Before, JournalItem.Codec);

    public JournalAccount Account { get; init; } = JournalAccount.Drivers;

    /// <summary>The local day on which it counts.</summary>
    public DateOnly Day { get; init; }

    /// <summary>The month of the driver's bill or the partner's invoice, such as 202701; else 0.
    /// </summary>
    public int Period { get; init; }

    /// <summary>The month of the partner's sale that it takes back.</summary>
    public int? CorrectsPeriod { get; init; }

    /// <summary>Its place in the order of booking, once it is stored.</summary>
    public long Number { get; init; }

    public string Key => KeyOf(Account, Item);

    /// <summary>Unlike a counter, it is the same if a restored node books the line again.</summary>
    public string Id => IdOf(Sequence);

    /// <summary>The ID of the original line; null if this is the original.</summary>
    public string? Corrects => Sequence == 1 ? null : IdOf(1);

    public long EnergyWh => Item.EnergyWh - (Before?.EnergyWh ?? 0);

    public Money Net => Item.Net with { Amount = Item.Net.Amount - (Before?.Net.Amount ?? 0) };

    public Money Tax => Item.Tax with { Amount = Item.Tax.Amount - (Before?.Tax.Amount ?? 0) };

    /// <summary>A driver or a partner has one item for all attempts of a leg.</summary>
    public static string KeyOf(JournalAccount account, JournalItem item) =>
        account is JournalAccount.Drivers or JournalAccount.Partners
            ? $"{item.Charge.Leg}"
            : item.Id;

    /// <summary>Returns the lines that lead from the last one to the present item.</summary>
    public static ImmutableArray<JournalLine> After(
        JournalLine? last, JournalItem item, Timestamp at)
    {
        if (last is not { Item: var booked })
        {
            return item.Total.Amount == 0 ? [] : [new(1, at, item, null)];
        }

        // A bill outlives the record that names the session's driver.
        if (item is { Driver: null, Card: null })
        {
            item = item with { Driver = booked.Driver, DriverName = booked.DriverName };
            item = item with { Card = booked.Card };
        }

        // The payer of an offline session can become known after its CDR.
        bool isSamePayer =
            item.Driver == booked.Driver && (item.Driver is not null || item.Card == booked.Card);
        if (!isSamePayer || item.Net.Currency != booked.Net.Currency)
        {
            JournalLine refund = last.Next(booked.Reverse(), at);
            return [refund, refund.Next(item, at)];
        }

        return (item.Net, item.Tax) == (booked.Net, booked.Tax) ? [] : [last.Next(item, at)];
    }

    public JournalLine Next(JournalItem item, Timestamp at) => new(Sequence + 1, at, item, Item);

    /// <summary>Returns the change at each tax rate. It adds up to the line's amounts.</summary>
    public ImmutableArray<TaxPart> ListParts()
    {
        if (Before is null || Before.Total.Amount == 0)
        {
            return Item.Parts;
        }

        if (Item.Total.Amount == 0)
        {
            return [.. Before.Parts.Select(each => each.Negated())];
        }

        // Release 1.3 stored no rates for drivers.
        return Before.Rates is null
            ? [new(Item.Parts is [var only] ? only.RateMicros : null, 0, Net, Net, Tax)]
            : Item.With([.. Item.Parts, .. Before.Parts.Select(each => each.Negated())]).Parts;
    }

    /// <summary>A driver's line has the ID that release 1.3 gave it.</summary>
    private string IdOf(int sequence) =>
        (Account == JournalAccount.Drivers ? "" : $"{Account}:".ToUpperInvariant())
        + FormattableString.Invariant($"{Key}:{sequence}");
}
