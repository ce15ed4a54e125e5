using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Testing.Driver;

/// <summary>
/// Who owes whom, without netting. The model shares no code with the ledger's clearing: it reads
/// only transactions, their effects, and the published payments.
/// </summary>
internal sealed class DebtModel
{
    private readonly Dictionary<ChargeId, ModelCharge> _byId = [];
    private readonly SortedDictionary<int, Period> _periods = [];
    private int _lastClosed;

    public List<ModelCharge> Charges { get; } = [];

    /// <summary>The last period that an edition without the guarantees has netted.</summary>
    public int LastOldPeriod { get; private set; }

    /// <summary>Every payment as it was last published, also of periods that left the state.
    /// </summary>
    public IEnumerable<(int Period, Payment Payment)> Payments =>
        _periods.Values.SelectMany(period => period.Payments.Select(x => (period.Number, x)));

    public ModelCharge? Find(ChargeId id) => _byId.GetValueOrDefault(id);

    public ModelCharge? FindNewest(LegId leg) => Enumerable.Range(1, SessionId.AttemptMax)
        .Select(attempt => Find(new SessionId(leg, attempt)))
        .LastOrDefault(each => each is not null);

    /// <param name="block">The next block.</param>
    /// <param name="isGuaranteed">Whether the guarantees cover what begins in it.</param>
    public void Read(AppliedBlock block, bool isGuaranteed)
    {
        foreach ((Entry entry, SignedTransaction? sent) in block.Entries.Zip(block.Transactions))
        {
            Body? body = entry is TransactionEntry { Outcome.IsApplied: true }
                ? sent!.Content.Body
                : null;
            foreach (Effect effect in Coverage.EffectsOf(entry))
            {
                Read(effect, body, block.After, isGuaranteed);
            }

            if (body is DisputeCdr dispute)
            {
                Find(dispute.Session)!.Admitted = dispute.Admitted.Amount;
            }
        }

        LastOldPeriod = isGuaranteed ? LastOldPeriod : _lastClosed;
        foreach (Period period in block.After.Periods.Values.Where(x => !x.Payments.IsEmpty))
        {
            _periods[period.Number] = period;
        }
    }

    /// <summary>Lists the periods in which the company has a payment that it did not make.
    /// </summary>
    public HashSet<int> UnpaidPeriods(CompanyId company, Currency currency) =>
    [
        .. from each in Payments
           where each.Payment.From == company && each.Payment.Amount.Currency == currency
           where each.Payment.State != PaymentState.Confirmed
           select each.Period,
    ];

    /// <summary>Returns what all closed periods together tell the company to receive.</summary>
    public long Instructed(CompanyId company, Currency currency) => Payments
        .Select(each => each.Payment)
        .Where(each => each.Amount.Currency == currency && each.State != PaymentState.Returned)
        .Sum(each => ((each.To == company ? 1 : 0) - (each.From == company ? 1 : 0))
            * each.Amount.Amount);

    /// <summary>Returns the range in which the company's netted claims minus debts lie.</summary>
    public (long Least, long Most) Due(CompanyId company, Currency currency)
    {
        (long least, long most) = (0, 0);
        foreach (ModelCharge charge in Charges.Where(each => each.Currency == currency))
        {
            if (charge.Creditor == company && charge.Debtor != company)
            {
                (least, most) = (least + charge.NettedLeast, most + charge.NettedMost);
            }
            else if (charge.Debtor == company && charge.Creditor != company)
            {
                (least, most) = (least - charge.NettedMost, most - charge.NettedLeast);
            }
        }

        return (least, most);
    }

    public IEnumerable<ModelCharge> Between(
        CompanyId debtor, CompanyId creditor, Currency currency) => Charges.Where(
        each => each.Debtor == debtor && each.Creditor == creditor && each.Currency == currency);

    private void Read(Effect effect, Body? cause, LedgerState after, bool isGuaranteed)
    {
        switch (effect)
        {
            case CdrIssued { Cdr: var cdr }:
                Issue(cdr, cause, after);
                break;
            case LegBroken { Broken: var broken }:
                Issue(broken);
                break;
            case CdrAccepted accepted when Find(accepted.Session) is { } charge:
                charge.IsAccepted = true;
                break;
            case ChargeRevoked revoked:
                Find(revoked.Session)!.IsRevoked = true;
                break;
            case DisputeWaits waits when Find(waits.Session) is { Admitted: null } charge:
                // A dispute that continues against a corrected CDR has no transaction.
                charge.Admitted = cause is DisputeCdr opened
                    ? opened.Admitted.Amount
                    : after.Of(Tables.Disputes)[waits.Session].Admitted.Amount;
                charge.HasOldDispute = !isGuaranteed;
                break;
            case DisputeEnded ended when Find(ended.Session) is { } charge:
                (charge.Asked, charge.IsAccepted) = (ended.Owed.Amount, true);
                (charge.Admitted, charge.HasOldDispute) = (null, false);
                charge.WasDecidedBySilence = cause is null;
                charge.MembersAtVerdict = [.. after.Members.Keys];
                break;
            case PeriodCutOff cut:
                Close(cut.Period, after.Rules);
                break;
            case PeriodClosed closed:
                Close(closed.Period.Number, after.Rules);
                _periods[closed.Period.Number] = closed.Period;
                break;
            default:
                break;
        }
    }

    private void Issue(Cdr cdr, Body? cause, LedgerState after)
    {
        ModelCharge? old = null;
        ModelCharge? revoked = null;
        SessionId before = cdr.Session with { Attempt = Math.Max(1, cdr.Session.Attempt - 1) };

        // A free CDR has given up the whole charge, like a revocation.
        if (cause is ReportCharge { Replaces: true } or ReportLeg { Replaces: true }
            && after.Cdrs[before].Total.Amount > 0)
        {
            // Its refund waits for the new CDR, also if that has another currency.
            _byId.Remove(before, out old);
            (old!.IsAccepted, old.IsRevoked, old.IsReplacement) = (false, false, true);
        }
        else if (before != cdr.Session)
        {
            revoked = Find(before);
        }

        if (old?.Currency == cdr.Total.Currency)
        {
            _byId[cdr.Session] = old;
        }
        else
        {
            Add(cdr.Session, new ModelCharge(cdr.Home, cdr.Evse.Company, cdr.Total.Currency));
        }

        _byId[cdr.Session].Asked = cdr.Total.Amount;
        _byId[cdr.Session].Previous ??= revoked;
        revoked?.Next = _byId[cdr.Session];
    }

    private void Issue(BrokenLeg broken)
    {
        bool isPenalty = broken.Reason != BreakReason.NotUsed;
        (CompanyId debtor, CompanyId creditor) =
            isPenalty ? (broken.Owner, broken.Home) : (broken.Home, broken.Owner);
        Add(broken.Leg, new ModelCharge(debtor, creditor, broken.Penalty.Currency)
        {
            IsPenalty = isPenalty,
            Asked = broken.Penalty.Amount,
            IsAccepted = true,
        });
    }

    private void Add(ChargeId id, ModelCharge charge)
    {
        _byId[id] = charge;
        Charges.Add(charge);
    }

    private void Close(int period, Rules rules)
    {
        if (period <= _lastClosed)
        {
            return;
        }

        _lastClosed = period;
        HashSet<CompanyId> unpaid =
            [.. Payments.Where(each => each.Payment.IsOpen).Select(each => each.Payment.From)];

        foreach (ModelCharge charge in Charges)
        {
            // A refund cannot wait for a payment that has no deadline.
            bool isUnpaid = unpaid.Contains(charge.Debtor);
            charge.HasUnguardedRefund |=
                charge.Asked < charge.NettedMost && isUnpaid && rules.PaymentMs is null;
            charge.Net(period, charge.Next is { } next
                ? (next.AwaitsDebtor || isUnpaid) && Edition.Of(rules).CorrectsCharges
                : isUnpaid);
        }
    }
}
