namespace Tomada.Api.Public;

/// <summary>A place on the company's road map.</summary>
/// <param name="Id">The id to use in plan requests.</param>
/// <param name="Name">The display name.</param>
/// <param name="State">The two-letter state code. Absent if the map has none.</param>
/// <param name="Coordinates">The position.</param>
public sealed record PlaceAnswer(
    string Id, string Name, string? State, CoordinatesAnswer Coordinates);
