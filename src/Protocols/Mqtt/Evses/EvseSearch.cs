using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Primitives;

namespace Tomada.Node.Evses;

/// <summary>Selects this company's locations, each with all of its EVSEs. Null matches all.
/// </summary>
/// <param name="Location">The ID of the location.</param>
/// <param name="Text">Words that its name, address, city, ID or EVSEs contain.</param>
/// <param name="Status">One of <see cref="Filters"/> that one of its EVSEs has.</param>
/// <param name="After">The last location of the previous page.</param>
/// <param name="Limit">The page ends when it has this many locations and EVSEs together.</param>
internal sealed record EvseSearch(
    string? Location, string? Text, string? Status, LocationId? After, long? Limit)
{
    public static IReadOnlyList<string> Filters { get; } =
    [
        "AVAILABLE", "CHARGING", "RESERVED", "BLOCKED", .. EvseSnapshot.Problems, "PROBLEM",
        "NO_STATION", "PAUSED", "EXPIRED",
    ];

    /// <summary>Returns a page in the order of IDs, and whether more locations match.</summary>
    public (List<PutLocation> Locations, List<OwnEvse> Evses, bool HasMore) Run(EvseSnapshot seen)
    {
        ILookup<LocationId, OwnEvse> at =
            seen.Evses.ToLookup(each => each.Record!.Published.Location);
        Func<string, bool> matches = SearchWords.Matcher(Text ?? "");
        (List<PutLocation> locations, List<OwnEvse> evses, bool hasMore) = ([], [], false);
        foreach (PutLocation each in
            from place in seen.Locations
            where After is not { } last || place.Location.CompareTo(last) > 0
            where Location is null || place.Location.ToString() == Location
            where Status is null || at[place.Location].Any(evse => HasStatus(seen, evse))
            where string.IsNullOrEmpty(Text) || matches(TextOf(place, at[place.Location]))
            select place)
        {
            hasMore = locations.Count + evses.Count >= Limit;
            if (hasMore)
            {
                break;
            }

            locations.Add(each);
            evses.AddRange(at[each.Location]);
        }

        evses.Sort((one, other) => one.Id.CompareTo(other.Id));
        return (locations, evses, hasMore);
    }

    private static string TextOf(PutLocation place, IEnumerable<OwnEvse> evses) =>
        $"{place.Name} {place.Address} {place.City} {place.Location} "
        + string.Join(' ', evses.Select(x => $"{x.Id} {x.Record!.Published.Label}"));

    private bool HasStatus(EvseSnapshot seen, OwnEvse evse) => Status switch
    {
        "PROBLEM" => EvseSnapshot.Problems.Contains(EvseSnapshot.StatusOf(evse)),
        "NO_STATION" => !EvseSnapshot.HasStation(evse),
        _ => Status == EvseSnapshot.StatusOf(evse) || Status == seen.OfferOf(evse.Record!),
    };
}
