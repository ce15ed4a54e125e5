using System.Text;

namespace Tomada.Common;

/// <summary>
/// Replaces a file so that a reader sees the old content or the new, never a part. Every method
/// writes <c>NAME.new</c> and renames it. They differ in what survives a power cut, and in the
/// file's permissions.
/// </summary>
public static class AtomicFile
{
    /// <summary>The mode of every file that holds a secret (0600).</summary>
    public const UnixFileMode OwnerOnly = UnixFileMode.UserRead | UnixFileMode.UserWrite;

    /// <summary>
    /// Writes a file that is on disk when this returns. By default only its owner can read it. Use
    /// it for a node's keys, secrets and configuration.
    /// </summary>
    /// <exception cref="IOException">The disk is full or failing.</exception>
    public static void Replace(string path, ReadOnlySpan<byte> content, bool isPrivate = true)
    {
        using Draft draft = new(path, isPrivate);
        draft.Stream.Write(content);
        draft.Publish(sync: true);
        DiskSync.Folder(Path.GetDirectoryName(Path.GetFullPath(path))!);
    }

    /// <summary>
    /// Streams a file that is on disk when this returns. By default it is private. A large write
    /// fails instead of leaving less than <paramref name="freeBytesMin"/> on the disk.
    /// </summary>
    /// <exception cref="IOException">The disk is full or failing.</exception>
    public static void Replace(
        string path, Action<FileStream> write, bool isPrivate = true, long freeBytesMin = 0)
    {
        using Draft draft = new(path, isPrivate, freeBytesMin);
        write(draft.Stream);
        draft.Publish(sync: true);
        DiskSync.Folder(Path.GetDirectoryName(Path.GetFullPath(path))!);
    }

    /// <summary>Renames a file or directory, and syncs both folders.</summary>
    /// <exception cref="IOException">The new name exists, or the disk is failing.</exception>
    public static void Move(string from, string to)
    {
        Directory.Move(from, to);
        DiskSync.Folder(Path.GetDirectoryName(Path.GetFullPath(to))!);
        DiskSync.Folder(Path.GetDirectoryName(Path.GetFullPath(from))!);
    }

    /// <summary>Replaces a file by one that is already synced, on the same disk.</summary>
    /// <exception cref="IOException">The disk is failing.</exception>
    public static void MoveOver(string from, string to)
    {
        File.Move(from, to, overwrite: true);
        DiskSync.Folder(Path.GetDirectoryName(Path.GetFullPath(to))!);
    }

    /// <summary>
    /// Writes UTF-8 text and syncs it before the rename, so that a power cut leaves the old text
    /// or the new. Use it for a device's state.
    /// </summary>
    /// <exception cref="IOException">The disk is full or failing.</exception>
    public static void WriteSynced(string path, string text)
    {
        using Draft draft = new(path, isPrivate: false);
        draft.Stream.Write(Encoding.UTF8.GetBytes(text));
        draft.Publish(sync: true);
    }

    /// <summary>Writes without a sync. Use it for files that can be recreated.</summary>
    /// <exception cref="IOException">The disk is full or failing.</exception>
    public static void Write(string path, ReadOnlySpan<byte> content)
    {
        using Draft draft = new(path, isPrivate: false);
        draft.Stream.Write(content);
        draft.Publish(sync: false);
    }

    /// <summary>Streams a command's output file, without a sync.</summary>
    /// <exception cref="UserException">The file cannot be written.</exception>
    public static async Task WriteAsync(FileInfo file, Func<Stream, Task> write)
    {
        try
        {
            using Draft draft = new(file.FullName, isPrivate: false);
            await write(draft.Stream);
            draft.Publish(sync: false);
        }
        catch (Exception failure) when (Files.IsFailure(failure))
        {
            throw Files.CannotWrite(file, failure);
        }
    }

    /// <summary>The temporary file. Disposing it before it is published deletes it.</summary>
    private sealed class Draft : IDisposable
    {
        private readonly string _path;
        private bool _isPublished;

        public Draft(string path, bool isPrivate, long freeBytesMin = 0)
        {
            _path = path;
            FileStreamOptions options = new() { Mode = FileMode.Create, Access = FileAccess.Write };
            if (isPrivate && !OperatingSystem.IsWindows())
            {
                // A leftover file would keep its own, possibly wider, permissions.
                File.Delete(Temporary);
                options.Mode = FileMode.CreateNew;
                options.UnixCreateMode = OwnerOnly;
            }

            // DriveInfo rejects the paths of Windows network shares.
            Stream = freeBytesMin > 0 && path is not ['\\', '\\', ..]
                ? new TemporaryFile(Temporary, options, freeBytesMin)
                : new FileStream(Temporary, options);
        }

        public FileStream Stream { get; }

        private string Temporary => _path + ".new";

        public void Publish(bool sync)
        {
            if (sync)
            {
                DiskSync.File(Stream);
            }

            Stream.Dispose();
            File.Move(Temporary, _path, overwrite: true);
            _isPublished = true;
        }

        public void Dispose()
        {
            if (!_isPublished)
            {
                // Closing flushes, so it fails again on a full disk.
                IgnoreFailure(Stream.Dispose);
                IgnoreFailure(() => File.Delete(Temporary));
            }
        }

        private static void IgnoreFailure(Action cleanUp)
        {
            try
            {
                cleanUp();
            }
            catch (Exception failure) when (Files.IsFailure(failure))
            {
                // The caller gets the original failure.
            }
        }
    }
}
