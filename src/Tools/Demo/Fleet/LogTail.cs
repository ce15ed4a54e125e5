using System.Collections.Immutable;
using System.Text;
using Tomada.Api.Public;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Transparency;

namespace Tomada.Demo.Fleet;

/// <summary>Reads a node's public log over HTTP, onward from where it stopped.</summary>
internal sealed class LogTail(PublicClient node)
{
    // Each entry follows its length, in two bytes.
    private const int TileBytesMax = TileId.WidthMax * (2 + TreeLimits.EntryBytesMax);

    private readonly List<Body> _applied = [];
    private long _size;

    /// <summary>What was applied so far, in the order of the log.</summary>
    public IReadOnlyList<Body> Applied => _applied;

    /// <summary>Transactions that rules refused, with their outcomes.</summary>
    public List<(Body Body, Outcome Outcome)> Refused { get; } = [];

    /// <summary>Reads up to the newest checkpoint.</summary>
    /// <exception cref="UserException">The node serves something that is no log.</exception>
    public async Task UpdateAsync(CancellationToken stop)
    {
        string note = Encoding.UTF8.GetString(
            await node.DownloadAsync("/checkpoint", TreeLimits.NoteBytesMax, stop));
        string[] lines = note.Split('\n');
        if (lines.Length < 2 || !long.TryParse(lines[1], out long size))
        {
            throw UserException.Failed("The node's checkpoint is invalid. Run 'tomada doctor'.");
        }

        while (_size < size)
        {
            TileId tile = TileId.At(TileId.Entries, _size / TileId.WidthMax, size)!.Value;
            byte[] bytes = await node.DownloadAsync(tile.Path, TileBytesMax, stop);
            if (!EntryBundle.TryParse(
                tile, bytes, out ImmutableArray<ReadOnlyMemory<byte>> entries, out string? why))
            {
                throw UserException.Failed(why);
            }

            foreach (ReadOnlyMemory<byte> entry in entries[(int)(_size % TileId.WidthMax)..])
            {
                Take(Entry.Codec.Decode(entry));
                _size++;
            }
        }
    }

    private void Take(Entry entry)
    {
        if (entry is not TransactionEntry { Outcome: var outcome } transaction
            || !SignedTransaction.TryDecode(
                transaction.Transaction, out SignedTransaction? signed, out _))
        {
            return;
        }

        Body body = signed!.Content.Body;
        if (outcome.IsApplied)
        {
            _applied.Add(body);
        }
        else
        {
            Refused.Add((body, outcome));
        }
    }
}
