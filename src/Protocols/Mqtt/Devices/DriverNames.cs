using System.Collections.Concurrent;
using System.Text;
using Tomada.Node.Devices.Rows;

namespace Tomada.Node.Devices;

/// <summary>
/// The names that staff give their drivers, by car ID. They are events in the device log, so they
/// are backed up, shipped and erased with the car's other data. Thread-safe.
/// </summary>
public sealed class DriverNames
{
    private const string Car = "car/";

    private readonly DeviceStore _store;
    private readonly Lock _writing = new();
    private readonly ConcurrentDictionary<string, string> _names = new(StringComparer.Ordinal);

    public DriverNames(DeviceStore store)
    {
        _store = store;
        foreach (LoggedMessage each in store.ReadLog(EventTopic.Name))
        {
            _names[each.Device[Car.Length..]] = Encoding.UTF8.GetString(each.Payload);
        }
    }

    /// <summary>The IDs of the cars that have a name.</summary>
    public ICollection<string> Ids => _names.Keys;

    /// <summary>Returns the name of a car's driver, or null if none was entered.</summary>
    public string? Of(string id) => _names.GetValueOrDefault(id);

    /// <summary>Sets names in one write, which is on disk when this returns.</summary>
    public void Set(params IReadOnlyList<(string Id, string Name)> names)
    {
        lock (_writing)
        {
            _store.Append([.. names.Select(each => new LoggedMessage(
                Car + each.Id, EventTopic.Name, Encoding.UTF8.GetBytes(each.Name)))]);
            foreach ((string id, string name) in names)
            {
                _names[id] = name;
            }
        }
    }

    /// <summary>Drops the name of a car that was erased from the log.</summary>
    public void Forget(string id) => _names.TryRemove(id, out _);
}
