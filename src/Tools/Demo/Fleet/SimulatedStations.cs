using System.Text;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Devices;
using Tomada.Import.Publishing;
using Tomada.Primitives;

namespace Tomada.Demo.Fleet;

/// <summary>
/// Simulated stations for published EVSEs, one for each location. Their keys and secrets are kept
/// in a folder, so a second run reuses them.
/// </summary>
public sealed class SimulatedStations(string folder, CompanyId company)
{
    private readonly SortedDictionary<string, StationConfig> _stations =
        new(StringComparer.Ordinal);

    /// <summary>The file for 'tomada station --config'.</summary>
    public string Configuration { get; } = Path.Combine(folder, "stations.json");

    public int Count => _stations.Count;

    /// <summary>Returns the key of a location's station, creating it if needed.</summary>
    public PublicKey KeyOf(LocationId site)
    {
        using StationKey key = StationKey.LoadOrCreate(Path.Combine(folder, site.Name));
        return key.Public;
    }

    /// <summary>Returns whether a key is that of a location's simulated station.</summary>
    public bool HasKey(LocationId site, PublicKey? key) => HasFolder(site) && KeyOf(site) == key;

    /// <summary>Enrolling a simulated station must not lock out a real one with its ID.</summary>
    /// <exception cref="UserException">A new station's ID is taken.</exception>
    public async Task RequireFreeIdsAsync(
        IEnumerable<FolderEvse> evses, ControlClient control, CancellationToken stop)
    {
        HashSet<string> added =
            [.. evses.Where(x => !HasFolder(x.Location)).Select(x => x.Location.Name)];
        if ((await control.DevicesAsync(stop))
            .FirstOrDefault(each => each.Kind == "station" && added.Contains(each.Id)) is { } taken)
        {
            throw UserException.Failed(
                "Nothing was published, because a simulated station would replace station/"
                + $"{taken.Id}. Give the key of that location's new EVSEs with --keys, or use the "
                + "--stations folder of the earlier run.");
        }
    }

    /// <summary>Enrolls the new stations and writes the configuration file.</summary>
    public async Task EnrolAsync(
        IEnumerable<FolderEvse> evses, ControlClient control, string broker, CancellationToken stop)
    {
        if (File.Exists(Configuration))
        {
            foreach (StationConfig each in
                Texts.Read(Configuration, FleetConfig.Codec).Stations)
            {
                _stations[each.Id] = each;
            }
        }

        foreach (IGrouping<LocationId, FolderEvse> site in evses.GroupBy(each => each.Location))
        {
            string id = site.Key.Name;
            string secret = _stations.TryGetValue(id, out StationConfig? known)
                ? known.Secret
                : (await control.EnrolAsync("station", id, stop)).Secret;
            _stations[id] = new StationConfig(
                id,
                secret,
                Path.GetFullPath(Path.Combine(folder, id)),
                [.. site.Select(evse => new StationEvse(
                    evse.Id, evse.Connectors.Max(each => each.MaxPowerW)))]);
        }

        if (_stations.Count == 0)
        {
            return;
        }

        string cables = Directory.CreateDirectory(Path.Combine(folder, "cables")).FullName;
        FleetConfig fleet = new(company, broker, cables, [.. _stations.Values]);
        await File.WriteAllTextAsync(
            Configuration, Encoding.UTF8.GetString(FleetConfig.Codec.EncodeJson(fleet)), stop);
    }

    private bool HasFolder(LocationId site) => Directory.Exists(Path.Combine(folder, site.Name));
}
