using Tomada.Primitives;

namespace Tomada.Faults.Workloads;

/// <summary>Records every request and its response. Any thread may use it.</summary>
internal sealed class Journal
{
    private readonly Lock _gate = new();
    private readonly List<Operation> _operations = [];
    private readonly List<LossWindow> _losses = [];
    private readonly Dictionary<(CompanyId, string), DateTimeOffset> _latest = [];
    private int _completed;

    public static DateTimeOffset Now => TimeProvider.System.GetUtcNow();

    /// <summary>The number of operations that succeeded.</summary>
    public int Completed => Volatile.Read(ref _completed);

    public bool IsFull => Read(() => _operations.Count >= WorkloadLimits.OperationsMax);

    public Operation[] CopyOperations() => Read(_operations.ToArray);

    public LossWindow[] CopyLosses() => Read(_losses.ToArray);

    /// <summary>Returns whether an operation of a kind began after a time and succeeded.</summary>
    public bool HasSucceeded(CompanyId company, string kind, DateTimeOffset since) =>
        Read(() => _latest.GetValueOrDefault((company, kind)) >= since);

    public void Add(Operation operation, DateTimeOffset from, Response response, string? why)
    {
        lock (_gate)
        {
            _operations.Add(
                operation with { From = from, Until = Now, Response = response, Why = why });
            if (response == Response.Accepted)
            {
                _completed++;
                _latest[(operation.Company, operation.Kind)] = from;
            }
        }
    }

    public void Add(LossWindow loss)
    {
        lock (_gate)
        {
            _losses.Add(loss);
        }
    }

    private T Read<T>(Func<T> read)
    {
        lock (_gate)
        {
            return read();
        }
    }
}
