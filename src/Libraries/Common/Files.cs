namespace Tomada.Common;

/// <summary>Reads files that a user names, and words the errors of such files.</summary>
public static class Files
{
    // On Unix, an IOException's HResult is errno: EIO, ENOSPC, and EDQUOT of macOS and of Linux.
    // The last number is ERROR_DISK_FULL of Windows.
    private static readonly int[] s_diskErrors = [5, 28, 69, 122, unchecked((int)0x80070070)];

    /// <summary>Reads a whole file of at most <paramref name="bytesMax"/> bytes.</summary>
    /// <exception cref="UserException">The file is too large or cannot be read.</exception>
    public static byte[] ReadAll(FileInfo file, long bytesMax)
    {
        try
        {
            return file.Length <= bytesMax
                ? File.ReadAllBytes(file.FullName)
                : throw UserException.Configuration(
                    $"{file}: {file.Length} bytes; the limit is {bytesMax}");
        }
        catch (Exception failure) when (IsFailure(failure))
        {
            throw UserException.Configuration($"{file}: {failure.Message}");
        }
    }

    /// <summary>Opens a file of at most <paramref name="bytesMax"/> bytes, to read it repeatedly.
    /// </summary>
    /// <exception cref="UserException">The file is too large or cannot be read.</exception>
    public static Stream OpenSeekable(FileInfo file, long bytesMax)
    {
        try
        {
            FileStream stream = file.Length <= bytesMax
                ? file.OpenRead()
                : throw UserException.Configuration(
                    $"{file}: {file.Length} bytes; the limit is {bytesMax}");
            if (stream.CanSeek)
            {
                return stream;
            }

            // A pipe cannot be read twice.
            using (stream)
            {
                MemoryStream copy = new();
                stream.CopyTo(copy);
                return copy;
            }
        }
        catch (Exception failure) when (IsFailure(failure))
        {
            throw UserException.Configuration($"{file}: {failure.Message}");
        }
    }

    /// <summary>Returns whether an exception comes from the file system.</summary>
    public static bool IsFailure(Exception failure) =>
        failure is IOException or UnauthorizedAccessException;

    /// <summary>Returns whether an exception means that a disk is full or failing.</summary>
    public static bool IsDiskFailure(Exception failure) =>
        failure is IOException && s_diskErrors.Contains(failure.HResult);

    /// <summary>Builds the error for an output file that cannot be written.</summary>
    public static UserException CannotWrite(
        FileInfo file, Exception failure, int exitCode = ExitCodes.Configuration) => new(
        exitCode,
        $"Cannot write {file}: {failure.Message} Check that its folder exists, is writable and "
        + "has free space.");
}
