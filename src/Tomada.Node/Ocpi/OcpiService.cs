namespace Tomada.Node.Ocpi;

/// <summary>Starts the OCPI bridge when the node has a connection.</summary>
internal sealed class OcpiService(OcpiParts parts)
{
    public OcpiParts Parts => parts;
}
