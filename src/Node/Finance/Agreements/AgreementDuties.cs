using Tomada.Charging;
using Tomada.Common;
using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Primitives;

namespace Tomada.Node.Agreements;

/// <summary>Finds the agreements, results and incoming adjustments that wait for staff.</summary>
internal sealed class AgreementDuties(
    AgreementStore store, AdjustmentAccounts accounts, RebateCalculator calculator,
    LedgerClient ledger)
{
    private const string Page = "finance/agreements";

    public IEnumerable<HealthFinding> Check()
    {
        Timestamp now = ledger.Now();
        return
        [
            .. ListProposals(now), .. ListNotices(now), .. ListMissing(now),
            .. accounts.List().SelectMany(Describe),
        ];
    }

    private static IEnumerable<HealthFinding> Describe(OwnAdjustment own)
    {
        Adjustment debt = own.Debt;
        CompanyId partner = debt.Book.Partner;
        if (debt.Differs)
        {
            yield return new(
                HealthCodes.RebateOpen, $"{own.Reference}/differs",
                $"{own.Name} is {debt.Total} here, and {debt.PartnersTotal} at that company. "
                + "Compare their lines in the staff app, under Finance.")
            {
                Duty = new("compareRebate", Page, partner, debt.Owed, debt.Due),
            };
        }

        if (debt.Payer == partner && debt.State == AdjustmentState.Reported)
        {
            yield return new(
                HealthCodes.RebateOpen, $"{own.Reference}",
                $"{own.Name} was reported as paid. Check your bank account for "
                + $"{debt.RecordedBy(partner)}, and confirm it.")
            {
                Duty = new("confirmAdjustment", Page, partner, debt.RecordedBy(partner)),
            };
        }

        if (debt.Payer == partner && own.IsOverdue)
        {
            yield return new(
                HealthCodes.RebateOpen, $"{own.Reference}",
                $"{own.Name}, {debt.Owed}, was due on {Display.Time(debt.Due)}. Confirm it if it "
                + "has arrived, or remind that company.")
            {
                Duty = new("remindAdjustment", Page, partner, debt.Owed, debt.Due),
            };
        }
    }

    private IEnumerable<HealthFinding> ListProposals(Timestamp now) =>
        from book in store.Books
        from each in book.Agreements
        where each is { IsSigned: false, Ending: null } && each.Terms.ProposedBy != book.Self
        where !(each.End <= now)
        select new HealthFinding(
            HealthCodes.AgreementWaiting, each.Id.ToShortString(),
            $"{book.Partner} proposes a roaming agreement. Accept or decline it in the staff "
            + "app, under Finance.")
        {
            Duty = new("answerAgreement", Page, book.Partner, Deadline: each.End),
        };

    private IEnumerable<HealthFinding> ListNotices(Timestamp now) =>
        from book in store.Books
        from each in book.Agreements
        where each.AcceptedAt is not null && each.Ending?.Signer == book.Partner
        let notice = store.Of(book.Partner).Steps.Find(x => x.Step == each.Ending)!
        where now.Since(notice.ReceivedAt) < AgreementLimits.NoticeReportedFor
        select new HealthFinding(
            HealthCodes.AgreementWaiting, each.Id.ToShortString(),
            $"{book.Partner} has given notice, dated {Display.Time(notice.Step.At)}. Your "
            + $"roaming agreement ends on {Display.Time(each.End!.Value)}.")
        {
            Duty = new("agreementEnds", Page, book.Partner, Deadline: each.End),
        };

    private IEnumerable<HealthFinding> ListMissing(Timestamp now) =>
        from each in calculator.Open
        where now.Since(each.Period.Until!.Value) > AgreementLimits.MissingAfter
        where store.Of(each.Book.Partner).Book.Find(each.Cpo, each.Period.Number)?.Own is null
        select new HealthFinding(
            HealthCodes.RebateOpen, $"{each.Book.Partner}/{each.Cpo}/{each.Period.Number}",
            $"This node cannot compute the rebate of period {each.Period.Number} with "
            + $"{each.Book.Partner}, because its history lacks charges of that period.")
        {
            Duty = new("rebateMissing", Page, each.Book.Partner),
        };
}
