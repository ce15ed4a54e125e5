using System.Runtime.CompilerServices;
using System.Text.Json.Nodes;

namespace Tomada.OcpiSimulator;

/// <summary>
/// Keeps OCPI objects in the order of their creation. It is thread-safe, and returns copies. A
/// backend's own objects have the form of OCPI 2.2.1. Received objects stay as they arrived.
/// </summary>
public sealed class ObjectStore
{
    private readonly Lock _gate = new();
    private readonly List<Entry> _ordered = [];
    private readonly Dictionary<string, Entry[]> _byId = new(StringComparer.OrdinalIgnoreCase);
    private readonly BackendContext _context;
    private long _revision;

    internal ObjectStore(BackendContext context, string kind)
    {
        _context = context;
        Kind = kind;
    }

    public int Count
    {
        get
        {
            lock (_gate)
            {
                return _ordered.Count;
            }
        }
    }

    /// <summary>The name of the objects' class in <see cref="Schema"/>.</summary>
    internal string Kind { get; }

    internal string IdField => Kind == "Token" ? "uid" : "id";

    /// <summary>Finds an object. The party, such as BR-ABC, is needed only if IDs clash.</summary>
    public JsonObject? Find(string id, string? party = null)
    {
        lock (_gate)
        {
            return Lookup(id, party)?.Read();
        }
    }

    public IReadOnlyList<JsonObject> All()
    {
        lock (_gate)
        {
            return [.. _ordered.Select(entry => entry.Read())];
        }
    }

    /// <summary>Returns the first object that matches, now or after a change.</summary>
    /// <exception cref="TimeoutException">No object matched in time.</exception>
    public Task<JsonObject> WaitForAsync(
        Func<JsonObject, bool> matches,
        [CallerArgumentExpression(nameof(matches))] string description = "")
    {
        long seen = 0;
        return _context.WaitAsync(
            () =>
            {
                List<Entry> changed;
                lock (_gate)
                {
                    changed = seen == _revision ? [] : _ordered.FindAll(e => e.Revision > seen);
                    seen = _revision;
                }

                return changed.Select(entry => entry.Read()).FirstOrDefault(matches);
            },
            $"a {Kind} (among {Count}) with {description}");
    }

    /// <summary>Stores an object, and returns whether it is new.</summary>
    internal bool Put(JsonObject value, string? party = null, string? id = null)
    {
        id ??= value.Text(IdField)
            ?? throw new ArgumentException($"The {Kind} has no {IdField}.", nameof(value));
        party = string.Intern(party ?? value.Party() ?? "");
        lock (_gate)
        {
            Entry? known = Lookup(id, party);
            Entry entry = known ?? new Entry(party);
            Write(entry, value);
            if (known is null)
            {
                _byId[id] = [.. _byId.GetValueOrDefault(id, []), entry];
                _ordered.Add(entry);
            }

            return known is null;
        }
    }

    /// <summary>Changes an object atomically. Nothing is stored if the change returns false.
    /// </summary>
    internal JsonObject? Update(string id, string? party, Func<JsonObject, bool> change)
    {
        lock (_gate)
        {
            if (Lookup(id, party) is not { } entry)
            {
                return null;
            }

            JsonObject value = entry.Read();
            if (!change(value))
            {
                return null;
            }

            Write(entry, value);
            return value;
        }
    }

    internal bool Remove(string id, string? party = null)
    {
        lock (_gate)
        {
            if (Lookup(id, party) is not { } entry)
            {
                return false;
            }

            _byId[id] = Array.FindAll(_byId[id], other => other != entry);
            _ordered.Remove(entry);
            _context.Signal();
            return true;
        }
    }

    /// <summary>Returns a page of the objects updated in [from, until), and their number.</summary>
    internal (List<JsonObject> Items, int Total) Page(
        DateTimeOffset? from, DateTimeOffset? until, int offset, int limit)
    {
        lock (_gate)
        {
            List<Entry> matching = from is null && until is null
                ? _ordered
                : _ordered.FindAll(entry => !(entry.Updated < from) && !(entry.Updated >= until));
            return ([.. matching.Skip(offset).Take(limit).Select(e => e.Read())], matching.Count);
        }
    }

    private Entry? Lookup(string id, string? party) =>
        _byId.GetValueOrDefault(id, [])
            .LastOrDefault(entry => party is null || OcpiJson.SameId(entry.Party, party));

    private void Write(Entry entry, JsonObject value)
    {
        entry.Content = value.ToBytes();
        entry.Updated = value.Time("last_updated") ?? _context.Now;
        entry.Revision = ++_revision;
        _context.Signal();
    }

    private sealed class Entry(string party)
    {
        public string Party => party;

        public byte[] Content { get; set; } = [];

        public DateTimeOffset Updated { get; set; }

        public long Revision { get; set; }

        public JsonObject Read() => JsonNode.Parse(Content)!.AsObject();
    }
}
