namespace Tomada.Common;

/// <summary>A temporary file that fails before it fills its disk, which the ledger may share.
/// </summary>
internal sealed class TemporaryFile(string path, FileStreamOptions options, long freeBytesMin)
    : FileStream(path, options)
{
    private const long CheckEveryBytes = 8L << 20;

    private readonly string _folder = Path.GetDirectoryName(Path.GetFullPath(path))!;
    private long _checkedUntil = CheckEveryBytes;

    public override void Write(byte[] buffer, int offset, int count)
    {
        RequireRoom(count);
        base.Write(buffer, offset, count);
    }

    public override void Write(ReadOnlySpan<byte> buffer)
    {
        RequireRoom(buffer.Length);
        base.Write(buffer);
    }

    public override Task WriteAsync(
        byte[] buffer, int offset, int count, CancellationToken cancellationToken)
    {
        RequireRoom(count);
        return base.WriteAsync(buffer, offset, count, cancellationToken);
    }

    public override ValueTask WriteAsync(
        ReadOnlyMemory<byte> buffer, CancellationToken cancellationToken = default)
    {
        RequireRoom(buffer.Length);
        return base.WriteAsync(buffer, cancellationToken);
    }

    private void RequireRoom(int count)
    {
        if (Position + count <= _checkedUntil)
        {
            return;
        }

        long free = new DriveInfo(_folder).AvailableFreeSpace;
        if (free - count < freeBytesMin)
        {
            throw new IOException(
                $"The disk of {_folder} has only {free >> 20} MiB left, which is too little for "
                + "a temporary file. Free some space.");
        }

        _checkedUntil = Position + count + CheckEveryBytes;
    }
}
