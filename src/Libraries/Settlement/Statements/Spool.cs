using System.Buffers;
using System.Buffers.Binary;
using System.Text;
using Tomada.Common;

namespace Tomada.Settlement.Statements;

/// <summary>
/// Keeps long lists of rows in one temporary file. Short lists stay in memory and need no file.
/// </summary>
/// <param name="folder">The folder of the file.</param>
internal sealed class Spool(string folder) : IDisposable
{
    private const int ChunkBytes = 16 * 1_024;

    private Stream? _file;

    private Stream File => _file ??= Create();

    public void Dispose() => _file?.Dispose();

    /// <summary>A command can have read-only access to the node's directory.</summary>
    private Stream Create()
    {
        try
        {
            return PrivateFiles.CreateTemporary(folder);
        }
        catch (Exception failure) when (Files.IsFailure(failure))
        {
            return new MemoryStream();
        }
    }

    /// <summary>A list of rows that all have the same number of fields.</summary>
    internal sealed class Rows(Spool spool)
    {
        private readonly List<(long At, int Length)> _chunks = [];
        private readonly ArrayBufferWriter<byte> _buffer = new();
        private int _width;

        public int Count { get; private set; }

        public void Add(params ReadOnlySpan<string?> row)
        {
            (_width, Count) = (row.Length, Count + 1);
            foreach (string? text in row)
            {
                BinaryPrimitives.WriteInt32LittleEndian(
                    _buffer.GetSpan(sizeof(int)),
                    text is null ? -1 : Encoding.UTF8.GetByteCount(text));
                _buffer.Advance(sizeof(int));
                Encoding.UTF8.GetBytes(text, _buffer);
            }

            if (_buffer.WrittenCount >= ChunkBytes)
            {
                _chunks.Add((spool.File.Seek(0, SeekOrigin.End), _buffer.WrittenCount));
                spool.File.Write(_buffer.WrittenSpan);
                _buffer.ResetWrittenCount();
            }
        }

        /// <summary>Reads the rows in the order in which they were added.</summary>
        public IEnumerable<string?[]> Read()
        {
            foreach (byte[] chunk in _chunks.Select(Load).Append(_buffer.WrittenSpan.ToArray()))
            {
                for (int at = 0; at < chunk.Length;)
                {
                    string?[] row = new string?[_width];
                    for (int i = 0; i < _width; i++)
                    {
                        int length = BinaryPrimitives.ReadInt32LittleEndian(chunk.AsSpan(at));
                        at += sizeof(int);
                        row[i] = length < 0 ? null : Encoding.UTF8.GetString(chunk, at, length);
                        at += Math.Max(0, length);
                    }

                    yield return row;
                }
            }
        }

        private byte[] Load((long At, int Length) chunk)
        {
            byte[] bytes = new byte[chunk.Length];
            spool.File.Position = chunk.At;
            spool.File.ReadExactly(bytes);
            return bytes;
        }
    }
}
