using System.Security.Cryptography.X509Certificates;
using Tomada.DeviceApi;
using Tomada.Node.Common;
using Tomada.Primitives;

namespace Tomada.Node.Devices.Broker;

/// <summary>Keeps the latest rejected device logins for the health check. Thread-safe.</summary>
internal sealed class RejectedLogins(CompanyId company, TimeProvider wall)
{
    private readonly Lock _gate = new();
    private readonly Queue<long> _times = [];
    private readonly List<(string Device, string Why, long At)> _devices = [];

    /// <summary>
    /// Records a rejection. A name that is not a device's is ignored: port scanners send such
    /// names, and a misconfigured device may send its secret as the name.
    /// </summary>
    public void Add(string? user, X509Certificate2? certificate, string why)
    {
        string? name = certificate?.GetNameInfo(X509NameType.SimpleName, forIssuer: false) ?? user;
        if (!DeviceAddress.TryParseUser(company, name, out DeviceAddress? device))
        {
            return;
        }

        lock (_gate)
        {
            long now = wall.GetTimestamp();
            _times.Enqueue(now);
            if (_times.Count > HealthLimits.RejectedLoginsMin)
            {
                _times.Dequeue();
            }

            _devices.RemoveAll(each => each.Device == device!.User);
            _devices.Add((device!.User, why, now));
            if (_devices.Count > HealthLimits.RejectedDevicesMax)
            {
                _devices.RemoveAt(0);
            }
        }
    }

    public IEnumerable<HealthFinding> Check()
    {
        lock (_gate)
        {
            if (_times.Count(IsRecent) < HealthLimits.RejectedLoginsMin)
            {
                return [];
            }

            IEnumerable<string> devices = _devices.Where(each => IsRecent(each.At))
                .Select(each => $"{each.Device} ({each.Why})");
            return
            [
                new(HealthCodes.DeviceLoginsRejected, "",
                    "The MQTT broker keeps rejecting or replacing logins, most recently of "
                    + $"{string.Join(", ", devices)}. Check them with 'tomada device list'."),
            ];
        }
    }

    private bool IsRecent(long at) => wall.GetElapsedTime(at) < HealthLimits.LoginWindow;
}
