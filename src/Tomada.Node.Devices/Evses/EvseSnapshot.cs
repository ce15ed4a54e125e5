using Tomada.Api.Control;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Roaming;
using Tomada.Primitives;

namespace Tomada.Node.Evses;

/// <summary>This company's EVSEs at one moment: the ledger, and what stations report.</summary>
internal sealed class EvseSnapshot(
    CompanyId company, LedgerState state, Timestamp now, IReadOnlyList<StationShown> stations)
{
    public const string Faulted = "FAULTED";
    public const string Offline = "OFFLINE";
    public const string SwitchedOff = "SWITCHED_OFF";
    public const string OutOfService = "OUT_OF_SERVICE";

    private readonly Dictionary<EvseId, (string Station, EvseStatus Status)> _reported = stations
        .SelectMany(station => station.Evses, (station, evse) => (station.Id, evse))
        .ToDictionary(each => each.evse.Evse, each => (each.Id, each.evse.Shown.Status));

    public LedgerState State => state;

    /// <summary>The ledger clock.</summary>
    public Timestamp Now => now;

    public IEnumerable<Evse> Evses => EvsesOf(state, company);

    public IEnumerable<PutLocation> Locations =>
        state.Locations.Values.Where(each => each.Location.Company == company);

    /// <summary>Lists a company's EVSEs that are not withdrawn.</summary>
    public static IEnumerable<Evse> EvsesOf(LedgerState state, CompanyId company) => state.Evses
        .Values.Where(each => each.Published.Evse.Company == company && !each.IsWithdrawn);

    /// <summary>Combines the published availability with the station's report.</summary>
    public static string StatusOf(Availability published, EvseStatus reported) =>
        (published, reported) switch
        {
            (_, EvseStatus.Charging) => "CHARGING",
            (Availability.Inoperative, _) => OutOfService,
            (_, EvseStatus.Unknown) => Offline,
            (Availability.OutOfOrder, _) or (_, EvseStatus.OUTOFORDER) => Faulted,
            (_, EvseStatus.Available) => "AVAILABLE",
            (_, EvseStatus.Reserved) => "RESERVED",
            (_, EvseStatus.Blocked) => "BLOCKED",
            _ => SwitchedOff,
        };

    public string StatusOf(Evse evse) => StatusOf(
        evse.Availability,
        _reported.TryGetValue(evse.Published.Evse, out (string, EvseStatus Status) found)
            ? found.Status
            : EvseStatus.Unknown);

    public string? StationOf(EvseId evse) => _reported.GetValueOrDefault(evse).Station;

    public bool HasStation(Evse evse) =>
        evse.Published.StationKey != StationKeys.None
        || _reported.ContainsKey(evse.Published.Evse);

    public EvseSummaryAnswer Describe(Evse evse, StatusHistory history, int? uptimePermille)
    {
        PutEvse published = evse.Published;
        string status = StatusOf(evse);
        return new EvseSummaryAnswer(
            published.Evse.ToString(),
            published.Location.ToString(),
            published.Label,
            [.. published.Connectors.Select(each => ConnectorStandards.OcpiName(each.Standard))],
            published.Connectors.Max(each => each.MaxPowerW),
            status,
            history.Since(published.Evse, status),
            OfferOf(evse),
            evse.AvailableUntil,
            Reservations.CountPending(state, published.Evse, now),
            uptimePermille,
            HasStation(evse),
            published.Guarantee.ToString().ToUpperInvariant());
    }

    private string OfferOf(Evse evse) => evse switch
    {
        { Availability: Availability.Inoperative } => "CLOSED",
        _ when evse.AvailableUntil <= now => "EXPIRED",
        { Reservable: false } => "PAUSED",
        _ => "OPEN",
    };
}
