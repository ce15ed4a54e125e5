using System.Security.Cryptography;
using Tomada.Common;

namespace Tomada.Node.Backup.Shipping;

/// <summary>
/// Writes the files of one generation. Each passes through a folder with this writer's ID, which a
/// successor deletes first. Two copies of a data directory therefore never mix their changes.
/// </summary>
/// <param name="directory">The shipping target.</param>
/// <param name="name">The generation.</param>
/// <param name="key">Its key.</param>
internal sealed class GenerationWriter(string directory, string name, EventKey key)
{
    private const string FileListName = "files";
    private const string DraftName = "draft.new";

    public string Name => name;

    public EventKey Key => key;

    public string Id { get; } = RandomNumberGenerator.GetHexString(16, lowercase: true);

    /// <summary>Whether the generation exists, and no other writer has taken it over.</summary>
    public bool IsHeld => Directory.Exists(DraftsOf(Id));

    private string Folder => Path.Combine(directory, name);

    public void Create()
    {
        PrivateFiles.CreateDirectory(Folder);
        PrivateFiles.CreateDirectory(DraftsOf(Id));
    }

    public bool Has(long number) => File.Exists(PathOf(number));

    /// <summary>Takes the generation over, if it ends exactly at a place.</summary>
    /// <exception cref="IOException">Another writer has taken it over.</exception>
    public bool TryTakeOver(ShippedPlace place)
    {
        if (Has(place.Number + 1) || File.Exists(Path.Combine(Folder, EventTarget.SupersededName)))
        {
            return false;
        }

        // The head may be the only evidence of later segments that are missing.
        if (ShippedGeneration.TryRead(key, Folder, EventTarget.HeadName, out _) is not { } head
            || head.Number > place.Number)
        {
            return false;
        }

        File.Delete(Path.Combine(DraftsOf(place.Writer), DraftName));
        Directory.Delete(DraftsOf(place.Writer));
        Create();

        // Only now can the earlier writer add no more segments.
        return Directory.EnumerateFiles(Folder, "*.events").Count() == place.Number + 1;
    }

    /// <summary>Copies an encrypted segment. It is on disk when this returns.</summary>
    public void WriteSegment(long number, Stream encrypted) =>
        Publish(EventTarget.SegmentName(number), encrypted.CopyTo);

    public void WriteHead(SegmentHeader header) =>
        Publish(EventTarget.HeadName, file => key.Write(file, header, _ => { }));

    /// <summary>Stores the hashes of the files up to a segment. A restore does not need them.
    /// </summary>
    public void WriteFileList(SegmentHeader header, IReadOnlyDictionary<string, string> hashes) =>
        Publish(FileListName, file => key.Write(file, header, list =>
        {
            foreach ((string path, string hash) in hashes)
            {
                list.Write(new ShippedEvent.Row([path, hash]));
            }
        }));

    /// <summary>Returns the hashes of the files that a replay up to a segment gives.</summary>
    /// <exception cref="InvalidDataException">A file is damaged or has another key.</exception>
    public Dictionary<string, string> ReadFileList(long last)
    {
        (long listed, Dictionary<string, string> hashes) = key.Read(
            Path.Combine(Folder, FileListName),
            (header, rows) => header.Generation == name && header.Number <= last
                ? (header.Number, rows.Select(ReadHash).ToDictionary())
                : throw new InvalidDataException("it is a file from another place"));
        for (long number = listed + 1; number <= last; number++)
        {
            key.Read(PathOf(number), (_, events) => ApplyFiles(events, hashes));
        }

        return hashes;
    }

    /// <summary>Reads a whole segment, and returns whether a restore would accept it.</summary>
    public bool IsIntact(long number) =>
        ShippedGeneration.TryRead(key, Folder, EventTarget.SegmentName(number), out _) is { } header
        && (header.Generation, header.Number) == (name, number);

    private static (string, string) ReadHash(ShippedEvent row) =>
        row is ShippedEvent.Row { Values: [string path, string hash] }
            ? (path, hash)
            : throw new InvalidDataException("it is not a list of files");

    private static Dictionary<string, string> ApplyFiles(
        IEnumerable<ShippedEvent> events, Dictionary<string, string> hashes)
    {
        // A segment begins with its files.
        foreach (ShippedEvent each in events.TakeWhile(each => each is not ShippedEvent.Table))
        {
            if (each is ShippedEvent.FileContent file)
            {
                hashes[file.Path] = ShippedFiles.Hash(file.Content);
            }
            else if (each is ShippedEvent.FileDeleted deleted)
            {
                hashes.Remove(deleted.Path);
            }
        }

        return hashes;
    }

    private string PathOf(long number) => Path.Combine(Folder, EventTarget.SegmentName(number));

    private string DraftsOf(string writer) => Path.Combine(Folder, $"writer-{writer}");

    private void Publish(string file, Action<FileStream> write)
    {
        string draft = Path.Combine(DraftsOf(Id), DraftName);
        File.Delete(draft);
        PrivateFiles.WriteNew(draft, write);
        AtomicFile.MoveOver(draft, Path.Combine(Folder, file));
    }
}
