using System.Text.RegularExpressions;
using Tomada.Common;
using Tomada.Node.Storage;

namespace Tomada.Cli.Backup;

/// <summary>The temporary folders of killed recoveries and rehearsals, which have private keys.
/// </summary>
internal static partial class AbandonedFolders
{
    public static void Delete(string parent)
    {
        try
        {
            // A command locks its folder before it unpacks anything, so check in the other order.
            foreach (string folder in Directory.GetDirectories(parent)
                .Where(each => GeneratedName().IsMatch(Path.GetFileName(each)))
                .Where(each => DirectoryOwner.IsThisUser(each)
                    && Directory.GetDirectories(each) is not [] && !DataLock.IsHeld(each)))
            {
                PrivateFiles.DeleteDirectory(folder);
            }
        }
        catch (Exception failure) when (Files.IsFailure(failure))
        {
            // The parent is missing, or another command is deleting the same folder.
        }
    }

    [GeneratedRegex("^tomada-(recover|rehearsal)-[0-9a-f]{32}$")]
    private static partial Regex GeneratedName();
}
