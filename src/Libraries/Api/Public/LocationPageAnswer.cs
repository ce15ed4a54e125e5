using System.Text.Json.Serialization;

namespace Tomada.Api.Public;

/// <summary>A page of locations.</summary>
/// <param name="Items">The locations, ordered by id or by their distance from `near`.</param>
/// <param name="Next">Pass this as `before` to get the next page. Null on the last page.</param>
/// <param name="TreeSize">The number of log entries that this node has applied.</param>
/// <param name="Total">With `clusters`: the number of matching locations on all pages.</param>
/// <param name="Extent">With `clusters`: the smallest rectangle around them, as south, west, north
/// and east in decimal degrees. Absent if there are none.</param>
/// <param name="Clusters">With `clusters`: the matching locations in that rectangle that are not
/// on this page.</param>
public sealed record LocationPageAnswer(
    IEnumerable<LocationAnswer> Items,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.Never)] string? Next,
    long TreeSize,
    int? Total = null,
    IEnumerable<decimal>? Extent = null,
    IEnumerable<ClusterAnswer>? Clusters = null);

/// <summary>Locations that are close together.</summary>
/// <param name="Count">The number of locations.</param>
/// <param name="Coordinates">Their mean position.</param>
public sealed record ClusterAnswer(int Count, CoordinatesAnswer Coordinates);
