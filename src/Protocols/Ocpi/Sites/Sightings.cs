namespace Tomada.Node.Ocpi.Sites;

/// <summary>
/// Records which objects a backend has sent, by pull or by push, since a complete pull began.
/// Thread-safe.
/// </summary>
internal sealed class Sightings
{
    private readonly Lock _lock = new();
    private readonly Dictionary<string, HashSet<string>> _names = new(StringComparer.Ordinal);

    public void Begin(string connection)
    {
        lock (_lock)
        {
            _names[connection] = new(StringComparer.Ordinal);
        }
    }

    public void Note(string connection, string name)
    {
        lock (_lock)
        {
            _names.GetValueOrDefault(connection)?.Add(name);
        }
    }

    /// <summary>Stops recording, and returns the ledger names of the objects.</summary>
    public HashSet<string> End(string connection)
    {
        lock (_lock)
        {
            return _names.Remove(connection, out HashSet<string>? names) ? names : [];
        }
    }
}
