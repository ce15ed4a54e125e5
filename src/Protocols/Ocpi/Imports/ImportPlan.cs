using Tomada.Api.Control;
using Tomada.Import.Publishing;
using Tomada.Ledger;
using Tomada.Node.Roaming;
using Tomada.Primitives;

namespace Tomada.Node.Imports;

/// <summary>Compares imported stations with the ledger.</summary>
internal sealed class ImportPlan
{
    private const string Added = "ADDED";
    private const string Changed = "CHANGED";
    private const string Unchanged = "UNCHANGED";

    private readonly LedgerState _state;
    private readonly List<(Body Body, string Change)> _records = [];

    public ImportPlan(FolderStations stations, LedgerState state, ImportDetails details)
    {
        _state = state;
        HashSet<LocationId> edited = [.. details.Changes.Select(each => each.Location)];
        foreach (Body each in stations.First)
        {
            string change = Compare(each, Published(each));
            bool isEdited = each is PutLocation put && edited.Contains(put.Location);
            _records.Add((each, isEdited && change == Unchanged ? Changed : change));
        }

        foreach (FolderEvse each in stations.Evses)
        {
            Add(each, state.Evses.GetValueOrDefault(each.Id));
        }
    }

    /// <summary>EVSEs that are skipped, because the ledger has them at another location.</summary>
    public int Moved { get; private set; }

    /// <summary>Published EVSEs that get another tariff.</summary>
    public int Repriced { get; private set; }

    /// <summary>The transactions that change the ledger.</summary>
    public IEnumerable<Body> Changes =>
        _records.Where(each => each.Change != Unchanged).Select(each => each.Body);

    public ImportCountsAnswer Count(Func<Body, bool> isCounted)
    {
        ILookup<string, Body> groups = _records.Where(each => isCounted(each.Body))
            .ToLookup(each => each.Change, each => each.Body);
        return new(groups[Added].Count(), groups[Changed].Count(), groups[Unchanged].Count());
    }

    public ImportRowAnswer[] Rows()
    {
        ILookup<LocationId, string> evses = _records.Where(each => each.Body is PutEvse)
            .ToLookup(each => ((PutEvse)each.Body).Location, each => each.Change);
        return
        [
            .. from each in _records
               where each.Body is PutLocation
               let location = (PutLocation)each.Body
               let own = evses[location.Location]
               select new ImportRowAnswer(
                   location.Location.ToString(), location.Name, location.City, location.LatitudeE6,
                   location.LongitudeE6, own.Count(),
                   each.Change == Unchanged && own.Any(change => change != Unchanged)
                       ? Changed
                       : each.Change),
        ];
    }

    private static string Compare(Body wanted, Body? published)
    {
        if (published is null)
        {
            return Added;
        }

        return Digest.Of(Body.Codec.Encode(wanted)) == Digest.Of(Body.Codec.Encode(published))
            ? Unchanged
            : Changed;
    }

    /// <summary>Keeps the keys of a published EVSE, so that its station goes on working.</summary>
    private void Add(FolderEvse evse, Evse? known)
    {
        if (known is not null && known.Published.Location != evse.Location)
        {
            Moved++;
            return;
        }

        PutEvse wanted = evse.Update(known?.Published, known is null ? StationKeys.None : null);
        PutEvse? published = known is { IsWithdrawn: false } ? known.Published : null;
        Repriced += published is not null && published.Tariff != wanted.Tariff ? 1 : 0;
        _records.Add((wanted, Compare(wanted, published)));
    }

    private Body? Published(Body body) => body switch
    {
        PutLocation each => _state.Locations.GetValueOrDefault(each.Location),
        PutOcpiTariff each when _state.TariffHashes.TryGetValue(each.Id, out Digest hash) =>
            _state.Tariffs.TryGetValue(hash, out Tariff? simple)
                ? new PutTariff(each.Id, simple)
                : new PutOcpiTariff(each.Id, _state.OcpiTariffs[hash]),
        _ => null,
    };
}
