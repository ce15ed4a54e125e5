using System.Collections.Immutable;
using Tomada.Api.Control;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Roaming;
using Tomada.Primitives;

namespace Tomada.Node.Evses;

/// <summary>This company's EVSEs at one moment: the ledger, and what stations report.</summary>
internal sealed class EvseSnapshot(
    CompanyId company, LedgerState state, Timestamp now, OwnEvses own)
{
    public const string Faulted = "FAULTED";
    public const string Offline = "OFFLINE";
    public const string SwitchedOff = "SWITCHED_OFF";
    public const string OutOfService = "OUT_OF_SERVICE";

    /// <summary>The statuses in which drivers cannot use an EVSE, most urgent first.</summary>
    public static ImmutableArray<string> Problems { get; } =
        [Faulted, Offline, SwitchedOff, OutOfService];

    public LedgerState State => state;

    /// <summary>The ledger clock.</summary>
    public Timestamp Now => now;

    /// <summary>The EVSEs that are not withdrawn, in the order of their IDs.</summary>
    public IEnumerable<OwnEvse> Evses => own.Published.Where(each => !each.Record!.IsWithdrawn);

    /// <summary>The locations, except those that wait to leave with their last withdrawn EVSE.
    /// </summary>
    public IEnumerable<PutLocation> Locations
    {
        get
        {
            HashSet<LocationId> deleted =
            [
                .. own.Published.Where(each => each.Record!.IsWithdrawn)
                    .Select(each => each.Record!.Published.Location),
            ];
            deleted.ExceptWith(Evses.Select(each => each.Record!.Published.Location));
            return state.Locations
                .SkipWhile(each => each.Key.Company != company)
                .TakeWhile(each => each.Key.Company == company)
                .Where(each => !deleted.Contains(each.Key)).Select(each => each.Value);
        }
    }

    /// <summary>Lists a company's EVSEs that are not withdrawn.</summary>
    public static IEnumerable<Evse> EvsesOf(LedgerState state, CompanyId company) => state.Evses
        .SkipWhile(each => each.Key.Company != company)
        .TakeWhile(each => each.Key.Company == company)
        .Select(each => each.Value).Where(each => !each.IsWithdrawn);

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

    public static string StatusOf(OwnEvse evse) => StatusOf(evse.Record!.Availability, evse.Status);

    public static bool HasStation(OwnEvse evse) =>
        evse.Station is not null || evse.Record!.Published.StationKey != StationKeys.None;

    /// <summary>Finds an EVSE that is published and not withdrawn.</summary>
    public OwnEvse? Find(EvseId id) =>
        own.Find(id) is { Record.IsWithdrawn: false } evse ? evse : null;

    /// <summary>Returns the station's description of a fault, without control characters.</summary>
    public string? ErrorOf(EvseId id) =>
        Find(id) is { Shown.Error: { } error } evse && StatusOf(evse) == Faulted
            ? string.Concat(error.Select(each => char.IsControl(each) ? ' ' : each))
            : null;

    /// <summary>Describes an EVSE if its station is faulted or offline.</summary>
    public DownEvse? FindDown(EvseId id)
    {
        if (Find(id) is not { } evse || !HasStation(evse))
        {
            return null;
        }

        string? problem = StatusOf(evse) switch
        {
            Offline => "offline",
            Faulted => ErrorOf(id) is { } error ? $"faulted ({error})" : "faulted",
            _ => null,
        };
        LocationId location = evse.Record!.Published.Location;
        return problem is null ? null : new(location, state.Locations[location].Name, problem);
    }

    public int CountPending(OwnEvse evse) =>
        evse.Bookings is null ? 0 : Reservations.CountPending(state, evse.Id, now);

    public EvseSummaryAnswer Describe(OwnEvse evse, StatusHistory history, int? uptimePermille)
    {
        PutEvse published = evse.Record!.Published;
        string status = StatusOf(evse);
        return new EvseSummaryAnswer(
            published.Evse.ToString(),
            published.Location.ToString(),
            published.Label,
            [.. published.Connectors.Select(each => ConnectorStandards.OcpiName(each.Standard))],
            published.Connectors.Max(each => each.MaxPowerW),
            status,
            history.Since(published.Evse, status),
            OfferOf(evse.Record),
            evse.Record.AvailableUntil,
            CountPending(evse),
            uptimePermille,
            HasStation(evse),
            published.Guarantee.ToString().ToUpperInvariant());
    }

    public string OfferOf(Evse evse) => evse switch
    {
        { Availability: Availability.Inoperative } => "CLOSED",
        _ when evse.AvailableUntil <= now => "EXPIRED",
        { Reservable: false } => "PAUSED",
        _ => "OPEN",
    };
}
