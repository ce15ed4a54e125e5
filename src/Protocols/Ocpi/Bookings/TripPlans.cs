using System.Text.Json;
using System.Text.Json.Nodes;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Ocpi.Feed;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Bookings;

/// <summary>Runs the planner that the company's cars use.</summary>
internal delegate Task<Reply> PlanJourney(PlanRequest request, CancellationToken ct);

/// <summary>Plans journeys for a backend's app, with stops that it can book as they are.</summary>
internal sealed class TripPlans(OcpiContext context, PlanJourney planAsync)
{
    private const string BodyPrefix = "body.";

    public async Task<OcpiReply> PostAsync(OcpiRequest request, CancellationToken ct)
    {
        OcpiFields fields = request.Fields;
        DateTimeOffset? departure = fields.OptionalTime("departure");
        JsonObject body = ToCamelCase(fields.Json)!.AsObject();
        body.Remove("departure");
        if (!Envelope.TryReadElement(
            JsonElement.Parse(OcpiJson.ToBytes(body)), "body", out PlanRequest? plan,
            out string? why))
        {
            return Reject(ReplyCode.Invalid, why);
        }

        LedgerState state = context.Ledger.State();
        Timestamp? leaveAt = departure is { } wall ? BookingTimes.ToLedger(state, wall) : null;
        if (leaveAt?.UnixMs > context.Ledger.Now().UnixMs + state.Rules.HorizonMs)
        {
            throw fields.Invalid("departure", "must be within the network's reservation horizon");
        }

        Reply reply = await planAsync(
            plan with
            {
                Departure = leaveAt,
                AvoidCompanies =
                [
                    .. (plan.AvoidCompanies ?? [])
                        .Union(ListHidden(state, request.Partner.Connection)),
                ],
            },
            ct);
        return reply.Ok && reply.TryRead(out PlanReply? found, out _)
            ? OcpiReply.Ok(new JsonObject
            {
                ["plans"] = new JsonArray([.. found.Plans.Select(each => Write(state, each))]),
            })
            : Reject(reply.Code, reply.Why!);
    }

    private static JsonNode? ToCamelCase(JsonNode? node) => node switch
    {
        JsonObject fields => new JsonObject(fields
            .Select(each => KeyValuePair.Create(ToCamelCase(each.Key), ToCamelCase(each.Value)))
            .DistinctBy(each => each.Key)),
        JsonArray list => new JsonArray([.. list.Select(ToCamelCase)]),
        _ => node?.DeepClone(),
    };

    private static string ToCamelCase(string name) => string.Concat(
        name.Split('_', StringSplitOptions.RemoveEmptyEntries).Select(
            (word, index) => index == 0 ? word : char.ToUpperInvariant(word[0]) + word[1..]));

    /// <summary>Converts the planner's rejection, whose field names are in camel case.</summary>
    private static OcpiReply Reject(ReplyCode code, string why)
    {
        if (why.StartsWith(BodyPrefix, StringComparison.Ordinal))
        {
            why = why[BodyPrefix.Length..];
        }

        why = string.Join(' ', why.Split(' ').Select(word =>
            word is [>= 'a' and <= 'z' or '\'', ..] && word.Any(char.IsAsciiLetterLower)
                ? string.Concat(word.Select((c, i) =>
                    char.IsAsciiLetterUpper(c) && char.IsAsciiLetterLower(word[i - 1])
                        ? $"_{char.ToLowerInvariant(c)}"
                        : $"{c}"))
                : word));
        return code switch
        {
            ReplyCode.Invalid => OcpiReply.Error(OcpiStatus.InvalidParameters, why),
            ReplyCode.Busy => new OcpiReply(429, OcpiStatus.ServerError, null, why),
            ReplyCode.Internal => OcpiReply.Error(OcpiStatus.ServerError, why),
            _ => OcpiReply.Error(OcpiStatus.ClientError, why),
        };
    }

    private static JsonObject Write(LedgerState state, PlanBody plan) => new()
    {
        ["departure"] = BookingTimes.Write(state, plan.Departure),
        ["arrival"] = BookingTimes.Write(state, plan.Arrival),
        ["arrival_soc_permille"] = plan.ArrivalSocPermille,
        ["price"] = BookingJson.WritePrice(plan.Price),
        ["distance_m"] = plan.Drives.Sum(each => each.LengthM),
        ["estimated_distance_m"] = plan.SumEstimatedM(),
        ["temperature_c"] = plan.TemperatureC,
        ["payload_kg"] = plan.PayloadKg,
        ["paths"] =
            new JsonArray([.. plan.Drives.Select(each => JsonValue.Create(each.Path ?? ""))]),
        ["stops"] = new JsonArray([.. plan.Stops.Select(each => Write(state, each))]),
    };

    private static JsonObject Write(LedgerState state, StopBody stop) => new()
    {
        ["location_id"] = OutgoingIds.Of(stop.Location),
        ["booking_location_id"] = OutgoingIds.Of(stop.Evse),
        ["booking_option"] = BookingJson.WriteOption(stop.Evse, stop.Connector),
        ["period"] = BookingTimes.Write(state, stop.Window),
        ["time_zone"] = stop.TimeZone,
        ["energy_kwh"] = stop.EnergyWh / 1_000m,
        ["keeps"] = BookingJson.WriteName(
            state.Evses.GetValueOrDefault(stop.Evse)?.Published.Guarantee
                ?? ReservationGuarantee.Promised),
        ["arrival"] = BookingTimes.Write(state, stop.Arrival),
        ["departure"] = BookingTimes.Write(state, stop.Departure),
        ["arrival_soc_permille"] = stop.ArrivalSocPermille,
        ["departure_soc_permille"] = stop.DepartureSocPermille,
        ["price"] = BookingJson.WritePrice(stop.Price),
    };

    /// <summary>Lists the companies with reservable EVSEs that the backend cannot book here.
    /// </summary>
    private IEnumerable<string> ListHidden(LedgerState state, OcpiConnection connection)
    {
        Timestamp now = context.Ledger.Now();
        CompanyId self = context.Ledger.Self;
        bool hasOwnBackend = state.Evses.Values.Any(each =>
            each.Published.IsAtBackend && each.Published.Evse.Company == self
            && each.IsOffered(now));
        return state.Members.Keys
            .Where(each => connection.LeavesOut(each) || (each == self && hasOwnBackend))
            .Select(each => each.Value);
    }
}
