namespace Tomada.Node.Backup;

/// <summary>A stream that cannot seek, and that passes each read or write to a function.</summary>
internal sealed class CallbackStream(
    Func<Span<byte>, int>? read = null, Action<ReadOnlySpan<byte>>? write = null) : Stream
{
    public override bool CanRead => read is not null;

    public override bool CanWrite => write is not null;

    public override bool CanSeek => false;

    public override long Length => throw new NotSupportedException();

    public override long Position
    {
        get => throw new NotSupportedException();
        set => throw new NotSupportedException();
    }

    public override int Read(Span<byte> buffer) => read!(buffer);

    public override int Read(byte[] buffer, int offset, int count) =>
        Read(buffer.AsSpan(offset, count));

    public override void Write(ReadOnlySpan<byte> buffer) => write!(buffer);

    public override void Write(byte[] buffer, int offset, int count) =>
        Write(buffer.AsSpan(offset, count));

    public override void Flush()
    {
    }

    public override long Seek(long offset, SeekOrigin origin) => throw new NotSupportedException();

    public override void SetLength(long value) => throw new NotSupportedException();
}
