using Tomada.Api.Control;
using Tomada.Import.Publishing;
using Tomada.Ledger;
using Tomada.Node.Roaming;
using Tomada.Primitives;

namespace Tomada.Node.Imports;

/// <summary>Lists and counts what an import of stations changes.</summary>
internal sealed class ImportPlan
{
    public const string Unchanged = "UNCHANGED";

    private readonly List<RecordChange> _records = [];

    public ImportPlan(FolderStations stations, LedgerState state, ImportDetails details)
    {
        HashSet<LocationId> edited = [.. details.Changes.Select(each => each.Location)];
        foreach (RecordChange each in stations.First.Select(x => RecordChange.Of(state, x)))
        {
            bool isEdited = each.Published is PutLocation put && edited.Contains(put.Location);
            _records.Add(isEdited ? each with { Differs = true } : each);
        }

        foreach (FolderEvse each in stations.Evses)
        {
            // A published EVSE keeps its keys, so that its station goes on working.
            PutEvse? known = state.Evses.GetValueOrDefault(each.Id)?.Published;
            if (known is null || known.Location == each.Location)
            {
                PutEvse wanted = each.Update(known, known is null ? StationKeys.None : null);
                _records.Add(RecordChange.Of(state, wanted));
            }
            else
            {
                Moved++;
            }
        }
    }

    /// <summary>EVSEs that are skipped, because the ledger has them at another location.</summary>
    public int Moved { get; }

    /// <summary>Published EVSEs that get another tariff.</summary>
    public int Repriced => _records.Count(each => each.RepricesEvse);

    /// <summary>The transactions that change the ledger.</summary>
    public IEnumerable<Body> Changes => _records.Where(x => x.IsNeeded).Select(x => x.Wanted);

    /// <summary>Names a change as the previews of files and spreadsheets do.</summary>
    public static string NameOf(bool isNew, bool differs) =>
        isNew ? "ADDED" : differs ? "CHANGED" : Unchanged;

    public ImportCountsAnswer Count<T>()
    {
        List<RecordChange> all = _records.FindAll(each => each.Wanted is T);
        return new(all.Count(x => x.IsNew), all.Count(x => x.Differs), all.Count(x => !x.IsNeeded));
    }

    public ImportRowAnswer[] Rows()
    {
        ILookup<LocationId, RecordChange> evses = _records.Where(each => each.Wanted is PutEvse)
            .ToLookup(each => ((PutEvse)each.Wanted).Location);
        return
        [
            .. from each in _records
               where each.Wanted is PutLocation
               let location = (PutLocation)each.Wanted
               let own = evses[location.Location]
               select new ImportRowAnswer(
                   location.Location.ToString(), location.Name, location.City, location.LatitudeE6,
                   location.LongitudeE6, own.Count(),
                   NameOf(each.IsNew, each.Differs || own.Any(evse => evse.IsNeeded))),
        ];
    }
}
