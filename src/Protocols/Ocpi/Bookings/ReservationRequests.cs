using System.Collections.Immutable;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;
using Microsoft.Data.Sqlite;
using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Ocpi.Feed;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Node.Roaming.Emsp;
using Tomada.Node.Roaming.Emsp.Trips;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Bookings;

/// <summary>A stop that a backend asks for, at an EVSE that is on the ledger.</summary>
/// <param name="Id">The backend's ID of the reservation.</param>
/// <param name="Json">The request as received.</param>
/// <param name="Evse">The EVSE.</param>
/// <param name="Window">The window on the ledger's clock and grid.</param>
/// <param name="Use">The driver's token, with the connector if the request names one.</param>
internal sealed record WantedStop(
    string Id, string Json, PutEvse Evse, TimeWindow Window, BackendUse Use)
{
    /// <summary>The energy; by default what the EVSE can deliver within the window.</summary>
    public long? EnergyWh { get; init; }

    /// <summary>The most power that the car takes, if the request states it.</summary>
    public long? PowerW { get; init; }

    public bool IsUntilFull { get; init; }

    public Timestamp? ExpiresAt { get; init; }

    public override string ToString() => $"{Evse.Evse} for {Window}";
}

/// <summary>
/// Records a backend's requests to make, change and cancel reservations. The methods with a
/// database run inside a write, and return the numbers of the reservations.
/// </summary>
internal sealed class ReservationRequests(
    OcpiContext context, ReservationService service, SessionsConfig config, TripService trips)
{
    /// <summary>Returns a request as the text that is stored.</summary>
    public static string Encode(OcpiFields request)
    {
        byte[] bytes = OcpiJson.ToBytes(request.Json);
        return bytes.Length <= BookingLimits.RequestBytesMax
            ? Encoding.UTF8.GetString(bytes)
            : throw new OcpiFieldException(
                request.Path.Length == 0 ? "The body" : request.Path,
                $"must have at most {BookingLimits.RequestBytesMax} bytes");
    }

    public static JsonObject Decode(string json) => JsonNode.Parse(json)!.AsObject();

    /// <summary>Returns whether a request repeats an earlier one, in any order of fields.</summary>
    public static bool Repeats(OcpiFields request, ReceivedRequest earlier) =>
        JsonNode.DeepEquals(Decode(Encode(request)), Decode(earlier.Json));

    /// <summary>Returns whether a backend gets an EVSE from the node.</summary>
    public static bool IsVisible(OcpiConnection connection, CompanyId self, PutEvse evse) =>
        !connection.LeavesOut(evse.Evse.Company)
        && !(evse.Evse.Company == self && evse.IsAtBackend);

    /// <summary>Finds an EVSE by its OCPI uid, if the backend gets it from the node.</summary>
    public Evse? FindEvse(
        SqliteConnection db, LedgerState state, OcpiConnection connection, string uid)
    {
        EvseId? id = OutgoingIds.Parse(uid) is var (company, name)
            ? new EvseId(company, name)
            : FeedRows.RowsOf(db, uid).FirstOrDefault()?.Id;
        return id is { } known && state.Evses.TryGetValue(known, out Evse? evse)
            && IsVisible(connection, context.Ledger.Self, evse.Published)
                ? evse
                : null;
    }

    /// <summary>Creates one reservation for each stop, and proposes them as one trip.</summary>
    public ImmutableArray<long> Create(
        SqliteConnection db, LedgerState state, ReservationKind kind, string? tripId,
        params ImmutableArray<WantedStop> wanted)
    {
        (Transaction proposal, ImmutableArray<ReservedStop> stops) = Price(state, wanted, null);
        ReservationRows.TrimRejected(db, wanted[0].Use.Connection);
        ImmutableArray<long> numbers =
        [
            .. wanted.Zip(stops, (each, stop) =>
            {
                Reservation value = new(
                    each.Id, kind, BookingStatus.Pending, stop, [Receive(each.Json)], stop,
                    RetryAt: service.WallNow.Plus(BookingLimits.Recheck), TripId: tripId,
                    Transaction: proposal);
                return service.Update(
                    db, new ReservationRow(0, each.Use.Connection, default, value), value);
            }),
        ];
        service.Submit(numbers[0], proposal);
        return numbers;
    }

    /// <summary>Returns why a reservation takes no change now, or null.</summary>
    public static string? WhyNotChange(Reservation value)
    {
        if (value.Change is not null || (value.IsOpen && value.Cancellation is not null))
        {
            return "An earlier request is still pending. Wait for its result.";
        }

        return value.Status is BookingStatus.Reserved or BookingStatus.Fulfilled
            ? null
            : "The reservation has ended. Make a new one with a new ID.";
    }

    /// <summary>Proposes another stop. The old one stays until the new one is confirmed.</summary>
    public long Replace(
        SqliteConnection db, LedgerState state, ReservationRow row, WantedStop wanted)
    {
        LegRequest old = row.Value.Stop.Terms;
        if (!row.Value.IsOpen)
        {
            return Decline(
                db, row, wanted.Json, "The session has started, so it can only be extended.");
        }

        if (old.Evse == wanted.Evse.Evse && old.Window.Overlaps(wanted.Window))
        {
            return Decline(
                db, row, wanted.Json,
                "The new period overlaps the current one at this EVSE. Keep the start and the "
                    + "connector, choose another EVSE, or cancel and book again.");
        }

        (Transaction proposal, ImmutableArray<ReservedStop> stops) =
            Price(state, [wanted], row.Value.Stop.Leg);
        service.Submit(row.Number, proposal);
        return service.Update(db, row, row.Value.Add(Receive(wanted.Json)) with
        {
            Change = stops[0],
            Transaction = proposal,
            RetryAt = service.WallNow.Plus(BookingLimits.Recheck),
        });
    }

    /// <summary>Changes the token of a stop, and adds the time and energy that it lacks.</summary>
    public long Extend(
        SqliteConnection db, LedgerState state, ReservationRow row, WantedStop wanted)
    {
        ReservedStop stop = row.Value.Stop;
        LegId id = stop.Leg!.Value;
        if (state.Trips.GetValueOrDefault(id.Trip)?.Legs[id.Number - 1]
            is not { State: LegState.Confirmed or LegState.Charging } leg)
        {
            return Decline(
                db, row, wanted.Json, "The reservation has ended. Make a new one with a new ID.");
        }

        LegRequest terms = leg.Request;
        TimeWindow added = new(terms.Window.Until, wanted.Window.Until);
        if (!state.IsPriced(terms with { Window = added }))
        {
            return Decline(db, row, wanted.Json, "The CPO has no price for the added time.");
        }

        terms = Extending.Lengthen(state, id, leg, wanted.Window.Until, EnergyOf(wanted));
        return service.Update(db, row, row.Value.Add(Receive(wanted.Json)) with
        {
            Change = Describe(wanted, terms, stop.Secret) with { Leg = id },
            RetryAt = null,
        });
    }

    /// <summary>Cancels a reservation as soon as its pending change is decided.</summary>
    public long Cancel(SqliteConnection db, ReservationRow row, string json, string reason)
    {
        Reservation value = row.Value;
        ReceivedRequest request = Receive(json) with { IsCancellation = true };
        if (value.Requests.Any(each => each.IsCancellation && each.Status == RequestStatus.Pending))
        {
            return row.Number;
        }

        if (value.IsOpen)
        {
            return service.Update(db, row, value.Add(request) with { Cancellation = reason });
        }

        return service.Update(
            db, row,
            value.Status is BookingStatus.Canceled or BookingStatus.Rejected or BookingStatus.Failed
                ? value.Add(request with { Status = RequestStatus.Accepted })
                : value.Add(request with { Status = RequestStatus.Declined }) with
                {
                    Message = "The reservation has been used or has ended, so it stays as it is.",
                });
    }

    /// <summary>Lists a request for a change as declined.</summary>
    public long Decline(SqliteConnection db, ReservationRow row, string json, string message) =>
        service.Update(
            db, row,
            row.Value.Add(Receive(json) with { Status = RequestStatus.Declined }) with
            {
                Message = message,
            });

    private static ReservedStop Describe(WantedStop wanted, LegRequest terms, byte[] secret) => new(
        wanted.Json, wanted.Evse.Location, terms, secret, wanted.Use, wanted.IsUntilFull, null,
        wanted.ExpiresAt);

    private (Transaction Proposal, ImmutableArray<ReservedStop> Stops) Price(
        LedgerState state, ImmutableArray<WantedStop> wanted, LegId? replaced)
    {
        ImmutableArray<byte[]> secrets =
            [.. wanted.Select(_ => RandomNumberGenerator.GetBytes(Digest.Size))];
        ReserveRequest request = new([.. wanted.Select(each =>
            new LegBody(each.Evse.Evse, each.Window, EnergyOf(each), each.Use.Connector))]);
        (Transaction proposal, ImmutableArray<LegRequest> legs) = trips.Propose(
            state, request, secrets, replaced is { } old ? (old.Trip, old.Number) : null);
        return (proposal, [.. wanted.Select((each, i) => Describe(each, legs[i], secrets[i]))]);
    }

    private long EnergyOf(WantedStop wanted)
    {
        long powerW = Math.Min(wanted.PowerW ?? long.MaxValue, EnergyCheck.PowerOf(wanted.Evse));
        long mostWh = powerW * (long)wanted.Window.Length.TotalSeconds / 3_600;
        return wanted.EnergyWh ?? Math.Clamp(mostWh, 1, config.StopAtWh);
    }

    private ReceivedRequest Receive(string json) =>
        new(json, IsCancellation: false, service.WallNow, RequestStatus.Pending);
}
