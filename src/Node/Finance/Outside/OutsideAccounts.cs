using Tomada.Charging;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Node.Agreements;
using Tomada.Node.Bank;
using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Node.Roaming.Emsp;
using Tomada.Node.Roaming.Journal;
using Tomada.Primitives;
using Tomada.Settlement.Banks;
using Tomada.Settlement.Banks.Matching;
using Tomada.Settlement.Invoices;
using Tomada.Settlement.Statements;

namespace Tomada.Node.Outside;

/// <summary>Finds the OCPI IDs by which a partner knows a line's session and CDR.</summary>
internal delegate (string Session, string? Cdr) FindPartnerIds(
    OutsideLine line, Timestamp saleClosedAt);

/// <summary>
/// Gives what eMSPs outside the network owe to the invoices, the statements, bank matching and the
/// list of things to do. Thread-safe.
/// </summary>
internal sealed class OutsideAccounts(
    LedgerClient ledger, EmspService emsp, DriverBills bills, BankService bank,
    FindPartnerIds findIds) : IOutsidePayments
{
    private const string Page = "finance/partners";

    private readonly Lock _finding = new();
    private volatile HealthFinding[] _duties = [];

    // It has an entry for each closed debt that RecordAsync has seen.
    private volatile Dictionary<(CompanyId, int, Currency), long> _setOffs = [];

    /// <summary>The current month; null if staff have closed it early.</summary>
    public int? OpenMonth => bills.Current.Number is var month
        && month > emsp.Bills.Read(rows => rows.Outside.FindClosed()) ? month : null;

    public IEnumerable<HealthFinding> CheckHealth() => _duties;

    public PaymentReference ReferenceOf(OutsideDebt debt) => PaymentReference.OfOutside(
        ledger.State.Network, debt.Period, ledger.Self, debt.Party, debt.Total.Currency);

    /// <summary>Returns null while the month is open.</summary>
    public OutsideDeadline? DeadlineOf(OutsideDebt debt) => debt.ClosedAt is { } end
        ? OutsideDeadline.Of(end, OutsideLimits.PayWithin, BillMonth.ZoneOf(ledger.State))
        : null;

    public bool IsOverdue(OutsideDebt debt) => DeadlineOf(debt)?.Until < ledger.Now();

    /// <summary>Returns the minor units of its paid part that are a set-off.</summary>
    public long SetOffOf(OutsideDebt debt) => _setOffs.GetValueOrDefault(KeyOf(debt));

    public async Task<List<OutsideDebt>> ListDebtsAsync(CancellationToken ct)
    {
        await bills.CloseOutsideAsync(bills.Current.Plus(-1), ct);
        return ReadDebts();
    }

    /// <summary>Lists the debts with the set-offs that a start or a month's end has brought. It can
    /// wait for the bank journal, so no request on that may call it.</summary>
    public async Task<List<OutsideDebt>> ListSettledAsync(CancellationToken ct)
    {
        List<OutsideDebt> debts = await ListDebtsAsync(ct);
        if (debts.Exists(each => each.ClosedAt is not null && !_setOffs.ContainsKey(KeyOf(each))))
        {
            try
            {
                await bank.RunAsync(_ => true, ct);
            }
            catch (ControlProblemException)
            {
                // The bank's routes report why they fail. Until then, the stored sums stand.
            }
        }

        return ReadDebts();
    }

    /// <summary>Closes the current month early. Later sessions belong to the next one.</summary>
    public async Task CloseMonthAsync(CancellationToken ct)
    {
        await bills.CloseOutsideAsync(bills.Current.Plus(-1), ct);
        await bills.CloseOutsideAsync(bills.Current, ct);
        await RefreshAsync(ct);
    }

    /// <exception cref="UserException">The month is not closed.</exception>
    public async Task<Statement> OpenStatementAsync(
        BillMonth month, DateRange range, CancellationToken ct)
    {
        int number = month.Number;
        List<OutsideDebt> debts = (await ListDebtsAsync(ct)).FindAll(x => x.Period == number);
        if (number > emsp.Bills.Read(rows => rows.Outside.FindClosed()))
        {
            throw UserException.Failed(
                $"The roaming partners' month {month} is not closed. Wait, or close it early.");
        }

        LedgerState state = ledger.State;
        Period period = new(
            number, PeriodState.Closed, month.Plus(-1).EndIn(state),
            debts.FirstOrDefault()?.ClosedAt ?? month.EndIn(state),
            [
                .. from debt in debts
                   group debt.Total.Amount by debt.Total.Currency into same
                   select new Position(ledger.Self, new Money(same.Sum(), same.Key)),
            ],
            Payments: [], $"{month}", BillMonth.ZoneOf(state));
        return Statement.OfOutside(ledger.Self, period, ReadLines(number), range);
    }

    /// <summary>Lists what bank entries can pay. A refund is left out, so that no payment file
    /// returns money that has not arrived.</summary>
    public async Task<Dictionary<PaymentId, OwnPayment>> ListPaymentsAsync(
        CancellationToken ct) => (
        from debt in await ListDebtsAsync(ct)
        where debt is { ClosedAt: not null, Total.Amount: > 0 }
        group debt by new PaymentId(debt.Period, ReferenceOf(debt).Number) into same
        where same.Count() == 1
        select (same.Key, ToPayment(same.Single()))).ToDictionary();

    /// <summary>Derives what is paid from the bank's entries, the amounts that staff have recorded
    /// and the credit notes, and stores each change.</summary>
    public async Task RecordAsync(IEnumerable<PaymentMatch> matches)
    {
        var received = matches.Where(each => each.Own.IsOutside).ToDictionary(
            x => (x.Own.Partner, x.Own.Id.Period, x.Booked.Currency), x => x.Received);
        var settled = Settle(ReadDebts(), received);
        if (settled.Exists(each => each.Paid != each.Debt.Paid))
        {
            // Staff may have recorded an amount meanwhile, so the write reads the debts again.
            settled = await emsp.Bills.WriteAsync(
                rows =>
                {
                    var all = Settle(rows.Outside.ListDebts(), received);
                    all.FindAll(each => each.Paid != each.Debt.Paid)
                        .ForEach(each => rows.Outside.Save(each.Debt with { Paid = each.Paid }));
                    return all;
                },
                CancellationToken.None);
        }

        _setOffs = settled.ToDictionary(each => KeyOf(each.Debt), each => each.SetOff);
        FindDuties();
    }

    /// <summary>Records by hand what was paid or refunded; null for all of it.</summary>
    /// <exception cref="ControlProblemException">The reference or the amount is wrong.</exception>
    public async Task SettleAsync(string reference, Money? paid, CancellationToken ct)
    {
        OutsideDebt debt = await RequireAsync(reference, ct);
        (Money total, Money amount) = (debt.Total, paid ?? debt.Total);
        if (amount.Currency != total.Currency || amount.Amount < Math.Min(0, total.Amount)
            || amount.Amount > Math.Max(0, total.Amount))
        {
            throw ControlProblem.Unprocessable(
                $"The amount must be between zero and {total}, but is {amount}.",
                $"O valor deve estar entre zero e {total}, mas é {amount}.");
        }

        await emsp.Bills.WriteAsync(
            rows =>
            {
                OutsideDebt stored = rows.Outside.ListDebts().First(x => KeyOf(x) == KeyOf(debt));
                return rows.Outside.Save(
                    stored with { ByHand = amount.Amount, ByHandAt = ledger.WallNow() });
            },
            ct);
        await bank.RunAsync(_ => true, CancellationToken.None);
    }

    /// <summary>Books the parties' open month, and optionally a closed one, under their present
    /// tax treatment. The company's own ID stands for all parties. It cannot be canceled, so that
    /// no month is left with both.</summary>
    public async Task RebookAsync(CompanyId[] ids, int? corrected)
    {
        foreach (OutsideParty party in emsp.Outside.List()
            .Where(each => ids.Contains(each.Id) || ids.Contains(ledger.Self)))
        {
            await emsp.Outside.ApplyTreatmentAsync(party, corrected);
        }

        await bills.BookAsync(CancellationToken.None);
    }

    /// <summary>Reads the duties from the disk, which a health check must not do.</summary>
    public async Task RefreshAsync(CancellationToken ct)
    {
        await ListSettledAsync(ct);
        FindDuties();
    }

    private static (CompanyId, int, Currency) KeyOf(OutsideDebt debt) =>
        (debt.Party, debt.Period, debt.Total.Currency);

    private static List<(OutsideDebt Debt, Money Paid, long SetOff)> Settle(
        List<OutsideDebt> debts, Dictionary<(CompanyId, int, Currency), long> received) =>
    [
        .. from debt in debts
           where debt.ClosedAt is not null
           group (Debt: debt, Paid: received.GetValueOrDefault(KeyOf(debt), debt.ByHand))
               by (debt.Party, debt.Total.Currency) into same
           from each in same.Zip(
               SetOffs.Spread([.. same.Select(x => x.Debt.Total.Amount - x.Paid)]))
           let paid = new Money(each.First.Paid + each.Second, same.Key.Currency)
           select (each.First.Debt, paid, each.Second),
    ];

    private List<OutsideDebt> ReadDebts() => emsp.Bills.Read(rows => rows.Outside.ListDebts());

    private void FindDuties()
    {
        // A search that began before a payment must not replace the result of a later one.
        using Lock.Scope locked = _finding.EnterScope();
        List<OutsideDebt> unpaid = ReadDebts().FindAll(each => each.Unpaid.Amount != 0);
        var owed = unpaid.ToLookup(x => (x.Party, x.Total.Currency), x => x.Unpaid.Amount);
        _duties =
        [
            .. unpaid.Select(FindDuty).OfType<HealthFinding>(),
            .. from party in emsp.Outside.List()
               where party is { IsOn: true, Limit: not null }
               let limit = party.Limit!.Value
               let sum = limit with { Amount = owed[(party.Id, limit.Currency)].Sum() }
               where sum.Amount * 100m >= (decimal)limit.Amount * OutsideLimits.NoticePercent
               select DescribeLimit(party, sum, limit),
        ];
    }

    private static HealthFinding DescribeLimit(OutsideParty party, Money owed, Money limit) => new(
        HealthCodes.CreditLimit, BackendUse.LabelOf(party.Connection, party.Id),
        $"The roaming partner {party.Id} owes {owed}, and its drivers are rejected from {limit} "
            + "on. Record its payments, or raise its limit.")
    {
        Duty = new(
            owed.Amount < limit.Amount ? "partnerNearLimit" : "partnerAtLimit", Page, party.Id,
            owed),
    };

    private static DateOnly DayOf(Timestamp time) =>
        DateOnly.FromDateTime(time.ToDateTimeOffset().UtcDateTime);

    private async Task<OutsideDebt> RequireAsync(string reference, CancellationToken ct) =>
        (await ListDebtsAsync(ct))
            .FindLast(each => each.ClosedAt is not null && $"{ReferenceOf(each)}" == reference)
            ?? throw ControlProblem.NotFound(
                $"No invoice of a partner has the reference '{ControlProblem.Shorten(reference)}'.",
                "Nenhuma fatura de parceiro tem essa referência.");

    private HealthFinding? FindDuty(OutsideDebt debt)
    {
        if (debt is { ClosedAt: not null, Unpaid.Amount: < 0 })
        {
            return Describe(
                "refundPartner", -debt.Unpaid,
                $"You owe the roaming partner {debt.Party} {-debt.Unpaid} for period "
                    + $"{debt.Period}. It is set off against its next invoice. If you refund it "
                    + "instead, mark it as settled.");
        }

        return IsOverdue(debt)
            ? Describe(
                "remindPartner", debt.Unpaid,
                $"The roaming partner {debt.Party} has not paid {debt.Unpaid} of period "
                    + $"{debt.Period}. Import your bank statement, or send it the invoice again.")
            : null;

        HealthFinding Describe(string action, Money amount, string text) =>
            new(HealthCodes.PaymentUnconfirmed, $"{ReferenceOf(debt)}", text)
            {
                Duty = new(action, Page + "/payments", debt.Party, amount, DeadlineOf(debt)?.Until),
            };
    }

    private OwnPayment ToPayment(OutsideDebt debt)
    {
        PaymentState open = IsOverdue(debt) ? PaymentState.Overdue : PaymentState.Instructed;
        bool isPaid = debt.Unpaid.Amount <= 0;
        Payment payment = new(
            OwnAdjustment.PaymentNumber, debt.Party, ledger.Self, debt.Total,
            isPaid ? PaymentState.Confirmed : open, isPaid ? ReferenceOf(debt).Hash : null);
        return new(ReferenceOf(debt), payment, IsIncoming: true, DayOf(debt.ClosedAt!.Value))
        {
            IsOutside = true,
            ByHand = new(debt.ByHand, DayOf(debt.ByHandAt)),
            SetOff = SetOffOf(debt),
        };
    }

    private IEnumerable<StatementLine> ReadLines(int period)
    {
        const int size = JournalLimits.PageSize;
        ILookup<int, Timestamp?> closedAt = emsp.Bills.Read(rows => rows.Outside.ListDebts())
            .ToLookup(each => each.Period, each => each.ClosedAt);
        long after = 0;
        while (emsp.Bills.Read(rows => rows.Outside.List(period, after, size)) is [_, ..] page)
        {
            after = page[^1].Number;
            foreach (OutsideLine line in page)
            {
                Timestamp? end = closedAt[line.Corrects ?? period].FirstOrDefault();
                yield return ToStatementLine(line, ledger.State.Clock.ToWall(end ?? ledger.Now()));
            }
        }
    }

    private StatementLine ToStatementLine(OutsideLine line, Timestamp saleClosedAt)
    {
        (OutsideSale sale, TaxPart sum) = (line.Sale, line.Sale.Sum);
        (string session, string? cdr) = findIds(line, saleClosedAt);
        StatementLine charge = new(
            LineKind.Cdr, session, sale.Leg, sale.Party, ledger.Self, sale.Evse, sale.EndedAt,
            sum.EnergyWh, sum.Net, sum.Total, Entry: null)
        {
            Taxes = sale.Parts,
            IsReverseCharged = sale.IsReverseCharged,
            Period = line.Period,
            CdrId = cdr,
        };
        return line.Corrects is null ? charge : charge with
        {
            Kind = LineKind.Credit,
            Debtor = ledger.Self,
            Creditor = sale.Party,
            Corrects = new(LineKind.Cdr, sale.EndedAt, sum.Total, line.Corrects),
        };
    }
}
