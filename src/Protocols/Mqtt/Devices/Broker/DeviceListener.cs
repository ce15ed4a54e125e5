using System.Globalization;
using System.Net;
using System.Net.Sockets;
using Tomada.Node.Configuration;

namespace Tomada.Node.Devices.Broker;

/// <summary>
/// An external broker's listener for devices with a secret. The built-in OCPP gateway and the
/// driver app connect to it, because the node's own listener rejects devices.
/// </summary>
/// <param name="Address">The listener's address.</param>
/// <param name="AuthorityFile">The PEM file of the authority that signed the broker's certificate;
/// null if the listener has no TLS.</param>
public sealed record DeviceListener(IPEndPoint Address, string? AuthorityFile)
{
    /// <summary>
    /// Returns the listener that <c>tomada.json</c> names, or else one from the generated
    /// <c>mosquitto.conf</c>. Returns null for the embedded broker, or if no listener is known.
    /// </summary>
    public static DeviceListener? Find(string dataDirectory, MqttConfig mqtt)
    {
        if (mqtt.External is not { } external)
        {
            return null;
        }

        if (external.Devices is { } named)
        {
            return new(named, FullPath(external.DevicesAuthority));
        }

        string conf = FullPath(Path.Combine(MosquittoFiles.FolderName, MosquittoConf.FileName))!;
        string[] listeners = File.Exists(conf)
            ? File.ReadAllText(conf).Split("\nlistener ")[1..]
            : [];
        string nodePort = string.Create(CultureInfo.InvariantCulture, $"{external.Address.Port} ");
        if (!listeners.Any(each => each.StartsWith(nodePort, StringComparison.Ordinal)))
        {
            // The file describes another broker than the node uses.
            return null;
        }

        string authority =
            FullPath(Path.Combine(MosquittoFiles.FolderName, MosquittoConf.AuthorityFile))!;
        return listeners
            .Select(text => Parse(text, external.Address.Host, authority))
            .OfType<DeviceListener>()
            // Secrets stay unencrypted only on this machine.
            .Where(each => each.AuthorityFile != null || IPAddress.IsLoopback(each.Address.Address))
            .MinBy(each => each.AuthorityFile is not null);

        string? FullPath(string? path) =>
            path is null ? null : Path.GetFullPath(Path.Combine(dataDirectory, path));
    }

    /// <summary>Reads one listener's section; null if it is not for devices' secrets.</summary>
    private static DeviceListener? Parse(string section, string brokerHost, string authority)
    {
        string[] lines = section.Split('\n', StringSplitOptions.TrimEntries);
        bool takesSecrets = lines.Any(line =>
            line.StartsWith("password_file ", StringComparison.Ordinal)
            && Path.GetFileName(line) == MosquittoFiles.Passwords);
        if (!takesSecrets
            || lines.Contains("protocol websockets")
            || lines[0].Split(' ') is not [{ } portText, { } addressText]
            || !ushort.TryParse(portText, CultureInfo.InvariantCulture, out ushort port)
            || !IPAddress.TryParse(addressText, out IPAddress? address))
        {
            return null;
        }

        if (address.Equals(IPAddress.Any) || address.Equals(IPAddress.IPv6Any))
        {
            address = AddressOf(brokerHost, address.AddressFamily);
        }

        bool hasTls = lines.Any(line => line.StartsWith("certfile ", StringComparison.Ordinal));
        return address is null ? null : new(new(address, port), hasTls ? authority : null);
    }

    /// <summary>Returns the address of the broker's machine; null for a DNS name.</summary>
    private static IPAddress? AddressOf(string host, AddressFamily family)
    {
        _ = IPAddress.TryParse(host, out IPAddress? address);
        if (HostPort.IsLoopback(host))
        {
            return family == AddressFamily.InterNetwork
                ? IPAddress.Loopback
                : IPAddress.IPv6Loopback;
        }

        return address;
    }
}
