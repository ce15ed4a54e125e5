using System.Diagnostics;
using Tomada.Api.Control;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Lab.Bench;

/// <summary>
/// Drivers who ask one after the other, each at another home company, and the owners of their
/// EVSEs, who accept as soon as the trip is held in a block.
/// </summary>
/// <param name="companies">A connection to each, in driving order.</param>
/// <param name="owners">The same companies, as they answer all drivers.</param>
/// <param name="next">What the next driver asks for.</param>
/// <param name="first">Whose driver is the first.</param>
/// <param name="staysHome">Whether all further drivers are that company's too.</param>
internal sealed class TripDriver(
    IReadOnlyList<ControlConnection> companies,
    IReadOnlyList<TripOwner> owners,
    Func<ProposeTrip> next,
    int first,
    bool staysHome) : ISubmitter
{
    private readonly List<Sample> _refusals = [];
    private readonly List<double> _blocksPerTrip = [];
    private int _asked;

    /// <summary>For each trip, the blocks from its hold to its confirmation, inclusive.</summary>
    public IReadOnlyList<double> BlocksPerTrip => _blocksPerTrip;

    /// <summary>Answers that somebody else has the window.</summary>
    public IReadOnlyList<Sample> Refusals => _refusals;

    /// <summary>The newest trip that every owner has accepted.</summary>
    public TripId? Confirmed { get; private set; }

    /// <summary>
    /// Asks until the trip is confirmed, or refused because its time is taken. It is not stopped
    /// half-way: owners would owe an answer while the next load is measured.
    /// </summary>
    public async Task<string?> SubmitAsync(CancellationToken stop)
    {
        long started = Stopwatch.GetTimestamp();
        int home = staysHome ? first : (first + _asked++) % companies.Count;
        ProposeTrip proposal = next();
        SubmitAnswer held = await companies[home].SubmitAsync(proposal, CancellationToken.None);
        if (held.Outcome == nameof(OutcomeCode.WindowTaken))
        {
            _refusals.Add(new Sample(started, Stopwatch.GetTimestamp()));
            return null;
        }

        if (held.Outcome != nameof(OutcomeCode.Applied))
        {
            return held.Explanation;
        }

        TripId trip = new(Digest.Parse(held.Id));
        SubmitAnswer[] accepted = await Task.WhenAll(proposal.Legs.Select((leg, i) => owners
            .First(owner => owner.Company == leg.Evse.Company)
            .AcceptAsync(new LegId(trip, i + 1))));
        if (accepted.FirstOrDefault(each => each.Outcome != nameof(OutcomeCode.Applied))
            is { } refused)
        {
            return refused.Explanation;
        }

        Confirmed = trip;
        _blocksPerTrip.Add(accepted.Max(each => each.Height) - held.Height + 1);
        return null;
    }

    public void Dispose()
    {
        foreach (ControlConnection each in companies)
        {
            each.Dispose();
        }
    }
}
