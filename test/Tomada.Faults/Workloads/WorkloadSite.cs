using System.Net;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Primitives;

namespace Tomada.Faults.Workloads;

/// <summary>A company as its devices and its staff reach it.</summary>
/// <param name="Site">Its machines.</param>
/// <param name="Servers">Its Mosquitto and gateway. Without them, devices use the embedded broker,
/// and the workload runs a gateway in its own process.</param>
internal sealed record WorkloadSite(Site Site, DeviceServers? Servers)
{
    public CompanyId Id => Site.Id;

    public IPEndPoint Broker => Servers?.Broker ?? Site.Devices;

    /// <summary>Returns whether an exception means that a node is down or not ready.</summary>
    public static bool IsOutage(Exception failure, CancellationToken stop) =>
        !stop.IsCancellationRequested
        && failure is UserException or IOException or HttpRequestException
            or OperationCanceledException or Audit.LogUnreachableException;

    /// <summary>Calls the control API of the active node once.</summary>
    public async Task<T> CallAsync<T>(
        Func<ControlClient, CancellationToken, Task<T>> call, CancellationToken stop)
    {
        using CancellationTokenSource late =
            WorkloadLimits.StartTimeout(WorkloadLimits.ResponseMax, stop);
        using ControlClient control = ControlClient.Open(Site.DataDirectory);
        return await call(control, late.Token);
    }

    /// <summary>Repeats a call until the node responds.</summary>
    /// <exception cref="UserException">The node did not respond in time.</exception>
    public async Task<T> RetryAsync<T>(
        Func<ControlClient, CancellationToken, Task<T>> call, CancellationToken stop)
    {
        long since = TimeProvider.System.GetTimestamp();
        while (true)
        {
            try
            {
                return await CallAsync(call, stop);
            }
            catch (Exception failure) when (IsOutage(failure, stop))
            {
                if (TimeProvider.System.GetElapsedTime(since) > WorkloadLimits.StallMax)
                {
                    throw UserException.Unreachable(
                        $"A request to the node of {Id} keeps failing: {failure.Message}");
                }
            }

            await WorkloadLimits.PauseAsync(WorkloadLimits.Poll, stop);
        }
    }
}
