using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Testing.Driver;

/// <summary>Checks the guarantees against the model of bilateral debts.</summary>
internal sealed class GuaranteeChecks(History history, Market market)
{
    /// <summary>The most open disputes with one debtor that a creditor has to answer.</summary>
    public const int ReadableMax = 20;

    private readonly DebtModel _model = new();
    private readonly DeadlineChecks _deadlines = new(market);

    /// <summary>The amount of each transfer that a bank made.</summary>
    private readonly Dictionary<(int Period, int Number), Payment> _transfers = [];

    public bool Cover(LedgerState state) => state.Edition.Number >= history.GuaranteedFrom;

    public void Check(LedgerState before, AppliedBlock block)
    {
        if (block.Entries is [RuleEntry { Effects: [Heartbeat] }])
        {
            return;
        }

        _model.Read(block, Cover(before));
        foreach ((int period, Payment payment) in
            _model.Payments.Where(each => each.Payment.ReferenceHash == Market.Transfer))
        {
            _transfers.TryAdd((period, payment.Number), payment);
        }

        _deadlines.Check(before, block, Cover(before));
        if (!Cover(before))
        {
            return;
        }

        Effect[] effects = [.. Coverage.EffectsOf(block)];
        if (effects.Any(each => each is PeriodClosed))
        {
            CheckNetting(block.After);
        }

        if (effects.Any(each => each is Posted or CreditNearLimit or DisputeWaits))
        {
            CreditChecks.CheckOwnLimits(_model, block.After);
            CreditChecks.CheckNetworkLimit(_model, block.After);
        }

        CheckSuspendedKeys(before, block);
        CheckVeto(before, effects);
        CheckFormerMembers(before, block);
        foreach (CdrIssued issued in effects.OfType<CdrIssued>())
        {
            CheckPrice(issued.Cdr);
        }
    }

    /// <summary>Checks that one of the blocks applied what an honest member may send.</summary>
    public static void CheckApplied(Guarantee guarantee, Body body, List<AppliedBlock> blocks)
    {
        byte[] bytes = Body.Codec.Encode(body);
        Outcome? outcome = blocks.SelectMany(each => each.Entries.Zip(each.Transactions))
            .Where(each => each.Second is { } sent
                && Body.Codec.Encode(sent.Content.Body).AsSpan().SequenceEqual(bytes))
            .Select(each => ((TransactionEntry)each.First).Outcome)
            .FirstOrDefault();
        guarantee.Require(
            outcome is { IsApplied: true },
            $"the ledger applies an honest member's {body.Kind}",
            outcome?.Detail ?? "It was not admitted.");
    }

    /// <summary>Checks who paid in the end, after the honest members have done all they can.
    /// </summary>
    public void CheckEnd(LedgerState state, CompanyId selfish)
    {
        foreach (Sale sale in market.Sales.Values.Where(each => each.IsReported))
        {
            CheckSale(sale, state, selfish);
        }

        foreach (CompanyId honest in History.Companies.Where(each => each != selfish))
        {
            CheckLoss(honest, selfish, Currency.Brl);
        }
    }

    /// <summary>All periods together net what is due, and at least the undisputed part.</summary>
    private void CheckNetting(LedgerState state)
    {
        if (state.Periods.Values.Any(each => each.State == PeriodState.CutOff))
        {
            return;
        }

        bool isDisputed = _model.Charges.Exists(each => each.Admitted is not null);
        foreach (Currency currency in _model.Charges.Select(each => each.Currency).Distinct())
        {
            foreach (CompanyId company in History.Companies)
            {
                (long least, long most) = _model.Due(company, currency);
                long instructed = _model.Instructed(company, currency);
                (isDisputed ? Guarantee.Disputes : Guarantee.Corrections).Require(
                    least <= instructed && instructed <= most,
                    "a period nets all that is undisputed, and a correction only by its difference",
                    $"{company} is due {least} to {most} {currency} and gets {instructed}.");
            }
        }
    }

    private void CheckPrice(Cdr cdr)
    {
        if (market.Sales.TryGetValue(cdr.Session.Leg, out Sale? sale)
            && sale.Owner != market.Selfish)
        {
            Guarantee.Terms.Require(
                cdr.Total.Amount == sale.Fair,
                "an honest CPO bills the price at the start of the session",
                $"That is {sale.Fair}, and the CDR is {cdr.Total}.");
        }
    }

    private void CheckSale(Sale sale, LedgerState state, CompanyId selfish)
    {
        if (_model.FindNewest(sale.Leg) is not { } charge)
        {
            return;
        }

        Guarantee guarantee = charge switch
        {
            { IsRevoked: true } => Guarantee.Corrections,
            { WasDecidedBySilence: true } => Guarantee.Disputes,
            _ => Guarantee.Terms,
        };
        string detail = $"The price is {sale.Fair}, and {charge}.";
        Guarantee.Vouchers.Require(
            charge.Asked <= sale.Voucher.Voucher.Cap.Amount,
            "an eMSP owes no more than the cap that it signed",
            detail);
        guarantee.Require(
            sale.Owner == selfish || charge.Asked >= sale.Fair,
            "an honest CPO is owed the price of its session",
            detail);

        // Without a third member, nobody can judge a price. One that joins later comes too late.
        IEnumerable<CompanyId> members = charge.MembersAtVerdict ?? state.Members.Keys;
        bool hasJudge = members.Except([sale.Home, sale.Owner]).Any();
        guarantee.Require(
            sale.Home == selfish || charge.Asked <= sale.Fair || !hasJudge,
            "an honest eMSP owes no more than the price of its session",
            detail);
    }

    /// <summary>
    /// An honest member's loss is what it is owed on balance, less what the banks brought it.
    /// </summary>
    private void CheckLoss(CompanyId honest, CompanyId selfish, Currency currency)
    {
        long received = _transfers.Values.Where(each => each.Amount.Currency == currency).Sum(x =>
            ((x.To == honest ? 1 : 0) - (x.From == honest ? 1 : 0)) * x.Amount.Amount);
        long loss = _model.Due(honest, currency).Least - received;
        ModelCharge[] owed = [.. _model.Between(selfish, honest, currency)];
        ModelCharge[] back = [.. _model.Between(honest, selfish, currency)];

        // No limit covers what a CPO has to refund.
        long refunds = back.Sum(each => Math.Max(0, each.Netted.Sum(x => x.Most) - each.Asked));
        HashSet<int> unpaid = _model.UnpaidPeriods(selfish, currency);
        long given = refunds + CreditIn(unpaid, (_, netted) => netted);
        Guarantee.Defaults.Require(
            loss <= given,
            "a default costs a member no more than the credit that it gave",
            $"{honest} gave {selfish} a credit of {given} and loses {loss}.");

        // A later debt is unpaid too if it was netted against a refund of what never came.
        IEnumerable<int> since = owed.SelectMany(each => each.Netted).Select(each => each.Period)
            .Distinct().Where(period => unpaid.Any(each => each <= period));
        long kept = refunds + CreditIn(since, (charge, netted) =>
            charge.HasUnguardedRefund ? netted : Math.Min(netted, charge.Asked));
        Guarantee.Corrections.Require(
            loss <= kept,
            "nobody refunds money that it never received",
            $"{honest} is still owed {kept} by {selfish} and loses {loss}.");

        long CreditIn(IEnumerable<int> periods, Func<ModelCharge, long, long> counted) =>
            periods.Sum(period => Math.Max(
                0,
                owed.Sum(each => counted(each, each.MostIn(period)))
                    - back.Sum(each => each.LeastIn(period))));
    }

    /// <summary>
    /// A suspension is the remedy against a thief, so its key gives nothing away.
    /// If it upholds impossible energy and there is no judge, the rules credit the excess.
    /// </summary>
    private static void CheckSuspendedKeys(LedgerState before, AppliedBlock block)
    {
        foreach ((Entry entry, SignedTransaction? sent) in block.Entries.Zip(block.Transactions))
        {
            if (entry is TransactionEntry { Outcome.IsApplied: true } applied
                && sent!.Content.Body is not UpholdCdr
                && !before.Members.ContainsKey(sent.Content.Company)
                && before.Parties.GetValueOrDefault(sent.Content.Company)
                    is { Status: PartyStatus.Suspended } party
                && !HasNewKeys(sent.Content.Company, party.Since))
            {
                Guarantee.Vouchers.Require(
                    !applied.Effects.Any(each => each is ChargeRevoked or PaymentConfirmed
                        or DisputeEnded { End: DisputeState.Credited or DisputeState.Withdrawn }),
                    "a suspended key gives up no claim",
                    sent.Content.Body);
            }
        }

        bool HasNewKeys(CompanyId company, Timestamp since) => before.MemberHistory.Values
            .Where(each => each.At > since)
            .Any(each => each.Change is MemberChange.ReplaceKeys keys && keys.Company == company);
    }

    private static void CheckFormerMembers(LedgerState before, AppliedBlock block)
    {
        foreach (var sent in block.Transactions.OfType<SignedTransaction>()
            .CountBy(each => each.Content.Company)
            .Where(each => !before.Members.ContainsKey(each.Key)))
        {
            Guarantee.ThirdParties.Require(
                sent.Value <= LedgerLimits.FormerMemberTransactionsMax,
                "a former member cannot fill a block",
                sent);
        }
    }

    private static void CheckVeto(LedgerState before, Effect[] effects)
    {
        if (!effects.Any(each => each is MembersChanged
            { Concluded.Change: MemberChange.Rotate { Key: KeyChange.TlsKey } }))
        {
            return;
        }

        foreach (MemberProposalEnded ended in effects.OfType<MemberProposalEnded>())
        {
            Guarantee.ThirdParties.Require(
                ended.End != ProposalEnd.Void
                    || before.Proposals.GetValueOrDefault(ended.Proposal)?.Change
                        is not MemberChange.Admit,
                "one member's key change voids no admission",
                ended);
        }
    }
}
