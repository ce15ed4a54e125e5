using System.Collections.Concurrent;
using Tomada.Api.Control;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Cli.Publish;

/// <summary>
/// Puts a folder's sites, prices and EVSEs on the ledger, each in a transaction of its own, except
/// for what is there already: a second run changes nothing, and takes up one that was interrupted.
/// </summary>
/// <param name="control">The company's own node.</param>
/// <param name="progress">Told now and then how far it is.</param>
internal sealed class PublishRun(ControlClient control, Action<string> progress)
{
    /// <summary>Transactions on their way at once: many come into one block.</summary>
    private const int AtOnce = 64;

    /// <summary>How often progress is said, in steps.</summary>
    private const int SaidEvery = 100;

    private readonly ConcurrentDictionary<string, int> _refused = new(StringComparer.Ordinal);
    private readonly SortedSet<string> _onLedger = new(StringComparer.Ordinal);
    private readonly SortedDictionary<EvseId, SetEvseAvailability> _offers = [];
    private int _published;
    private int _unchanged;
    private int _done;

    public int Published => _published;

    /// <summary>Transactions that were not needed.</summary>
    public int Unchanged => _unchanged;

    /// <summary>What the rules refused, by their words.</summary>
    public IReadOnlyDictionary<string, int> Refused => _refused;

    /// <summary>EVSEs of the company that the ledger has and the folder has not.</summary>
    public IReadOnlyCollection<EvseId> Others { get; private set; } = [];

    /// <param name="stations">What is published.</param>
    /// <param name="keyOf">The key of an EVSE's station.</param>
    /// <param name="offer">For how long working EVSEs are offered; null: they are not.</param>
    /// <param name="stop">Ends it between two transactions.</param>
    public async Task RunAsync(
        FolderStations stations, Func<FolderEvse, PublicKey> keyOf, TimeSpan? offer,
        CancellationToken stop)
    {
        foreach (Body each in await control.PublishedAsync(stop))
        {
            _onLedger.Add(KeyOf(each));
            if (each is SetEvseAvailability said)
            {
                _offers[said.Evse] = said;
            }
        }

        Others = [.. _offers.Keys.Except(stations.Evses.Select(each => each.Id))];
        int all = stations.First.Count + stations.Evses.Count;
        await EachAsync(stations.First, all, stop);
        await EachAsync(
            stations.Evses.Select(each => new PutEvse(
                each.Id, each.Location, keyOf(each), each.Connectors, each.Tariff)),
            all,
            stop);
        if (offer is { } time)
        {
            Timestamp now = Timestamp.Parse((await control.StatusAsync(stop)).LedgerNow);
            await EachAsync(
                stations.Evses.Where(each => each.IsOffered && !IsOffered(each.Id, now, time))
                    .Select(each => new SetEvseAvailability(
                        each.Id, Availability.Available, now.Plus(time)))
                    .Concat(stations.Evses
                        .Where(each => !each.IsOffered && StillHolds(each.Id, now))
                        .Select(each => new SetEvseAvailability(
                            each.Id, Availability.Inoperative, now.Plus(time)))),
                all,
                stop);
        }
    }

    /// <summary>An offer that still holds for half of the time is not renewed.</summary>
    private bool IsOffered(EvseId evse, Timestamp now, TimeSpan time) =>
        _offers.TryGetValue(evse, out SetEvseAvailability? said)
        && said.Availability == Availability.Available
        && said.ValidUntil >= now.Plus(time / 2);

    /// <summary>Whether the ledger offers it since an earlier run, when that was true.</summary>
    private bool StillHolds(EvseId evse, Timestamp now) =>
        _offers.TryGetValue(evse, out SetEvseAvailability? said)
        && said.Availability == Availability.Available && said.ValidUntil > now;

    private static string KeyOf(Body body) => Digest.Of(Body.Codec.Encode(body)).ToString();

    private Task EachAsync(IEnumerable<Body> bodies, int all, CancellationToken stop) =>
        Parallel.ForEachAsync(
            bodies,
            new ParallelOptions { MaxDegreeOfParallelism = AtOnce, CancellationToken = stop },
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
                if (done % SaidEvery == 0)
                {
                    progress($"{done} of {Math.Max(all, done)}: {_published} published, "
                        + $"{_unchanged} there already");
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
                $"{body.Kind} was {answer.Explanation}", 1, (_, count) => count + 1);
        }
    }
}
