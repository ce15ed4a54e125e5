using Microsoft.Data.Sqlite;
using Tomada.Ledger;
using Tomada.Node.Common.Work;
using Tomada.Node.Storage.Outages;
using Tomada.Primitives;
using Tomada.Replication;

namespace Tomada.Node.Chain;

/// <summary>Checks regularly whether each EVSE of the network is up, and logs outages.</summary>
/// <param name="ledger">The ledger.</param>
/// <param name="log">Receives the outages.</param>
/// <param name="stationsAsync">Returns the company's own charging stations.</param>
/// <param name="others">Returns what the other CPOs report, or null if no peer is connected.
/// </param>
/// <param name="wall">The wall clock.</param>
internal sealed class OutageWatch(
    LedgerClient ledger,
    OutageLog log,
    Func<CancellationToken, Task<IReadOnlyList<StationShown>>> stationsAsync,
    Func<OutlookView?> others,
    TimeProvider wall)
{
    private readonly OwnEvses _own = new(ledger.Self);

    public Worker CreateWorker()
    {
        Timestamp previous = Now();
        return new("outages", async stop =>
        {
            previous = await CheckAsync(previous, stop);
            return Due.In(OutageLimits.CheckPeriod);
        })
        { StartAfter = OutageLimits.StartGrace };
    }

    /// <summary>Checks all EVSEs once, and returns the time of the check.</summary>
    internal async Task<Timestamp> CheckAsync(Timestamp previous, CancellationToken stop)
    {
        IReadOnlyList<StationShown> stations = await stationsAsync(stop);
        LedgerState state = ledger.State;
        _own.Update(state.Evses, state.Calendar, stations);
        IEnumerable<EvseId> down = _own.Published
            .Where(each => each.Shown is not { Source: StatusSource.Station, IsOut: false })
            .Select(each => each.Id);
        OutlookView? reported = others();
        if (reported is (var book, var atMs))
        {
            down = down.Concat(
                book.ListDown(state.Evses.Keys.Where(each => each.Company != ledger.Self), atMs));
        }

        Timestamp now = new(Math.Max(Now().UnixMs, previous.UnixMs));
        try
        {
            log.Record(down, IsUnchecked, previous, now);
        }
        catch (SqliteException)
        {
            // The disk is full or failing, which the health checks report. The next check retries.
        }

        return now;

        // A node without peers must not count its own isolation against other companies.
        bool IsUnchecked(EvseId evse) =>
            reported is null && evse.Company != ledger.Self && state.Evses.ContainsKey(evse);
    }

    private Timestamp Now() =>
        ledger.State.Clock.ToLedger(new(wall.GetUtcNow().ToUnixTimeMilliseconds()));
}
