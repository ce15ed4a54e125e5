using System.Buffers.Binary;
using NSec.Cryptography;

namespace Tomada.Node.Backup;

/// <summary>
/// Encrypts or decrypts the payload of an age file (c2sp.org/age): chunks of 64 KiB, each
/// authenticated together with its number and with whether it is the last.
/// </summary>
/// <param name="file">Positioned after the header.</param>
/// <param name="key">From <see cref="AgeHeader"/>.</param>
internal sealed class AgePayload(Stream file, Key key)
{
    private const int ChunkBytes = 64 * 1_024;
    private const int TagBytes = 16;

    private readonly byte[] _plain = new byte[ChunkBytes];
    private readonly byte[] _sealed = new byte[ChunkBytes + TagBytes];
    private long _number;
    private int _start;
    private int _end;
    private bool _isLast;

    private static AeadAlgorithm Cipher => AeadAlgorithm.ChaCha20Poly1305;

    public void Write(ReadOnlySpan<byte> bytes)
    {
        while (!bytes.IsEmpty)
        {
            // A full chunk waits for more bytes, because it may be the last one.
            if (_end == ChunkBytes)
            {
                WriteChunk();
            }

            int count = Math.Min(bytes.Length, ChunkBytes - _end);
            bytes[..count].CopyTo(_plain.AsSpan(_end));
            _end += count;
            bytes = bytes[count..];
        }
    }

    /// <summary>Writes the last chunk.</summary>
    public void Finish()
    {
        _isLast = true;
        WriteChunk();
    }

    /// <summary>Reads authenticated bytes. The file must be seekable.</summary>
    /// <exception cref="InvalidDataException">The message completes "The file …".</exception>
    public int Read(Span<byte> buffer)
    {
        if (_start == _end && !_isLast)
        {
            ReadChunk();
        }

        int count = Math.Min(buffer.Length, _end - _start);
        _plain.AsSpan(_start, count).CopyTo(buffer);
        _start += count;
        return count;
    }

    private void WriteChunk()
    {
        Span<byte> chunk = _sealed.AsSpan(0, _end + TagBytes);
        Cipher.Encrypt(key, NextNonce(), [], _plain.AsSpan(0, _end), chunk);
        file.Write(chunk);
        _end = 0;
    }

    private void ReadChunk()
    {
        int size = file.ReadAtLeast(_sealed, _sealed.Length, throwOnEndOfStream: false);
        _isLast = file.Position == file.Length;
        if (size < TagBytes || !Cipher.Decrypt(
            key, NextNonce(), [], _sealed.AsSpan(0, size), _plain.AsSpan(0, size - TagBytes)))
        {
            throw new InvalidDataException(
                _isLast ? BackupFaults.Truncated : BackupFaults.Modified);
        }

        (_start, _end) = (0, size - TagBytes);
    }

    private byte[] NextNonce()
    {
        byte[] nonce = new byte[Cipher.NonceSize];
        BinaryPrimitives.WriteInt64BigEndian(nonce.AsSpan(3), _number++);
        nonce[^1] = _isLast ? (byte)1 : (byte)0;
        return nonce;
    }
}
