using System.Collections.Immutable;
using System.Net.Sockets;
using Tomada.DeviceApi;
using Tomada.Devices;
using Tomada.Primitives;

namespace Tomada.Faults.Workloads;

/// <summary>The steps that a company's drivers take. It records the response to each.</summary>
/// <param name="company">The drivers' eMSP.</param>
/// <param name="car">Their connection to it.</param>
/// <param name="cables">The folder in which simulated stations list their sockets.</param>
/// <param name="journal">Receives the operations.</param>
internal sealed class Driver(CompanyId company, DeviceLink car, string cables, Journal journal)
{
    private long _mark = 1_000;

    public LedgerClock Clock => car.Clock;

    /// <summary>Returns the confirmed legs, or none.</summary>
    public async Task<ImmutableArray<ReservedLegBody>> ReserveAsync(
        ImmutableArray<Stop> stops, CancellationToken stop)
    {
        DateTimeOffset from = Journal.Now;
        long mark = Interlocked.Increment(ref _mark);
        Reply? reply = await RequestAsync(
            RequestOp.Reserve,
            new ReserveRequest(
                [.. stops.Select(each => new LegBody(each.Evse, each.Window, mark))]),
            stop);
        ReserveReply? body = null;
        reply?.TryRead(out body, out _);
        Response response = reply switch
        {
            // A late response says only that the trip has ended, not whether it was confirmed.
            { Ok: false } when body?.State is ReservationState.Completed
                or ReservationState.Partial or ReservationState.Canceled => Response.None,
            { Ok: false } when body?.Outcome is not null => Response.Declined,
            _ => ResponseOf(reply),
        };
        journal.Add(new Reservation(company, mark, stops, body?.Trip), from, response, reply?.Why);
        return response == Response.Accepted ? body?.Legs ?? [] : [];
    }

    public async Task CancelAsync(TripId trip, CancellationToken stop)
    {
        DateTimeOffset from = Journal.Now;
        Reply? reply = await RequestAsync(RequestOp.Cancel, new CancelRequest(trip), stop);
        bool isEnded = reply is { Ok: true } && reply.TryRead(out ReservationBody? left, out _)
            && left.State == ReservationState.Canceled;
        journal.Add(new Cancellation(company, trip, isEnded), from, ResponseOf(reply), reply?.Why);
    }

    /// <summary>Plugs in, charges for a time and unplugs. Returns false if it failed.</summary>
    /// <param name="charge">The EVSE and the energy to draw.</param>
    /// <param name="plug">The secret or the card.</param>
    /// <param name="duration">How long the car stays.</param>
    /// <param name="stop">Abandons the session.</param>
    public async Task<bool> ChargeAsync(
        Charge charge, CableLine plug, TimeSpan duration, CancellationToken stop)
    {
        DateTimeOffset from = Journal.Now;
        CableLine? last = null;
        using CancellationTokenSource late = WorkloadLimits.StartTimeout(stop);
        late.CancelAfter(duration + WorkloadLimits.ResponseMax);
        try
        {
            last = await DrawAsync(charge, plug, duration, late.Token);
        }
        catch (Exception failure) when (!stop.IsCancellationRequested
            && failure is OperationCanceledException or IOException or SocketException)
        {
            // The driver leaves without knowing what will be billed.
        }

        Response response = last?.Kind switch
        {
            CableKind.Ended => Response.Accepted,
            CableKind.Refused => Response.Failed,
            _ => Response.None,
        };
        journal.Add(
            charge with { EnergyWh = last?.EnergyWh ?? charge.EnergyWh }, from, response,
            last?.Why);
        return response == Response.Accepted;
    }

    private static Response ResponseOf(Reply? reply) => reply switch
    {
        null => Response.None,
        { Ok: true } => Response.Accepted,
        _ => Response.Failed,
    };

    private async Task<CableLine?> DrawAsync(
        Charge charge, CableLine plug, TimeSpan duration, CancellationToken stop)
    {
        await using Cable cable =
            await Cable.PlugAsync(cables, charge.Evse, TimeProvider.System, stop);
        await cable.SendAsync(plug, stop);
        CableLine? line = await cable.ReadAsync(stop);
        if (line?.Kind != CableKind.Started)
        {
            return line;
        }

        await WorkloadLimits.PauseAsync(duration / 2, stop);
        await cable.SendAsync(new CableLine(CableKind.Draw, EnergyWh: charge.EnergyWh / 2), stop);
        await WorkloadLimits.PauseAsync(duration / 2, stop);
        await cable.SendAsync(new CableLine(CableKind.Unplug, EnergyWh: charge.EnergyWh), stop);
        do
        {
            line = await cable.ReadAsync(stop);
        }
        while (line?.Kind is CableKind.Stop or CableKind.Limit);

        return line;
    }

    /// <summary>Sends a request, always with the same ID. Returns null after the timeout.</summary>
    private async Task<Reply?> RequestAsync<T>(RequestOp op, T body, CancellationToken stop)
        where T : class, IDeviceBody<T>
    {
        MessageId id = car.NewId();
        using CancellationTokenSource late = WorkloadLimits.StartTimeout(stop);
        try
        {
            while (true)
            {
                Reply reply = await car.RequestAsync(op, body, late.Token, asked: id);
                if (reply.Code != ReplyCode.Busy)
                {
                    return reply;
                }

                await WorkloadLimits.PauseAsync(2 * WorkloadLimits.Poll, late.Token);
                late.Token.ThrowIfCancellationRequested();
            }
        }
        catch (OperationCanceledException) when (!stop.IsCancellationRequested)
        {
            return null;
        }
    }
}
