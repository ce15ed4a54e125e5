using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Roaming.Emsp;
using Tomada.Node.Roaming.Journal;
using Tomada.Node.Storage.History;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Emsp;

/// <summary>An amount that a backend must bill for a session or a reservation.</summary>
/// <param name="Key">Names it among all charges.</param>
/// <param name="Cdr">The ledger's CDR, or the same facts for a charge that has none.</param>
/// <param name="Price">The breakdown that gives the share of the tax, if there is tax.</param>
/// <param name="Periods">The session's periods, if they are known.</param>
/// <param name="Admitted">Present if it was credited: the amount that is owed instead.</param>
internal sealed record OwedCharge(
    string Key, Cdr Cdr, CdrPrice? Price, IReadOnlyList<ChargingPeriod> Periods, Money? Admitted)
{
    public TariffContent? Tariff { get; init; }

    /// <summary>Whether the list tariff is a simple one, even if a plan has changed its prices.
    /// </summary>
    public bool HasSimpleTariff { get => field || Tariff?.Simple is not null; init; }

    public int? Connector { get; init; }

    public bool IsNoShow { get; init; }

    /// <summary>Whether it is missing from the ledger, so that a later report can correct it.
    /// </summary>
    public bool IsOffLedger { get; init; }

    /// <summary>For a guest, the total without tax. A guest's charge is never owed in part.
    /// </summary>
    public Money? GuestNet { get; init; }

    /// <summary>Returns a part of this charge without its tax.</summary>
    public Money BeforeTax(Money amount) => GuestNet ?? (Cdr.ReverseChargedTax is null
        ? ReverseCharging.Apply(Cdr with { Total = amount }, Price, applies: true).Total
        : amount);

    public static string OffLedgerKey(LegId leg) => $"{leg}/off-ledger";

    /// <summary>Reads the charges of a session from the state or the past, oldest first.</summary>
    public static List<OwedCharge> OnLedger(HistoryView history, DriverSession session)
    {
        IEnumerable<OwedCharge> charges = session.Voucher is null
            ? OfLeg(history, session.Leg)
            : Enumerable.Range(1, SessionId.AttemptMax)
                .Select(attempt => history.Report(new SessionId(session.Leg, attempt)))
                .TakeWhile(report => report is not null)
                .Select(report => OfReport(report!));
        return [.. charges.Select(each => each with { Tariff = Find(history, each.Cdr.Tariff) })];
    }

    /// <summary>Describes a started session by the CPO's last progress.</summary>
    public static OwedCharge OfProgress(HistoryView history, DriverSession session)
    {
        ProgressBody live = session.Describe()!;
        LedgerState state = history.State;
        Digest? current = Vouchers.TariffOf(state, live.Evse, session.Backend?.Connector);
        Digest hash = session.Voucher is { Voucher.Tariffs: var accepted }
            ? accepted.FirstOrDefault(each => each == current, accepted[0])
            : state.Trips.GetValueOrDefault(session.Leg.Trip)?.Legs[session.Leg.Number - 1]
                .Request.Tariff ?? default;
        TariffContent? tariff = Find(history, hash);
        TimeWindow period = ReportedPeriods.Of(live.StartedAt, [new(live.At, 0)]).Window;
        ChargingPeriod whole =
            new(period, Activity.Charging, Math.Min(live.EnergyWh, LedgerLimits.EnergyWhMax));
        string zone = session.Voucher?.Voucher.TimeZone ?? "UTC";
        SessionId id = new(session.Leg, 1);
        Cdr cdr = new(
            id, session.Voucher?.Voucher.Home ?? default, live.Evse, hash, period, live.EnergyWh,
            [], live.Cost, CdrState.Issued, period.Until, null, null);
        SessionPrice? price = tariff?.Ocpi is { } full
            ? OcpiPricing.Price(full, new PricedSession([whole], false, zone))
            : null;
        return new OwedCharge(OffLedgerKey(session.Leg), cdr, Breakdown(id, price), [], null)
        {
            Tariff = tariff,
            IsOffLedger = true,
        };
    }

    /// <summary>Turns a charge from progress into that of a guest or an outside eMSP.</summary>
    public OwedCharge ForGuest(DriverSession session, OwnSale sale)
    {
        PinnedPlan? plan = session.Plan;
        bool isReverseCharged = session.Backend?.IsReverseCharged == true;
        (ReportedPeriods periods, TariffContent tariff, RetailPrice price) = sale;
        Cdr cdr = Cdr with
        {
            Tariff = tariff.Hash(),
            Period = periods.Window,
            EnergyWh = periods.EnergyWh,
            Total = isReverseCharged ? price.Owed.Net : price.Total,
            ReverseChargedTax = isReverseCharged ? price.Owed.Tax : null,
        };
        return this with
        {
            Cdr = cdr,
            Periods = PeriodsOf(periods.Periods, cdr),
            Tariff = new GuestTariff(plan?.RuleAt(cdr.Evse, tariff.Currency), tariff).Show(),
            HasSimpleTariff = tariff.Simple is not null,
            GuestNet = price.Owed.Net,
        };
    }

    private static TariffContent? Find(HistoryView history, Digest hash) =>
        TariffContent.Find(history.State, hash)
        ?? (history.OcpiTariff(hash) is { } past ? new TariffContent(null, past) : null);

    private static CdrPrice? Breakdown(SessionId id, SessionPrice? price) => price is null
        ? null
        : new CdrPrice(id, price.Lines, price.BeforeTaxes, price.AfterTaxes, price.Limit);

    /// <summary>A revoked CDR that moved no money has no dispute.</summary>
    private static Money? AdmittedOf(Cdr cdr, Dispute? dispute, bool isRevoked = false)
    {
        if (isRevoked)
        {
            return Money.Zero(cdr.Total.Currency);
        }

        return dispute?.State == DisputeState.Credited ? dispute.Admitted : null;
    }

    private static ChargingPeriod[] PeriodsOf(IReadOnlyList<ReportedPeriod> periods, Cdr cdr) =>
    [
        .. periods.Select((each, at) => new ChargingPeriod(
            new TimeWindow(each.From, periods.ElementAtOrDefault(at + 1)?.From ?? cdr.Period.Until),
            each.Activity, each.EnergyWh)),
    ];

    private static OwedCharge OfReport(RetiredReport report) => new(
        report.Cdr.Session.ToString(), report.Cdr, report.Price,
        PeriodsOf(report.Reported.Report.Periods, report.Cdr),
        AdmittedOf(report.Cdr, report.Dispute, report.Reported.RevokedAt is not null));

    private static IEnumerable<OwedCharge> OfLeg(HistoryView history, LegId id)
    {
        if (history.Trip(id.Trip) is not { } trip)
        {
            yield break;
        }

        Leg leg = trip.Trip.Legs[id.Number - 1];
        foreach (Cdr cdr in trip.Cdrs.Where(each => each.Session.Leg == id))
        {
            BackendSession? reported =
                trip.Sessions.FirstOrDefault(each => each.Id == cdr.Session)?.Backend;
            IReadOnlyList<ChargingPeriod> periods = reported is not null
                ? PeriodsOf(reported.Periods, cdr)
                : history.State.Of(Tables.Readings).GetValueOrDefault(cdr.Session)
                    ?.Priced(cdr.Period).Periods ?? [];
            yield return new OwedCharge(
                cdr.Session.ToString(), cdr,
                trip.Prices.FirstOrDefault(each => each.Session == cdr.Session), periods,
                AdmittedOf(cdr, DisputeOf(trip, cdr.Session), reported?.RevokedAt is not null))
            {
                Connector = leg.Request.Connector,
            };
        }

        if (trip.Broken.FirstOrDefault(each => each.Leg == id) is
            { Reason: BreakReason.NotUsed, Penalty.Amount: > 0 } fee)
        {
            yield return OfNoShow(history, leg, fee, DisputeOf(trip, id));
        }
    }

    private static Dispute? DisputeOf(RetiredTrip trip, ChargeId id) =>
        trip.Disputes?.FirstOrDefault(each => each.Session == id);

    private static OwedCharge OfNoShow(
        HistoryView history, Leg leg, BrokenLeg fee, Dispute? dispute)
    {
        SessionId id = new(fee.Leg, 1);
        TimeWindow window = leg.Request.Window;
        long untilMs = Math.Min(
            leg.GivenUpAt?.UnixMs ?? long.MaxValue, Math.Min(window.Until.UnixMs, fee.At.UnixMs));
        window = window with { Until = new Timestamp(Math.Max(untilMs, window.From.UnixMs + 1)) };
        Cdr cdr = new(
            id, fee.Home, leg.Request.Evse, leg.Request.Tariff, window, 0, [], fee.Penalty,
            CdrState.Issued, fee.At, null, null, ReverseChargedTax: fee.ReverseChargedTax);
        SessionPrice? price = history.OcpiTariff(leg.Request.Tariff) is { } tariff
            ? NoShowRules.PriceOf(tariff, leg, fee)
            : null;
        return new OwedCharge(
            fee.Leg.ToString(), cdr, Breakdown(id, price), [new(window, Activity.Reserved, 0)],
            AdmittedOf(cdr, dispute))
        {
            Connector = leg.Request.Connector,
            IsNoShow = true,
        };
    }
}
