using System.Collections.Concurrent;

namespace Tomada.Lab.Bench.Sessions;

/// <summary>What one session is billed.</summary>
internal sealed record SessionTotal(SessionKind Kind, long EnergyWh, long Cents);

/// <summary>Prices the sessions without the product's code, and compares the CDRs.</summary>
internal sealed class SessionTotals
{
    /// <summary>The price in the simulated backend's own tariff.</summary>
    private const int BackendCentsPerKwh = 200;

    private readonly ConcurrentQueue<SessionTotal> _expected = [];

    public int Count => _expected.Count;

    public void Expect(SessionKind kind, long energyWh)
    {
        int price = kind == SessionKind.Ocpi ? BackendCentsPerKwh : BenchStations.CentsPerKwh;
        _expected.Enqueue(new(kind, energyWh, ((energyWh * price) + 500) / 1_000));
    }

    /// <summary>Describes each session without its CDR, and each CDR without a session.</summary>
    public List<string> Compare(IEnumerable<SessionTotal> accepted) =>
    [
        .. from each in _expected.Select(total => (Total: total, Sign: 1))
               .Concat(accepted.Select(total => (Total: total, Sign: -1)))
           group each.Sign by each.Total into same
           let missing = same.Sum()
           from _ in Enumerable.Range(0, Math.Abs(missing))
           select $"{(missing > 0 ? "Missing" : "Unexpected")} CDR: {same.Key.Kind}, "
               + $"{same.Key.EnergyWh} Wh, {same.Key.Cents} cents",
    ];
}
