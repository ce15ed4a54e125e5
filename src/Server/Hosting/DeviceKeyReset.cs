using Tomada.Common;
using Tomada.Node.Configuration;
using Tomada.Node.Devices;
using Tomada.Node.Storage;

namespace Tomada.Node.Hosting;

/// <summary>Lets a stopped node start again after the keys of its devices were lost.</summary>
public static class DeviceKeyReset
{
    /// <summary>Removes every credential, then creates the missing keys.</summary>
    /// <returns>The devices that must be enrolled again.</returns>
    /// <exception cref="UserException">No key is missing.</exception>
    public static IReadOnlyCollection<string> Run(string dataDirectory)
    {
        NodeConfig config = NodeConfig.Load(dataDirectory);

        if (DeviceKeys.Missing(dataDirectory) is [])
        {
            throw UserException.Failed(
                $"No device key is missing in {dataDirectory}, so nothing was changed. To lock out "
                + "a device, run 'tomada device revoke'.");
        }

        using NodeStore node = NodeHost.OpenStore(dataDirectory);
        DeviceStore store = new(node);
        SortedSet<string> devices = new(StringComparer.Ordinal);
        foreach ((string device, _) in store.ReadCredentials())
        {
            store.RemoveCredential(device);
            devices.Add(device);
        }

        foreach (KeptProof proof in store.ReadProofs())
        {
            store.RemoveProof(proof.Device, proof.Kind);
            devices.Add(proof.Device);
        }

        DeviceKeys.Create(config.Company, dataDirectory, TimeProvider.System);
        return devices;
    }
}
