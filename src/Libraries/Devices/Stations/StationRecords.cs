using System.Text;
using Tomada.Common;

namespace Tomada.Devices;

/// <summary>
/// The texts that a station changes with each session, by names such as <c>ad-hoc/ID.jsonl</c>.
/// Every method throws <see cref="IOException"/> if the storage fails.
/// </summary>
public interface IStationRecords
{
    /// <summary>Returns null only if there is no such record.</summary>
    string? Read(string name);

    /// <summary>Reads the records of a folder, in the order of their names.</summary>
    IReadOnlyList<(string Name, string Text)> ReadAll(string folder);

    /// <summary>Stores a record. It and all earlier changes are on disk when this returns.
    /// </summary>
    void Write(string name, string text);

    /// <summary>Stores a change that the station can repeat if a crash undoes it.</summary>
    void WriteLater(string name, string text);

    /// <summary>Deletes a record. A crash can undo that.</summary>
    void Delete(string name);

    /// <summary>Names the place of a record in a message.</summary>
    string Locate(string name);
}

/// <summary>Keeps each record of a station in a file.</summary>
public sealed class StationFiles(string stationFolder) : IStationRecords
{
    public string? Read(string name) =>
        File.Exists(Locate(name)) ? File.ReadAllText(Locate(name)) : null;

    public IReadOnlyList<(string Name, string Text)> ReadAll(string folder) =>
        [.. List(folder, "*.jsonl").Select(name => (name, File.ReadAllText(Locate(name))))];

    /// <summary>Lists the names in a folder, and creates it if it is missing.</summary>
    public IEnumerable<string> List(string folder, string pattern)
    {
        DirectoryInfo found = Directory.CreateDirectory(Locate(folder));

        // An interrupted write may have left a card ID in a temporary file.
        Array.ForEach(found.GetFiles("*.new"), each => each.Delete());
        return found.GetFiles(pattern).Select(each => $"{folder}/{each.Name}")
            .Order(StringComparer.Ordinal);
    }

    public void Write(string name, string text) =>
        AtomicFile.Replace(Locate(name), Encoding.UTF8.GetBytes(text));

    public void WriteLater(string name, string text) => Write(name, text);

    public void Delete(string name) => File.Delete(Locate(name));

    public string Locate(string name) => Path.GetFullPath(Path.Combine(stationFolder, name));
}
