using Tomada.Api.Control;
using Tomada.Primitives;

namespace Tomada.Faults.Workloads;

/// <summary>
/// One company's staff who change data that only its own node has. They do one job at a time.
/// </summary>
internal sealed class Office(
    WorkloadSite site, IReadOnlyList<CompanyId> companies, Staff staff, Journal journal)
    : IDisposable
{
    private readonly SemaphoreSlim _turn = new(1);
    private readonly CredentialClerk _clerk = new(site, journal);
    private readonly Bookkeeper _bookkeeper = new(site.Id, companies, journal);

    private delegate Task Job(ControlClient control, CancellationToken stop);

    private Job[] DailyJobs =>
    [
        _clerk.TryRevokedAsync,
        _clerk.RotateAsync,
        (control, stop) => _bookkeeper.WorkAsync(control, Math.Max(1, staff.Settled), stop),
    ];

    /// <summary>Does the daily jobs, as far as the node responds.</summary>
    public async Task TryWorkAsync(CancellationToken stop)
    {
        try
        {
            foreach (Job job in DailyJobs)
            {
                await site.CallAsync((control, late) => RunAsync(job, control, late), stop);
            }
        }
        catch (Exception failure) when (WorkloadSite.IsOutage(failure, stop))
        {
            // The next attempt continues.
        }
    }

    /// <summary>Tries and changes credentials, and pays and invoices the closed periods.</summary>
    public Task WorkAsync(CancellationToken stop) => FinishAsync(DailyJobs, stop);

    /// <summary>Closes the period first, so that there are new payments and invoices.</summary>
    public async Task CloseAndWorkAsync(CancellationToken stop)
    {
        await Wait.UntilAsync(
            $"{site.Id} to close the period", limit => staff.TryCloseAsync(site, limit), stop);
        await WorkAsync(stop);
    }

    /// <summary>Records what the node has, for the search for lost changes.</summary>
    public Task TakeInventoryAsync(CancellationToken stop) => FinishAsync([ListAsync], stop);

    /// <summary>Ends a recovery. It does the daily jobs before and after it confirms.</summary>
    public Task ReviewAsync(CancellationToken stop) =>
        FinishAsync([ListAsync, .. DailyJobs, _clerk.ConfirmAsync, .. DailyJobs], stop);

    public void Dispose() => _turn.Dispose();

    private async Task FinishAsync(Job[] jobs, CancellationToken stop)
    {
        foreach (Job job in jobs)
        {
            await site.RetryAsync((control, late) => RunAsync(job, control, late), stop);
        }
    }

    private async Task<bool> RunAsync(Job job, ControlClient control, CancellationToken stop)
    {
        await _turn.WaitAsync(stop);
        try
        {
            await job(control, stop);
            return true;
        }
        finally
        {
            _turn.Release();
        }
    }

    private async Task ListAsync(ControlClient control, CancellationToken stop)
    {
        DateTimeOffset from = Journal.Now;
        DateTimeOffset since = from - WorkloadLimits.InventoryAge;
        HashSet<string> items = await CredentialClerk.ListAsync(control, stop);
        items.UnionWith(await _bookkeeper.ListAsync(control, since, stop));
        journal.Add(new Inventory(site.Id, since, [.. items]), from, Response.Accepted, null);
    }
}
