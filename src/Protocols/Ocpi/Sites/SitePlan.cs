using System.Collections.Immutable;
using System.Globalization;
using System.Text.Json.Nodes;
using Microsoft.Data.Sqlite;
using Tomada.Import;
using Tomada.Import.Ocpi;
using Tomada.Import.Publishing;
using Tomada.Ledger;
using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Node.Roaming.SignedValues;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Sites;

/// <summary>
/// Converts one stored location to the records that the ledger should have. It gives the location
/// its ledger names and then applies the importer's rules.
/// </summary>
internal sealed class SitePlan
{
    /// <summary>A field of an EVSE that OCPI does not define.</summary>
    private const string MeterKeyField = "meter_public_key";

    private readonly LedgerState _state;
    private readonly DateTimeOffset _now;
    private readonly Func<BackendKey, TariffRow?> _findTariff;
    private readonly Dictionary<BackendKey, BackendTariff?> _tariffs = [];
    private readonly HashSet<JsonObject> _chosen = [];
    private readonly Dictionary<EvseId, Digest> _meterKeys = [];
    private readonly SortedSet<string> _reasons = new(StringComparer.Ordinal);

    public SitePlan(
        LocationRow location, List<EvseRow> rows, Func<BackendKey, TariffRow?> findTariff,
        OcpiConnection connection, LedgerState state, DateTimeOffset now)
    {
        (Location, Rows, _findTariff) = (location, rows, findTariff);
        (Connection, _state, _now) = (connection, state, now);
        JsonObject json = location.Compose(rows);
        IsPublic = json.Flag("publish") != false;
        if (!IsPublic || !rows.Exists(each => each.Status.Exists()))
        {
            return;
        }

        try
        {
            Convert(json);
        }
        catch (Exception failure) when (failure is not (SqliteException or OutOfMemoryException))
        {
            // One odd location must not stop the others.
            (First, Evses, Details, Failure) = ([], [], null, failure);
            _reasons.Add("The node failed to convert it; report this with the error in its log");
        }
    }

    public OcpiConnection Connection { get; }

    public LocationRow Location { get; }

    public List<EvseRow> Rows { get; }

    /// <summary>Whether the backend allows the location to be passed on.</summary>
    public bool IsPublic { get; }

    /// <summary>The tariffs and the location, which must be published before the EVSEs.</summary>
    public List<Body> First { get; private set; } = [];

    /// <summary>The EVSEs that can be published.</summary>
    public Dictionary<EvseId, PutEvse> Evses { get; private set; } = [];

    /// <summary>The normalized Location, with ledger names and numbers as its IDs.</summary>
    public JsonObject? Details { get; private set; }

    /// <summary>The defect that stopped the conversion. It is only for the log.</summary>
    public Exception? Failure { get; }

    /// <summary>The tariffs that its connectors name, also those that are unknown.</summary>
    public IEnumerable<BackendKey> Tariffs => _tariffs.Keys;

    /// <summary>The next wall time at which one of those tariffs starts or ends.</summary>
    public DateTimeOffset ValidUntil { get; private set; } = DateTimeOffset.MaxValue;

    /// <summary>Why something is left out, without a final period.</summary>
    public IEnumerable<string> Reasons => _reasons;

    /// <summary>Returns the prices of a connector, or of the EVSE if that is unknown.</summary>
    public OcpiTariff? PricesAt(EvseId id, int? connector)
    {
        if (!Evses.TryGetValue(id, out PutEvse? evse))
        {
            return null;
        }

        TariffId tariff =
            evse.Connectors.FirstOrDefault(each => each.Number == connector)?.Tariff ?? evse.Tariff;
        return First.OfType<PutOcpiTariff>().FirstOrDefault(each => each.Id == tariff)?.Tariff;
    }

    private void Convert(JsonObject json)
    {
        Rename(json);
        CompanyId company = Location.Id.Company;
        OcpiImport import = new(company) { LocationIdMax = IdRules.NameMax };
        import.Add(new OcpiFeed([.. _chosen, json], null));
        (JsonArray locations, JsonArray tariffs) = import.Finish();
        FolderStations stations = FolderStations.Of(
            StationList.Of(import, (locations, tariffs), company, adopts: true), company, null,
            new Timestamp(_now.ToUnixTimeMilliseconds()), int.MaxValue);
        _reasons.UnionWith(
            stations.LeftOut.Keys.Where(IsReported).Select(each => Explain(each, import.Report)));
        Evses = stations.Evses.ToDictionary(
            each => each.Id, each => ToBody(each, stations.Evses.Count));
        if (Evses.Count > 0)
        {
            First = [.. stations.First.Select(ToLedgerTime)];
            Details = locations[0]!.AsObject();
        }

        // Encoding checks the ledger's limits.
        foreach (Body body in First.Concat(Evses.Values))
        {
            Body.Codec.Encode(body);
        }
    }

    /// <summary>Leaves out the importer's notes that are harmless or have a clearer text here.
    /// </summary>
    private static bool IsReported(string reason) => reason is not (FolderStations.NoTariff
        or "connector: no tariff" or "location: no EVSE that can be published"
        or "location: no usable EVSE")
        && !reason.StartsWith("text:", StringComparison.Ordinal)
        && !reason.StartsWith("offer:", StringComparison.Ordinal);

    /// <summary>Adds the first value that caused one of the importer's notes.</summary>
    private static string Explain(string reason, ImportReport report) =>
        report.LeftOut.FirstOrDefault(each => each.Rule == reason)?.First.Split(": ", 2)
            is [_, var value]
            ? $"{reason} ({value}); correct it in the backend"
            : reason;

    private void Rename(JsonObject location)
    {
        Dictionary<string, EvseRow> rows = EvseRow.ByUid(Rows);
        JsonArray evses = [];
        foreach (JsonObject each in location.Items("evses"))
        {
            if (rows[each.IdOf("uid")] is { } row && row.Status.Exists())
            {
                evses.Add((JsonNode)Rename(each.DeepClone().AsObject(), row.Evse));
            }
        }

        (location["id"], location["evses"]) = (Location.Id.Name, evses);
        location["publish"] = true;
    }

    private JsonObject Rename(JsonObject json, BackendEvse evse)
    {
        // Faults are published separately, so only the status schedule may restrict the offer.
        (json["uid"], json["status"]) = (evse.Id.Name, BackendStatus.Available.ToOcpi());
        if (MeterKey.TryParse(json.Text(MeterKeyField), out MeterKey? key))
        {
            _meterKeys[evse.Id] = key.Hash;
        }
        else if (json[MeterKeyField] is not null)
        {
            _reasons.Add($"EVSE {evse.Uid}: {MeterKeyField} is not {MeterKey.Allowed}");
        }

        JsonArray connectors = [];
        foreach (JsonObject each in json.Items("connectors"))
        {
            if (evse.ConnectorNumber(each.IdOf("id")) is not { } number)
            {
                _reasons.Add($"EVSE {evse.Uid} has over {LedgerLimits.ConnectorsMax} connectors");
                continue;
            }

            JsonObject connector = each.DeepClone().AsObject();
            connector["id"] = number.ToString(CultureInfo.InvariantCulture);
            connector["tariff_ids"] = ChooseTariffs(SiteJson.TariffIdsOf(new OcpiFields(each)));
            connectors.Add((JsonNode)connector);
        }

        json["connectors"] = connectors;
        return json;
    }

    /// <summary>Returns the ledger names of a connector's roaming tariffs that apply now.</summary>
    private JsonArray ChooseTariffs(List<string> named)
    {
        List<string> ids = named.Count > 0 ? named : SiteSettings.DefaultTariffs(Connection);
        List<(string Id, BackendTariff Tariff)> current =
        [
            .. from id in ids.Distinct(StringComparer.OrdinalIgnoreCase)
               let tariff = Load(Location.Key with { Id = id })
               where tariff is not null
               select (id, tariff),
        ];
        bool hasRegular = current.Exists(each => !SiteSettings.IsSecondChoice(each.Tariff.Type));
        List<(string Id, BackendTariff Tariff)> valid = current.FindAll(each => hasRegular
            ? !SiteSettings.IsSecondChoice(each.Tariff.Type)
            : SiteSettings.Accepts(Connection, each.Tariff.Type));

        // If one cannot be priced, another one would be the wrong price.
        if (valid.Find(each => each.Tariff.Prices is null) is ({ } unpriced, var rejected))
        {
            _reasons.Add($"Tariff {unpriced} cannot be priced: {rejected.Why}");
            return [];
        }

        if (valid.Count == 0)
        {
            string set = $"'tomada ocpi set {Connection.Name}";
            _reasons.Add((ids, current) switch
            {
                ([], _) => "A connector has no tariff_ids; name a tariff with "
                    + $"{set} --default-tariff ID'",
                (_, [var (id, other), ..]) => $"Tariff {id} has the type {other.Type}; if it is "
                    + $"your roaming price, run {set} --tariff-types {other.Type}'",
                _ when named.Count == 0 => $"The backend has sent no valid tariff {ids[0]}; name "
                    + $"another one with {set} --default-tariff ID'",
                _ => $"A connector's tariff_ids is {string.Join(", ", ids)}, but the backend has "
                    + "sent no such valid tariff; send it, or correct the connector",
            });
        }

        _chosen.UnionWith(valid.Select(each => each.Tariff.Json));
        return [.. valid.Select(each => each.Tariff.Json["id"]!.DeepClone())];
    }

    private BackendTariff? Load(BackendKey key)
    {
        if (_tariffs.TryGetValue(key, out BackendTariff? loaded))
        {
            return loaded;
        }

        TariffRow? row = _findTariff(key);
        ValidUntil = (row?.Versions ?? [])
            .SelectMany(each => (DateTimeOffset?[])
                [each.TimeOf("start_date_time"), each.TimeOf("end_date_time")])
            .OfType<DateTimeOffset>().Where(time => time > _now).Append(ValidUntil).Min();
        if (row?.At(_now) is not { } json)
        {
            return _tariffs[key] = null;
        }

        json["id"] = row.Id.Name;
        return _tariffs[key] = BackendTariff.Of(Connection, json);
    }

    private PutEvse ToBody(FolderEvse evse, int evsesAtLocation)
    {
        ReservationGuarantee keeps = Connection.Get(SiteSettings.Keeps) switch
        {
            _ when !evse.IsOffered => ReservationGuarantee.None,
            "locked" when Rows.Find(each => each.Evse.Id == evse.Id)!.Evse.Can("RESERVABLE") =>
                ReservationGuarantee.Locked,
            "promised" when SiteSettings.PromisedMax(Connection, evsesAtLocation) > 0 =>
                ReservationGuarantee.Promised,
            _ => ReservationGuarantee.None,
        };
        Digest? meterKey = _meterKeys.TryGetValue(evse.Id, out Digest sent)
            ? sent
            : _state.Evses.GetValueOrDefault(evse.Id)?.Published.MeterKey;
        return new(
            evse.Id, evse.Location, null, evse.Connectors, evse.Tariff, evse.Label, meterKey,
            keeps);
    }

    private Body ToLedgerTime(Body body) => body is PutLocation { Hours: { } hours } location
        ? location with
        {
            Hours = hours with
            {
                Opened = ToLedgerTime(hours.Opened),
                Closed = ToLedgerTime(hours.Closed),
            },
        }
        : body;

    private ImmutableArray<TimeWindow> ToLedgerTime(ImmutableArray<TimeWindow> windows) =>
    [
        .. windows.Select(each =>
            new TimeWindow(_state.Clock.ToLedger(each.From), _state.Clock.ToLedger(each.Until))),
    ];
}
