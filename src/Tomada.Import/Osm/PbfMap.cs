using System.Buffers.Binary;
using System.IO.Compression;

namespace Tomada.Import.Osm;

/// <summary>
/// The objects of an .osm.pbf (wiki.openstreetmap.org: PBF Format). Who changed what and when is
/// passed over, whether a file has it whole, in part or not at all.
/// </summary>
internal static class PbfMap
{
    private const int HeaderBytesMax = 64 << 10;
    private const int BlockBytesMax = 32 << 20;

    private static readonly string[] s_known = ["OsmSchema-V0.6", "DenseNodes"];

    /// <exception cref="OsmUnreadableException">It is damaged, or needs what is not known here.
    /// </exception>
    public static IEnumerable<OsmObject> Read(Stream file)
    {
        byte[] length = new byte[4];
        while (file.ReadAtLeast(length, 4, throwOnEndOfStream: false) is int read and > 0)
        {
            int bytes = read < 4 ? -1 : BinaryPrimitives.ReadInt32BigEndian(length);
            (string kind, int size) = Header(Take(file, bytes, HeaderBytesMax));
            byte[] block = Unpack(Take(file, size, BlockBytesMax));
            if (kind == "OSMHeader")
            {
                RequireKnown(block);
            }
            else if (kind == "OSMData")
            {
                foreach (OsmObject each in new PbfBlock(block).Read())
                {
                    yield return each;
                }
            }
        }
    }

    private static byte[] Take(Stream file, int length, int most)
    {
        if (length < 0 || length > most)
        {
            throw new OsmUnreadableException("invalid block length; this is not a .osm.pbf file");
        }

        byte[] bytes = new byte[length];
        return file.ReadAtLeast(bytes, length, throwOnEndOfStream: false) == length
            ? bytes
            : throw new OsmUnreadableException("the file is truncated. Download it again.");
    }

    private static (string Kind, int Size) Header(byte[] header)
    {
        (string kind, int size) = ("", 0);
        ProtoFields fields = new(header);
        while (fields.Next())
        {
            (kind, size) = fields.Field switch
            {
                1 => (fields.Text(), size),
                3 => (kind, (int)Math.Min(fields.Number, int.MaxValue)),
                _ => (kind, size),
            };
        }

        return (kind, size);
    }

    private static byte[] Unpack(byte[] blob)
    {
        ProtoFields fields = new(blob);
        while (fields.Next())
        {
            switch (fields.Field)
            {
                case 1:
                    return fields.Bytes.ToArray();
                case 3:
                    return Inflate(fields.Bytes.ToArray());
                case 4 or 5 or 6 or 7:
                    throw new OsmUnreadableException("only zlib compression is supported. "
                        + "Convert the file with 'osmium cat -f pbf,pbf_compression=zlib'.");
            }
        }

        throw new OsmUnreadableException("damaged file: empty block");
    }

    private static byte[] Inflate(byte[] packed)
    {
        using ZLibStream zlib = new(new MemoryStream(packed), CompressionMode.Decompress);
        byte[] plain = new byte[Math.Min(BlockBytesMax, (packed.Length * 8) + 1)];
        int length = 0;
        for (int read; (read = zlib.Read(plain, length, plain.Length - length)) > 0;)
        {
            length += read;
            if (length == BlockBytesMax)
            {
                throw new OsmUnreadableException(
                    $"a block is larger than {BlockBytesMax >> 20} MiB");
            }

            if (length == plain.Length)
            {
                Array.Resize(ref plain, (int)Math.Min(BlockBytesMax, 2L * plain.Length));
            }
        }

        return plain[..length];
    }

    private static void RequireKnown(byte[] header)
    {
        ProtoFields fields = new(header);
        while (fields.Next())
        {
            if (fields.Field == 4 && fields.Text() is var needed && !s_known.Contains(needed))
            {
                throw new OsmUnreadableException($"unsupported PBF feature '{needed}'");
            }
        }
    }
}
