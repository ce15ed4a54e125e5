using Tomada.Api.Control;
using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Roaming.Journal;
using Tomada.Node.Sessions;
using Tomada.Primitives;

namespace Tomada.Billing.Tests.Journal;

/// <summary>Answers a search without any stored row, by reading every record of a company.
/// </summary>
internal sealed class PlainScan(SessionSources sources)
{
    private const int All = 10_000;

    private readonly string _self = sources.Self.Value;

    public SessionRowAnswer[] Rows => field ??=
    [
        .. ReadCharges().Select(new SessionDescriber(sources).Describe)
            .Where(each => each.Emsp == _self || each.Cpo == _self),
    ];

    public SessionRowAnswer[] Find(SessionQuery query) => Array.FindAll(Rows, row =>
        !(row.StartedAt < query.From) && !(row.StartedAt >= query.Until)
        && (query.Evse is null || row.Evse == $"{query.Evse}")
        && (query.Driver is null || row.Driver == query.Driver)
        && (query.IsFees ? row.Kind is "NO_SHOW" or "PENALTY" : row.Kind != "PENALTY")
        && (query.Direction is null || query.Direction == DirectionOf(row))
        && (!query.IsOwnDrivers || (row.Emsp == _self && row.Partner is null))
        && (query.State is null || query.State == StateOf(row))
        && (query.Text ?? "").Split(' ').All(word => HasWord(row, word)));

    /// <summary>Adds up rows, which must have one currency.</summary>
    public long[] Sum(SessionRowAnswer[] rows)
    {
        SessionRowAnswer[] final =
            Array.FindAll(rows, each => each.State is not ("CHARGING" or "ENDED" or "HELD"));
        return
        [
            rows.Count(x => x.Kind is "RESERVED" or "AD_HOC"
                && !(x.State == "WRITTEN_OFF" && x.EnergyWh == 0)),
            rows.Sum(each => each.EnergyWh),
            rows.Length - final.Length,
            final.Where(x => DirectionOf(x) != "in" && x.Kind != "PENALTY")
                .Sum(x => x.Billed?.Amount ?? 0),
            final.Sum(each => each.Retail?.Margin.Amount ?? 0),
            final.Where(x => DirectionOf(x) == "in").Sum(x => x.Billed?.Amount ?? 0),
            final.Where(x => DirectionOf(x) == "out").Sum(x => x.Amount?.Amount ?? 0),
        ];
    }

    private static ChargeState StateOf(SessionRowAnswer row) =>
        Enum.Parse<ChargeState>(row.State.Replace("_", "", StringComparison.Ordinal), true);

    private string DirectionOf(SessionRowAnswer row)
    {
        if (row.Emsp == row.Cpo)
        {
            return row.Partner is null ? "own" : "in";
        }

        return (row.Kind == "PENALTY" ? row.Cpo : row.Emsp) == _self ? "out" : "in";
    }

    private bool HasWord(SessionRowAnswer row, string word)
    {
        string names = string.Join(
            ' ', row.Evse, row.Location, row.Label, row.Driver, row.DriverName, row.CardName,
            row.Emsp, NameOf(row.Emsp), NameOf(row.Cpo));
        return word == $"{row.Card}"
            || SearchText.Fold(names).Contains(SearchText.Fold(word), StringComparison.Ordinal);

        string? NameOf(string? id) =>
            id is null ? null : sources.History.State.Members[CompanyId.Parse(id)].Name;
    }

    /// <summary>A session at an own EVSE comes from the CPO's record, whoever pays for it.
    /// </summary>
    private IEnumerable<CompanyCharge> ReadCharges()
    {
        ChargeFinder finder = new(sources);
        return
        [
            .. sources.History.Trips(long.MaxValue, All).Select(x => sources.History.Trip(x.Id))
                .OfType<RetiredTrip>().SelectMany(finder.Of),
            .. sources.Emsp!.List(new(null, null, null, null, null, All))
                .Where(each => each.Owner != sources.Self).Select(finder.Of),
            .. sources.Cpo!.List(new(), long.MaxValue, All).Select(each => each.Session)
                .Where(each => each is { State: not CpoState.Reserved, Reservation: null })
                .Select(finder.Of),
        ];
    }
}
