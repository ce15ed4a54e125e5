using System.Text;
using Tomada.Common;
using Tomada.DeviceApi;
using Tomada.Primitives;

namespace Tomada.Devices;

/// <summary>The proofs of a car's trips, one file each.</summary>
/// <param name="folder">Where they are.</param>
public sealed class ReceiptFolder(string folder)
{
    // C2SP tlog-proof names its files so.
    private const string Extension = ".tlog-proof";

    public string Path => folder;

    public string FileOf(TripId trip) => System.IO.Path.Combine(folder, trip + Extension);

    /// <summary>The oldest first.</summary>
    public IReadOnlyList<string> Files() => Directory.Exists(folder)
        ?
        [
            .. Directory.GetFiles(folder, "*" + Extension)
                .OrderBy(File.GetLastWriteTimeUtc).ThenBy(file => file, StringComparer.Ordinal),
        ]
        : [];

    /// <summary>Saves a receipt atomically and returns the file's path.</summary>
    public string Keep(ReceiptBody receipt)
    {
        string file = FileOf(receipt.Trip);
        Directory.CreateDirectory(folder);
        AtomicFile.Write(file, Encoding.UTF8.GetBytes(receipt.Receipt));
        return file;
    }
}
