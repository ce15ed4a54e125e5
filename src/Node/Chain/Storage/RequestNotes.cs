using System.Text;
using Microsoft.Data.Sqlite;
using Tomada.Node.Sqlite;

namespace Tomada.Node.Storage;

/// <summary>
/// Lines of text that get to disk with the next write of consensus, and need no sync of their own.
/// A note that is added before a transaction is submitted is durable before that transaction is
/// visible. It survives restarts until it is released, and can reappear after that. Thread-safe.
/// </summary>
internal sealed class RequestNotes(Database file)
{
    private const string Key = "request-notes";

    private readonly Lock _gate = new();
    private readonly HashSet<string> _open = [.. Read(file)];
    private readonly List<string> _new = [];

    public int Count => Locked(() => _open.Count);

    /// <summary>Returns the notes in <c>node.db</c>, without those in the vote log.</summary>
    public static string[] Read(Database file)
    {
        try
        {
            return MetaRows.Read(file, Key) is { } bytes ? Decode(bytes) : [];
        }
        catch (StoreCorruptException)
        {
            // Notes are second copies, so their loss must not keep the node from starting.
            return [];
        }
    }

    /// <summary>Replaces the notes in <c>node.db</c>.</summary>
    public static void Write(SqliteConnection db, string[] notes)
    {
        if (notes.Length == 0)
        {
            MetaRows.Remove(db, Key);
            return;
        }

        MetaRows.Write(db, new MetaRecord(Key, Encode(notes)));
    }

    public static string[] Decode(byte[] bytes) =>
        Encoding.UTF8.GetString(bytes).Split('\n', StringSplitOptions.RemoveEmptyEntries);

    /// <param name="note">One line that no other note equals.</param>
    public void Add(string note)
    {
        lock (_gate)
        {
            _open.Add(note);
            _new.Add(note);
        }
    }

    /// <summary>Drops notes whose content is now durable elsewhere.</summary>
    public void Release(IEnumerable<string> notes)
    {
        lock (_gate)
        {
            _open.ExceptWith(notes);
            _new.RemoveAll(each => !_open.Contains(each));
        }
    }

    public string[] List() => Locked(_open.ToArray);

    /// <summary>Returns the encoded notes that no record of the vote log has yet.</summary>
    public byte[] TakeNew()
    {
        lock (_gate)
        {
            byte[] bytes = Encode(_new);
            _new.Clear();
            return bytes;
        }
    }

    private static byte[] Encode(IEnumerable<string> notes) =>
        Encoding.UTF8.GetBytes(string.Join('\n', notes));

    private T Locked<T>(Func<T> read)
    {
        lock (_gate)
        {
            return read();
        }
    }
}
