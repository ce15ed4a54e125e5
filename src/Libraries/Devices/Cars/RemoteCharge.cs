using Tomada.DeviceApi;

namespace Tomada.Devices;

/// <summary>
/// Charges at a station on another machine: starts a reserved stop remotely, and follows its
/// session. It polls, because events are lost while the car is offline.
/// </summary>
internal sealed class RemoteCharge(CarSessions sessions, LedgerClock clock)
{
    /// <summary>The reason of the latest rejected start.</summary>
    public string? Why { get; private set; }

    /// <summary>Repeats the start until it is accepted, and waits for the session.</summary>
    public async Task BeginAsync(ReservedLegBody leg, CancellationToken ct)
    {
        bool isAccepted = false;
        do
        {
            if (!isAccepted)
            {
                Reply reply = await sessions.StartAsync(new(leg.Evse, Leg: leg.Leg), ct)
                    .ConfigureAwait(false);
                (isAccepted, Why) = (reply.Ok, reply.Why);
            }
        }
        while (await PollAsync(leg, ct).ConfigureAwait(false) is null);
    }

    /// <summary>Waits until the session has ended.</summary>
    /// <exception cref="DriveFailedException">No end was reported in time.</exception>
    public async Task<ProgressBody> FollowAsync(ReservedLegBody leg, CancellationToken ct)
    {
        while (clock.Now < leg.Window.Until.Plus(ClientLimits.CableWait * clock.Factor))
        {
            if (await PollAsync(leg, ct).ConfigureAwait(false) is { Ended: true } ended)
            {
                return ended;
            }
        }

        throw new DriveFailedException(
            $"{leg.Evse} has not reported the end of the session. Check it with 'history'.");
    }

    private async Task<ProgressBody?> PollAsync(ReservedLegBody leg, CancellationToken ct)
    {
        await Task.Delay(ClientLimits.SessionPoll, clock.Wall, ct).ConfigureAwait(false);
        Reply reply = await sessions.ListAsync(ct).ConfigureAwait(false);
        return reply.Ok && reply.TryRead(out SessionsReply? all, out _)
            ? all.Sessions.FirstOrDefault(each => each.Leg == leg.Leg)
            : null;
    }
}
