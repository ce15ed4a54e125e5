using System.Text.Json.Serialization;

namespace Tomada.Api.Public;

/// <summary>A page of a list.</summary>
/// <param name="Items">The items, newest first unless the route specifies another order.</param>
/// <param name="Next">Pass this as `before` to get the next page. Null on the last page.</param>
/// <param name="TreeSize">The number of log entries that this node has applied.</param>
public sealed record PageAnswer<T>(
    IEnumerable<T> Items,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.Never)] string? Next,
    long TreeSize);
