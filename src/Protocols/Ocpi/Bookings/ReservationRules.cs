using System.Diagnostics;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Bookings;

/// <summary>Derives the state of a backend's reservation from the ledger.</summary>
/// <param name="state">A state whose new trips have been matched with their reservations.</param>
/// <param name="findTrip">Finds a trip in that state or in the history.</param>
/// <param name="wallNow">The wall time.</param>
internal sealed class ReservationRules(
    LedgerState state, Func<TripId, RetiredTrip?> findTrip, Timestamp wallNow)
{
    /// <summary>The CanceledReason if the eMSP gave none.</summary>
    public const string NoReason = "UNKNOWN";

    /// <summary>The CommandResultType for an EVSE that is taken.</summary>
    public const string Occupied = "EVSE_OCCUPIED";

    /// <summary>The CommandResultType for an EVSE that is out of service.</summary>
    public const string Inoperative = "EVSE_INOPERATIVE";

    /// <summary>The CommandResultType for any other rejection.</summary>
    public const string Rejected = "REJECTED";

    /// <summary>The CPO's rejection of a trip, if the state's block contains it.</summary>
    public Func<TripId, TripRefused?> FindRefusal { get; init; } = _ => null;

    /// <summary>Ends the pending change without success. A reserved stop stays reserved.</summary>
    public static Reservation Decline(
        Reservation reservation, RequestStatus status, string message, string? cause = null)
    {
        BookingStatus end =
            status == RequestStatus.Failed ? BookingStatus.Failed : BookingStatus.Rejected;
        Reservation declined = reservation.Decide(isCancellation: false, status) with
        {
            Change = null,
            Message = message,
            Cause = cause,
        };
        return reservation.Status == BookingStatus.Pending
            ? declined.Decide(isCancellation: true, RequestStatus.Accepted) with { Status = end }
            : declined;
    }

    /// <summary>Ends the pending cancellation without success.</summary>
    public static Reservation DeclineCancellation(Reservation reservation, string message) =>
        reservation.Decide(isCancellation: true, RequestStatus.Declined) with
        {
            Cancellation = null,
            Message = message,
            Stop = reservation.Stop with { ExpiresAt = null },
        };

    /// <summary>Declines the stop at a position of a trip that the ledger rejected.</summary>
    public static Reservation Decline(Reservation reservation, int number, Outcome outcome)
    {
        bool isCause = ReasonSentences.Of(outcome)?.Named
            .Any(each => each.Key == "leg" && each.Value == new ReasonValue.Number(number)) == true;
        string cause = outcome.Code switch
        {
            OutcomeCode.WindowTaken => Occupied,
            OutcomeCode.NotAvailable => Inoperative,
            _ => Rejected,
        };
        return Decline(
            reservation, RequestStatus.Declined, ReasonMessages.Of(outcome),
            isCause ? cause : null);
    }

    /// <summary>Returns whether a leg has all the time and energy of a requested stop.</summary>
    public static bool Covers(Leg leg, ReservedStop stop) =>
        leg.Request.Window.Until >= stop.Terms.Window.Until
        && leg.Request.EnergyWh >= stop.Terms.EnergyWh;

    /// <summary>Applies what the ledger has decided, and the expiry of RESERVE_NOW.</summary>
    public Reservation Follow(Reservation reservation)
    {
        if (reservation is { Change: { } change, IsExtending: false })
        {
            reservation = FollowProposal(reservation, change);
        }

        // While a replacement is undecided, the end of the old leg is not the booking's end.
        if (reservation is { Change: not null, IsExtending: false }
            || reservation.Stop.Leg is not { } id)
        {
            return reservation;
        }

        if (findTrip(id.Trip) is not { } found)
        {
            return FollowMissing(reservation);
        }

        Leg leg = found.Trip.Legs[id.Number - 1];
        if (reservation.Change is { } longer && Covers(leg, longer))
        {
            reservation = Accept(reservation, longer);
        }

        reservation = FollowLeg(reservation, leg, found);
        return reservation is { Status: BookingStatus.Reserved, Cancellation: null, Change: null }
            && reservation.Stop.ExpiresAt <= wallNow
                ? reservation with { Cancellation = NoReason, RetryAt = null }
                : reservation;
    }

    private static Reservation Accept(Reservation reservation, ReservedStop stop) =>
        reservation.Decide(isCancellation: false, RequestStatus.Accepted) with
        {
            Status = reservation.IsOpen ? BookingStatus.Reserved : reservation.Status,
            Stop = stop,
            Change = null,
        };

    private static Reservation FollowLeg(Reservation reservation, Leg leg, RetiredTrip trip)
    {
        ReservedStop stop = reservation.Stop;
        int? connector =
            leg.Request.Evse == stop.Terms.Evse ? stop.Use.Connector : leg.Request.Connector;
        reservation = reservation with
        {
            Stop = stop with { Terms = leg.Request, Use = stop.Use with { Connector = connector } },
        };

        // A booking's end is final. After a failed start, RESERVE_NOW must still expire.
        if (!reservation.IsOpen && reservation is not
            { Kind: ReservationKind.Command, Status: BookingStatus.Fulfilled })
        {
            return reservation;
        }

        bool isGivenUp = leg.GivenUpAt is not null;
        return leg.State switch
        {
            LegState.Confirmed when !isGivenUp =>
                reservation with { Status = BookingStatus.Reserved },
            LegState.Charging or LegState.Fulfilled => End(reservation, BookingStatus.Fulfilled),
            LegState.Unused when !isGivenUp || reservation.Cancellation is null =>
                End(reservation, BookingStatus.NoShow),
            LegState.Broken => End(reservation, BookingStatus.Canceled) with
            {
                Broken = trip.Broken.FirstOrDefault(each => each.Leg == reservation.Stop.Leg)
                    ?.Reason ?? BreakReason.Inoperative,
            },
            LegState.Confirmed or LegState.Unused or LegState.Canceled or LegState.Replaced =>
                End(reservation, BookingStatus.Canceled),
            _ => throw new UnreachableException(leg.State.ToString()),
        };
    }

    private static Reservation End(Reservation reservation, BookingStatus status)
    {
        if (status == BookingStatus.Canceled)
        {
            reservation = reservation.Decide(isCancellation: true, RequestStatus.Accepted);
        }
        else if (reservation.Cancellation is not null)
        {
            reservation = DeclineCancellation(
                reservation, "The reservation has been used or has ended, so it stays as it is.");
        }

        return reservation with { Status = status };
    }

    private Reservation FollowProposal(Reservation reservation, ReservedStop change)
    {
        if (change.Leg is not { } id)
        {
            return reservation;
        }

        if (findTrip(id.Trip)?.Trip is not { } trip)
        {
            return HasLapsed(change) ? Accept(reservation, change) : reservation;
        }

        return trip.State switch
        {
            TripState.Held or TripState.Waiting => reservation,
            TripState.Expired => Decline(
                reservation, RequestStatus.Failed,
                "A CPO did not respond in time. Try again, or choose another CPO."),
            _ when trip.Legs[0].State == LegState.Released => DeclineRefused(reservation, id),
            _ => Accept(reservation, change),
        };
    }

    private Reservation DeclineRefused(Reservation reservation, LegId id)
    {
        if (FindRefusal(id.Trip) is not { } refusal)
        {
            return Decline(
                reservation, RequestStatus.Declined,
                "A CPO rejected the request. Choose another time or EVSE.");
        }

        bool isOccupied = refusal.Reason == RefusalReason.Occupied;
        string cause = isOccupied ? Occupied : Inoperative;
        return Decline(
            reservation, RequestStatus.Declined,
            $"Leg {refusal.Leg.Number}: the CPO rejected it, because the EVSE is "
                + $"{(isOccupied ? "occupied" : "not available")}. Choose another time or EVSE.",
            refusal.Leg == id ? cause : null);
    }

    /// <summary>The node is behind the ledger, or skipped the blocks in which the trip ended.
    /// </summary>
    private Reservation FollowMissing(Reservation reservation)
    {
        if (!reservation.IsOpen && reservation.Change is null)
        {
            return reservation;
        }

        if (!HasLapsed(reservation.Stop))
        {
            return reservation with { RetryAt = wallNow.Plus(BookingLimits.Recheck) };
        }

        const string Message = "The node was away when the reservation ended. Check the CDRs.";
        return End(Decline(reservation, RequestStatus.Failed, Message), BookingStatus.Unknown);
    }

    private bool HasLapsed(ReservedStop stop) =>
        state.Time.UnixMs > stop.Terms.Window.Until.UnixMs + state.Rules.SessionGraceMs;
}
