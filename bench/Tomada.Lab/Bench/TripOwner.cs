using System.Collections.Concurrent;
using Tomada.Api.Control;
using Tomada.Demo.Scenario;
using Tomada.Ledger;
using Tomada.Node.Roaming.Cpo.Reservations;
using Tomada.Primitives;

namespace Tomada.Lab.Bench;

/// <summary>
/// A company whose stations say yes at once. Its acceptances go together as those of a node's own
/// desk do.
/// </summary>
internal sealed class TripOwner(DemoCompany company) : IDisposable
{
    private readonly Lock _gate = new();
    private readonly Acceptances _acceptances = new();
    private readonly Dictionary<LegId, TaskCompletionSource<SubmitAnswer>> _asked = [];
    private readonly ConcurrentBag<ControlConnection> _idle = [];

    public CompanyId Company => company.Id;

    /// <summary>How the transaction ended that accepted the leg.</summary>
    public Task<SubmitAnswer> AcceptAsync(LegId leg)
    {
        TaskCompletionSource<SubmitAnswer> end =
            new(TaskCreationOptions.RunContinuationsAsynchronously);
        lock (_gate)
        {
            _asked.Add(leg, end);
            _acceptances.Add(leg);
        }

        Send();
        return end.Task;
    }

    public void Dispose()
    {
        foreach (ControlConnection each in _idle)
        {
            each.Dispose();
        }
    }

    private void Send()
    {
        List<Body> bodies;
        lock (_gate)
        {
            bodies = _acceptances.Take(_ => true);
        }

        bodies.ForEach(body => _ = TellAsync(body));
    }

    private async Task TellAsync(Body body)
    {
        Task<SubmitAnswer> answer = SubmitAsync(body);
        await ((Task)answer).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        lock (_gate)
        {
            _acceptances.Ended(body);
            foreach (LegId leg in Acceptances.LegsOf(body))
            {
                _asked.Remove(leg, out TaskCompletionSource<SubmitAnswer>? end);
                end!.SetFromTask(answer);
            }
        }

        Send();
    }

    private async Task<SubmitAnswer> SubmitAsync(Body body)
    {
        if (!_idle.TryTake(out ControlConnection? connection))
        {
            connection = await ControlConnection.OpenAsync(company, CancellationToken.None);
        }

        try
        {
            return await connection.SubmitAsync(body, CancellationToken.None);
        }
        finally
        {
            _idle.Add(connection);
        }
    }
}
