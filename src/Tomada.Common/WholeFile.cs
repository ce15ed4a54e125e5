namespace Tomada.Common;

/// <summary>A file that is there as a whole, or as it was before.</summary>
public static class WholeFile
{
    /// <exception cref="UserException">It cannot be written.</exception>
    public static async Task WriteAsync(FileInfo file, Func<Stream, Task> write)
    {
        string beside = file.FullName + ".new";
        try
        {
            await using (FileStream to = File.Create(beside))
            {
                await write(to);
            }

            File.Move(beside, file.FullName, overwrite: true);
        }
        catch (Exception refused) when (refused is IOException or UnauthorizedAccessException)
        {
            throw UserException.Configuration($"{file}: {refused.Message}");
        }
        finally
        {
            Remove(beside);
        }
    }

    private static void Remove(string beside)
    {
        try
        {
            File.Delete(beside);
        }
        catch (Exception kept) when (kept is IOException or UnauthorizedAccessException)
        {
            // What made the writing fail was told already.
        }
    }
}
