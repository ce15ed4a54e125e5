using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Roaming.Cpo;
using Tomada.Node.Roaming.Emsp;
using Tomada.Node.Storage;
using Tomada.Node.Storage.History;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Journal;

/// <summary>The names of a charge's place, and of its driver if that is an own one.</summary>
internal sealed record ChargeNames(
    string? Location, string? Label, string? Driver = null, string? DriverName = null,
    long? Card = null);

/// <summary>The ledger's history, and the private records that only this company has.</summary>
/// <param name="History">The ledger's history.</param>
/// <param name="Self">This company.</param>
internal sealed record SessionSources(HistoryView History, CompanyId Self)
{
    /// <summary>The sessions of the company's drivers.</summary>
    public EmspService? Emsp { get; init; }

    /// <summary>The ad hoc sessions at the company's EVSEs.</summary>
    public CpoStore? Cpo { get; init; }

    public DataLoss Loss { get; init; }

    public IReadOnlyList<DataGap> Gaps { get; init; } = [];

    /// <summary>Lists the credits outside the ledger that the company gave or got.</summary>
    public Func<IEnumerable<IssuedCredit>> Credits { get; init; } = () => [];

    /// <summary>Returns the car that reserved a trip, or null.</summary>
    public Func<TripId, string?> CarOf { get; init; } = _ => null;

    /// <summary>Returns a car's newest trips.</summary>
    public Func<string, IReadOnlyList<TripId>> TripsOf { get; init; } = _ => [];

    /// <summary>Returns the name of a car's driver, or null.</summary>
    public Func<string, string?> NameOf { get; init; } = _ => null;

    /// <summary>Lists the cars whose drivers have a name.</summary>
    public Func<IEnumerable<string>> NamedCars { get; init; } = () => [];

    /// <summary>Whether the history reaches back to the first block.</summary>
    public bool IsComplete => History.Index.From(HistoryPart.Retired) <= 1;

    /// <summary>Returns the end of the last loss of data that may have taken sales from a range of
    /// ledger time, or null if there is none.</summary>
    public Timestamp? FindLoss(Timestamp? from, Timestamp? until) => Gaps
        .Where(x => x.Affects(History.State, from?.UnixMs ?? 0, until?.UnixMs ?? long.MaxValue))
        .Max(x => (Timestamp?)History.State.Clock.ToLedger(new(x.UntilMs)));

    public bool MayLackSales(BillMonth month) =>
        FindLoss(month.Plus(-1).EndIn(History.State), month.EndIn(History.State)) is not null;

    /// <summary>Returns whether the node has every charge of a range of ledger time.</summary>
    public bool HasAll(Timestamp? from, Timestamp? until) =>
        IsComplete && FindLoss(from, until) is null;

    public DriverSession? FindSession(LegId leg) => Emsp?.Find(leg);

    /// <summary>Returns the row of a priced charge.</summary>
    public ListedCharge List(CompanyCharge charge)
    {
        ChargeNames names = Name(charge);
        return ListedCharge.Of(charge, Self) with { Driver = names.Driver, Card = names.Card };
    }

    public ChargeNames NamePlace(EvseId id) =>
        History.State.Evses.GetValueOrDefault(id)?.Published is { } evse
            ? new(History.State.Locations.GetValueOrDefault(evse.Location)?.Name, evse.Label)
            : new(null, null);

    public ChargeNames Name(CompanyCharge charge)
    {
        string? driver = null;
        long? card = null;
        if (charge.Leg is { } leg && charge.Emsp == Self)
        {
            DriverSession? session = FindSession(leg);
            (driver, card) = (session?.Driver ?? CarOf(leg.Trip), session?.OwnCard);
        }
        else if (charge.Leg is null && Digest.TryParse(charge.Id, out Digest id)
            && Cpo?.Find(id) is { } unpaid
            && Cpo.FindGrant(unpaid) is { RejectedAlias: { } alias } grant && grant.Home == Self
            && Emsp?.Cards.Resolve(Self, alias) is { IsOutside: false, Token: null } rejected)
        {
            (driver, card) = (rejected.Driver, rejected.Number);
        }

        return NamePlace(charge.Evse) with
        {
            Driver = driver,
            DriverName = driver is null ? null : NameOf(driver),
            Card = card,
        };
    }
}
