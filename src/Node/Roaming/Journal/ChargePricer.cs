using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Roaming.Emsp;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Journal;

/// <summary>Finds the plan and the tariff of a charge that the company bills itself.</summary>
internal sealed class ChargePricer(SessionSources sources)
{
    /// <summary>Adds the price that an own driver or a roaming partner pays.</summary>
    public CompanyCharge Price(CompanyCharge charge)
    {
        if (!IsSold(charge) || sources.Emsp is not { } emsp || charge.Leg is not { } leg)
        {
            return charge;
        }

        DriverSession? session = sources.FindSession(leg);
        DriverLeg? reserved = charge.Type == ChargeType.AdHoc ? null : emsp.Plans.FindLeg(leg);
        PinnedPlan? plan = session?.Plan ?? reserved?.Plan;
        bool isLost = plan is null && reserved is null && session?.IsAuthorizedHere != true;
        if (isLost && MayHaveHadPlan(charge, leg, emsp))
        {
            return charge with { IsPlanMissing = true };
        }

        CpoSession? local =
            Digest.TryParse(charge.Id, out Digest id) ? sources.Cpo!.Find(id) : null;
        if (session is { Voucher.Voucher: var voucher, Cdr: null } && charge.RecordedAt is null
            && (session.Owner == sources.Self || plan is null))
        {
            OwnSale own = OwnSale.Of(session, local, emsp.Plans.TariffsOf(voucher));
            return plan is null && charge.Partner is null
                ? charge with { List = own.Parts }
                : charge with { Plan = plan?.Name, Retail = own.Price };
        }

        if (plan is null)
        {
            return charge;
        }

        return Price(charge, leg, plan, session, local) is { } price
            ? charge with { Plan = plan.Name, Retail = price }
            : charge with { IsPlanMissing = true };
    }

    /// <summary>A penalty is between the companies, so it is never repriced.</summary>
    private bool IsSold(CompanyCharge charge) => charge.Emsp == sources.Self
        && charge is { Type: not ChargeType.Penalty, Status: not ChargeState.Held }
        && charge.Remaining is not null;

    /// <summary>A restore can lose the plans together with the session.</summary>
    private bool MayHaveHadPlan(CompanyCharge charge, LegId leg, EmspService emsp)
    {
        if (emsp.Plans.Read(x => x.HadPlans(charge.At)))
        {
            return true;
        }

        LedgerState state = sources.History.State;
        Timestamp pinnedAt = charge.Type == ChargeType.AdHoc
            ? charge.StartedAt
            : sources.History.Trip(leg.Trip)?.Trip.ProposedAt
                ?? new(Math.Max(0, charge.StartedAt.UnixMs - state.Rules.HorizonMs));
        return sources.Loss.MayInclude(state, pinnedAt);
    }

    /// <summary>Returns null if the history lacks what the price depends on.</summary>
    private RetailPrice? Price(
        CompanyCharge charge, LegId id, PinnedPlan plan, DriverSession? session, CpoSession? local)
    {
        Money total = charge.Original ?? charge.Remaining!.Value;
        Money? remaining = charge.Original is null ? null : charge.Remaining;
        EvseId evse = charge.Evse;
        SessionId? billed = local is null ? ChargeId.Parse(charge.Id).Session : null;
        ReportedPeriods periods = local is null
            ? ReportedPeriods.Of(charge.StartedAt, [new(charge.At, charge.EnergyWh)])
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
        return charge.Type == ChargeType.NoShow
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
        // A credited charge has only its remaining amount, so the CPO's last progress is used.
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
