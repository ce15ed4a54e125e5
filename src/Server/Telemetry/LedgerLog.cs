using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Node.Telemetry;

/// <summary>
/// Logs the company's reservations, sessions and payments as blocks decide them. Every value is
/// public on the ledger, so no line names a driver or a card.
/// </summary>
internal sealed partial class LedgerLog(CompanyId self, ILoggerFactory logs)
{
    private readonly ILogger _reservations = logs.CreateLogger("Tomada.Node.Reservations");
    private readonly ILogger _sessions = logs.CreateLogger("Tomada.Node.Sessions");
    private readonly ILogger _payments = logs.CreateLogger("Tomada.Node.Payments");

    /// <summary>Logs the events of a block in which this company is a party.</summary>
    public void Write(AppliedBlock block)
    {
        for (int i = 0; i < block.Entries.Length; i++)
        {
            if (block.Entries[i] is TransactionEntry entry && block.Transactions[i] is { } signed)
            {
                WriteTransaction(block, signed, entry);
            }

            foreach (Effect effect in Entry.EffectsOf(block.Entries[i]))
            {
                WriteReservation(block, effect);
                WriteSession(block, effect);
                WritePayment(block, effect);
            }
        }
    }

    /// <summary>Logs the steps that have no effect of their own.</summary>
    private void WriteTransaction(
        AppliedBlock block, SignedTransaction signed, TransactionEntry entry)
    {
        Outcome outcome = entry.Outcome;
        switch (signed.Content.Body)
        {
            case ProposeTrip when !outcome.IsApplied && signed.Content.Company == self:
                LogTripRejected(
                    _reservations, new TripId(signed.Id.Digest), block.Seal.Height, outcome.Code);
                break;
            case ReportPayment reported when outcome.IsApplied:
                WritePayment(block, reported.Period, reported.Number, PaymentState.Reported);
                break;
            // The withdrawal of a late report has an effect, which is logged instead.
            case WithdrawPaymentReport undone when outcome.IsApplied && entry.Effects.IsEmpty:
                WritePayment(block, undone.Period, undone.Number, PaymentState.Instructed);
                break;
            default:
                break;
        }
    }

    private void WriteReservation(AppliedBlock block, Effect effect)
    {
        (TripId Trip, TripState State)? change = effect switch
        {
            TripWaits each => (each.Trip, TripState.Waiting),
            TripHeld each => (each.Trip, TripState.Held),
            TripConfirmed each => (each.Trip, TripState.Confirmed),
            TripRefused each => (each.Leg.Trip, TripState.Refused),
            TripExpired each => (each.Trip, TripState.Expired),
            TripEnded each => (each.Trip, each.End),
            _ => null,
        };
        if (change is var (id, state) && FindOwnTrip(block, id) is { } trip)
        {
            // Every trip is held for a moment, so that line would only double the log.
            LogLevel level = state == TripState.Held ? LogLevel.Debug : LogLevel.Information;
            LogTrip(_reservations, level, id, trip.Home, state, block.Seal.Height);
        }

        if (effect is LegMoved moved && IsOwnLeg(block, moved.Leg))
        {
            LogMoved(_reservations, moved.Leg, moved.To, block.Seal.Height);
        }

        if (effect is LegEnded ended && IsOwnLeg(block, ended.Leg))
        {
            LogLeg(_reservations, ended.Leg, ended.End, block.Seal.Height);
        }
    }

    private void WriteSession(AppliedBlock block, Effect effect)
    {
        long height = block.Seal.Height;
        switch (effect)
        {
            case SessionStarted started when IsOwnLeg(block, started.Session.Leg):
                LogStarted(_sessions, started.Session, started.Evse, height);
                break;
            case AttemptFailed failed when IsOwnLeg(block, failed.Session.Leg):
                LogFailed(_sessions, failed.Session, height);
                break;
            case CdrIssued { Cdr: var cdr } when IsOwn(cdr):
                LogIssued(
                    _sessions, cdr.Session, cdr.Evse, height, cdr.EnergyWh, cdr.Total, cdr.Home);
                break;
            case CdrAccepted accepted when IsOwnSession(block, accepted.Session):
                LogAccepted(_sessions, accepted.Session, height);
                break;
            case ChargeRevoked revoked when IsOwnSession(block, revoked.Session):
                LogRevoked(_sessions, revoked.Session, height);
                break;
            case DisputeWaits waits when IsOwnCharge(block, waits.Session):
                LogDispute(_sessions, waits.Session, waits.State, height);
                break;
            case DisputeEnded ended when IsOwnCharge(block, ended.Session):
                LogDispute(_sessions, ended.Session, ended.End, height);
                break;
            default:
                break;
        }
    }

    private void WritePayment(AppliedBlock block, Effect effect)
    {
        switch (effect)
        {
            case PeriodClosed { Period: var period }:
                WritePayments(block, period.Number, period.Payments);
                break;
            case LossesReturned losses:
                WritePayments(block, losses.Period, losses.Payments);
                break;
            case PaymentSetOff setOff:
                WritePayments(block, setOff.Period, setOff.Payments);
                break;
            case PaymentConfirmed paid:
                WritePayment(block, paid.Period, paid.Number, PaymentState.Confirmed);
                break;
            case PaymentLate late:
                WritePayment(block, late.Period, late.Number, late.State);
                break;
            case PaymentDenied denied:
                WritePayment(block, denied.Period, denied.Number, PaymentState.Contested);
                break;
            case PaymentWrittenOff lost:
                WritePayment(block, lost.Period, lost.Number, PaymentState.WrittenOff);
                break;
            default:
                break;
        }
    }

    private void WritePayment(AppliedBlock block, int period, int number, PaymentState state)
    {
        Period? found = block.After.Periods.GetValueOrDefault(period)
            ?? block.Retired.Periods.FirstOrDefault(each => each.Number == period);
        if (found?.Payments.FirstOrDefault(each => each.Number == number) is { } payment)
        {
            WritePayments(block, period, [payment with { State = state }]);
        }
    }

    private void WritePayments(AppliedBlock block, int period, IEnumerable<Payment> payments)
    {
        foreach (Payment each in payments.Where(each => each.From == self || each.To == self))
        {
            LogLevel level = each.State is PaymentState.Overdue or PaymentState.Contested
                ? LogLevel.Warning
                : LogLevel.Information;
            LogPayment(
                _payments, level, each.Number, period, each.Amount, each.From, each.To, each.State,
                block.Seal.Height);
        }
    }

    private Trip? FindOwnTrip(AppliedBlock block, TripId id)
    {
        // After a pause of the chain, a trip can end and leave the state in one block.
        Trip? trip = block.After.Trips.GetValueOrDefault(id)
            ?? block.Retired.Trips.FirstOrDefault(each => each.Trip.Id == id)?.Trip;
        return trip is not null && (trip.Home == self || trip.Legs.Any(leg => leg.Owner == self))
            ? trip
            : null;
    }

    private bool IsOwnLeg(AppliedBlock block, LegId leg) =>
        FindOwnTrip(block, leg.Trip) is { } trip
        && (trip.Home == self || trip.Legs[leg.Number - 1].Owner == self);

    private bool IsOwnSession(AppliedBlock block, SessionId session) =>
        block.After.Cdrs.TryGetValue(session, out Cdr? cdr)
            ? IsOwn(cdr)
            : IsOwnLeg(block, session.Leg);

    private bool IsOwnCharge(AppliedBlock block, ChargeId charge) => charge.Session is { } session
        ? IsOwnSession(block, session)
        : IsOwnLeg(block, charge.Leg);

    private bool IsOwn(Cdr cdr) => cdr.Home == self || cdr.Owner == self;

    [LoggerMessage(Message = "Trip {Trip} of {Emsp} is {State} in block {Height}")]
    private static partial void LogTrip(
        ILogger logger, LogLevel level, TripId trip, CompanyId emsp, TripState state, long height);

    [LoggerMessage(LogLevel.Information, "Trip {Trip} was rejected in block {Height}: {Reason}")]
    private static partial void LogTripRejected(
        ILogger logger, TripId trip, long height, OutcomeCode reason);

    [LoggerMessage(LogLevel.Information, "Leg {Leg} is {State} in block {Height}")]
    private static partial void LogLeg(ILogger logger, LegId leg, LegState state, long height);

    [LoggerMessage(LogLevel.Information, "Leg {Leg} moved to {Evse} in block {Height}")]
    private static partial void LogMoved(ILogger logger, LegId leg, EvseId evse, long height);

    [LoggerMessage(LogLevel.Information, "Session {Session} started at {Evse} in block {Height}")]
    private static partial void LogStarted(
        ILogger logger, SessionId session, EvseId evse, long height);

    [LoggerMessage(
        LogLevel.Information, "Session {Session} failed in block {Height}. The driver can retry")]
    private static partial void LogFailed(ILogger logger, SessionId session, long height);

    [LoggerMessage(
        LogLevel.Information,
        "Session {Session} at {Evse} has a CDR in block {Height}: {EnergyWh} Wh for {Amount}, "
            + "owed by {Emsp}")]
    private static partial void LogIssued(
        ILogger logger, SessionId session, EvseId evse, long height, long energyWh, Money amount,
        CompanyId emsp);

    [LoggerMessage(
        LogLevel.Information, "The CDR of session {Session} was accepted in block {Height}")]
    private static partial void LogAccepted(ILogger logger, SessionId session, long height);

    [LoggerMessage(
        LogLevel.Information, "The CDR of session {Session} was revoked in block {Height}")]
    private static partial void LogRevoked(ILogger logger, SessionId session, long height);

    [LoggerMessage(LogLevel.Information, "The dispute of {Session} is {State} in block {Height}")]
    private static partial void LogDispute(
        ILogger logger, ChargeId session, DisputeState state, long height);

    [LoggerMessage(
        Message = "Payment {Payment} of period {Period}, {Amount} from {From} to {To}, is {State} "
            + "in block {Height}")]
    private static partial void LogPayment(
        ILogger logger, LogLevel level, int payment, int period, Money amount, CompanyId from,
        CompanyId to, PaymentState state, long height);
}
