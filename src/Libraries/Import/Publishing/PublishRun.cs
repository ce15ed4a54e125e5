using System.Collections.Concurrent;
using Tomada.Api.Control;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Import.Publishing;

/// <summary>
/// Publishes a folder's tariffs, locations and EVSEs, one transaction each. It skips what is
/// already on the ledger, so a second run changes nothing or resumes an interrupted one.
/// </summary>
/// <param name="control">The company's own node.</param>
/// <param name="progress">Receives progress messages.</param>
public sealed class PublishRun(ControlClient control, Action<string> progress)
{
    /// <summary>Transactions in flight, so that many share a block.</summary>
    private const int InFlightMax = 64;

    /// <summary>The number of transactions between progress messages.</summary>
    private const int ProgressEvery = 100;

    private readonly ConcurrentDictionary<string, int> _refused = new(StringComparer.Ordinal);
    private readonly Dictionary<string, Body> _onLedger = [];
    private readonly SortedDictionary<EvseId, SetEvseAvailability> _offers = [];
    private readonly Dictionary<EvseId, PutEvse> _evses = [];
    private int _published;
    private int _unchanged;
    private int _done;

    public int Published => _published;

    /// <summary>Transactions that were not needed.</summary>
    public int Unchanged => _unchanged;

    /// <summary>How many transactions were rejected, by reason.</summary>
    public IReadOnlyDictionary<string, int> Refused => _refused;

    /// <summary>The company's EVSEs that are on the ledger but not in the folder.</summary>
    public IReadOnlyCollection<EvseId> Others { get; private set; } = [];

    /// <summary>Reads what is on the ledger. Call it before the other methods.</summary>
    public async Task ReadLedgerAsync(CancellationToken stop)
    {
        foreach (PutEvse each in (await control.WithdrawnAsync(stop)).OfType<PutEvse>())
        {
            _evses[each.Evse] = each;
        }

        foreach (Body each in await control.PublishedAsync(stop))
        {
            _onLedger[PublishedRecords.KeyOf(each)] = each;
            if (each is PutEvse evse)
            {
                _evses[evse.Evse] = evse;
            }

            if (each is SetEvseAvailability existing)
            {
                _offers[existing.Evse] = existing;
            }
        }
    }

    /// <summary>Returns an EVSE as it was last published, or null.</summary>
    public PutEvse? Find(EvseId evse) => _evses.GetValueOrDefault(evse);

    /// <param name="stations">What is published.</param>
    /// <param name="keyOf">The key of an EVSE's station; null keeps the published one.</param>
    /// <param name="offer">How long working EVSEs are offered; null changes no offer.</param>
    /// <param name="stop">Cancels between transactions.</param>
    public async Task RunAsync(
        FolderStations stations, Func<FolderEvse, PublicKey?> keyOf, TimeSpan? offer,
        CancellationToken stop)
    {
        Others = [.. _offers.Keys.Except(stations.Evses.Select(each => each.Id))];
        int all = stations.First.Count + stations.Evses.Count;
        await SubmitAllAsync(stations.First, all, stop);
        await SubmitAllAsync(
            stations.Evses.Select(each => each.Update(Find(each.Id), keyOf(each))), all, stop);
        if (offer is { } time)
        {
            Timestamp now = Timestamp.Parse((await control.StatusAsync(stop)).LedgerNow);
            await SubmitAllAsync(
                stations.Evses.Select(each => FindOffer(each, now, time)).OfType<Body>(), all,
                stop);
        }
    }

    /// <summary>Returns the change that an EVSE's offer needs, or null.</summary>
    private SetEvseAvailability? FindOffer(FolderEvse evse, Timestamp now, TimeSpan time)
    {
        SetEvseAvailability? old = _offers.GetValueOrDefault(evse.Id);
        return (evse.IsOffered, old?.Availability) switch
        {
            // Only staff or the station report a fault, so a folder must not undo it.
            (true, Availability.OutOfOrder) when old!.ValidUntil > now => null,
            (true, Availability.Available) when old!.ValidUntil >= now.Plus(time / 2) => null,
            (true, _) => new(evse.Id, Availability.Available, now.Plus(time), old?.Reservable),
            (false, Availability.Available) when old!.ValidUntil > now =>
                new(evse.Id, Availability.Inoperative, now.Plus(time)),
            _ => null,
        };
    }

    private Task SubmitAllAsync(IEnumerable<Body> bodies, int all, CancellationToken stop) =>
        Parallel.ForEachAsync(
            bodies,
            new ParallelOptions { MaxDegreeOfParallelism = InFlightMax, CancellationToken = stop },
            async (body, ct) =>
            {
                Body? published = _onLedger.GetValueOrDefault(PublishedRecords.KeyOf(body));
                if (new RecordChange(body, published).IsNeeded)
                {
                    await SubmitAsync(body, ct);
                }
                else
                {
                    Interlocked.Increment(ref _unchanged);
                }

                int done = Interlocked.Increment(ref _done);
                if (done % ProgressEvery == 0)
                {
                    progress($"{done} of {Math.Max(all, done)} done: {_published} published, "
                        + $"{_unchanged} unchanged");
                }
            });

    private async Task SubmitAsync(Body body, CancellationToken stop)
    {
        SubmitAnswer answer = await control.SubmitAsync(body, stop);
        if (answer.Outcome == nameof(OutcomeCode.Applied))
        {
            Interlocked.Increment(ref _published);
        }
        else
        {
            _refused.AddOrUpdate(
                $"{body.Kind}: {answer.Message()}", 1, (_, count) => count + 1);
        }
    }
}
