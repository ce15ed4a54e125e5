using System.Net;
using System.Net.NetworkInformation;
using System.Net.Sockets;
using Tomada.Api.Control;
using Tomada.Devices;
using Tomada.Node.Chargers;
using Tomada.Node.Common;
using Tomada.Node.Configuration;
using Tomada.Node.Control.Http;
using Tomada.Node.Control.Staff;
using Tomada.Ocpp;

namespace Tomada.Node.Control.Setup;

/// <summary>The routes that prepare the OCPP gateway for a company's first station.</summary>
internal static class GatewayEndpoints
{
    public static void Map(ControlRoutes routes, ChargerAdmission chargers, NodeConfig config)
    {
        string dataDirectory = chargers.DataDirectory;
        routes.Get(
            new("/ocpp/gateway", "getGateway", StaffRole.Look,
                "Get where the OCPP gateway runs and listens."),
            _ => ChargerEndpoints.RunAsync(() => Task.FromResult(Read(dataDirectory, config))));
        routes.Post(
            new("/ocpp/gateway", "setGateway", StaffRole.Operate,
                "Start, move or stop the OCPP gateway in the node, without a restart."),
            (GatewayRequest request, HttpContext context) => ChargerEndpoints.RunAsync(async () =>
            {
                IPEndPoint? listen = request.Listen == "off" ? null : Parse(request.Listen);
                StaffGuard.SetLogSubject(context, listen?.ToString() ?? "off");
                RequireUsable(listen, dataDirectory, config);
                await chargers.SetListenAsync(listen, context.RequestAborted);
                return Read(dataDirectory, config);
            }));
        routes.Post(
            new("/ocpp/keys", "createChargerKey", StaffRole.Operate,
                "Get the `stationKey` for an OCPP station's EVSEs, and create it if necessary."),
            (ChargerKeyRequest request, HttpContext context) => ChargerEndpoints.RunAsync(() =>
            {
                string station = GatewayFile.DeviceIdOf(request.Charger);
                StaffGuard.SetLogSubject(context, request.Charger);
                using StationKey key = chargers.LoadKey(station);
                return Task.FromResult(new TextAnswer(key.Public.ToString()));
            }));
    }

    private static GatewayAnswer Read(string dataDirectory, NodeConfig config)
    {
        if (StationAddress.Read(dataDirectory, config).IsOnlyPublic)
        {
            return new("PUBLIC", PageAddress.WebSocketOf(config.Page!, StationAddress.Path), true);
        }

        if (config.Ocpp is { } configured)
        {
            return Describe("CONFIGURED", configured.Listen);
        }

        if (GatewaySwitch.Read(dataDirectory) is { } chosen)
        {
            return Describe("NODE", chosen);
        }

        string file = GatewayFile.PathOf(dataDirectory);
        return File.Exists(file) && GatewayFile.Load(file) is { Chargers.IsEmpty: false } separate
            && IPEndPoint.TryParse(separate.Listen, out IPEndPoint? listen)
                ? Describe("SEPARATE", listen)
                : new GatewayAnswer("OFF", null, false);
    }

    private static GatewayAnswer Describe(string mode, IPEndPoint listen) => new(
        mode, listen.ToString(),
        IPGlobalProperties.GetIPGlobalProperties().GetActiveTcpListeners()
            .Any(each => each.Port == listen.Port));

    private static IPEndPoint Parse(string text) =>
        IPEndPoint.TryParse(text, out IPEndPoint? listen)
        && listen is { AddressFamily: AddressFamily.InterNetwork }
        && listen.Port >= SetupLimits.GatewayPortMin
            ? listen
            : throw ControlProblem.Invalid(
                "listen", text,
                $"an IPv4 address and a port from {SetupLimits.GatewayPortMin}, such as "
                + "0.0.0.0:9000",
                $"um endereço IPv4 e uma porta a partir de {SetupLimits.GatewayPortMin}, como "
                + "0.0.0.0:9000");

    private static void RequireUsable(IPEndPoint? listen, string dataDirectory, NodeConfig config)
    {
        if (config.Ocpp is { } configured)
        {
            throw new ControlProblemException(
                StatusCodes.Status409Conflict,
                $"'ocpp' in tomada.json sets the gateway's address to {configured.Listen}. Change "
                + "or remove that setting, and restart the node.",
                $"'ocpp' em tomada.json define o endereço do gateway como {configured.Listen}. "
                + "Altere ou remova essa configuração e reinicie o nó.");
        }

        // The node's own gateway holds its current port.
        IPEndPoint? current = GatewaySwitch.Read(dataDirectory);
        if (listen is null || listen.Equals(current))
        {
            return;
        }

        try
        {
            using Socket trial = new(listen.AddressFamily, SocketType.Stream, ProtocolType.Tcp);
            trial.Bind(listen.Port == current?.Port ? new IPEndPoint(listen.Address, 0) : listen);
        }
        catch (SocketException taken)
        {
            throw new ControlProblemException(
                StatusCodes.Status409Conflict,
                $"The gateway cannot listen on {listen}: {taken.Message}. Choose another port.",
                $"O gateway não pode usar o endereço {listen}, que está ocupado ou não pertence a "
                + "esta máquina. Escolha outra porta.");
        }
    }
}
