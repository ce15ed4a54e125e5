using System.Collections.Immutable;
using Tomada.Primitives;

namespace Tomada.Ledger;

/// <summary>Tells which entries of the log, in its order, belong to one trip.</summary>
public sealed class TripWatch(TripId trip)
{
    /// <summary>
    /// CDRs and credits that no closed period has netted, with the block time from which on one
    /// can, and the period where they name it.
    /// </summary>
    private readonly SortedDictionary<(ChargeId Charge, bool IsCredit), (Timestamp At, int? DueIn)>
        _waiting = [];

    private readonly SortedSet<ChargeId> _netted = [];
    private readonly SortedSet<CompanyId> _companies = [];
    private readonly SortedDictionary<int, SortedSet<int>> _payments = [];
    private int _cutOff;

    /// <summary>The entry's place in the trip's way; null when it has none.</summary>
    /// <param name="entry">The next of the log.</param>
    /// <param name="transaction">As decoded; null for a rule's entry.</param>
    /// <param name="time">Of its block.</param>
    public string? StageOf(Entry entry, SignedTransaction? transaction, Timestamp time)
    {
        ImmutableArray<Effect> effects = entry switch
        {
            TransactionEntry each => each.Effects,
            RuleEntry each => each.Effects,
            _ => [],
        };
        string? stage = transaction is null ? null : StageOf(transaction);
        bool moves = effects.Any(effect => effect is Posted);
        foreach (Effect effect in effects)
        {
            stage ??= StageOf(effect);
            Note(effect, time, moves);
        }

        return stage;
    }

    private string? StageOf(SignedTransaction transaction)
    {
        switch (transaction.Content.Body)
        {
            case ProposeTrip body when transaction.Id.Digest == trip.Digest:
                _companies.Add(transaction.Content.Company);
                _companies.UnionWith(body.Legs.Select(leg => leg.Evse.Company));
                return "reservation";
            case AnswerLeg body when body.Leg.Trip == trip:
                return "answer";
            case AcceptLegs body when body.Legs.Any(leg => leg.Trip == trip):
                return "answer";
            case CancelTrip body when body.Trip == trip:
                return "cancel";
            case SnoozeTrip body when body.Trip == trip:
                return "reservation";
            case ExtendLeg body when body.Leg.Trip == trip:
                return "reservation";
            case MoveLeg body when body.Leg.Trip == trip:
                return "reservation";
            case BreakLeg body when body.Break.Leg.Trip == trip:
                return "break";
            case StartSession body when body.Start.Session.Leg.Trip == trip:
                return "session";
            case ReportMeter body when body.Reading.Session.Leg.Trip == trip:
                return "session";
            case EndSession body when body.End.Session.Leg.Trip == trip:
                return "cdr";
            case UseLeg body when body.Leg.Trip == trip:
                return "session";
            case ReportLeg body when body.Session.Leg.Trip == trip:
                return "cdr";
            case ReportCharge body when body.Session.Leg.Trip == trip:
                _companies.UnionWith([body.Voucher.Voucher.Home, body.Evse.Company]);
                return "cdr";
            case RevokeCharge body when body.Session.Leg.Trip == trip:
                return "dispute";
            case AcknowledgeCdr body when body.Session.Leg.Trip == trip:
                return "acceptance";
            case AcceptCdr body when body.Session.Leg.Trip == trip:
                return "acceptance";
            case DisputeCdr body when body.Session.Leg.Trip == trip:
                return "dispute";
            case WithdrawDispute body when body.Session.Leg.Trip == trip:
                return "dispute";
            case CreditCdr body when body.Session.Leg.Trip == trip:
                return "dispute";
            case UpholdCdr body when body.Session.Leg.Trip == trip:
                return "dispute";
            case VoteDispute body when body.Session.Leg.Trip == trip:
                return "dispute";
            default:
                return IsAboutPayment(transaction.Content.Body) ? "payment" : null;
        }
    }

    private bool IsAboutPayment(Body body) => body switch
    {
        ReportPayment each => IsPayment(each.Period, each.Number),
        ConfirmPayment each => IsPayment(each.Period, each.Number),
        WithdrawPaymentReport each => IsPayment(each.Period, each.Number),
        DenyPayment each => IsPayment(each.Period, each.Number),
        VotePayment each => IsPayment(each.Period, each.Number),
        VoteWriteOff each => IsPayment(each.Period, each.Number),
        _ => false,
    };

    private string? StageOf(Effect effect) => effect switch
    {
        TripServed each when each.Trip == trip => "reservation",
        TripExpired each when each.Trip == trip => "answer",
        LegEnded each when each.Leg.Trip == trip => "session",
        TripEnded each when each.Trip == trip => "session",
        CdrIssued each when each.Cdr.Session.Leg.Trip == trip => "cdr",
        DisputeEnded each when each.Session.Leg.Trip == trip => "dispute",
        CdrAccepted each when each.Session.Leg.Trip == trip => "acceptance",
        PeriodClosed each when NettedBy(each.Period).Any() => "netting",
        PaymentConfirmed each when IsPayment(each.Period, each.Number) => "payment",
        PaymentLate each when IsPayment(each.Period, each.Number) => "payment",
        PeriodFinal each when _payments.ContainsKey(each.Period) => "payment",
        _ => null,
    };

    private bool IsPayment(int period, int number) =>
        _payments.TryGetValue(period, out SortedSet<int>? numbers) && numbers.Contains(number);

    /// <summary>
    /// A period nets what was accepted by its cut-off, and may be closed many blocks later: what
    /// was accepted meanwhile is the next one's.
    /// </summary>
    private IEnumerable<(ChargeId Charge, bool IsCredit)> NettedBy(Period closed) => _waiting
        .Where(each => each.Value.DueIn is { } due
            ? due == closed.Number
            : closed.Until is not { } until || each.Value.At <= until)
        .Select(each => each.Key);

    private void Note(Effect effect, Timestamp time, bool moves)
    {
        switch (effect)
        {
            case CdrAccepted each when each.Session.Leg.Trip == trip:
                _waiting[(each.Session, false)] = (time, each.DueIn);
                break;
            // An accepted CDR goes back into suspense, unless netting was faster.
            case DisputeWaits each when moves:
                _waiting.Remove((each.Session, false));
                break;
            case ChargeRevoked each when moves && IsInOpenPeriod(each.Session):
                _waiting.Remove((each.Session, false));
                break;
            case PeriodCutOff each:
                _cutOff = each.Period;
                break;
            case DisputeEnded { End: DisputeState.Credited } each
                when each.Session.Leg.Trip == trip && (each.Owed.Amount > 0 || IsNetted(each)):
                _waiting[(each.Session, true)] = (time, null);
                break;
            case PeriodClosed each when NettedBy(each.Period).ToList() is { Count: > 0 } netted:
                // Netting is multilateral: the trip's money is in the payments of its companies.
                _payments[each.Period.Number] =
                [
                    .. each.Period.Payments
                        .Where(payment => _companies.Contains(payment.From)
                            || _companies.Contains(payment.To))
                        .Select(payment => payment.Number),
                ];
                _netted.UnionWith(netted.Select(key => key.Charge));
                netted.ForEach(key => _waiting.Remove(key));
                break;
        }
    }

    private bool IsInOpenPeriod(SessionId session) =>
        _waiting.TryGetValue((session, false), out var waits) && !(waits.DueIn <= _cutOff);

    /// <summary>Then the credit pays back; otherwise one of the whole amount is nothing to net.
    /// </summary>
    private bool IsNetted(DisputeEnded credited) =>
        _netted.Contains(credited.Session) || _waiting.ContainsKey((credited.Session, false));
}
