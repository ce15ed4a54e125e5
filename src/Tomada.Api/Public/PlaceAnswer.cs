namespace Tomada.Api.Public;

/// <summary>A place of the company's road map.</summary>
/// <param name="Id">As plan requests name it.</param>
/// <param name="Name">For people.</param>
/// <param name="State">Two letters; absent where the map does not say it.</param>
/// <param name="Coordinates">Where it is.</param>
public sealed record PlaceAnswer(
    string Id, string Name, string? State, CoordinatesAnswer Coordinates);
