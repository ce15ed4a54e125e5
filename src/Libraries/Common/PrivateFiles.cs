using System.Runtime.InteropServices;

namespace Tomada.Common;

/// <summary>Creates files (0600) and directories (0700) that only their owner can use.</summary>
public static class PrivateFiles
{
    private const UnixFileMode OwnerOnlyDirectory = AtomicFile.OwnerOnly | UnixFileMode.UserExecute;
    private const int BufferBytes = 64 * 1024;
    private const long FreeBytesMin = 256L << 20;

    private static readonly Lock s_naming = new();

    /// <summary>Makes every file and directory that this process creates private.</summary>
    public static void MakeDefault()
    {
        if (!OperatingSystem.IsWindows())
        {
            _ = SetUmask(0b000_111_111);
        }
    }

    /// <summary>Creates a file that must not exist yet.</summary>
    public static FileStream Create(string path) => new(path, NewFileOptions());

    /// <summary>Creates a new file whose writes fail instead of leaving less space on the disk.
    /// </summary>
    public static FileStream CreateLarge(string path, long freeBytesMin) =>
        new TemporaryFile(path, NewFileOptions(), freeBytesMin);

    private static FileStreamOptions NewFileOptions()
    {
        FileStreamOptions options = new() { Mode = FileMode.CreateNew, Access = FileAccess.Write };
        if (!OperatingSystem.IsWindows())
        {
            options.UnixCreateMode = AtomicFile.OwnerOnly;
        }

        return options;
    }

    /// <summary>Creates, writes and syncs a file that must not exist yet.</summary>
    /// <exception cref="IOException">It exists, or it could not be written and was deleted.
    /// </exception>
    public static void WriteNew(string path, Action<FileStream> write)
    {
        FileStream file = Create(path);
        try
        {
            using (file)
            {
                write(file);
                DiskSync.File(file);
            }
        }
        catch (IOException)
        {
            File.Delete(path);
            throw;
        }
    }

    /// <summary>Creates a file that disappears when it is closed or the process is killed.
    /// </summary>
    /// <param name="folder">A folder that no other process uses for this purpose.</param>
    /// <param name="freeBytesMin">A write fails instead of leaving less space on the disk.</param>
    public static FileStream CreateTemporary(string folder, long freeBytesMin = FreeBytesMin)
    {
        FileStreamOptions options = new()
        {
            Mode = FileMode.CreateNew,
            Access = FileAccess.ReadWrite,
            BufferSize = BufferBytes,
        };
        if (OperatingSystem.IsWindows())
        {
            options.Options = FileOptions.DeleteOnClose;
            return new TemporaryFile(
                Path.Combine(folder, $"{Guid.NewGuid():N}.new"), options, freeBytesMin);
        }

        // The name is always the same, so kills at the wrong moment leave at most one empty file.
        string path = Path.Combine(folder, "temporary.new");
        options.UnixCreateMode = AtomicFile.OwnerOnly;
        lock (s_naming)
        {
            File.Delete(path);
            TemporaryFile file = new(path, options, freeBytesMin);
            File.Delete(path);
            return file;
        }
    }

    /// <summary>Creates a directory and its missing parents. Existing ones keep their mode.
    /// </summary>
    public static void CreateDirectory(string path)
    {
        if (OperatingSystem.IsWindows() || Directory.Exists(path))
        {
            Directory.CreateDirectory(path);
            return;
        }

        // The mode applies only to the last directory of a path.
        string full = Path.TrimEndingDirectorySeparator(Path.GetFullPath(path));
        CreateDirectory(Path.GetDirectoryName(full)!);
        Directory.CreateDirectory(full, OwnerOnlyDirectory);
    }

    /// <summary>
    /// Removes the permissions of other users from a file or directory, if it exists and this user
    /// owns it.
    /// </summary>
    public static void Restrict(string path)
    {
        if (OperatingSystem.IsWindows() || !Path.Exists(path))
        {
            return;
        }

        try
        {
            UnixFileMode mode = File.GetUnixFileMode(path);
            if ((mode & ~OwnerOnlyDirectory) != 0)
            {
                File.SetUnixFileMode(path, mode & OwnerOnlyDirectory);
            }
        }
        catch (Exception failure) when (Files.IsFailure(failure))
        {
            // Its owner, such as the provider of a mounted volume, decides its mode.
        }
    }

    /// <summary>Deletes a directory with its contents, if it exists.</summary>
    public static void DeleteDirectory(string path)
    {
        if (Directory.Exists(path))
        {
            Directory.Delete(path, recursive: true);
        }
    }

    [DllImport("libc", EntryPoint = "umask")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int SetUmask(int mask);
}
