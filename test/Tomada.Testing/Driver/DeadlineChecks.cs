using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Testing.Driver;

/// <summary>
/// Checks that a member gets its whole time to respond, counted while the network can decide.
/// </summary>
internal sealed class DeadlineChecks(Market market)
{
    private readonly Dictionary<(string Kind, object Id), (Timestamp From, long Ms)> _waits = [];

    /// <summary>A vote can shorten the grace period of a leg that is already confirmed.</summary>
    private long _graceMs = long.MaxValue;

    /// <param name="before">The state before the block.</param>
    /// <param name="block">Any block, because a wait can begin before an upgrade.</param>
    /// <param name="isGuaranteed">Whether the guarantees cover the block.</param>
    public void Check(LedgerState before, AppliedBlock block, bool isGuaranteed)
    {
        Timestamp now = block.Seal.Time;
        Rules rules = before.Rules;
        _graceMs = Math.Min(_graceMs, rules.SessionGraceMs);
        foreach (Entry entry in block.Entries)
        {
            Effect[] effects = [.. Coverage.EffectsOf(entry)];
            foreach (Effect effect in effects)
            {
                rules = (effect as RulesChanged)?.Rules ?? rules;
                if (isGuaranteed && entry is RuleEntry
                    && WaitEndedBy(effect, effects, before) is { } wait)
                {
                    Guarantee.Outages.Require(
                        market.RunningMs(wait.From, now) >= wait.Ms,
                        "silence decides only after the whole time for a response",
                        $"{effect} came {market.RunningMs(wait.From, now)} ms into {wait.Ms} ms.");
                }

                Begin(effect, rules, now);
                CheckNoShow(effect, before);
            }
        }
    }

    private void Begin(Effect effect, Rules rules, Timestamp now)
    {
        switch (effect)
        {
            case RulesChanged:
                Shorten(rules);
                break;
            case CdrIssued issued:
                _waits[("CDR", issued.Cdr.Session)] = (now, rules.AcceptanceMs);
                break;
            case DisputeWaits waits:
                _waits[("dispute", waits.Session)] = (now, rules.AcceptanceMs);
                break;
            case PeriodClosed closed when rules.PaymentMs is { } ms:
                _waits[("period", closed.Period.Number)] = (now, ms);
                break;
            case PaymentDenied denied:
                _waits[("denial", (denied.Period, denied.Number))] = (now, rules.AcceptanceMs);
                break;
            default:
                break;
        }
    }

    /// <summary>An outage extends a running deadline only to the time that the rules now give.
    /// </summary>
    private void Shorten(Rules rules)
    {
        foreach ((var key, (Timestamp from, long ms)) in _waits.ToArray())
        {
            long mostMs = key.Kind == "period" ? rules.PaymentMs ?? 0 : rules.AcceptanceMs;
            _waits[key] = (from, Math.Min(ms, mostMs));
        }
    }

    private (Timestamp From, long Ms)? WaitEndedBy(Effect effect, Effect[] all, LedgerState before)
    {
        return effect switch
        {
            CdrAccepted accepted when !all.Any(each => each is DisputeEnded) =>
                Find("CDR", accepted.Session),
            DisputeEnded ended => Find("dispute", ended.Session),
            DisputeWaits waits => Find("dispute", waits.Session),
            PaymentLate late when IsInstructed(late) => Find("period", late.Period),
            PaymentConfirmed paid => Find("denial", (paid.Period, paid.Number)),
            LegEnded { End: LegState.Unused } unused when LegOf(before, unused.Leg) is
            { GivenUpAt: null } leg => (leg.Request.Window.Until, _graceMs),
            _ => null,
        };

        (Timestamp, long)? Find(string kind, object id) =>
            _waits.TryGetValue((kind, id), out var wait) ? wait : null;

        bool IsInstructed(PaymentLate late) => before.Periods.GetValueOrDefault(late.Period)
            ?.Payments.ElementAtOrDefault(late.Number - 1)?.State == PaymentState.Instructed;
    }

    private void CheckNoShow(Effect effect, LedgerState before)
    {
        if (effect is LegBroken { Broken: { Reason: BreakReason.NotUsed } fee }
            && LegOf(before, fee.Leg) is { GivenUpAt: null } leg)
        {
            Guarantee.Outages.Require(
                fee.Penalty.Amount == 0 || !market.WasDown(leg.Request.Window.From),
                "a window that began in an outage has no no-show fee",
                fee);
        }
    }

    private static Leg? LegOf(LedgerState state, LegId id) =>
        state.Trips.GetValueOrDefault(id.Trip)?.Legs[id.Number - 1];
}
