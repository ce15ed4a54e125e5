using Tomada.Api.Public;
using Tomada.Ledger;
using Tomada.Node.PublicApi.Settlements;
using Tomada.Node.Storage.History;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Node.PublicApi.Trips;

/// <summary>Answers about trips, sessions and CDRs.</summary>
internal sealed class TripAnswers(HistoryView history, PublicHistory chronicle)
{
    private LedgerState State => history.State;

    /// <summary>
    /// Reads a trip that the ledger held, or one that was refused when it was asked for; null when
    /// there is no such trip.
    /// </summary>
    public TripAnswer? Find(TripId id)
    {
        if (history.Trip(id) is { } whole)
        {
            return Trip(whole, history.Steps(whole.Trip));
        }

        if (chronicle.Transaction(new TransactionId(id.Digest)) is not { } found)
        {
            // One that is in no block here may be in one that is missing.
            chronicle.Require(HistoryPart.Entries, 1);
            return null;
        }

        if (found.Entry.Transaction is not { Content: { Body: ProposeTrip proposed } content }
            || found.Block.Seal.Height > State.Height)
        {
            return null;
        }

        if (found.Entry.Outcome!.IsApplied)
        {
            // It left the state, and what it was is not here yet.
            chronicle.Require(HistoryPart.Retired, found.Block.Seal.Height);
            return null;
        }

        return Refused(
            id, content.Company, proposed, found.Block.Seal.Time, found.Entry.Outcome!);
    }

    public SessionAnswer Session(RetiredTrip whole, Session session) =>
        new(Short(session, history.Steps(whole.Trip)))
        {
            Leg = session.Id.Leg,
            Home = session.Home,
            Owner = session.Evse.Company,
            Evse = session.Evse,
            Location = history.SiteOf(session.Evse),
            MeterStartWh = session.Start.MeterWh,
            MeterWh = session.LastMeterWh,
            LastSequence = session.LastSequence,
            LastAt = session.LastAt,
            Cdr = whole.Cdrs.Any(each => each.Session == session.Id) ? session.Id : null,
        };

    /// <summary>Describes an ad hoc session. Its meter counts from 0, one reading per period.
    /// </summary>
    public SessionAnswer Session(RetiredReport whole)
    {
        Cdr cdr = whole.Cdr;
        return new(new LegSessionAnswer(
            cdr.Session, SessionState.Completed, cdr.Period.From, cdr.Period.Until, cdr.EnergyWh,
            history.PlaceOf(cdr.Session)?.Transaction))
        {
            Leg = cdr.Session.Leg,
            Home = cdr.Home,
            Owner = cdr.Owner,
            Evse = cdr.Evse,
            Location = whole.Reported.Report.Voucher.Voucher.Location.ToString(),
            MeterStartWh = 0,
            MeterWh = cdr.EnergyWh,
            LastSequence = whole.Reported.Report.Periods.Length,
            LastAt = cdr.Period.Until,
            Cdr = cdr.Session,
            Voucher = cdr.Voucher,
        };
    }

    public CdrAnswer Cdr(RetiredReport whole)
    {
        (Cdr cdr, ReportCharge report) = (whole.Cdr, whole.Reported.Report);
        TransactionId? transaction = history.PlaceOf(cdr.Session)?.Transaction;
        return Cdr(cdr, whole.Price, transaction) with
        {
            Location = report.Voucher.Voucher.Location.ToString(),
            Voucher = cdr.Voucher,
            Cap = report.Voucher.Voucher.Cap,
            Witness = report.Witness,
            RevokedAt = whole.Reported.RevokedAt,
            Dispute = whole.Dispute?.State,
            Remaining = whole.Dispute?.Remaining,
        };
    }

    public CdrAnswer Cdr(RetiredTrip whole, Cdr cdr)
    {
        BackendSession? backend = whole.Sessions.First(each => each.Id == cdr.Session).Backend;
        CdrPrice? price = whole.Prices.FirstOrDefault(each => each.Session == cdr.Session);
        return Cdr(cdr, price, Short(whole, cdr, history.Steps(whole.Trip)).Transaction) with
        {
            Witness = backend?.Witness,
            RevokedAt = backend?.RevokedAt,
            Dispute = DisputeOf(whole, cdr.Session)?.State,
            Remaining = DisputeOf(whole, cdr.Session)?.Remaining,
        };
    }

    private static Dispute? DisputeOf(RetiredTrip whole, ChargeId id) =>
        (whole.Disputes ?? []).FirstOrDefault(each => each.Session == id);

    private CdrAnswer Cdr(Cdr cdr, CdrPrice? price, TransactionId? transaction) =>
        new(new LegCdrAnswer(cdr.Session, cdr.Total, cdr.EnergyWh, cdr.State, transaction))
        {
            Session = cdr.Session,
            Home = cdr.Home,
            Owner = cdr.Owner,
            Evse = cdr.Evse,
            Location = history.SiteOf(cdr.Evse),
            Tariff = cdr.Tariff,
            Period = cdr.Period,
            Lines = cdr.Lines.Select(each => LedgerRecord.Of(CdrLine.Codec, each)),
            Price = price is null ? null : LedgerRecord.Of(CdrPrice.Codec, price),
            ReverseChargedTax = cdr.ReverseChargedTax,
            SignedData = cdr.SignedData,
            IssuedAt = cdr.IssuedAt,
            AcknowledgedAt = cdr.AcknowledgedAt,
            SettledIn = cdr.SettledIn is { } period ? SettlementAnswers.Name(period) : null,
        };

    private TripAnswer Trip(RetiredTrip whole, TripSteps steps)
    {
        Trip trip = whole.Trip;
        return new(
            trip.Id,
            trip.Home,
            trip.State,
            trip.ProposedAt,
            trip.DecideBy,
            steps.Refusal,
            trip.Legs.Select(leg => Leg(whole, steps, leg)),
            trip.Id);
    }

    private TripAnswer Refused(
        TripId id, CompanyId home, ProposeTrip proposed, Timestamp at, Outcome outcome) => new(
        id,
        home,
        TripState.Refused,
        at,
        null,
        outcome.Detail ?? EnumNames.UpperSnake(outcome.Code.ToString()),
        proposed.Legs.Select((leg, i) => Leg(i + 1, leg, LegState.Released, [])),
        id);

    private LegAnswer Leg(RetiredTrip whole, TripSteps steps, Leg leg)
    {
        SessionId newest = new(new LegId(whole.Trip.Id, leg.Number), leg.Attempt);
        Session? session = whole.Sessions.FirstOrDefault(each => each.Id == newest);
        Cdr? cdr = whole.Cdrs.FirstOrDefault(each => each.Session == newest);
        BrokenLeg? fee =
            whole.Broken.FirstOrDefault(each => each.Leg == newest.Leg && each.Penalty.Amount > 0);
        return Leg(leg.Number, leg.Request, leg.State, steps.Of(leg.Number)) with
        {
            Session = session is null ? null : Short(session, steps),
            Cdr = cdr is null ? null : Short(whole, cdr, steps),
            ReplacedBy = leg.ReplacedBy,
            MovedFrom = leg.MovedFrom,
            Changes = steps.Of(leg.Number, areChanges: true),
            Fee = fee is null
                ? null
                : new(
                    fee.Reason == BreakReason.NotUsed ? "NO_SHOW" : "PENALTY", fee.Penalty,
                    DisputeOf(whole, fee.Leg)?.Remaining),
        };
    }

    private LegAnswer Leg(
        int number, LegRequest request, LegState state, IEnumerable<TransactionId> transactions) =>
        new(
            number,
            request.Evse,
            request.Evse.Company,
            history.SiteOf(request.Evse),
            request.Window,
            request.EnergyWh,
            request.PriceCap,
            // All the energy over the whole window, as far as it can be priced.
            history.Most(request),
            state,
            transactions);

    private static LegSessionAnswer Short(Session session, TripSteps steps) => new(
        session.Id,
        session.State,
        session.Start.At,
        session.State == SessionState.Completed ? session.LastAt : null,
        session.EnergyWh,
        steps.Newest(session.Id.Leg.Number, StepKind.Starts));

    private static LegCdrAnswer Short(RetiredTrip whole, Cdr cdr, TripSteps steps) => new(
        cdr.Session,
        cdr.Total,
        cdr.EnergyWh,
        cdr.State,
        steps.EndOf(whole.Trip.Legs[cdr.Session.Leg.Number - 1], cdr.Session.Attempt))
    {
        ReverseChargedTax = cdr.ReverseChargedTax,
        Dispute = DisputeOf(whole, cdr.Session)?.State,
        Remaining = DisputeOf(whole, cdr.Session)?.Remaining,
    };
}
