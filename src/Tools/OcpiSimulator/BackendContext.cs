using System.Collections.Concurrent;
using System.Text.Json.Nodes;

namespace Tomada.OcpiSimulator;

/// <summary>Holds what all parts of one backend share, and wakes the callers that wait.</summary>
internal sealed class BackendContext(BackendOptions options)
{
    private TaskCompletionSource _changed = NewSignal();

    public BackendOptions Options => options;

    public Schema Schema { get; } = Schema.Of(options.Version);

    public bool Is211 => options.Version == Wire.V211;

    public Quirks Quirks { get; set; } = options.Quirks;

    public bool IsOnline { get; set; } = true;

    /// <summary>The scheme, host and port of the listener.</summary>
    public string Origin { get; set; } = "";

    public ConcurrentQueue<string> Violations { get; } = new();

    public ConcurrentQueue<ReceivedRequest> Requests { get; } = new();

    /// <summary>The present, in the whole milliseconds that the backend writes.</summary>
    public DateTimeOffset Now =>
        DateTimeOffset.FromUnixTimeMilliseconds(options.Time.GetUtcNow().ToUnixTimeMilliseconds());

    public static string NewId() => Guid.NewGuid().ToString("N");

    public bool Has(Quirks quirk) => (Quirks & quirk) != 0;

    public string UrlOf(string path) => $"{Origin}/ocpi/{options.Version}/{path}";

    public JsonObject Touch(JsonObject target) =>
        target.With("last_updated", OcpiJson.FormatTime(Now));

    public void Record(ReceivedRequest request) => Append(Requests, request);

    public void AddViolation(string text)
    {
        options.Log?.Invoke($"Violation: {text}");
        Append(Violations, text);
    }

    /// <summary>Records an object's violations, and returns the first that rejects it.</summary>
    public string? Validate(object source, string kind, JsonNode? value, bool isPatch = false)
    {
        List<Fault> faults = Schema.Check(kind, value, isPatch);
        faults.ForEach(fault => AddViolation($"{source}: {fault.Text}"));
        return faults.Find(fault => fault.Rejects)?.Text;
    }

    /// <summary>Validates a request's body, and returns the rejection or null.</summary>
    public OcpiReply? Reject(ReceivedRequest request, string kind, JsonObject? body)
    {
        bool isPatch = request.Method == "PATCH";
        string? fault = Validate(request, kind, body, isPatch);
        if (fault is null && !isPatch && Has(Quirks.NullsRequired))
        {
            fault = Schema.AddNulls(kind, body!.Copy()) is { } field
                ? $"{field}: field required"
                : null;
        }

        return fault is null ? null : OcpiReply.Invalid(fault);
    }

    /// <summary>Records a violation and returns its rejection.</summary>
    public OcpiReply Reject(ReceivedRequest request, string fault)
    {
        AddViolation($"{request}: {fault}");
        return OcpiReply.Invalid(fault);
    }

    public void Signal() => Interlocked.Exchange(ref _changed, NewSignal()).SetResult();

    /// <summary>Calls <paramref name="find"/> after each change until it returns a value.</summary>
    public async Task<T> WaitAsync<T>(Func<T?> find, string description)
        where T : class
    {
        using CancellationTokenSource timeout = new(options.WaitTimeout);
        while (true)
        {
            Task changed = Volatile.Read(ref _changed).Task;
            if (find() is { } found)
            {
                return found;
            }

            try
            {
                await changed.WaitAsync(timeout.Token);
            }
            catch (OperationCanceledException)
            {
                throw new TimeoutException(
                    $"{options.Party} timed out waiting for {description}. "
                    + $"Violations: [{string.Join("; ", Violations.TakeLast(5))}]. "
                    + $"Last requests: [{string.Join("; ", Requests.TakeLast(8))}].");
            }
        }
    }

    private static TaskCompletionSource NewSignal() =>
        new(TaskCreationOptions.RunContinuationsAsynchronously);

    private void Append<T>(ConcurrentQueue<T> history, T item)
    {
        history.Enqueue(item);
        if (history.Count > SimulatorLimits.HistoryMax)
        {
            history.TryDequeue(out _);
        }

        Signal();
    }
}
