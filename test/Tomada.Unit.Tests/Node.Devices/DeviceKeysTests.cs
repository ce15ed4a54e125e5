using Tomada.Node.Common;
using Tomada.Primitives;

namespace Tomada.Node.Devices.Tests;

/// <summary>A key on which credentials depend is never replaced silently.</summary>
public sealed class DeviceKeysTests
{
    [Theory]
    [InlineData("keys/devices", false)]
    [InlineData("keys/devices", true)]
    [InlineData("keys/device-authority.pem", false)]
    [InlineData("keys/device-authority.pem", true)]
    public void A_lost_key_is_created_again_only_if_no_device_is_enrolled(string name, bool isCut)
    {
        using TempDirectory data = new();
        CompanyId company = CompanyId.Parse("br-aaa");
        DeviceKeys.Create(company, data.Path, TimeProvider.System);
        string path = Path.Combine(data.Path, name);
        byte[] start = File.ReadAllBytes(path)[..16];
        File.Delete(path);
        if (isCut)
        {
            File.WriteAllBytes(path, start);
        }

        DataDirectoryException refused = Assert.Throws<DataDirectoryException>(
            () => DeviceKeys.Load(company, data.Path, devices: 1, TimeProvider.System));
        Assert.Contains(path, refused.Message, StringComparison.Ordinal);
        Assert.Equal([path], DeviceKeys.Missing(data.Path));

        DeviceKeys.Load(company, data.Path, devices: 0, TimeProvider.System);
        Assert.Empty(DeviceKeys.Missing(data.Path));
    }
}
