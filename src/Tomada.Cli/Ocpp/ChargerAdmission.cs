using System.Collections.Immutable;
using System.Net;
using System.Net.NetworkInformation;
using System.Net.Sockets;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Devices;
using Tomada.Ledger;
using Tomada.Ocpp;
using Tomada.Primitives;

namespace Tomada.Cli.Ocpp;

/// <summary>A charger that an operator lets in.</summary>
/// <param name="Charger">What it calls itself.</param>
/// <param name="Evses">What it has on the ledger, COMPANY/EVSE or COMPANY/EVSE=1,2.</param>
/// <param name="NoPassword">Whether it can show none.</param>
/// <param name="MeterKwh">Whether its meter says Wh and means kWh.</param>
/// <param name="KeepPassword">Whether it goes on with the password that it has.</param>
internal sealed record ChargerOrder(
    string Charger, string[] Evses, bool NoPassword = false, bool MeterKwh = false,
    bool KeepPassword = false);

/// <summary>What its own web page needs. Nobody can be told the password again.</summary>
/// <param name="Address">Where it connects.</param>
/// <param name="Name">What it calls itself.</param>
/// <param name="Password">Null for none, and for the one that it has.</param>
internal sealed record ChargerAccess(string Address, string Name, string? Password);

/// <summary>Lets chargers in and puts them out; one after another, whoever asks.</summary>
internal static class ChargerAdmission
{
    /// <exception cref="UserException">It cannot be let in; nothing has changed for chargers
    /// that connect already.</exception>
    public static async Task<ChargerAccess> AddAsync(
        string data, ChargerOrder order, CancellationToken stop)
    {
        string id = order.Charger;
        string station = NameOf(id);
        ImmutableArray<WantedEvse> evses = WantedEvse.Read(order.Evses);
        using ControlClient control = ControlClient.Open(data);
        using IDisposable turn = await GatewayFile.TakeTurnAsync(data, stop);
        GatewayConfig config = GatewayFile.LoadOrNew(data);
        ImmutableArray<ChargerConfig> others = GatewayFile.Without(config, id);
        RequireFree(others, station, evses);
        ChargerConfig? known = GatewayFile.Find(config, id);
        if (order.KeepPassword && (known is null || order.NoPassword))
        {
            throw new UserException(
                ExitCodes.Usage, $"'{id}' has no password that could be kept.");
        }

        IReadOnlyList<Body> published = await control.PublishedAsync(stop);
        PutEvse[] own = [.. evses.Select(each => published.OfType<PutEvse>()
            .FirstOrDefault(one => one.Evse == each.Id)
            ?? throw UserException.Failed(
                $"{each.Id} is not on the ledger. 'tomada ocpp --help' shows how to publish it "
                + "with the charger's key."))];
        string folder = Gateway.FolderOf(
            Path.GetDirectoryName(GatewayFile.PathOf(data))!, station);
        using StationKey key = StationKey.LoadOrCreate(folder);
        foreach (PutEvse each in own.Where(each => each.StationKey != key.Public))
        {
            SubmitAnswer answer =
                await control.SubmitAsync(each with { StationKey = key.Public }, stop);
            if (answer.Outcome != nameof(OutcomeCode.Applied))
            {
                throw UserException.Failed($"{each.Evse}: {answer.Explanation}");
            }
        }

        EnrolAnswer enrolled = await control.EnrolAsync("station", station, stop);
        string? password =
            order.NoPassword || order.KeepPassword ? null : ChargerPassword.New();
        ChargerConfig charger = new(
            id, station, enrolled.Secret,
            [.. evses.Select((each, at) => new ChargerEvse(
                each.Id, own[at].Connectors.Max(one => one.MaxPowerW), each.Connectors))],
            order.KeepPassword ? known!.PasswordHash
                : password is null ? null : ChargerPassword.HashOf(password),
            order.MeterKwh ? 1_000 : known?.MeterUnitWh);
        GatewayFile.Save(data, config, [.. others, charger]);
        return new ChargerAccess(AddressOf(config, id), id, password);
    }

    /// <summary>Puts a charger out: its name as the gateway had it.</summary>
    /// <exception cref="UserException">There is none.</exception>
    public static async Task<string> RemoveAsync(string data, string id, CancellationToken stop)
    {
        using ControlClient control = ControlClient.Open(data);
        using IDisposable turn = await GatewayFile.TakeTurnAsync(data, stop);
        GatewayConfig config = GatewayFile.Load(GatewayFile.PathOf(data));
        ChargerConfig known = GatewayFile.Find(config, id)
            ?? throw UserException.Failed(
                $"no charger is called '{id}'; 'tomada ocpp list' shows them");
        GatewayFile.Save(data, config, GatewayFile.Without(config, id));
        await control.RevokeAsync("station", known.Station, stop);
        return known.Id;
    }

    /// <summary>An EVSE is signed for by one charger, and a station is one of them.</summary>
    private static void RequireFree(
        ImmutableArray<ChargerConfig> others, string station, ImmutableArray<WantedEvse> evses)
    {
        foreach (ChargerConfig other in others)
        {
            if (other.Station == station)
            {
                throw UserException.Failed(
                    $"'{other.Id}' is as good as the same name. Give the charger another one, or "
                    + $"say 'tomada ocpp remove' for '{other.Id}'.");
            }

            if (evses.FirstOrDefault(each => other.Evses.Any(one => one.Id == each.Id))
                is { } taken)
            {
                throw UserException.Failed(
                    $"{taken.Id} belongs to the charger '{other.Id}'. Say 'tomada ocpp remove' for "
                    + "that one first.");
            }
        }
    }

    private static string AddressOf(GatewayConfig config, string id)
    {
        IPEndPoint listen = IPEndPoint.Parse(config.Listen);
        string host = listen.Address.Equals(IPAddress.Any) ? OwnAddress() : $"{listen.Address}";
        string scheme = config.Tls is null ? "ws" : "wss";
        return $"{scheme}://{host}:{listen.Port}/ocpp/{Uri.EscapeDataString(id)}";
    }

    /// <summary>Where others of this network find this machine.</summary>
    private static string OwnAddress() => NetworkInterface.GetAllNetworkInterfaces()
        .Where(each => each.OperationalStatus == OperationalStatus.Up
            && each.NetworkInterfaceType != NetworkInterfaceType.Loopback)
        .SelectMany(each => each.GetIPProperties().UnicastAddresses)
        .FirstOrDefault(each => each.Address.AddressFamily == AddressFamily.InterNetwork)
        ?.Address.ToString() ?? Dns.GetHostName();

    /// <summary>The charger's name as a device: what may be in one, the rest as dashes.</summary>
    public static string NameOf(string id)
    {
        string name = string.Concat(id.ToLowerInvariant().Select(
            each => char.IsAsciiLetterOrDigit(each) ? each : '-')).Trim('-');
        name = name.Length > IdRules.NameMax ? name[^IdRules.NameMax..].Trim('-') : name;
        return id.Length <= ChargerConfig.IdMax && IdRules.IsName(name)
            ? name
            : throw new UserException(
                ExitCodes.Usage,
                $"'{id}' cannot name a charger: 1 to {ChargerConfig.IdMax} characters, with a "
                + "letter or a digit among them.");
    }
}
