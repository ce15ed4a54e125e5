using Tomada.DeviceApi;
using Tomada.Primitives;

namespace Tomada.Devices;

/// <summary>
/// Gives a duplicate start the result of the first one, unless that has failed. A charging station
/// that waits for the car could reject the duplicate. The caller serializes access.
/// </summary>
internal sealed class RemoteStarts
{
    private readonly Dictionary<EvseId, (Digest? Id, Task<RemoteResult> Result)> _latest = [];

    public static bool IsFailure(RemoteResult result) =>
        result is RemoteResult.Rejected or RemoteResult.NotConnected;

    public Task<RemoteResult> SendOnceAsync(RemoteControl remote, StartCommand start)
    {
        (Digest? id, Task<RemoteResult> result) = _latest.GetValueOrDefault(start.Evse);
        if (id is null || id != start.Authorization || HasFailed(result))
        {
            result = remote.StartAsync(start);
            _latest[start.Evse] = (start.Authorization, result);
        }

        return result;
    }

    private static bool HasFailed(Task<RemoteResult> sent) =>
        sent.IsCompletedSuccessfully ? IsFailure(sent.Result) : sent.IsCompleted;
}
