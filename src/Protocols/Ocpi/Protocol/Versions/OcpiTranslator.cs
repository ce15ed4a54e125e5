using System.Collections.Immutable;
using System.Text.Json.Nodes;
using Tomada.Node.Ocpi.Connections;

namespace Tomada.Node.Ocpi.Protocol.Versions;

/// <summary>
/// Translates between one OCPI version and the internal model. The internal model is OCPI 2.2.1,
/// so this base class changes nothing. A translator never rejects an object: it passes invalid
/// values on, so that the module reports them and lists them for staff.
/// </summary>
internal class OcpiTranslator
{
    private static readonly OcpiTranslator s_identity = new();
    private static readonly Translator211 s_211 = new();
    private static readonly Translator230 s_230 = new();

    /// <summary>The versions that the node supports, the preferred one first.</summary>
    public static ImmutableArray<OcpiVersion> Offered { get; } =
        [OcpiVersion.V230, OcpiVersion.V221, OcpiVersion.V211];

    public static OcpiTranslator For(OcpiVersion version) => version switch
    {
        OcpiVersion.V211 => s_211,
        OcpiVersion.V230 => s_230,
        _ => s_identity,
    };

    /// <summary>Converts an object from the backend. It may change and return its input.</summary>
    public virtual JsonObject Read(
        OcpiConnection connection, ObjectKind kind, JsonObject wire, bool isPatch) => wire;

    /// <summary>Converts an object for the backend. It may change and return its input.</summary>
    public virtual JsonObject Write(
        OcpiConnection connection, ObjectKind kind, JsonObject model, bool isPatch) => model;

    /// <summary>Converts the path and query of a request to the backend.</summary>
    public virtual OcpiCall WriteCall(OcpiCall call) => call;

    /// <summary>Returns an error's message with the field's name in this version.</summary>
    public virtual string Explain(ObjectKind kind, OcpiFieldException invalid) => invalid.Message;
}
