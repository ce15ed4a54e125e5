using System.Diagnostics;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Node.Devices.Broker;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;
using Activity = System.Diagnostics.Activity;

namespace Tomada.Node.Handlers.Trips;

/// <summary>
/// Follows one reservation from the driver's request to the final reply, as a trace and in the
/// latency histogram. It names neither the car nor a reservation code. Only the handlers' loop
/// calls it.
/// </summary>
internal sealed class ReservationTrace
{
    private static readonly ActivitySource s_source = new(NodeMetrics.MeterName);

    private readonly long _arrivedAt;
    private readonly Activity? _root;

    /// <summary>The step that runs now: the proposal, the queue or the new plan.</summary>
    private Activity? _step;

    /// <summary>One span for each leg, from the hold until its CPO's response.</summary>
    private Activity?[] _legs = [];

    /// <summary>Starts the trace at the time when the request arrived.</summary>
    public ReservationTrace(Received message, DeviceApi.RequestOp operation)
    {
        _arrivedAt = message.ArrivedAt ?? Stopwatch.GetTimestamp();
        if (!s_source.HasListeners())
        {
            return;
        }

        DateTimeOffset arrived = DateTimeOffset.UtcNow - Stopwatch.GetElapsedTime(_arrivedAt);
        string name = operation.ToString().ToLowerInvariant();
        _root = Start(name, ActivityKind.Server, default, arrived)
            ?.SetTag("messaging.system", "mqtt")
            .SetTag("messaging.message.id", message.Envelope.Id.ToString());
        StartChild("receive", arrived)?.Stop();
    }

    /// <summary>Marks the submission of the proposal.</summary>
    public void Propose() => Begin("propose");

    /// <summary>Marks the search for another plan after a rejection.</summary>
    public void Replan() => Begin("replan");

    /// <summary>Marks the ledger's decision on the proposal.</summary>
    public void Decide(Submission end)
    {
        _root?.SetTag("tomada.trip.id", new TripId(end.Id.Digest).ToString());
        _step?.SetTag("tomada.outcome", end.Outcome?.Code.ToString() ?? "Undecided");
        EndStep();
    }

    /// <summary>Follows the trip through the queue and the responses of its CPOs.</summary>
    public void Look(Trip? trip)
    {
        if (_root is null || trip is null)
        {
            return;
        }

        if (trip.State == TripState.Waiting)
        {
            _step ??= StartChild("queue");
            return;
        }

        if (_legs.Length == 0)
        {
            EndStep();
            _legs = [.. trip.Legs.Select(leg => StartChild("confirm leg")
                ?.SetTag("tomada.cpo", leg.Owner.Value)
                .SetTag("tomada.evse.id", leg.Request.Evse.ToString()))];
        }

        foreach (Leg leg in trip.Legs.Where(each => each.State != LegState.Held))
        {
            ref Activity? span = ref _legs[leg.Number - 1];
            span?.SetTag("tomada.leg.state", leg.State.ToString()).Stop();
            span = null;
        }
    }

    /// <summary>Ends the trace after the final reply was sent.</summary>
    public void End(DeviceApi.Reply reply)
    {
        string code = EnumNames.UpperSnake(reply.Code.ToString());
        DurationMetrics.RecordReservation(Stopwatch.GetElapsedTime(_arrivedAt), code);
        EndStep();
        Array.ForEach(_legs, leg => leg?.Stop());
        // A taken window is a normal result. A timeout means that somebody failed.
        _root?.SetTag("tomada.reply.code", code)
            .SetStatus(reply.Code == DeviceApi.ReplyCode.Expired
                ? ActivityStatusCode.Error
                : ActivityStatusCode.Unset)
            .Stop();
    }

    /// <summary>The loop serves many requests, so no span may stay its current activity.</summary>
    private static Activity? Start(
        string name, ActivityKind kind, ActivityContext parent, DateTimeOffset at)
    {
        Activity.Current = null;
        Activity? span = s_source.StartActivity(name, kind, parent, startTime: at);
        Activity.Current = null;
        return span;
    }

    private Activity? StartChild(string name, DateTimeOffset at = default) =>
        _root is null ? null : Start(name, ActivityKind.Internal, _root.Context, at);

    private void Begin(string step)
    {
        EndStep();
        _step = StartChild(step);
    }

    private void EndStep()
    {
        _step?.Stop();
        _step = null;
    }
}
