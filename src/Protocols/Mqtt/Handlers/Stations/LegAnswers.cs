using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Node.Handlers.Stations;

/// <summary>Brings an owner's answers to the ledger, one at a time for each leg.</summary>
internal sealed class LegAnswers(Submitter submitter)
{
    private readonly Acceptances _acceptances = new();

    // The submitter's keys of what was taken from them.
    private readonly HashSet<string> _onTheirWay = [];

    /// <summary>Answers a held leg; it may be said again until the ledger shows it.</summary>
    /// <param name="state">The newest.</param>
    /// <param name="leg">Of one of its trips.</param>
    /// <param name="refused">Why not; null accepts.</param>
    /// <param name="ct">Stops the node.</param>
    public void Add(LedgerState state, LegId leg, RefusalReason? refused, CancellationToken ct)
    {
        // One that rests would hold up all that go together with it.
        string key = KeyOf(leg);
        if (_acceptances.Has(leg) || submitter.IsRunning(key) || submitter.Rests(key))
        {
            return;
        }

        if (refused is null && state.Trips[leg.Trip].Replaces is null)
        {
            _acceptances.Add(leg);
        }
        else
        {
            submitter.Submit(key, new AnswerLeg(leg, refused), ct);
        }
    }

    /// <summary>Submits the acceptances whose turn it is.</summary>
    public void Send(LedgerState state, CancellationToken ct)
    {
        foreach (Body body in _acceptances.Take(leg => IsHeld(state, leg)))
        {
            string key = KeyOf(Acceptances.LegsOf(body)[0]);
            submitter.Submit(key, body, ct);
            if (submitter.IsRunning(key))
            {
                _onTheirWay.Add(key);
            }
            else
            {
                // It was refused lately; held trips are looked at again as time passes.
                _acceptances.Ended(body);
            }
        }
    }

    public void On(HandlerInput.Submitted ended)
    {
        if (_onTheirWay.Remove(ended.Key))
        {
            _acceptances.Ended(ended.Body);
        }
    }

    private static string KeyOf(LegId leg) => $"answer {leg}";

    private static bool IsHeld(LedgerState state, LegId leg) =>
        state.Trips.TryGetValue(leg.Trip, out Trip? trip)
        && trip.Legs[leg.Number - 1].State == LegState.Held;
}
