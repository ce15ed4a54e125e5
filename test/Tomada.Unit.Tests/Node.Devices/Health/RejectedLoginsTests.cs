using Microsoft.Extensions.Time.Testing;
using Tomada.Node.Common;
using Tomada.Node.Devices.Broker;
using Tomada.Primitives;

namespace Tomada.Node.Devices.Tests.Health;

public sealed class RejectedLoginsTests
{
    private readonly FakeTimeProvider _wall = new();
    private readonly RejectedLogins _logins;

    public RejectedLoginsTests() => _logins = new RejectedLogins(CompanyId.Parse("br-aaa"), _wall);

    [Fact]
    public void Repeated_rejections_are_reported_until_they_stop()
    {
        _logins.Add("car/ana", null, "wrong");
        _logins.Add("station/posto-1", null, "wrong");
        Assert.Empty(_logins.Check());

        _logins.Add("car/ana", null, "busy");
        Assert.Contains(
            "of station/posto-1 (wrong), car/ana (busy).",
            Assert.Single(_logins.Check()).Message,
            StringComparison.Ordinal);
        _wall.Advance(HealthLimits.LoginWindow);
        Assert.Empty(_logins.Check());
    }

    [Fact]
    public void Names_of_no_device_are_ignored_and_only_the_latest_devices_are_named()
    {
        foreach (string? name in (string?[])[null, "", "admin", new('a', 64), "car/a\nb"])
        {
            _logins.Add(name, null, "wrong");
        }

        Assert.Empty(_logins.Check());
        for (int i = 0; i < 1_000; i++)
        {
            _logins.Add($"car/n{i}", null, "wrong");
        }

        string message = Assert.Single(_logins.Check()).Message;
        Assert.Equal(HealthLimits.RejectedDevicesMax, message.Count('('));
        Assert.Contains("car/n999", message, StringComparison.Ordinal);
    }
}
