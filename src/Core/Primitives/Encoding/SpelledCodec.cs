using System.Formats.Cbor;
using System.Text.Json;

namespace Tomada.Primitives.Encoding;

/// <summary>Writes an id's text into a buffer; how long it is.</summary>
internal delegate int Spell<in T>(T id, Span<char> text);

/// <summary>
/// An id that is written as text, with no string between: a row of a calendar has hundreds.
/// </summary>
/// <param name="asText">Does all else, and declares the form.</param>
/// <param name="charsMax">Of what is spelled.</param>
/// <param name="spell">The same text as <paramref name="asText"/> writes.</param>
internal sealed class SpelledCodec<T>(Codec<T> asText, int charsMax, Spell<T> spell) : Codec<T>
{
    public override string Allowed => asText.Allowed;

    public override object Declaration => asText.Declaration;

    public override void Write(CborWriter writer, T value)
    {
        Span<char> text = stackalloc char[charsMax];
        writer.WriteTextString(text[..spell(value, text)]);
    }

    public override T Read(CborReader reader) => asText.Read(reader);

    public override void WriteJson(Utf8JsonWriter writer, T value) =>
        asText.WriteJson(writer, value);

    public override T ReadJson(JsonElement element) => asText.ReadJson(element);
}
