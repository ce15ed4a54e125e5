using System.Collections.Immutable;
using System.Net;
using Tomada.Api;
using Tomada.Common;
using Tomada.Node.Configuration;
using Tomada.Ocpp;

namespace Tomada.Cli.Ocpp;

/// <summary>A company's gateway: <c>ocpp/gateway.json</c> in its data directory.</summary>
internal static class GatewayFile
{
    /// <summary>Where a gateway listens when nobody says.</summary>
    private static readonly IPEndPoint s_usual = new(IPAddress.Any, 9_000);

    private static readonly TimeSpan s_turnLook = TimeSpan.FromMilliseconds(50);
    private static readonly TimeSpan s_turnMax = TimeSpan.FromSeconds(30);

    public static string PathOf(string dataDirectory) =>
        Path.Combine(dataDirectory, "ocpp", GatewayConfig.FileName);

    /// <summary>What is there, or a new one without chargers.</summary>
    /// <exception cref="UserException">It is wrong, or there is no company.</exception>
    public static GatewayConfig LoadOrNew(string dataDirectory)
    {
        string path = PathOf(dataDirectory);
        if (File.Exists(path))
        {
            return Load(path);
        }

        if (!NodeConfig.TryLoad(dataDirectory, out NodeConfig? node, out string? why))
        {
            throw UserException.Configuration(why);
        }

        string broker = NodeEndpoints.TryLoad(dataDirectory)?.Mqtt
            ?? throw UserException.Unreachable(
                $"the node of {dataDirectory} does not run, or its network is not formed yet");
        return new GatewayConfig(
            node.Company, (node.Ocpp?.Listen ?? s_usual).ToString(), broker, null, null, []);
    }

    /// <exception cref="UserException">It cannot be used.</exception>
    public static GatewayConfig Load(string path)
    {
        try
        {
            return Gateway.Read(path);
        }
        catch (GatewayConfigException wrong)
        {
            throw UserException.Configuration(wrong.Message);
        }
    }

    /// <summary>
    /// Waits until nobody else changes the chargers, until the turn is given back.
    /// </summary>
    /// <exception cref="UserException">It takes too long.</exception>
    public static async Task<IDisposable> TakeTurnAsync(
        string dataDirectory, CancellationToken stop)
    {
        string folder = Path.GetDirectoryName(PathOf(dataDirectory))!;
        Directory.CreateDirectory(folder);
        long since = TimeProvider.System.GetTimestamp();
        using PeriodicTimer look = new(s_turnLook);
        while (true)
        {
            try
            {
                return new FileStream(
                    Path.Combine(folder, "turn"), FileMode.OpenOrCreate, FileAccess.ReadWrite,
                    FileShare.None);
            }
            catch (IOException) when (TimeProvider.System.GetElapsedTime(since) < s_turnMax)
            {
                await look.WaitForNextTickAsync(stop);
            }
            catch (IOException taken)
            {
                throw UserException.Failed(
                    $"somebody else changes the chargers of {dataDirectory}: {taken.Message}");
            }
        }
    }

    /// <summary>Writes the file with other chargers; a gateway that runs takes them up.</summary>
    public static void Save(
        string dataDirectory, GatewayConfig config, ImmutableArray<ChargerConfig> chargers)
    {
        string path = PathOf(dataDirectory);
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        // The chargers' secrets at the company are in it: it is for nobody else's eyes.
        AtomicFile.Replace(
            path, GatewayConfig.Codec.EncodeJson(config with { Chargers = chargers }));
    }

    /// <summary>The charger that calls itself so; null when there is none.</summary>
    public static ChargerConfig? Find(GatewayConfig config, string charger) =>
        config.Chargers.FirstOrDefault(
            each => string.Equals(each.Id, charger, StringComparison.OrdinalIgnoreCase));

    /// <summary>The folder of a charger.</summary>
    /// <exception cref="UserException">There is none.</exception>
    public static string FolderOf(string dataDirectory, string charger)
    {
        string path = PathOf(dataDirectory);
        ChargerConfig known = Find(Load(path), charger)
            ?? throw UserException.Failed(
                $"no charger is called '{charger}'; 'tomada ocpp list' shows them");
        return Gateway.FolderOf(Path.GetDirectoryName(path)!, known.Station);
    }

    /// <summary>Every charger but one.</summary>
    public static ImmutableArray<ChargerConfig> Without(GatewayConfig config, string charger) =>
    [
        .. config.Chargers.Where(
            each => !string.Equals(each.Id, charger, StringComparison.OrdinalIgnoreCase)),
    ];
}
