using System.Collections.Immutable;
using Tomada.Common;
using Tomada.Primitives;

namespace Tomada.Ocpp;

/// <summary>Reads and writes <c>ocpp/gateway.json</c> in a company's data directory.</summary>
public static class GatewayFile
{
    private static readonly TimeSpan s_lockRetry = TimeSpan.FromMilliseconds(50);
    private static readonly TimeSpan s_lockTimeout = TimeSpan.FromSeconds(30);

    public static string PathOf(string dataDirectory) =>
        Path.Combine(dataDirectory, "ocpp", GatewayConfig.FileName);

    /// <exception cref="UserException">The file is missing or invalid.</exception>
    public static GatewayConfig Load(string path)
    {
        try
        {
            return Gateway.Read(path);
        }
        catch (GatewayConfigException invalid)
        {
            throw UserException.Configuration(invalid.Message);
        }
    }

    /// <summary>Takes the lock for changing the file. Dispose the result to release it.</summary>
    /// <exception cref="UserException">The lock was not released in time.</exception>
    public static async Task<IDisposable> LockAsync(string dataDirectory, CancellationToken stop)
    {
        string folder = Path.GetDirectoryName(PathOf(dataDirectory))!;
        Directory.CreateDirectory(folder);
        long since = TimeProvider.System.GetTimestamp();
        using PeriodicTimer retry = new(s_lockRetry);
        while (true)
        {
            try
            {
                return new FileStream(
                    Path.Combine(folder, "turn"), FileMode.OpenOrCreate, FileAccess.ReadWrite,
                    FileShare.None);
            }
            catch (IOException) when (TimeProvider.System.GetElapsedTime(since) < s_lockTimeout)
            {
                await retry.WaitForNextTickAsync(stop).ConfigureAwait(false);
            }
            catch (IOException locked)
            {
                throw UserException.Failed(
                    $"Another request is still changing the charging stations in {folder} after "
                    + $"{s_lockTimeout.TotalSeconds} seconds. Try again when it has finished. "
                    + locked.Message);
            }
        }
    }

    /// <summary>Replaces the list of charging stations. A running gateway reloads it.</summary>
    public static void Save(
        string dataDirectory, GatewayConfig config, ImmutableArray<ChargerConfig> chargers)
    {
        string path = PathOf(dataDirectory);
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        // The file contains MQTT secrets, so only its owner may read it.
        AtomicFile.Replace(
            path, GatewayConfig.Codec.EncodeJson(config with { Chargers = chargers }));
    }

    /// <summary>Finds a charging station by its identity, ignoring case.</summary>
    public static ChargerConfig? Find(GatewayConfig config, string charger) =>
        config.Chargers.FirstOrDefault(
            each => string.Equals(each.Id, charger, StringComparison.OrdinalIgnoreCase));

    /// <inheritdoc cref="Find"/>
    /// <exception cref="UserException">No charging station has this identity.</exception>
    public static ChargerConfig Require(GatewayConfig config, string charger) =>
        Find(config, charger) ?? throw UserException.Failed(
            $"There is no charging station '{charger}'. Check its name with 'tomada ocpp list'.");

    /// <summary>Returns the folder that holds a charging station's key and state.</summary>
    /// <exception cref="UserException">No charging station has this identity.</exception>
    public static string FolderOf(string dataDirectory, string charger)
    {
        string path = PathOf(dataDirectory);
        return Gateway.FolderOf(Path.GetDirectoryName(path)!, Require(Load(path), charger).Station);
    }

    /// <summary>Returns every charging station except one.</summary>
    public static ImmutableArray<ChargerConfig> Without(GatewayConfig config, string charger) =>
    [
        .. config.Chargers.Where(
            each => !string.Equals(each.Id, charger, StringComparison.OrdinalIgnoreCase)),
    ];

    /// <summary>Derives the MQTT device ID from a charging station's OCPP identity.</summary>
    /// <exception cref="UserException">The identity is invalid.</exception>
    public static string DeviceIdOf(string charger)
    {
        string name = string.Concat(charger.ToLowerInvariant().Select(
            each => char.IsAsciiLetterOrDigit(each) ? each : '-')).Trim('-');
        name = name.Length > IdRules.NameMax ? name[^IdRules.NameMax..].Trim('-') : name;
        return charger.Length <= ChargerConfig.IdMax && IdRules.IsName(name)
            ? name
            : throw UserException.Usage(
                $"'{charger}' is not a valid name for a charging station. Use 1 to "
                + $"{ChargerConfig.IdMax} characters, including a letter or a digit.");
    }
}
