using System.Text.Json.Nodes;
using Tomada.Ledger;
using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Ocpi.Feed;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Node.Ocpi.Bookings;

/// <summary>Writes the objects of the Bookings module for one backend.</summary>
internal sealed class BookingJson(LedgerState state, OcpiConnection connection, CompanyId self)
{
    /// <summary>The ID of the only calendar of a booking location.</summary>
    public const string CalendarId = "1";

    private const long DayMs = 24 * 60 * 60 * 1_000;

    public static JsonObject WriteOption(EvseId evse, int? connector) =>
        new JsonObject { ["evse_uid"] = OutgoingIds.Of(evse) }
            .With("connector_id", connector is { } number ? OutgoingIds.Connector(number) : null);

    public static JsonObject WritePrice(Money money) => new()
    {
        ["currency"] = money.Currency.ToString(),
        ["incl_vat"] = money.Amount / (decimal)Math.Pow(10, money.Currency.Exponent),
    };

    public static string WriteName<T>(T value)
        where T : struct, Enum => EnumNames.UpperSnake(value.ToString());

    /// <summary>Returns the end of all calendars. It moves once a day, to limit pushes.</summary>
    public static Timestamp CalendarEnd(LedgerState state, Timestamp now) => BookingTimes.Floor(
        new Timestamp(BookingTimes.Floor(now, DayMs).UnixMs + state.Rules.HorizonMs),
        state.Rules.GridMs);

    public JsonObject WriteBooking(ReservationRow row)
    {
        Reservation value = row.Value;
        ReservedStop stop = value.Stop;
        LegRequest terms = stop.Terms;
        OcpiParty party = connection.PartyOf(terms.Evse.Company);
        return new JsonObject
        {
            ["id"] = value.Id,
            ["country_code"] = party.CountryCode,
            ["party_id"] = party.PartyId,
            ["request_id"] = value.Id,
            ["location_id"] = OutgoingIds.Of(stop.Location),
            ["booking_option"] = WriteOption(terms.Evse, stop.Use.Connector),
            ["booking_tokens"] = WriteTokens(stop),
            ["period"] = BookingTimes.Write(state, terms.Window),
            ["reservation_status"] = WriteName(value.Status),
            ["authorization_reference"] = stop.Use.Reference,
            ["booking_terms"] = WriteTerms(terms.Evse, [terms.Tariff]),
            ["booking_requests"] = new JsonArray([.. value.Requests.Select(WriteRequest)]),
            ["energy_kwh"] = terms.EnergyWh / 1_000m,
            ["price_cap"] = WritePrice(terms.PriceCap),
            ["last_updated"] = OcpiJson.Time(row.Updated),
        }
            .With("tariff_ids", WriteTariffIds(
                ListTariffs(terms.Evse).Where(id => state.TariffHashes[id] == terms.Tariff)))
            .With("canceled", WriteCancellation(value))
            .With("trip_id", value.TripId)
            .With("status_message", value.Message);
    }

    /// <summary>Writes the result of a trip, which is that of each booking's first request.
    /// </summary>
    public JsonObject WriteTrip(List<ReservationRow> rows)
    {
        Reservation first = rows[0].Value;
        BookingStatus status = first.Requests[0].Status switch
        {
            RequestStatus.Pending => BookingStatus.Pending,
            RequestStatus.Accepted => BookingStatus.Reserved,
            RequestStatus.Declined => BookingStatus.Rejected,
            _ => BookingStatus.Failed,
        };
        JsonObject trip = new()
        {
            ["trip_id"] = first.TripId,
            ["status"] = WriteName(status),
            ["bookings"] = new JsonArray([.. rows.Select(WriteBooking)]),
        };
        return status is BookingStatus.Pending or BookingStatus.Reserved
            ? trip
            : trip.With("status_message", first.Message).With(
                "rejected_request_id", rows.Find(each => each.Value.Cause is not null)?.Value.Id);
    }

    /// <summary>Writes a booking location with the free time within a ledger period.</summary>
    public JsonObject WriteLocation(BookingLocationRow row, Timestamp now, TimeWindow within)
    {
        OcpiParty party = connection.PartyOf(row.Evse.Company);
        JsonObject location = new()
        {
            ["country_code"] = party.CountryCode,
            ["party_id"] = party.PartyId,
            ["id"] = OutgoingIds.Of(row.Evse),
            ["location_id"] = OutgoingIds.Of(row.Location),
            ["booking_option"] = WriteOption(row.Evse, null),
            ["last_updated"] = OcpiJson.Time(row.Updated),
        };
        if (state.Evses.GetValueOrDefault(row.Evse) is not { } evse
            || !state.IsOffered(evse, now)
            || !ReservationRequests.IsVisible(connection, self, evse.Published))
        {
            return location;
        }

        TariffId[] tariffs = [.. ListTariffs(row.Evse)];
        location["booking_option"]!["connector_types"] = new JsonArray(
        [
            .. evse.Published.Connectors.Select(each => each.Standard).Distinct()
                .Select(each => JsonValue.Create(ConnectorStandards.OcpiName(each))),
        ]);
        return location
            .With("policy", new JsonObject { ["reservation_required"] = false })
            .With("tariff_ids", WriteTariffIds(tariffs))
            .With(
                "booking_terms",
                WriteTerms(row.Evse, tariffs.Select(each => state.TariffHashes[each])))
            .With("keeps", WriteName(evse.Published.Guarantee))
            .With("calendars", FeedJson.ListOf([WriteCalendar(row, evse.Published, now, within)]));
    }

    private static JsonArray? WriteTariffIds(IEnumerable<TariffId> tariffs) =>
        FeedJson.ListOf(tariffs.Select(each => JsonValue.Create(OutgoingIds.Of(each))));

    private static JsonNode? WriteTokens(ReservedStop stop) =>
        ReservationRequests.Decode(stop.Request)["tokens"]?.DeepClone();

    private static JsonObject WriteRequest(ReceivedRequest request) => new()
    {
        ["request_status"] = WriteName(request.Status),
        ["booking_request"] = ReservationRequests.Decode(request.Json),
        ["request_received"] = OcpiJson.Time(request.ReceivedAt.ToDateTimeOffset()),
    };

    private static JsonObject? WriteCancellation(Reservation value) =>
        value.Status != BookingStatus.Canceled ? null : new JsonObject
        {
            ["cancellation_reason"] = value.Broken switch
            {
                null => value.Cancellation ?? ReservationRules.NoReason,
                BreakReason.Occupied => "FULL",
                BreakReason.Faulted or BreakReason.Inoperative => "BROKEN_CHARGER",
                _ => ReservationRules.NoReason,
            },
            ["who_canceled"] = value.Broken is null ? "EMSP" : "CPO",
        };

    private IEnumerable<TariffId> ListTariffs(EvseId id) =>
        state.Evses.GetValueOrDefault(id)?.Published is not { } evse
            ? []
            : evse.Connectors.Select(each => each.Tariff ?? evse.Tariff).Append(evse.Tariff)
                .Distinct().Where(state.TariffHashes.ContainsKey);

    private JsonObject WriteTerms(EvseId evse, IEnumerable<Digest> tariffs) => new()
    {
        ["rfid_auth_required"] = false,
        ["token_groups_supported"] = false,
        ["remote_auth_supported"] = true,
        ["supported_access_methods"] = new JsonArray("TOKEN"),
        ["change_until_minutes"] = BookingTimes.ToMinutes(state, state.Rules.LeadMs),
        ["cancel_until_minutes"] = BookingTimes.ToMinutes(state, state.Rules.LeadMs),
        ["change_not_allowed"] = false,
        ["early_start_allowed"] = false,
        ["noshow_timeout"] = BookingTimes.ToMinutes(state, LedgerLimits.NoShowMs),
        ["noshow_fee"] = evse.Company != self && tariffs.Any(hash =>
            state.OcpiTariffs.GetValueOrDefault(hash)?.Elements
                .Any(each => each.Restrictions?.Reservation is not null) == true),
        ["overlapping_bookings_allowed"] = true,
        ["min_booking_duration"] = BookingTimes.ToMinutes(state, state.Rules.GridMs),
        ["max_booking_duration"] = BookingTimes.ToMinutes(state, state.Rules.WindowMaxMs),
    };

    /// <summary>Returns null without free time, because a calendar needs one timeslot.</summary>
    private JsonObject? WriteCalendar(
        BookingLocationRow row, PutEvse evse, Timestamp now, TimeWindow within)
    {
        TimeWindow all = new(
            BookingTimes.Later(BookingTimes.EarliestStart(state, now, legs: 1), within.From),
            BookingTimes.Earlier(CalendarEnd(state, now), within.Until));
        int powerW = EnergyCheck.PowerOf(evse);
        JsonArray? slots = all.From >= all.Until ? null : FeedJson.ListOf(ListFree(evse, all)
            .Select(each => BookingTimes.Write(state, each).With("max_power", powerW)));
        return slots is null ? null : new JsonObject
        {
            ["id"] = CalendarId,
            ["begin_from"] = BookingTimes.Write(state, all.From),
            ["end_before"] = BookingTimes.Write(state, all.Until),
            ["timeslot_increment"] =
                (int)Math.Ceiling(BookingTimes.ToMinutes(state, state.Rules.GridMs)),
            ["available_timeslots"] = slots,
            ["last_updated"] = OcpiJson.Time(row.Updated),
        };
    }

    private IEnumerable<TimeWindow> ListFree(PutEvse evse, TimeWindow all)
    {
        PutLocation site = state.Locations[evse.Location];
        IEnumerable<TimeWindow> busy = state.Calendar.GetValueOrDefault(evse.Evse, [])
            .Select(each => each.Window)
            .Concat(site.Hours is { } hours
                ? ClosedTimes.Of(hours, site.TimeZone, state.Edition, all)
                : [])
            .Where(all.Overlaps)
            .OrderBy(each => each.From)
            .Append(new TimeWindow(all.Until, all.Until));
        Timestamp from = all.From;
        foreach (TimeWindow taken in busy)
        {
            TimeWindow free = new(
                BookingTimes.Ceiling(from, state.Rules.GridMs),
                BookingTimes.Floor(taken.From, state.Rules.GridMs));
            if (free.From < free.Until)
            {
                yield return free;
            }

            from = BookingTimes.Later(from, taken.Until);
        }
    }
}
