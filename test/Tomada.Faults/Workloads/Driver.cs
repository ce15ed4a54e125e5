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
/// <param name="isPatient">See <see cref="WorkloadOptions.IsPatient"/>.</param>
internal sealed class Driver(
    CompanyId company, DeviceLink car, string cables, Journal journal, bool isPatient)
{
    private long _mark = 1_000;

    public LedgerClock Clock => car.Clock;

    private TimeSpan Timeout => isPatient ? WorkloadLimits.StallMax : WorkloadLimits.ResponseMax;

    /// <summary>Returns the confirmed legs, or none.</summary>
    public async Task<ImmutableArray<ReservedLegBody>> ReserveAsync(
        ImmutableArray<Stop> stops, CancellationToken stop)
    {
        DateTimeOffset from = Journal.Now;
        long mark = Interlocked.Increment(ref _mark);
        Reply? reply = await RequestAsync(
            RequestOp.Reserve,
            new ReserveRequest(
                [.. stops.Select(each => new LegBody(each.Evse, each.Window, mark))],
                isPatient ? Ledger.Rules.Default.DecisionMaxMs : null),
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
    /// <param name="stay">Runs while the car charges.</param>
    /// <param name="stop">Abandons the session.</param>
    public async Task<bool> ChargeAsync(
        Charge charge, CableLine plug, Func<Task> stay, CancellationToken stop)
    {
        DateTimeOffset from = Journal.Now;
        CableLine? last = null;
        try
        {
            last = await DrawAsync(charge, plug, stay, stop);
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
        Charge charge, CableLine plug, Func<Task> stay, CancellationToken stop)
    {
        using CancellationTokenSource start = WorkloadLimits.StartTimeout(Timeout, stop);
        await using Cable cable =
            await Cable.PlugAsync(cables, charge.Evse, TimeProvider.System, start.Token);
        await cable.SendAsync(plug, start.Token);
        CableLine? line = await cable.ReadAsync(start.Token);
        if (line?.Kind != CableKind.Started)
        {
            return line;
        }

        await cable.SendAsync(new CableLine(CableKind.Draw, EnergyWh: charge.EnergyWh / 2), stop);
        await stay();
        await cable.SendAsync(new CableLine(CableKind.Unplug, EnergyWh: charge.EnergyWh), stop);
        using CancellationTokenSource end = WorkloadLimits.StartTimeout(Timeout, stop);
        do
        {
            line = await cable.ReadAsync(end.Token);
        }
        while (line?.Kind is CableKind.Limit);

        // A driver whose session was stopped early still gets the final reading.
        return line?.Kind == CableKind.Stop && await cable.ReadAsync(end.Token) is { } last
            ? last with { Why = $"stopped early: {line.Why}" }
            : line;
    }

    /// <summary>Sends a request, always with the same ID. Returns null after the timeout.</summary>
    private async Task<Reply?> RequestAsync<T>(RequestOp op, T body, CancellationToken stop)
        where T : class, IDeviceBody<T>
    {
        MessageId id = car.NewId();
        using CancellationTokenSource late = WorkloadLimits.StartTimeout(Timeout, stop);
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
