using System.Buffers;
using System.Globalization;
using System.Text;
using Tomada.Api.Public;
using Tomada.Node.PublicApi.Http;

namespace Tomada.Node.PublicApi.Blocks;

/// <summary>A block as lists show it, and as every event stream sends it.</summary>
/// <param name="sealIndex">Log index of its seal, which names the event.</param>
/// <param name="summary">What is told of it.</param>
internal sealed class BlockEvent(long sealIndex, BlockSummaryAnswer summary)
{
    // Hundreds of streams want it in the same moment, and most old blocks none.
    private readonly Lazy<byte[]> _sent = new(() => Write(sealIndex, summary));

    public BlockSummaryAnswer Summary => summary;

    /// <summary>The server-sent event.</summary>
    public ReadOnlyMemory<byte> Sent => _sent.Value;

    private static byte[] Write(long sealIndex, BlockSummaryAnswer summary)
    {
        ArrayBufferWriter<byte> text = new();
        text.Write(Encoding.UTF8.GetBytes(string.Create(
            CultureInfo.InvariantCulture, $"id: {sealIndex}\nevent: block\ndata: ")));
        ApiJson.Write(text, summary);
        text.Write("\n\n"u8);
        return text.WrittenSpan.ToArray();
    }
}
