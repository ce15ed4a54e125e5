using System.Text;
using Tomada.DeviceApi;
using Tomada.Primitives.Encoding;

namespace Tomada.Charging;

/// <summary>What the eMSP's CDR shows, but the ledger does not record. It changes no amount.
/// </summary>
/// <param name="Connector">The number of the connector that was used.</param>
/// <param name="MeterId">The <c>meter_id</c> of a backend's CDR.</param>
/// <param name="Remark">The <c>remark</c> of a backend's CDR.</param>
public sealed record CdrDetails(int? Connector, string? MeterId = null, string? Remark = null)
{
    /// <summary>OCPI's limit for a meter's ID and a remark.</summary>
    public const int TextCharsMax = 255;

    private static readonly Codec<string> s_text = Codecs.Text(1, 4 * TextCharsMax);

    public static Codec<CdrDetails> Codec { get; } = RecordCodec<CdrDetails>.Part()
        .OptionalValue(1, "connector", x => x.Connector, Codecs.Int(1, DeviceLimits.ConnectorMax))
        .Optional(2, "meterId", x => x.MeterId, s_text)
        .Optional(3, "remark", x => x.Remark, s_text);

    /// <summary>Shortens a text and puts it on one line. Returns null if it is blank.</summary>
    public static string? Clean(string? text)
    {
        string line = string.Concat((text ?? "").EnumerateRunes().Take(TextCharsMax)
            .Select(each => Rune.IsControl(each) ? new Rune(' ') : each)).Trim();
        return line.Length > 0 ? line : null;
    }
}
