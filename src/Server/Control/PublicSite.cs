namespace Tomada.Node.Control;

/// <summary>The parts of the public listener that the staff app uses.</summary>
/// <param name="Explorer">The explorer's address.</param>
/// <param name="Map">Serves the map routes.</param>
internal sealed record PublicSite(Uri Explorer, RequestDelegate? Map);
