using Tomada.Charging;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Node.Agreements;
using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Node.Ocpi;
using Tomada.Node.Ocpi.Emsp;
using Tomada.Node.Roaming.Emsp;
using Tomada.Node.Roaming.Journal;
using Tomada.Node.Sessions;
using Tomada.Primitives;
using Tomada.Settlement.Banks;
using Tomada.Settlement.Banks.Matching;
using Tomada.Settlement.Invoices;
using Tomada.Settlement.Statements;

namespace Tomada.Node.Control;

/// <summary>
/// Gives what eMSPs outside the network owe to the invoices, the statements, bank matching and the
/// list of things to do. Thread-safe.
/// </summary>
internal sealed class OutsideAccounts(
    LedgerClient ledger, EmspService emsp, DriverBills bills, OcpiService ocpi)
{
    private const string Page = "finance/partners";

    private volatile HealthFinding[] _duties = [];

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

    public async Task<List<OutsideDebt>> ListDebtsAsync(CancellationToken ct)
    {
        await bills.CloseOutsideAsync(bills.Current.Plus(-1), ct);
        return emsp.Bills.Read(rows => rows.Outside.ListDebts());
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

    /// <summary>Records that bank entries have paid the rest of a payment.</summary>
    public async Task ConfirmAsync(PaymentReference reference)
    {
        CancellationToken ct = CancellationToken.None;
        OutsideDebt debt = await RequireAsync($"{reference}", ct);
        await emsp.Bills.WriteAsync(rows => rows.Outside.Save(debt with { Paid = debt.Total }), ct);
        await RefreshAsync(ct);
    }

    /// <summary>Records the settled part of a payment; null for all of it.</summary>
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

        debt = debt with { Paid = amount, ByHand = amount.Amount, ByHandAt = ledger.WallNow() };
        await emsp.Bills.WriteAsync(rows => rows.Outside.Save(debt), ct);
        await RefreshAsync(ct);
    }

    /// <summary>Reads the duties from the disk, which a health check must not do.</summary>
    public async Task RefreshAsync(CancellationToken ct)
    {
        List<OutsideDebt> unpaid = (await ListDebtsAsync(ct)).FindAll(x => x.Unpaid.Amount != 0);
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
                    + $"{debt.Period}. Set it off or refund it, and mark it as settled.");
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
        bool isPaid = debt.Unpaid.Amount == 0;
        Payment payment = new(
            OwnAdjustment.PaymentNumber, debt.Party, ledger.Self, debt.Total,
            isPaid ? PaymentState.Confirmed : open, isPaid ? ReferenceOf(debt).Hash : null);
        return new(ReferenceOf(debt), payment, IsIncoming: true, DayOf(debt.ClosedAt!.Value))
        {
            IsOutside = true,
            ByHand = new(debt.ByHand, DayOf(debt.ByHandAt)),
        };
    }

    private IEnumerable<StatementLine> ReadLines(int period)
    {
        const int size = SessionHistoryLimits.RecordsPerPage;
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

    /// <summary>The line has the session's OCPI IDs, by which the partner knows it.</summary>
    private StatementLine ToStatementLine(OutsideLine line, Timestamp saleClosedAt)
    {
        (OutsideSale sale, TaxPart sum) = (line.Sale, line.Sale.Sum);
        StatementLine charge = new(
            LineKind.Cdr, SessionJson.IdOf(ledger.Self, sale.Leg), sale.Leg, sale.Party,
            ledger.Self, sale.Evse, sale.EndedAt, sum.EnergyWh, sum.Net, sum.Total, Entry: null)
        {
            Taxes = sale.Parts,
            IsReverseCharged = sale.IsReverseCharged,
            Period = line.Period,
            CdrId = ocpi.Bridge?.Context.Database.Read(db => SessionTables.FindCdrId(
                db, sale.Leg, sum.Total, saleClosedAt.UnixMs, line.Corrects is not null)),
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
