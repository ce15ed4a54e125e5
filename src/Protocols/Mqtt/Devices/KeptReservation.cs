using System.Collections.Immutable;
using System.Text;
using System.Text.Json;
using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Primitives;

namespace Tomada.Node.Devices;

/// <summary>A reservation of a car: what only the eMSP knows about a trip.</summary>
/// <param name="Device">kind/id.</param>
/// <param name="Request">The reserve request.</param>
/// <param name="Legs">The result of <see cref="Encode"/>.</param>
/// <param name="Trip">The trip, once the ledger has taken the proposal.</param>
/// <param name="End">
/// How it ended, a <see cref="ReservationBody"/> in JSON, once it has left the ledger's state.
/// </param>
public sealed record KeptReservation(
    string Device, MessageId Request, byte[] Legs, TripId? Trip, byte[]? End = null)
{
    private const string UntilFullLine = "until full";
    private const char ItineraryStart = '{';
    private const char PlanStart = '$';

    /// <summary>Each leg's secret and code. Early versions stored only the secret.</summary>
    internal ImmutableArray<(byte[] Secret, string? Code)> Codes =>
    [
        .. Lines.Where(line => line is not (UntilFullLine or [ItineraryStart or PlanStart, ..]))
            .Select(each => each.Length == PlugCode.Length
                ? (PlugCode.SecretOf(each), each)
                : (Convert.FromHexString(each), (string?)null)),
    ];

    internal JsonElement? Itinerary =>
        Find(ItineraryStart) is { } json ? JsonElement.Parse(json) : null;

    internal PinnedPlan? Plan => Find(PlanStart) is { } text
        ? PinnedPlan.Codec.Decode(Convert.FromBase64String(text[1..]))
        : null;

    /// <summary>Whether the sessions may pass their planned energy.</summary>
    internal bool IsUntilFull => Lines is [_, .., UntilFullLine];

    private string[] Lines => Encoding.ASCII.GetString(Legs).Split('\n');

    /// <summary>Writes one line for each leg's code, and then one for each optional part.</summary>
    internal static byte[] Encode(
        ImmutableArray<string> codes, ReserveRequest request, PinnedPlan? plan)
    {
        string?[] lines =
        [
            .. codes,
            request.Itinerary is { } json
                ? Encoding.ASCII.GetString(Itineraries.Encode(json))
                : null,
            plan is null ? null : PlanStart + Convert.ToBase64String(PinnedPlan.Codec.Encode(plan)),
            request.UntilFull == true ? UntilFullLine : null,
        ];
        return Encoding.ASCII.GetBytes(string.Join('\n', lines.OfType<string>()));
    }

    /// <summary>Replaces the itinerary. It comes first, because the last line has a meaning.
    /// </summary>
    internal KeptReservation With(JsonElement itinerary) => this with
    {
        Legs = [.. Itineraries.Encode(itinerary), .. Encoding.ASCII.GetBytes(string.Concat(
            Lines.Where(line => !line.StartsWith(ItineraryStart)).Select(line => $"\n{line}")))],
    };

    private string? Find(char start) => Array.Find(Lines, line => line.StartsWith(start));
}
