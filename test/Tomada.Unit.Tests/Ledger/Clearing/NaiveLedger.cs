using Tomada.Primitives;

namespace Tomada.Ledger.Tests.Clearing;

/// <summary>
/// A ledger that never nets: one list of who owes whom, in the order of the log, and plain sums
/// over all of it. A payment is a debt the other way.
/// </summary>
internal sealed class NaiveLedger
{
    private readonly List<(CompanyId Debtor, CompanyId Creditor, Money Amount)> _debts = [];
    private readonly Dictionary<SessionId, Cdr> _cdrs = [];
    private readonly Dictionary<(int Period, int Number), Payment> _payments = [];

    /// <summary>Takes the next block of the log.</summary>
    public void Read(AppliedBlock block)
    {
        foreach (Effect effect in block.Entries.SelectMany(entry => entry switch
        {
            TransactionEntry each => each.Effects,
            RuleEntry each => each.Effects,
            _ => [],
        }))
        {
            Read(effect);
        }
    }

    /// <summary>What others owe the company, less what it owes them.</summary>
    public long NetOf(CompanyId company, Currency currency)
    {
        long net = 0;
        foreach ((CompanyId debtor, CompanyId creditor, Money amount) in _debts)
        {
            if (amount.Currency == currency)
            {
                net += creditor == company ? amount.Amount : 0;
                net -= debtor == company ? amount.Amount : 0;
            }
        }

        return net;
    }

    private void Read(Effect effect)
    {
        switch (effect)
        {
            case CdrIssued { Cdr: var cdr }:
                _cdrs[cdr.Session] = cdr;
                _debts.Add((cdr.Home, cdr.Owner, cdr.Total));
                break;
            case LegBroken { Broken: var broken }:
                _debts.Add((broken.Owner, broken.Home, broken.Penalty));
                break;
            case DisputeEnded { End: DisputeState.Credited } credited:
                Cdr disputed = _cdrs[credited.Session.Session!.Value];
                _debts.Add((disputed.Owner, disputed.Home, disputed.Total));
                _debts.Add((disputed.Home, disputed.Owner, credited.Owed));
                break;
            case LossesReturned { Payments: var instead } returned:
                foreach (Payment payment in instead)
                {
                    _payments[(returned.Period, payment.Number)] = payment;
                }

                break;
            case PeriodClosed { Period: var closed }:
                foreach (Payment payment in closed.Payments)
                {
                    _payments[(closed.Number, payment.Number)] = payment;
                }

                break;
            case PaymentConfirmed confirmed:
                Payment paid = _payments[(confirmed.Period, confirmed.Number)];
                _debts.Add((paid.To, paid.From, paid.Amount));
                break;
        }
    }
}
