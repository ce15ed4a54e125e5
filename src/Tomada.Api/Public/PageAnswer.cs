using System.Text.Json.Serialization;

namespace Tomada.Api.Public;

/// <summary>A page of a list.</summary>
/// <param name="Items">Newest first, unless the list says otherwise.</param>
/// <param name="Next">What `before` takes for the page after this; null on the last one.</param>
/// <param name="TreeSize">Entries of the log that this node has applied.</param>
public sealed record PageAnswer<T>(
    IEnumerable<T> Items,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.Never)] string? Next,
    long TreeSize);
