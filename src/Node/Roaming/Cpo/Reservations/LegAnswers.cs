using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Cpo.Reservations;

/// <summary>Submits the responses to held legs, one at a time for each leg. Thread-safe.</summary>
internal sealed class LegAnswers(HandlerLedger ledger)
{
    private readonly Lock _gate = new();
    private readonly Acceptances _acceptances = new();

    public LedgerSubmitter Submitter { get; } = new(ledger);

    /// <summary>Returns whether to stop waiting for an EVSE's response to a hold. The other half of
    /// the time until the trip's deadline is left for the rejection.</summary>
    public bool IsOverdue(Trip trip, TimeSpan waited, TimeSpan timeout) => waited > timeout
        || waited > trip.DecideBy.Since(ledger.Now()) / ledger.State().Clock.Factor / 2;

    /// <summary>Responds to a hold. Repeat it until the ledger shows the response.</summary>
    /// <param name="leg">The leg.</param>
    /// <param name="refused">Why it is rejected. Null accepts it with the next <see cref="Send"/>.
    /// </param>
    /// <param name="ct">Canceled when the node stops.</param>
    public void Add(LegId leg, RefusalReason? refused, CancellationToken ct)
    {
        lock (_gate)
        {
            // A leg that waits for its retry would hold up all that share a transaction with it.
            string key = $"{leg}";
            if (_acceptances.Has(leg) || Submitter.IsRunning(key) || Submitter.IsPaused(key)
                || !IsHeld(leg))
            {
                return;
            }

            if (refused is null && ledger.State().Trips.GetValueOrDefault(leg.Trip)
                is { Replaces: null })
            {
                _acceptances.Add(leg);
            }
            else
            {
                Submitter.TryStart(key, new AnswerLeg(leg, refused), ct);
            }
        }
    }

    /// <summary>Submits the acceptances whose turn it is.</summary>
    public void Send(CancellationToken ct)
    {
        lock (_gate)
        {
            foreach (Body body in _acceptances.Take(IsHeld))
            {
                string key = $"{Acceptances.LegsOf(body)[0]}";
                if (!Submitter.TryStart(key, body, ct, () => End(body)))
                {
                    _acceptances.Ended(body);
                }
            }
        }

        void End(Body body)
        {
            lock (_gate)
            {
                _acceptances.Ended(body);
                Send(ct);
            }
        }
    }

    private bool IsHeld(LegId leg) => ledger.State().FindLeg(leg)?.State == LegState.Held;
}
