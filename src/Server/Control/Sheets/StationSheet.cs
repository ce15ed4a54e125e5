using System.Collections.Immutable;
using Tomada.Common;
using Tomada.DeviceApi;
using Tomada.Import.Publishing;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Chargers;
using Tomada.Node.Devices;
using Tomada.Node.Roaming;
using Tomada.Node.Sqlite;
using Tomada.Ocpp;
using Tomada.Primitives;

namespace Tomada.Node.Control.Sheets;

/// <summary>Compares a spreadsheet with the company's OCPP stations. It changes nothing.</summary>
internal sealed class StationSheet
{
    private readonly SheetReport _report;
    private readonly LedgerState _state;
    private readonly ChargerAdmission _chargers;
    private readonly DeviceRegistry _registry;
    private readonly SheetEvses _evses;
    private readonly Dictionary<string, ChargerConfig> _known;
    private readonly ILookup<EvseId, string> _served;
    private readonly HashSet<EvseId> _servedByMqtt;
    private readonly Dictionary<string, string> _identities;
    private readonly Dictionary<EvseId, int> _lineOf = [];

    public StationSheet(
        Sheet sheet, SheetReport report, LedgerState state, ChargerAdmission chargers,
        DeviceRegistry registry, Database? ocpi, IReadOnlyList<StationShown> reported)
    {
        (_report, _state, _chargers, _registry) = (report, state, chargers, registry);
        _known = chargers.ListChargers().ToDictionary(each => each.Station);
        _served = WantedCharger.StationsByEvse(_known.Values);
        _servedByMqtt =
        [
            .. reported.Where(each => IsMqttStation(each.Id))
                .SelectMany(each => each.Evses, (_, each) => each.Evse),
        ];
        _identities = _known.ToDictionary(each => each.Key, each => each.Value.Id);
        Locations = new SheetLocations(state, registry.Company, report);
        Details = new SheetDetails(state, registry.Company, report, ocpi);
        _evses = new SheetEvses(state, registry.Company, report, Details);
        report.ReadEach(
            sheet.Rows.Select(row => (Row: row, Id: row[StationColumns.Station])).GroupBy(
                each => (each.Id.Value.ToUpperInvariant(), each.Id.IsEmpty ? each.Row.Line : 0),
                each => each.Row),
            rows => Read([.. rows]));
        Locations.CheckCities();
    }

    public SheetLocations Locations { get; }

    public SheetDetails Details { get; }

    /// <summary>The EVSEs to publish. Each still needs the key of its station.</summary>
    public List<(string Station, PutEvse Evse)> Evses { get; } = [];

    public List<WantedCharger> Stations { get; } = [];

    /// <summary>Every station in the file, with its password if the node generated it.</summary>
    public List<(WantedCharger Station, string? Password)> Access { get; } = [];

    private static string DeviceIdOf(SheetCell identity)
    {
        try
        {
            return GatewayFile.DeviceIdOf(
                identity.Text(ChargerConfig.IdMax) ?? throw identity.Missing());
        }
        catch (UserException)
        {
            throw identity.Invalid(
                "Enter the OCPP identity, which has a letter or a digit.",
                "Informe a identidade OCPP, que tem uma letra ou um dígito.");
        }
    }

    private string Describe(PutEvse evse) =>
        $"{evse.Label ?? evse.Evse.Name} · "
        + string.Join(
            ", ", evse.Connectors.Select(each => SheetConnector.Describe(each, _report.Language)))
        + $" · {evse.Tariff.Name}";

    private void Read(SheetRow[] rows)
    {
        (SheetCell identity, int problems) = (rows[0][StationColumns.Station], _report.Problems);
        (string id, string station) =
            _report.Try(() => ClaimIdentity(identity), (identity.Value, $"row-{identity.Line}"));
        PublicKey? key = _chargers.FindKey(station);
        ChargerConfig? known = _known.GetValueOrDefault(station);
        List<ConnectorRow> connectors = _evses.Assign(rows, station, known);
        ImmutableArray<ChargerEvse> served = known?.Evses ?? [];
        LocationId? present = served.Select(x => x.Id).Concat(connectors.Select(x => x.Evse))
            .Select(each => _state.Evses.GetValueOrDefault(each)?.Published.Location)
            .FirstOrDefault(each => each is not null);
        ConnectorRow[][] evses = [.. connectors.GroupBy(x => x.Evse).Select(x => x.ToArray())];
        _report.ReadEach(evses, own => ClaimEvse(own[0], id, key, present));

        int before = _report.Changes;
        PutLocation location = Locations.Read(rows, present);
        List<string> details =
            [SheetLocations.Describe(location) + Details.ReadLocation(rows, location.Location)];
        _report.ReadEach(evses, own =>
        {
            string official = _report.Try(() => Details.ReadEvse(own, location.Location), "");
            ChargerEvse? old = served.FirstOrDefault(each => each.Id == own[0].Evse);
            (PutEvse evse, ChargerEvse now) = _evses.Read(own, location, key, old);
            if (_report.Problems == problems)
            {
                served = old is null ? served.Add(now) : served.Replace(old, now);
                CompareEvse(station, evse, own[0].Row.Line);
                details.Add(Describe(evse) + official);
            }
        });
        CompareStation(
            new WantedCharger(id, station, known is null, served, null), known,
            SheetCell.Shared(rows, StationColumns.Password));
        _report.Show(identity.Line, id, [.. details], known is null, _report.Changes > before);
    }

    private void CompareEvse(string station, PutEvse wanted, int line)
    {
        RecordChange change = RecordChange.Of(_state, wanted);
        if (_report.Count("EVSES", change.IsNew, change.Differs))
        {
            Evses.Add((station, wanted));
        }

        if (change.RepricesEvse)
        {
            _report.Warn(
                line,
                "A published charge point gets another tariff.",
                "Um ponto de recarga publicado passa a usar outra tarifa.");
        }
    }

    private void CompareStation(WantedCharger wanted, ChargerConfig? known, SheetCell cell)
    {
        const int OcppPasswordMin = 16;
        cell.RequireText();
        string? given = cell.Text(ManagementLimits.PasswordLengthMax);
        string? generated = known is null && given is null ? ChargerPassword.New() : null;
        string? password = given is not null && ChargerPassword.HashOf(given) != known?.PasswordHash
            ? given
            : generated;
        if (known is not null && password is not null)
        {
            _report.Warn(
                cell.Line,
                "An existing station gets another password. Enter it in the station too.",
                "Uma estação existente recebe outra senha. Informe-a também na estação.");
        }

        if (password?.Length < OcppPasswordMin)
        {
            _report.Warn(
                cell.Line,
                $"The password has fewer than {OcppPasswordMin} characters. Change it soon.",
                $"A senha tem menos de {OcppPasswordMin} caracteres. Troque-a em breve.");
        }

        // The gateway derives a station's phases from its EVSEs, so it follows their changes.
        bool differs = password is not null || Evses.LastOrDefault().Station == wanted.Station
            || !Encode(wanted.Evses).SequenceEqual(Encode(known?.Evses ?? []));
        wanted = wanted with { Password = password };
        Access.Add((wanted, generated));
        if (_report.Count("STATIONS", wanted.IsNew, differs))
        {
            Stations.Add(wanted);
        }

        static IEnumerable<byte> Encode(ImmutableArray<ChargerEvse> evses) =>
            evses.SelectMany(each => ChargerEvse.Codec.Encode(each));
    }

    private bool IsMqttStation(string station) => !_known.ContainsKey(station)
        && _registry.IsEnrolled(new(_registry.Company, DeviceKind.Station, station))
        && _chargers.FindKey(station) is null;

    /// <summary>Returns the identity as the gateway spells it, and the device ID.</summary>
    private (string Id, string Station) ClaimIdentity(SheetCell cell)
    {
        string station = DeviceIdOf(cell);
        cell.RequireText();
        bool isNew = _identities.TryAdd(station, cell.Value);
        string id = _identities[station];
        if (IsMqttStation(station)
            || !string.Equals(id, cell.Value, StringComparison.OrdinalIgnoreCase))
        {
            throw cell.Invalid(
                $"Another station, '{id}', has the device ID {station}. Use another identity.",
                $"Outra estação, '{id}', tem o ID de dispositivo {station}. Use outra identidade.");
        }

        if (isNew && _identities.Count > OcppLimits.ChargersMax)
        {
            throw cell.Invalid(
                $"A gateway serves {OcppLimits.ChargersMax} stations. Remove unused ones first.",
                $"Um gateway atende {OcppLimits.ChargersMax} estações. Remova antes as sem uso.");
        }

        return (id, station);
    }

    /// <summary>A station may take an EVSE that no other station or backend serves.</summary>
    private void ClaimEvse(ConnectorRow first, string identity, PublicKey? key, LocationId? at)
    {
        SheetCell cell = first.Row[StationColumns.Evse];
        if (!_lineOf.TryAdd(first.Evse, cell.Line))
        {
            throw cell.Repeats(_lineOf[first.Evse]);
        }

        Evse? known = _state.Evses.GetValueOrDefault(first.Evse);
        PublicKey? signer = known is { IsWithdrawn: false }
            ? known.Published.StationKey
            : StationKeys.None;
        bool isFree = _served[first.Evse].FirstOrDefault() is { } server
            ? server == identity
            : signer == StationKeys.None
                || (signer is not null && !_servedByMqtt.Contains(first.Evse));
        if (!isFree || (known is not null && known.Published.Location != at))
        {
            throw cell.Invalid(
                $"{first.Evse} belongs to another station or location. Enter another ID.",
                $"{first.Evse} pertence a outra estação ou a outro local. Informe outro ID.");
        }

        if (signer != StationKeys.None && signer != key)
        {
            _report.Warn(
                "Some published charge points get a new signing key, as expected after a restore. "
                + "A station that has the old key can no longer charge there.",
                "Alguns pontos de recarga publicados recebem uma nova chave de assinatura, o que é "
                + "esperado após uma restauração. Uma estação com a chave antiga não poderá mais "
                + "fazer recargas neles.");
        }
    }
}
