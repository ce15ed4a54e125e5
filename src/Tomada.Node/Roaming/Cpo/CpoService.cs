using Tomada.Node.Storage;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Cpo;

/// <summary>
/// The CPO's side of ad hoc charging: it authorizes cards, follows sessions and bills them. It does
/// not know how charging stations are connected. All members are safe on any thread.
/// </summary>
internal sealed class CpoService
{
    private readonly CpoParts _parts;
    private readonly SessionBook _book;
    private readonly Func<Digest, SessionWorker> _createWorker;

    /// <param name="parts">The rest of the node.</param>
    /// <param name="database">Opened with <see cref="CpoStore.Extension"/>.</param>
    public CpoService(CpoParts parts, NodeStore database)
    {
        _parts = parts;
        Store = new CpoStore(database, parts.Wall);
        _book = new SessionBook(Store, parts.Logger);
        SessionPricing pricing = new(Store);
        VoucherChecks checks = new(parts, _book, pricing);
        EmspCalls emsp = new(parts, _book, pricing, checks);
        SessionBilling billing = new(parts, _book, pricing, new(CpoLimits.SubmissionsMax));
        RemoteOrders orders = new(parts, Store, _book, pricing, checks);
        _createWorker = id => new SessionWorker(id, parts, _book, pricing, emsp, billing);
        Cards = new CardAuthorizer(parts, Store, pricing, checks);
        Reports = new ReportIntake(parts, Store, _book, pricing);
        Reserved = new ReservedSessions(parts, _book, emsp);
        Review = new SessionReview(parts, _book, pricing);
        parts.Calls.Handle(RoamingCalls.Start, orders.StartAsync);
        parts.Calls.Handle(RoamingCalls.Stop, orders.StopAsync);
    }

    public TimeProvider Wall => _parts.Wall;

    public CpoStore Store { get; }

    public CardAuthorizer Cards { get; }

    public ReportIntake Reports { get; }

    public ReservedSessions Reserved { get; }

    public SessionReview Review { get; }

    /// <summary>Works until it is canceled. An exception is a defect or a failed disk.</summary>
    public async Task RunAsync(CancellationToken ct)
    {
        using CancellationTokenSource stop = CancellationTokenSource.CreateLinkedTokenSource(ct);
        TaskCompletionSource failed = new(TaskCreationOptions.RunContinuationsAsynchronously);
        Task[] work =
        [
            Task.Run(() => Store.RunAsync(stop.Token), CancellationToken.None),
            Task.Run(() => PruneAsync(stop.Token), CancellationToken.None),
            StartWorkersAsync(failed, stop.Token),
        ];
        try
        {
            await await Task.WhenAny([.. work, failed.Task]);
        }
        finally
        {
            await stop.CancelAsync();
            await Task.WhenAll(work).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            _book.Stop();
        }
    }

    private async Task StartWorkersAsync(TaskCompletionSource failed, CancellationToken ct)
    {
        await foreach (Digest id in _book.Opened.ReadAllAsync(ct))
        {
            _ = Task.Run(() => WorkAsync(id), ct);
        }

        async Task WorkAsync(Digest id)
        {
            try
            {
                await _createWorker(id).RunAsync(ct);
            }
            catch (Exception defect) when (defect is not OperationCanceledException)
            {
                failed.TrySetException(defect);
            }
        }
    }

    private async Task PruneAsync(CancellationToken ct)
    {
        while (true)
        {
            bool hasMore = Store.Prune(_parts.Ledger.Now());
            await Task.Delay(
                hasMore ? CpoLimits.RetryMin : CpoLimits.PruneInterval, _parts.Wall, ct);
        }
    }
}
