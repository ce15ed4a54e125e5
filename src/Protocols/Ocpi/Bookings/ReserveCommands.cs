using System.Text.Json.Nodes;
using Microsoft.Data.Sqlite;
using Tomada.Ledger;
using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Ocpi.Emsp;
using Tomada.Node.Ocpi.Feed;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Node.Roaming.Emsp;
using Tomada.Node.Roaming.Emsp.Trips;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Bookings;

/// <summary>Handles RESERVE_NOW and CANCEL_RESERVATION from an eMSP's backend.</summary>
internal sealed class ReserveCommands(
    OcpiContext context, ReservationService service, ReservationRequests requests)
{
    public const string OutboxKind = "reservation";

    private const string Expiry = "expiry_date";
    private const string Accepted = "ACCEPTED";

    private static readonly CommandResult s_timeout = new(
        "TIMEOUT", "The ledger did not decide in time.");

    /// <summary>Returns whether the CPO has just ended a reservation that was still valid.
    /// </summary>
    public static bool IsCanceledByCpo(Reservation before, Reservation after) =>
        before.Status == BookingStatus.Reserved
        && (after.Broken is not null || after.Status == BookingStatus.NoShow);

    public Task<CommandReply> ReserveAsync(OcpiRequest request, CancellationToken _)
    {
        if (!request.Partner.Connection.IsOwnBackend)
        {
            return Task.FromResult(new CommandReply("NOT_SUPPORTED", "Only members can reserve."));
        }

        return context.Database.WriteAsync(db => Reserve(db, request.Partner, request.Fields));
    }

    public Task<CommandReply> CancelAsync(OcpiRequest request, CancellationToken _) =>
        context.Database.WriteAsync(db =>
        {
            OcpiFields fields = request.Fields;
            if (Find(db, request.Partner, fields) is not { } row)
            {
                return End("UNKNOWN_RESERVATION", "The reservation is unknown.");
            }

            requests.Cancel(db, row, ReservationRequests.Encode(fields), ReservationRules.NoReason);
            return Await(row.Number, value => value.Requests.Last(each => each.IsCancellation));
        });

    /// <summary>Posts CANCELED_RESERVATION, until the reservation would have expired.</summary>
    public async Task<OcpiResponse?> SendAsync(OutboxItem item, CancellationToken ct)
    {
        if (BookingsModule.Find(context, item) is not { Value.Stop: var stop }
            || stop.ExpiresAt is not { } expiry || expiry <= service.WallNow
            || item.Failures >= OcpiLimits.RejectionsUntilListed - 1)
        {
            return null;
        }

        return await item.Partner.PostResultAsync(
            OcpiJson.TextOf(ReservationRequests.Decode(stop.Request), "response_url")!,
            new JsonObject { ["result"] = "CANCELED_RESERVATION" },
            item.Partner.Connection.PartyOf(stop.Terms.Evse.Company),
            OcpiParty.Parse(stop.Use.Party),
            ct);
    }

    private static ReservationRow? Find(
        SqliteConnection db, OcpiPartner partner, OcpiFields fields) => ReservationRows.Find(
        db, partner.Name, ReservationKind.Command, fields.Id("reservation_id"));

    private static CommandReply End(string result, string message) =>
        CommandReply.Accepted(_ => Task.FromResult(new CommandResult(result, message)));

    private CommandReply Reserve(SqliteConnection db, OcpiPartner partner, OcpiFields fields)
    {
        ReservationRow? known = Find(db, partner, fields);
        if (known?.Value.Requests.Any(each => ReservationRequests.Repeats(fields, each)) == true)
        {
            return Await(known.Number, fields);
        }

        BackendUse use = BackendTokens.UseOf(
            partner, fields.Object("token"), fields.OptionalId("authorization_reference"));
        ReservationRow? open = known is { Value.IsOpen: true } ? known : null;
        if (open is not null && open.Value.Stop.Use.Party != use.Party)
        {
            throw fields.Invalid("reservation_id", "belongs to a reservation of another party");
        }

        if (open is not null && ReservationRequests.WhyNotChange(open.Value) is { } why)
        {
            return CommandReply.Rejected(why);
        }

        LedgerState state = context.Ledger.State();
        Timestamp expiry = ReadExpiry(state, fields);
        LegRequest? held = open?.Value.Stop.Terms;
        List<Evse> evses = ListEvses(db, state, partner.Connection, fields, open?.Value.Stop);
        if (evses.Count == 0)
        {
            return CommandReply.UnknownLocation("The location or the EVSE is unknown.");
        }

        if (Choose(state, evses, held, expiry) is not var (evse, window))
        {
            return Explain(state, evses);
        }

        WantedStop wanted = new(
            fields.Id("reservation_id"), ReservationRequests.Encode(fields), evse, window, use)
        {
            IsUntilFull = true,
            ExpiresAt = new Timestamp(fields.Time(Expiry).ToUnixTimeMilliseconds()),
        };
        return Await(Store(db, state, known, wanted), fields);
    }

    private long Store(
        SqliteConnection db, LedgerState state, ReservationRow? known, WantedStop wanted)
    {
        if (known is { Value.IsOpen: true })
        {
            return known.Value.Stop.Terms.Evse == wanted.Evse.Evse
                ? requests.Extend(db, state, known, wanted)
                : requests.Replace(db, state, known, wanted);
        }

        if (known is not null)
        {
            ReservationRows.ReleaseId(db, known.Number);
        }

        return requests.Create(db, state, ReservationKind.Command, null, wanted)[0];
    }

    private Timestamp ReadExpiry(LedgerState state, OcpiFields fields)
    {
        Timestamp expiry = BookingTimes.ToLedger(state, fields.Time(Expiry));
        Timestamp now = context.Ledger.Now();
        if (expiry <= now)
        {
            throw fields.Invalid(Expiry, "must be in the future");
        }

        Timestamp latest = new(now.UnixMs + state.Rules.WindowMaxMs - (3 * state.Rules.GridMs));
        return expiry <= latest
            ? expiry
            : throw fields.Invalid(
                Expiry, $"must not be after {BookingTimes.Write(state, latest)}");
    }

    /// <summary>Lists the EVSEs that fit a command: the reserved one, then available ones.
    /// </summary>
    private List<Evse> ListEvses(
        SqliteConnection db, LedgerState state, OcpiConnection connection, OcpiFields fields,
        ReservedStop? held)
    {
        string location = fields.Id("location_id");
        string? named = fields.OptionalId("evse_uid");
        IEnumerable<string> uids = named is null ? [] : [named];
        if (named is null && FeedRows.FindLocation(db, location) is { } row)
        {
            uids = FeedRows.EvsesAt(db, row.Number)
                .OrderBy(each => each.Status != "AVAILABLE")
                .Select(each => OutgoingIds.Of(each.Id));
        }

        // An update that repeats its EVSE stays where the CPO has moved the leg.
        if (held is not null && (named is null || named.Equals(
            OcpiJson.TextOf(ReservationRequests.Decode(held.Request), "evse_uid"),
            StringComparison.OrdinalIgnoreCase)))
        {
            uids = uids.Prepend(OutgoingIds.Of(held.Terms.Evse));
        }

        return
        [
            .. uids.Select(uid => requests.FindEvse(db, state, connection, uid)).OfType<Evse>()
                .Where(each => OutgoingIds.Of(each.Published.Location)
                    .Equals(location, StringComparison.OrdinalIgnoreCase)),
        ];
    }

    /// <summary>Chooses the first EVSE that is free until after the expiry date.</summary>
    private (PutEvse Evse, TimeWindow Window)? Choose(
        LedgerState state, List<Evse> evses, LegRequest? held, Timestamp expiry)
    {
        long gridMs = state.Rules.GridMs;
        Timestamp now = context.Ledger.Now();
        Timestamp start = BookingTimes.EarliestStart(state, now, legs: 1);
        Timestamp wanted = BookingTimes.Ceiling(expiry.Plus(BookingLimits.ChargingTime), gridMs);
        foreach (Evse evse in evses)
        {
            // The reservation's own window is free for it.
            TimeWindow own = held?.Evse == evse.Published.Evse ? held.Window : new(start, start);
            Timestamp until = own.Until;
            if (state.IsOffered(evse, now))
            {
                Timestamp longest = new(own.From.UnixMs + state.Rules.WindowMaxMs);
                Timestamp free =
                    ChargingNow.FreeUntil(state, evse, context.Ledger.Now(), own.Until);
                until = BookingTimes.Later(until, BookingTimes.Floor(
                    BookingTimes.Earlier(wanted, BookingTimes.Earlier(free, longest)), gridMs));
            }

            if (until > own.From && until.UnixMs >= expiry.UnixMs + gridMs)
            {
                return (evse.Published, own with { Until = until });
            }
        }

        return null;
    }

    private CommandReply Explain(LedgerState state, List<Evse> evses)
    {
        Timestamp now = context.Ledger.Now();
        if (evses.Exists(each => state.IsOffered(each, now)))
        {
            return End(
                ReservationRules.Occupied,
                "The EVSE is reserved or closed before the driver could charge. Choose another "
                    + "EVSE or an earlier expiry date.");
        }

        return evses.Exists(each => each.IsInService(now))
            ? End("NOT_SUPPORTED", "The EVSE takes no reservations.")
            : End(ReservationRules.Inoperative, "The EVSE is out of service.");
    }

    private CommandReply Await(long number, OcpiFields command) => Await(
        number,
        value => value.Requests.LastOrDefault(each => ReservationRequests.Repeats(command, each)));

    /// <summary>Accepts a command. Its result is that of one of a reservation's requests.</summary>
    private CommandReply Await(long number, Func<Reservation, ReceivedRequest?> find)
    {
        Timestamp until = service.WallNow.Plus(BookingLimits.CommandWait);
        return CommandReply.Accepted(async ct =>
        {
            ReservationRow? row = await service.WaitAsync(
                number, value => find(value)?.Status != RequestStatus.Pending, until, ct);
            return row is null ? s_timeout : ResultOf(row.Value, find(row.Value));
        });
    }

    private static CommandResult ResultOf(Reservation value, ReceivedRequest? request) =>
        request?.Status switch
        {
            RequestStatus.Accepted when request.IsCancellation
                || value is { Status: BookingStatus.Fulfilled }
                || value is { Status: BookingStatus.Reserved, Cancellation: null } => new(Accepted),
            RequestStatus.Accepted => new("FAILED", "The reservation has been canceled."),
            RequestStatus.Declined => new(value.Cause ?? ReservationRules.Rejected, value.Message),
            RequestStatus.Failed => new("FAILED", value.Message),
            _ => s_timeout,
        };
}
