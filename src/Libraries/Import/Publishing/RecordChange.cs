using Tomada.Ledger;

namespace Tomada.Import.Publishing;

/// <summary>Compares a wanted tariff, location or EVSE with the published one, if any.</summary>
public sealed record RecordChange(Body Wanted, Body? Published)
{
    public bool IsNew => Published is null;

    /// <summary>The bytes decide, because records compare their arrays by reference.</summary>
    public bool Differs { get; init; } = Published is not null
        && !Body.Codec.Encode(Wanted).SequenceEqual(Body.Codec.Encode(Published));

    public bool IsNeeded => IsNew || Differs;

    public bool RepricesEvse =>
        Wanted is PutEvse wanted && Published is PutEvse old && wanted.Tariff != old.Tariff;

    public static RecordChange Of(LedgerState state, Body wanted) =>
        new(wanted, PublishedRecords.Find(state, wanted));
}
