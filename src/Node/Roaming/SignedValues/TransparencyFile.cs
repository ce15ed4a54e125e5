using System.Text;
using System.Xml;
using System.Xml.Linq;
using Tomada.DeviceApi;

namespace Tomada.Node.Roaming.SignedValues;

/// <summary>Writes the XML file with which a driver checks a session in transparency software.
/// </summary>
internal static class TransparencyFile
{
    public static string Of(SignedBundle bundle)
    {
        // A station may send its key with only one of the values.
        MeterKey? key = SignedValueCheck.KeysOf(bundle.Values).FirstOrDefault();
        StringBuilder text = new("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n");

        // A carriage return in the signed text must survive the XML parser.
        XmlWriterSettings settings = new()
        {
            OmitXmlDeclaration = true,
            Indent = true,
            NewLineChars = "\n",
            NewLineHandling = NewLineHandling.Entitize,
            CheckCharacters = false,
        };
        using (XmlWriter writer = XmlWriter.Create(text, settings))
        {
            new XElement("values", bundle.Values.Select(each => ValueOf(each, key)))
                .WriteTo(writer);
        }

        return text.Append('\n').ToString();
    }

    private static XElement ValueOf(SignedValue value, MeterKey? key)
    {
        OcmfRecord? record = OcmfRecord.Parse(value.Data);
        bool? hasBegin = record?.Readings.Any(each => each.IsBegin);
        bool? hasEnd = record?.Readings.Any(each => each.IsEnd);
        string? context = (hasBegin, hasEnd) switch
        {
            (true, false) => "Transaction.Begin",
            (false, true) => "Transaction.End",
            _ => null,
        };

        // The software pairs a start and an end by their transactionId.
        return new XElement(
            "value",
            context is null ? null : new XAttribute("transactionId", 1),
            context is null ? null : new XAttribute("context", context),
            key is not null
                ? new XElement("publicKey", new XAttribute("encoding", "hex"), key.ToString())
                : value.PublicKey is { } sent ? new XElement("publicKey", sent) : null,
            new XElement(
                "signedData", new XAttribute("format", value.Format),
                record is null ? null : new XAttribute("encoding", "plain"), value.Data));
    }
}
