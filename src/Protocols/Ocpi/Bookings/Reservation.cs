using System.Collections.Immutable;
using Tomada.Ledger;
using Tomada.Node.Roaming.Emsp;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Node.Ocpi.Bookings;

/// <summary>How a backend made a reservation. Each kind has its own IDs.</summary>
internal enum ReservationKind
{
    Booking = 1,
    Command = 2,
}

/// <summary>OCPI's ReservationStatus.</summary>
internal enum BookingStatus
{
    Pending = 1,
    Reserved = 2,
    Fulfilled = 3,
    Canceled = 4,
    NoShow = 5,
    Rejected = 6,
    Failed = 7,
    Unknown = 8,
}

/// <summary>OCPI's ReservationRequestStatus.</summary>
internal enum RequestStatus
{
    Pending = 1,
    Accepted = 2,
    Declined = 3,
    Failed = 4,
}

/// <summary>A backend's request to make, change or cancel a reservation.</summary>
/// <param name="Json">The request as received. It contains card IDs.</param>
/// <param name="IsCancellation">Whether it cancels the reservation.</param>
/// <param name="ReceivedAt">The wall time of its arrival.</param>
/// <param name="Status">Its result.</param>
internal sealed record ReceivedRequest(
    string Json, bool IsCancellation, Timestamp ReceivedAt, RequestStatus Status)
{
    public static Codec<ReceivedRequest> Codec { get; } = RecordCodec<ReceivedRequest>.Part()
        .Field(1, "json", x => x.Json, Codecs.Text(1, BookingLimits.RequestBytesMax))
        .Field(2, "isCancellation", x => x.IsCancellation, Codecs.Bool)
        .Field(3, "receivedAt", x => x.ReceivedAt, Timestamp.Codec)
        .Field(4, "status", x => x.Status, Codecs.Enum<RequestStatus>());

    public override string ToString() => $"a request of {ReceivedAt}";
}

/// <summary>A charging stop that is reserved, or that the node is trying to reserve.</summary>
/// <param name="Request">The JSON of the request that asked for it.</param>
/// <param name="Location">The EVSE's location.</param>
/// <param name="Terms">The leg's EVSE, window and price.</param>
/// <param name="Secret">The secret that starts the session.</param>
/// <param name="Use">The driver's token.</param>
/// <param name="IsUntilFull">Whether the session may pass the reserved energy and window.</param>
/// <param name="Leg">The leg, once it is on the ledger.</param>
/// <param name="ExpiresAt">For RESERVE_NOW, the wall time by which the driver must come.</param>
internal sealed record ReservedStop(
    string Request, LocationId Location, LegRequest Terms, byte[] Secret, BackendUse Use,
    bool IsUntilFull, LegId? Leg, Timestamp? ExpiresAt)
{
    public static Codec<ReservedStop> Codec { get; } = RecordCodec<ReservedStop>.Part()
        .Field(1, "request", x => x.Request, Codecs.Text(1, BookingLimits.RequestBytesMax))
        .Field(2, "location", x => x.Location, LocationId.Codec)
        .Field(3, "terms", x => x.Terms, LegRequest.Codec)
        .Field(4, "secret", x => x.Secret, Codecs.Bytes(Digest.Size, Digest.Size))
        .Field(5, "use", x => x.Use, BackendUse.Codec)
        .Field(6, "isUntilFull", x => x.IsUntilFull, Codecs.Bool)
        .OptionalValue(7, "leg", x => x.Leg, LegId.Codec)
        .OptionalValue(8, "expiresAt", x => x.ExpiresAt, Timestamp.Codec);

    public override string ToString() => $"{Terms.Evse} for {Terms.Window}";
}

/// <summary>A booking or a RESERVE_NOW reservation of an eMSP's backend.</summary>
/// <param name="Id">The backend's request_id or reservation_id.</param>
/// <param name="Kind">How it was made.</param>
/// <param name="Status">Its status.</param>
/// <param name="Stop">The stop that is reserved or, until then, requested.</param>
/// <param name="Requests">The backend's requests, the oldest first.</param>
/// <param name="Change">The stop that the ledger has yet to confirm: the first one, a replacement
/// or an extension.</param>
/// <param name="Cancellation">OCPI's CanceledReason, once the eMSP wants to cancel.</param>
/// <param name="RetryAt">The wall time until which the node waits for the ledger.</param>
/// <param name="TripId">The backend's trip_id, if it was booked as part of a trip.</param>
/// <param name="Message">Why the latest request was not accepted.</param>
/// <param name="Cause">A CommandResultType, if this stop caused that rejection.</param>
/// <param name="Broken">Why the CPO failed to honor it.</param>
/// <param name="Transaction">The transaction of the pending change or cancellation.</param>
internal sealed record Reservation(
    string Id,
    ReservationKind Kind,
    BookingStatus Status,
    ReservedStop Stop,
    ImmutableArray<ReceivedRequest> Requests,
    ReservedStop? Change = null,
    string? Cancellation = null,
    Timestamp? RetryAt = null,
    string? TripId = null,
    string? Message = null,
    string? Cause = null,
    BreakReason? Broken = null,
    Transaction? Transaction = null)
{
    public static Codec<Reservation> Codec { get; } = RecordCodec<Reservation>.Versioned(1)
        .Field(1, "id", x => x.Id, Codecs.Text(1, 256))
        .Field(2, "kind", x => x.Kind, Codecs.Enum<ReservationKind>())
        .Field(3, "status", x => x.Status, Codecs.Enum<BookingStatus>())
        .Field(4, "stop", x => x.Stop, ReservedStop.Codec)
        .Field(
            5, "requests", x => x.Requests,
            Codecs.List(ReceivedRequest.Codec, 1, BookingLimits.RequestsListedMax))
        .Optional(6, "change", x => x.Change, ReservedStop.Codec)
        .Optional(7, "cancellation", x => x.Cancellation, Codecs.Text(1, 64))
        .OptionalValue(8, "retryAt", x => x.RetryAt, Timestamp.Codec)
        .Optional(9, "tripId", x => x.TripId, Codecs.Text(1, 256))
        .Optional(10, "message", x => x.Message, Codecs.Text(1, 8_192))
        .Optional(11, "cause", x => x.Cause, Codecs.Text(1, 64))
        .OptionalValue(12, "broken", x => x.Broken, Codecs.Enum<BreakReason>())
        .Optional(13, "transaction", x => x.Transaction, Transaction.Codec);

    /// <summary>Whether it can still be changed or canceled.</summary>
    public bool IsOpen => Status is BookingStatus.Pending or BookingStatus.Reserved;

    /// <summary>Whether a request waits for its result.</summary>
    public bool IsUndecided => Requests.Any(each => each.Status == RequestStatus.Pending);

    /// <summary>Whether the change keeps the leg, and only adds to it.</summary>
    public bool IsExtending => Change?.Leg is { } leg && leg == Stop.Leg;

    /// <summary>The wall time at which the node must look at it, even without a block.</summary>
    public Timestamp? DueAt
    {
        get
        {
            if (RetryAt is not null || Change is not null || (IsOpen && Cancellation is not null))
            {
                return RetryAt ?? new Timestamp(0);
            }

            return IsOpen ? Stop.ExpiresAt : null;
        }
    }

    /// <summary>Adds a request to the list.</summary>
    public Reservation Add(ReceivedRequest request)
    {
        ImmutableArray<ReceivedRequest> kept = Requests;
        if (kept.Length == BookingLimits.RequestsListedMax)
        {
            // The first request identifies a repeated trip. At most two others are pending.
            kept = kept.RemoveAt(Enumerable.Range(1, kept.Length - 1)
                .First(index => kept[index].Status != RequestStatus.Pending));
        }

        return this with { Requests = kept.Add(request), Message = null, Cause = null };
    }

    /// <summary>Sets the result of the pending change or of the pending cancellation.</summary>
    public Reservation Decide(bool isCancellation, RequestStatus status) => this with
    {
        RetryAt = null,
        Transaction = null,
        Requests =
        [
            .. Requests.Select(each =>
                each.Status == RequestStatus.Pending && each.IsCancellation == isCancellation
                    ? each with { Status = status }
                    : each),
        ],
    };
}
