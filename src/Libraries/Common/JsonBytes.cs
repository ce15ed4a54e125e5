using System.Buffers;
using System.Text.Json;

namespace Tomada.Common;

/// <summary>Collects what a function writes as JSON.</summary>
public static class JsonBytes
{
    public static byte[] Of(Action<Utf8JsonWriter> write, JsonWriterOptions options = default)
    {
        ArrayBufferWriter<byte> bytes = new();
        using (Utf8JsonWriter json = new(bytes, options))
        {
            write(json);
        }

        return bytes.WrittenSpan.ToArray();
    }
}
