using System.Xml;
using System.Xml.Linq;
using System.Xml.Schema;

namespace Tomada.Settlement.Tests.Clearing;

/// <summary>
/// The schemas that ISO 20022 publishes; <c>eng/setup</c> fetches them, and tests are
/// skipped where it could not.
/// </summary>
internal static class PublishedSchemas
{
    /// <summary>What a schema finds wrong in a message; nothing when it is valid.</summary>
    /// <param name="message">The whole file.</param>
    /// <param name="schema">As pain.001.001.03.</param>
    public static List<string> FaultsIn(byte[] message, string schema)
    {
        string file = Path.Combine(Release.Root, "artifacts", "iso20022", $"{schema}.xsd");
        CheckLevel.RequireTool("An ISO 20022 schema", File.Exists(file));
        XmlSchemaSet schemas = new();
        using (XmlReader read = XmlReader.Create(file))
        {
            schemas.Add(null, read);
        }

        List<string> faults = [];
        XDocument document = XDocument.Load(new MemoryStream(message));
        Assert.Equal($"urn:iso:std:iso:20022:tech:xsd:{schema}", document.Root!.Name.NamespaceName);
        document.Validate(schemas, (_, fault) => faults.Add(fault.Message));
        return faults;
    }
}
