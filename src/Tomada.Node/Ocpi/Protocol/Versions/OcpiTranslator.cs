using System.Collections.Immutable;
using System.Text.Json.Nodes;
using Tomada.Node.Ocpi.Connections;

namespace Tomada.Node.Ocpi.Protocol.Versions;

/// <summary>
/// Translates between one OCPI version and the internal model. The internal model is OCPI 2.2.1,
/// so this base class changes nothing.
/// </summary>
internal class OcpiTranslator
{
    private static readonly OcpiTranslator s_identity = new();

    /// <summary>The versions that the node offers, the preferred one first.</summary>
    public static ImmutableArray<OcpiVersion> Offered { get; } =
        [OcpiVersion.V230, OcpiVersion.V221];

    public static OcpiTranslator For(OcpiVersion version) => version switch
    {
        _ => s_identity,
    };

    /// <summary>Converts an object from the backend. It may change and return its input.</summary>
    /// <exception cref="OcpiFieldException">The object is invalid.</exception>
    public virtual JsonObject Read(
        OcpiConnection connection, ObjectKind kind, JsonObject wire, bool isPatch) => wire;

    /// <summary>Converts an object for the backend. It may change and return its input.</summary>
    public virtual JsonObject Write(
        OcpiConnection connection, ObjectKind kind, JsonObject model, bool isPatch) => model;

    /// <summary>Converts the path and query of a request to the backend.</summary>
    public virtual OcpiCall WriteCall(OcpiConnection connection, OcpiCall call) => call;

    /// <summary>Converts the segments after one of the node's endpoints.</summary>
    public virtual string[] ReadPath(
        OcpiConnection connection, string module, OcpiSide side, string[] path) => path;
}
