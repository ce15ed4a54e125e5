using System.Buffers.Binary;
using System.IO.Compression;
using System.Text;
using Tomada.Import.Osm.Pbf;

namespace Tomada.Import.Osm;

/// <summary>
/// The objects of an .osm.pbf (wiki.openstreetmap.org: PBF Format). Who changed what and when is
/// passed over, whether a file has it whole, in part or not at all.
/// </summary>
internal sealed class PbfMap(Stream file, OsmReader reader) : IOsmFile
{
    private const int HeaderBytesMax = 64 << 10;
    private const int BlockBytesMax = 32 << 20;

    private static readonly string[] s_known = ["OsmSchema-V0.6", "DenseNodes"];

    private readonly PbfBlock _block = new(reader);
    private readonly List<Blob> _withNodes = [];
    private byte[] _packed = [];
    private byte[] _plain = new byte[4 << 10];

    public void Locate()
    {
        foreach (Blob blob in ListBlobs().TakeWhile(_ => reader.IsLocating))
        {
            _block.Read(Unpack(blob), readsNodes: true);
        }
    }

    public void ReadWays(Action<int> percent)
    {
        foreach (Blob blob in ListBlobs())
        {
            if (_block.Read(Unpack(blob), readsNodes: false))
            {
                _withNodes.Add(blob);
            }

            percent((int)(100 * file.Position / file.Length));
        }
    }

    public void ReadNodes(Action<int> percent)
    {
        for (int i = 0; i < _withNodes.Count; i++)
        {
            _block.Read(Unpack(_withNodes[i]), readsNodes: true);
            percent((int)(100L * i / _withNodes.Count));
        }
    }

    /// <summary>Jumps from header to header, so that an incomplete download fails at once.
    /// </summary>
    private List<Blob> ListBlobs()
    {
        List<Blob> blobs = [];
        (long position, long end) = (0, file.Length);
        while (position < end)
        {
            int length = BinaryPrimitives.ReadInt32BigEndian(Read(Next(sizeof(int), sizeof(int))));
            BlobHeader header = BlobHeader.Parser.ParseFrom(Read(Next(length, HeaderBytesMax)));
            Blob blob = Next(header.Size, BlockBytesMax);
            if (header.Kind == "OSMHeader")
            {
                RequireKnown(Unpack(blob));
            }
            else if (header.Kind == "OSMData")
            {
                blobs.Add(blob);
            }
        }

        return blobs;

        Blob Next(int length, int most)
        {
            if (length <= 0 || length > most)
            {
                throw new OsmUnreadableException(
                    "invalid block length; this is not a .osm.pbf file");
            }

            position += length;
            return position <= end
                ? new Blob(position - length, length)
                : throw new OsmUnreadableException("the file is truncated. Download it again.");
        }
    }

    private ArraySegment<byte> Read(Blob blob)
    {
        _packed = _packed.Length < blob.Length ? new byte[blob.Length] : _packed;
        file.Position = blob.Offset;
        file.ReadExactly(_packed, 0, blob.Length);
        return new(_packed, 0, blob.Length);
    }

    private ArraySegment<byte> Unpack(Blob blob)
    {
        foreach ((int field, ArraySegment<byte> bytes) in PbfBlock.Parts(Read(blob)))
        {
            switch (field)
            {
                case 1:
                    return bytes;
                case 3:
                    return Inflate(bytes);
                case 4 or 5 or 6 or 7:
                    throw new OsmUnreadableException("only zlib compression is supported. "
                        + "Convert the file with 'osmium cat -f pbf,pbf_compression=zlib'.");
            }
        }

        throw new OsmUnreadableException("damaged file: empty block");
    }

    private ArraySegment<byte> Inflate(ArraySegment<byte> packed)
    {
        using ZLibStream zlib = new(
            new MemoryStream(_packed, packed.Offset, packed.Count), CompressionMode.Decompress);
        int length = 0;
        for (int read; (read = zlib.Read(_plain, length, _plain.Length - length)) > 0;)
        {
            length += read;
            if (length == BlockBytesMax)
            {
                throw new OsmUnreadableException(
                    $"a block is larger than {BlockBytesMax >> 20} MiB");
            }

            if (length == _plain.Length)
            {
                Array.Resize(ref _plain, (int)Math.Min(BlockBytesMax, 2L * _plain.Length));
            }
        }

        return new(_plain, 0, length);
    }

    private static void RequireKnown(ArraySegment<byte> header)
    {
        foreach ((int field, ArraySegment<byte> bytes) in PbfBlock.Parts(header))
        {
            if (field == 4 && Encoding.UTF8.GetString(bytes) is var needed
                && !s_known.Contains(needed))
            {
                throw new OsmUnreadableException($"unsupported PBF feature '{needed}'");
            }
        }
    }

    private readonly record struct Blob(long Offset, int Length);
}
