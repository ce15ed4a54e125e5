using Tomada.Api.Control;
using Tomada.Charging;
using Tomada.Node.Bank;
using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Node.Control.Http;
using Tomada.Node.Control.Ocpi;
using Tomada.Node.Control.Staff;
using Tomada.Node.Ocpi;
using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Node.Outside;
using Tomada.Node.Roaming.Emsp;
using Tomada.Node.Roaming.Journal;
using Tomada.Primitives;

namespace Tomada.Node.Control;

/// <summary>The routes with which staff decide about eMSPs outside the network.</summary>
internal sealed class OutsideEndpoints(
    LedgerClient ledger, EmspService emsp, OcpiService ocpi, OutsideAccounts accounts,
    InvoiceEndpoints invoices)
{
    private const int MonthsShown = 12;

    public static void Map(ControlRoutes routes, Func<OutsideEndpoints> self)
    {
        routes.Get(
            new("/outside", "listOutsideParties", StaffRole.Look,
                "List the eMSPs of the roaming partners, and their payments."),
            context => self().ListAsync(context.RequestAborted));
        routes.Post(
            new("/outside/parties", "setOutsideParties", StaffRole.Money,
                "Enable or disable eMSPs of a roaming partner, or set their plan, limit or tax."),
            (SetOutsidePartiesRequest request, HttpContext context) =>
                self().SetAsync(request, context));
        routes.Post(
            new("/outside/payments", "settleOutsidePayment", StaffRole.Money,
                "Record how much of a roaming partner's payment is settled."),
            (SettleOutsideRequest request, HttpContext context) =>
                self().SettleAsync(request, context));
        routes.Post(
            new("/outside/closed", "closeOutsideMonth", StaffRole.Money,
                "Close the roaming partners' current month early, to invoice it now."),
            (CloseOutsideMonthRequest request, HttpContext context) =>
                self().CloseAsync(request.Month, context));
    }

    private static CompanyId ReadParty(OcpiConnection connection, string? text) =>
        OcpiParty.From(text) is { } party
        && (connection.ActsFor(party, OcpiRole.Emsp) || connection.AllowedParties.Contains(party))
            ? party.Company
            : throw ControlProblem.Invalid(
                "party", text ?? "", "one of this partner's parties, such as FR-ABC",
                "uma empresa deste parceiro, como FR-ABC");

    /// <summary>Returns a part of a total. A surplus appears only in the party's balance.</summary>
    private static Money Limit(long part, Money total) => new(
        Math.Clamp(part, Math.Min(0, total.Amount), Math.Max(0, total.Amount)), total.Currency);

    private async Task<OutsideAnswer> ListAsync(CancellationToken ct)
    {
        List<OutsideDebt> debts = await accounts.ListSettledAsync(ct);
        ILookup<CompanyId, Money> unpaid = (
            from debt in debts
            group debt.Unpaid.Amount by (debt.Party, debt.Total.Currency) into same
            where same.Sum() != 0
            select (same.Key.Party, Sum: new Money(same.Sum(), same.Key.Currency)))
            .ToLookup(each => each.Party, each => each.Sum);
        int first = BillMonth.Of(ledger.State, ledger.Now()).Plus(-MonthsShown).Number;
        return new(
            [
                .. from party in emsp.Outside.List()
                   let holder = PlanRows.Driver + BackendUse.LabelOf(party.Connection, party.Id)
                   let tax = emsp.Outside.FindTreatment(party.Id)
                   select new OutsidePartyAnswer(
                       party.Connection, party.Id.Value, party.OffSince is null, party.HubStatus,
                       emsp.Plans.Read(rows => rows.FindName(holder)), party.Limit,
                       [.. unpaid[party.Id]], tax.IsReverseCharged, tax.IsChosen),
            ],
            [
                .. from debt in debts
                   let due = accounts.DeadlineOf(debt)
                   where due is not null && (debt.Period >= first || debt.Unpaid.Amount != 0)
                   let open = accounts.IsOverdue(debt) ? "OVERDUE" : "DUE"
                   let paid = Limit(debt.Paid.Amount, debt.Total)
                   select new OutsidePaymentAnswer(
                       $"{accounts.ReferenceOf(debt)}", debt.Party.Value, debt.Period, debt.Total,
                       paid, due.Until, paid == debt.Total ? "PAID" : open, BankViews.Day(due.Day),
                       Limit(accounts.SetOffOf(debt), debt.Total)),
            ],
            emsp.Bills.Read(rows => rows.Outside.ListClosed()),
            accounts.OpenMonth);
    }

    private async Task<OutsideAnswer> SettleAsync(SettleOutsideRequest request, HttpContext context)
    {
        StaffGuard.SetLogSubject(context, ControlProblem.Shorten(request.Reference));
        await accounts.SettleAsync(request.Reference, request.Paid, context.RequestAborted);
        return await ListAsync(context.RequestAborted);
    }

    private async Task<OutsideAnswer> CloseAsync(int month, HttpContext context)
    {
        StaffGuard.SetLogSubject(context, $"{month}");
        int current = BillMonth.Of(ledger.State, ledger.Now()).Number;
        if (month != current)
        {
            throw ControlProblem.Invalid(
                "month", $"{month}", $"the current month, {current}", $"o mês atual, {current}");
        }

        await accounts.CloseMonthAsync(context.RequestAborted);
        invoices.Watch.Wakeup.Set();
        return await ListAsync(context.RequestAborted);
    }

    private async Task<OutsideAnswer> SetAsync(
        SetOutsidePartiesRequest request, HttpContext context)
    {
        if (ocpi.Bridge?.Context.Partners.Find(request.Connection) is not
            { Connection: { IsOutside: true, State: not ConnectionState.Removing } to } partner)
        {
            throw ControlProblem.NotFound(
                $"There is no roaming partner '{ControlProblem.Shorten(request.Connection)}'. Add "
                    + "it with 'tomada ocpi add --partner'.",
                "Esse parceiro de roaming não existe.");
        }

        if (request.Limit is { Amount: <= 0 } limit)
        {
            throw ControlProblem.Invalid(
                "limit", $"{limit}", "an amount above zero", "um valor maior que zero");
        }

        // This also closes a month that has just ended, whose sales must keep their tax.
        await accounts.ListDebtsAsync(context.RequestAborted);
        if (request.CorrectMonth is { } month
            && !emsp.Bills.Read(rows => rows.Outside.ListClosed()).Contains(month))
        {
            throw ControlProblem.Invalid(
                "correctMonth", $"{month}", "a closed month with sales, such as 202701",
                "um mês fechado com vendas, como 202701");
        }

        CompanyId[] ids = [.. request.Parties.Select(each => ReadParty(to, each)).Distinct()];
        StaffGuard.SetLogSubject(
            context, $"{to.Name} {(ids is [var only] ? only.Value : $"{ids.Length} parties")}");
        ControlProblemException? problem = null;
        await emsp.Outside.WriteAsync(rows =>
        {
            problem = RejectPlan(rows.Plans, to, request.Plan) ?? RejectTooMany(rows, to, ids)
                ?? RejectMistyped(rows, to, ids, request);
            Array.ForEach(problem is null ? ids : [], id => Change(rows, to, id, request));
        });
        if (problem is not null)
        {
            throw problem;
        }

        if (request.Plan is not null)
        {
            ocpi.Bridge.Context.Partners.Announce(partner, PartnerChange.Configured);
        }

        if (request is not { ReverseCharge: null, CorrectMonth: null })
        {
            await accounts.RebookAsync(ids, request.CorrectMonth);
        }

        await accounts.RefreshAsync(context.RequestAborted);
        return await ListAsync(context.RequestAborted);
    }

    private static ControlProblemException? RejectTooMany(
        SessionRows rows, OcpiConnection to, CompanyId[] ids) =>
        ids.Union(rows.Parties.List(to.Name).Select(x => x.Id)).Count() > OutsideLimits.PartiesMax
            ? ControlProblem.Unprocessable(
                $"A hub can have at most {OutsideLimits.PartiesMax} parties.",
                $"Um hub pode ter no máximo {OutsideLimits.PartiesMax} empresas.")
            : null;

    /// <summary>A hub accepts any party ID. If a tax treatment alone added a mistyped one, the
    /// intended eMSP would keep the wrong tax.</summary>
    private static ControlProblemException? RejectMistyped(
        SessionRows rows, OcpiConnection to, CompanyId[] ids, SetOutsidePartiesRequest request) =>
        to.HubParty is not null
        && request is { Enabled: null } and not { ReverseCharge: null, CorrectMonth: null }
        && Array.FindAll(ids, id => rows.Parties.Find(to.Name, id) is null) is [var unknown, ..]
            ? ControlProblem.NotFound(
                $"The hub '{to.Name}' has no eMSP {OcpiParty.Of(unknown)}. Check the party ID, or "
                    + "first add the eMSP on the connection's page in the staff app.",
                $"O hub não tem a empresa {OcpiParty.Of(unknown)}. Confira o ID ou adicione-a.")
            : null;

    private ControlProblemException? RejectPlan(PlanRows rows, OcpiConnection to, string? name)
    {
        if (string.IsNullOrEmpty(name))
        {
            return null;
        }

        string holder = BackendUse.LabelOf(to.Name);
        if (to.HubParty is null)
        {
            return ControlProblem.Unprocessable(
                $"A direct partner has one set of tariffs. Assign the plan to {holder}.",
                "Um parceiro direto tem um só conjunto de tarifas. Escolha o plano da conexão.");
        }

        return RetailPlanEndpoints.RejectUnknown(rows, name)
            ?? ProviderPlans.Reject(ocpi, rows.List().Find(each => each.Name == name), [holder]);
    }

    private void Change(
        SessionRows rows, OcpiConnection to, CompanyId id, SetOutsidePartiesRequest request)
    {
        OutsideParty party = rows.Parties.Add(to.Name, id, isOn: to.HubParty is null)!;
        bool isOn = request.Enabled ?? party.OffSince is null;
        rows.Parties.Put(party with
        {
            OffSince = isOn ? null : party.OffSince ?? ledger.Now(),
            Limit = request.NoLimit == true ? null : request.Limit ?? party.Limit,
        });
        if (request.ReverseCharge is { } applies)
        {
            rows.Parties.SetReverseCharge(id, applies);
        }

        string holder = PlanRows.Driver + BackendUse.LabelOf(to.Name, id);
        if (request.Plan is { } plan && plan != (rows.Plans.FindName(holder) ?? ""))
        {
            rows.Plans.Assign(holder, plan.Length == 0 ? null : plan, ledger.Now());
        }
    }
}
