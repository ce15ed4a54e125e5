using System.Security.Cryptography;
using Tomada.Common;
using Tomada.Node.Common;
using Tomada.Primitives;

namespace Tomada.Node.Devices;

/// <summary>
/// The two keys on which device credentials depend: the key that verifies secrets and tokens, and
/// the certificate authority. A new key invalidates every credential, so none is created silently
/// while credentials exist.
/// </summary>
public static class DeviceKeys
{
    private const string SecretKeyPath = "keys/devices";

    /// <summary>Creates the keys that are missing.</summary>
    public static void Create(CompanyId company, string dataDirectory, TimeProvider wall)
    {
        string path = Path.Combine(dataDirectory, SecretKeyPath);
        PrivateFiles.CreateDirectory(Path.GetDirectoryName(path)!);
        if (!IsUsable(path))
        {
            AtomicFile.Replace(path, RandomNumberGenerator.GetBytes(DeviceRegistry.SecretSize));
        }

        DeviceAuthority.LoadOrCreate(company, dataDirectory, wall).Dispose();
    }

    /// <summary>Lists the key files that are missing or incomplete.</summary>
    public static string[] Missing(string dataDirectory) =>
    [
        .. ((string[])[SecretKeyPath, DeviceAuthority.KeyPath])
            .Select(name => Path.Combine(dataDirectory, name))
            .Where(path => !IsUsable(path)),
    ];

    /// <summary>
    /// Returns the key that verifies secrets. It creates missing keys only if no device depends on
    /// them, as in a directory that an earlier version initialized.
    /// </summary>
    /// <exception cref="DataDirectoryException">Credentials lack their key.</exception>
    internal static byte[] Load(
        CompanyId company, string dataDirectory, int devices, TimeProvider wall)
    {
        if (Missing(dataDirectory) is [_, ..] missing)
        {
            if (devices > 0)
            {
                throw new DataDirectoryException(
                    $"node.db holds the credentials of {Display.Count(devices, "device")}, but "
                    + $"their key is missing or incomplete: {string.Join(", ", missing)}. Restore "
                    + "it from a backup. If you have none, run 'tomada device reset-keys' and "
                    + "enroll every device again.");
            }

            Create(company, dataDirectory, wall);
        }

        return File.ReadAllBytes(Path.Combine(dataDirectory, SecretKeyPath));
    }

    private static bool IsUsable(string path) => File.Exists(path)
        && (path.EndsWith(SecretKeyPath, StringComparison.Ordinal)
            ? File.ReadAllBytes(path).Length == DeviceRegistry.SecretSize
            : DeviceAuthority.IsValid(File.ReadAllText(path)));
}
