using Tomada.Api.Control;
using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Roaming.Emsp;
using Tomada.Primitives;

namespace Tomada.Node.Sessions;

/// <summary>Adds what the company's own drivers pay to the rows of the session list.</summary>
internal sealed class RetailRows(SessionSources sources)
{
    /// <summary>
    /// Returns what an own driver pays for a row, with or without a plan. That is nothing while the
    /// amount is an estimate, because the CPO may never bill it, or may bill another payer.
    /// </summary>
    public static Money? DriverTotal(SessionRowAnswer row, CompanyId self) =>
        row.State is "CHARGING" or "ENDED" ? null : DriverEstimate(row, self);

    /// <summary>Does the same, but also for a session that is not billed yet.</summary>
    public static Money? DriverEstimate(SessionRowAnswer row, CompanyId self) =>
        IsSold(row, self) && !row.PlanMissing ? row.Retail?.Total ?? row.Amount : null;

    /// <summary>Returns the reservation or the voucher's leg of a row, if it has one.</summary>
    public LegId? LegOf(SessionRowAnswer row) => Digest.TryParse(row.Id, out Digest local)
        ? sources.Cpo?.Find(local)?.Voucher?.Leg
        : ChargeId.Parse(row.Id).Leg;

    public SessionRowAnswer Add(SessionRowAnswer row)
    {
        if (!IsSold(row, sources.Self) || sources.Emsp is not { } emsp || LegOf(row) is not { } leg)
        {
            return row;
        }

        DriverSession? session = sources.FindSession(leg);
        DriverLeg? reserved = row.Kind == "AD_HOC" ? null : emsp.Plans.FindLeg(leg);
        if ((session?.Plan ?? reserved?.Plan) is not { } plan)
        {
            bool isLost = reserved is null && session?.IsAuthorizedHere != true;
            return row with { PlanMissing = isLost && MayHaveHadPlan(row, leg, emsp) };
        }

        if (Price(row, leg, plan, session) is not { Owed: var owed } price)
        {
            return row with { PlanMissing = true };
        }

        bool isCredited = row.OriginalAmount is not null || price.Original != price.Total;
        return row with
        {
            Retail = new RetailAnswer(
                plan.Name, owed.EnergyNet, owed.Net, owed.Tax, owed.Total, price.Margin,
                isCredited ? price.Original : null),
        };
    }

    /// <summary>A penalty is between the companies, so it is never repriced. Nobody owes
    /// anything for a held session until staff decide.</summary>
    private static bool IsSold(SessionRowAnswer row, CompanyId self) =>
        row.Emsp == self.Value
        && row is { Kind: not "PENALTY", State: not "HELD", Amount: not null };

    /// <summary>A restore can lose the plans together with the session.</summary>
    private bool MayHaveHadPlan(SessionRowAnswer row, LegId leg, EmspService emsp)
    {
        if (emsp.Plans.Read(x => x.HadPlans(row.At)))
        {
            return true;
        }

        LedgerState state = sources.History.State;
        Timestamp pinnedAt = row.Kind == "AD_HOC"
            ? row.StartedAt
            : sources.History.Trip(leg.Trip)?.Trip.ProposedAt
                ?? new(Math.Max(0, row.StartedAt.UnixMs - state.Rules.HorizonMs));
        return state.MayPrecede(pinnedAt, sources.LostBeforeMs);
    }

    /// <summary>Returns null if the history lacks what the price depends on.</summary>
    private RetailPrice? Price(
        SessionRowAnswer row, LegId id, PinnedPlan plan, DriverSession? session)
    {
        Money total = row.OriginalAmount ?? row.Amount!.Value;
        Money? remaining = row.OriginalAmount is null ? null : row.Amount;
        EvseId evse = EvseId.Parse(row.Evse);
        CpoSession? local = Digest.TryParse(row.Id, out Digest key) ? sources.Cpo!.Find(key) : null;
        SessionId? billed = local is null ? ChargeId.Parse(row.Id).Session : null;
        ReportedPeriods periods = local is null
            ? ReportedPeriods.Of(row.StartedAt, [new(row.At, row.EnergyWh)])
            : SessionCosts.PeriodsOf(local);
        if (session?.Voucher?.Voucher is { } voucher)
        {
            if (billed is { } reported && sources.History.Report(reported) is { } report)
            {
                return plan.Price(
                    report.Cdr, report.Price,
                    Array.Find(
                        sources.Emsp!.Plans.TariffsOf(voucher), x => x.Matches(report.Cdr.Tariff)),
                    report.Reported.Report.Most,
                    report.Reported.RevokedAt is null ? remaining : total with { Amount = 0 });
            }

            if (session.Owner == sources.Self && session.Cdr is null)
            {
                return OwnSale.Of(session, local, sources.Emsp!.Plans.TariffsOf(voucher)).Price;
            }

            return PriceWithoutReport(session, plan, evse, periods, total);
        }

        if (sources.History.Trip(id.Trip) is not { } trip)
        {
            return null;
        }

        Leg leg = trip.Trip.Legs[id.Number - 1];
        TariffContent? tariff = TariffContent.Find(sources.History.State, leg.Request.Tariff)
            ?? (sources.History.OcpiTariff(leg.Request.Tariff) is { } old ? new(null, old) : null);
        plan = plan.For(leg, tariff);
        if (trip.Cdrs.FirstOrDefault(each => each.Session == billed) is { } cdr)
        {
            CdrPrice? price = trip.Prices.FirstOrDefault(each => each.Session == billed);
            Money? most = trip.Sessions.FirstOrDefault(each => each.Id == billed)?.Backend?.Most;
            return plan.Maximum is null ? null : plan.Price(cdr, price, tariff, most, remaining);
        }

        if (tariff is null)
        {
            return null;
        }

        string timeZone = RetailPlans.TimeZoneOf(sources.History.State, evse);
        return row.Kind == "NO_SHOW"
            ? plan.At(leg, tariff).Fee(leg.Request, total, remaining)
            : plan.Price(evse, [tariff], timeZone, periods, total, remaining);
    }

    /// <summary>
    /// Prices an ad hoc session that has no report in the history. If it has a CDR, the result must
    /// equal the total that was stored with it. Otherwise this returns null.
    /// </summary>
    private RetailPrice? PriceWithoutReport(
        DriverSession session, PinnedPlan plan, EvseId evse, ReportedPeriods periods, Money total)
    {
        // A credited row has only the amount after the credit, so the CPO's last progress is used.
        Money? remaining = null;
        if (session.Cdr is { State: CdrState.Credited, Owed: var owed })
        {
            if (session.Progress is not { IsEnded: true }
                || (session with { Cdr = null }).Describe() is not { Cost: var list }
                || list.Amount < owed.Amount)
            {
                return null;
            }

            (total, remaining) = (list, owed);
        }

        Voucher voucher = session.Voucher!.Voucher;
        RetailPrice? price = plan.Price(
            evse, sources.Emsp!.Plans.TariffsOf(voucher), voucher.TimeZone, periods, total,
            remaining);
        return session.Cdr is null || price?.Total == session.Retail ? price : null;
    }
}
