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
    private readonly SortedSet<string> _onLedger = new(StringComparer.Ordinal);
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
            _onLedger.Add(KeyOf(each));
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
                stations.Evses.Where(each => each.IsOffered && !IsOffered(each.Id, now, time)
                        && !IsOutOfOrder(each.Id, now))
                    .Select(each => new SetEvseAvailability(
                        each.Id, Availability.Available, now.Plus(time),
                        _offers.GetValueOrDefault(each.Id)?.Reservable))
                    .Concat(stations.Evses
                        .Where(each => !each.IsOffered && HasValidOffer(each.Id, now))
                        .Select(each => new SetEvseAvailability(
                            each.Id, Availability.Inoperative, now.Plus(time)))),
                all,
                stop);
        }
    }

    /// <summary>
    /// Checks for an offer that lasts at least half the time, and needs no renewal.
    /// </summary>
    private bool IsOffered(EvseId evse, Timestamp now, TimeSpan time) =>
        _offers.TryGetValue(evse, out SetEvseAvailability? existing)
        && existing.Availability == Availability.Available
        && existing.ValidUntil >= now.Plus(time / 2);

    /// <summary>Only staff or the station report a fault, so a folder must not undo it.</summary>
    private bool IsOutOfOrder(EvseId evse, Timestamp now) =>
        _offers.TryGetValue(evse, out SetEvseAvailability? existing)
        && existing.Availability == Availability.OutOfOrder && existing.ValidUntil > now;

    /// <summary>Checks whether an offer from an earlier run is still valid.</summary>
    private bool HasValidOffer(EvseId evse, Timestamp now) =>
        _offers.TryGetValue(evse, out SetEvseAvailability? existing)
        && existing.Availability == Availability.Available && existing.ValidUntil > now;

    private static string KeyOf(Body body) => Digest.Of(Body.Codec.Encode(body)).ToString();

    private Task SubmitAllAsync(IEnumerable<Body> bodies, int all, CancellationToken stop) =>
        Parallel.ForEachAsync(
            bodies,
            new ParallelOptions { MaxDegreeOfParallelism = InFlightMax, CancellationToken = stop },
            async (body, ct) =>
            {
                if (_onLedger.Contains(KeyOf(body)))
                {
                    Interlocked.Increment(ref _unchanged);
                }
                else
                {
                    await SubmitAsync(body, ct);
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
