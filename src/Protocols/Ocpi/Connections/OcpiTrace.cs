using System.Text.Json.Nodes;
using Tomada.Node.Ocpi.Protocol;

namespace Tomada.Node.Ocpi.Connections;

/// <summary>One request and its response, without tokens and card IDs.</summary>
internal sealed record TraceEntry(
    bool IsIncoming, string Method, string Path, int HttpStatus, int StatusCode, TimeSpan Duration,
    string? Message)
{
    public long Number { get; init; }

    public DateTimeOffset At { get; init; }

    public string? Request { get; init; }

    public string? Response { get; init; }

    public bool IsSuccess => HttpStatus is >= 200 and < 300 && StatusCode is >= 1000 and < 2000;
}

/// <summary>The latest requests of one connection, in memory. Thread-safe.</summary>
internal sealed class OcpiTrace(TimeProvider clock)
{
    private readonly Lock _gate = new();
    private readonly Queue<TraceEntry> _entries = [];
    private readonly long[] _counts = new long[4];
    private long _number;
    private long _bodiesUntil;

    /// <summary>Counts requests since the node started.</summary>
    public long Count(bool isIncoming, bool isSuccess) =>
        Interlocked.Read(ref _counts[IndexOf(isIncoming, isSuccess)]);

    /// <summary>Records the bodies of successful requests too, for a while.</summary>
    public void RecordBodies() => Interlocked.Exchange(
        ref _bodiesUntil, (clock.GetUtcNow() + OcpiLimits.TraceBodiesFor).UtcTicks);

    public List<TraceEntry> After(long number)
    {
        lock (_gate)
        {
            // A greater number comes from before a restart.
            return [.. _entries.Where(each => each.Number > number || number > _number)];
        }
    }

    public void AddOutgoing(OcpiCall call, JsonNode? body, OcpiResponse response, TimeSpan took) =>
        Add(
            new TraceEntry(
                false, call.Method.Method,
                call is { Module: ModuleIds.Credentials } && call.Method == HttpMethod.Get
                    ? "versions"
                    : OcpiMask.Path(call.Module, call.Side, call.Path),
                response.HttpStatus, response.StatusCode, took,
                response.IsSuccess ? null : response.Why),
            (body, call.BodyKind), (response.Data, call.DataKind));

    /// <summary>Adds an entry. The bodies of a failed request are always kept.</summary>
    public void Add(
        TraceEntry entry, (JsonNode? Json, ObjectKind Kind) request,
        (JsonNode? Json, ObjectKind Kind) response)
    {
        DateTimeOffset now = clock.GetUtcNow();
        if (!entry.IsSuccess || now.UtcTicks < Interlocked.Read(ref _bodiesUntil))
        {
            entry = entry with
            {
                Request = OcpiMask.Body(request.Json, request.Kind),
                Response = OcpiMask.Body(response.Json, response.Kind),
            };
        }

        Interlocked.Increment(ref _counts[IndexOf(entry.IsIncoming, entry.IsSuccess)]);
        lock (_gate)
        {
            _entries.Enqueue(entry with { Number = ++_number, At = now });
            if (_entries.Count > OcpiLimits.TraceEntriesMax)
            {
                _entries.Dequeue();
            }
        }
    }

    private static int IndexOf(bool isIncoming, bool isSuccess) =>
        (isIncoming ? 2 : 0) + (isSuccess ? 1 : 0);
}
