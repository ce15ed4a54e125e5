using System.Globalization;
using System.Text.RegularExpressions;
using Tomada.Import.Publishing;
using Tomada.Ledger;
using Tomada.Node.Imports;
using Tomada.Node.Roaming.Cards;
using Tomada.Primitives;
using Tomada.Routing;

namespace Tomada.Node.Control.Sheets;

/// <summary>Finds or creates the location of each station in a spreadsheet.</summary>
internal sealed partial class SheetLocations
{
    /// <summary>Leaves room in an ID for a number that makes it unique.</summary>
    public const int StemMax = 34;

    private const int Micro = 1_000_000;

    private static readonly (SheetColumn Column, Func<PutLocation, object> Of)[] s_fields =
    [
        (StationColumns.Location, each => SheetColumn.KeyOf(each.Name)),
        (StationColumns.Address, each => SheetColumn.KeyOf(each.Address)),
        (StationColumns.City, each => SheetColumn.KeyOf(each.City)),
        (StationColumns.Zone, each => each.TimeZone),
    ];

    private readonly LedgerState _state;
    private readonly CompanyId _self;
    private readonly SheetReport _report;
    private readonly SheetZones _zones;
    private readonly Dictionary<LocationId, (PutLocation Location, int Line)> _read = [];
    private readonly Dictionary<string, int> _lastNumbers = [];

    /// <summary>Each location is listed with and without its address and city.</summary>
    private readonly Dictionary<(string Name, string Address, string City), HashSet<LocationId>>
        _index = [];

    public SheetLocations(LedgerState state, CompanyId self, SheetReport report)
    {
        (_state, _self, _report) = (state, self, report);
        _zones = new SheetZones(state.Edition, self.CountryCode, report);
        IEnumerable<LocationId> atBackends = state.Evses.Values
            .Where(each => each.Published.IsAtBackend).Select(each => each.Published.Location);
        foreach (LocationId id in
            state.Locations.Keys.Where(each => each.Company == self).Except(atBackends))
        {
            Index(state.Locations[id]);
        }
    }

    public List<PutLocation> Changes { get; } = [];

    public static string Describe(PutLocation at) =>
        $"{at.Name}, {at.Address}, {at.City} · {Describe(at.LatitudeE6, at.LongitudeE6)} · "
        + at.TimeZone;

    /// <param name="rows">The rows of one station.</param>
    /// <param name="present">The location of its published EVSEs, if it has any.</param>
    public PutLocation Read(SheetRow[] rows, LocationId? present)
    {
        Func<SheetColumn, SheetCell> cell =
            column => _report.Try(() => CellOf(rows, column, present is null), rows[0][column]);
        PutLocation location = _report.Try(
            () => Apply(Identify(cell, present), cell, rows[0]),
            new PutLocation(new(_self, $"row-{rows[0].Line}"), "", "", "", 0, 0, "", null));
        foreach (SheetRow row in rows)
        {
            GeoPoint own = new(
                TryDegrees(row[StationColumns.Latitude], 90, location.LatitudeE6),
                TryDegrees(row[StationColumns.Longitude], 180, location.LongitudeE6));
            if (own.DistanceM(PointOf(location)) > UploadLimits.SheetSiteMeters)
            {
                _report.Warn(
                    row.Line,
                    $"The position is over {UploadLimits.SheetSiteMeters} m from the first one of "
                    + "its location, which is kept. If it is another place, give it another name.",
                    $"A posição fica a mais de {UploadLimits.SheetSiteMeters} m da primeira do "
                    + "local, que é mantida. Se for outro lugar, dê-lhe outro nome.");
            }
        }

        return location;
    }

    /// <summary>Finds a lost minus sign or a wrong digit that stays within the country.</summary>
    public void CheckCities()
    {
        ILookup<string, PutLocation> changed = Changes.ToLookup(CityOf);
        foreach (IGrouping<string, PutLocation> city in _state.Locations.Values
            .Where(each => each.Location.Company == _self && !_read.ContainsKey(each.Location))
            .Concat(_read.Values.Select(each => each.Location)).GroupBy(CityOf))
        {
            GeoPoint middle =
                new(Median(city, x => x.LatitudeE6), Median(city, x => x.LongitudeE6));
            foreach (PutLocation far in changed[city.Key]
                .Where(each => PointOf(each).DistanceM(middle) > UploadLimits.SheetCityMeters))
            {
                _report.Warn(
                    _read[far.Location].Line,
                    "The position is far from your other locations in its city. Check its digits "
                    + "and minus signs.",
                    "A posição fica longe dos seus outros locais nessa cidade. Confira os dígitos "
                    + "e os sinais de menos.");
            }
        }

        static string CityOf(PutLocation at) => SheetColumn.KeyOf(at.City);
    }

    private static int Median(IEnumerable<PutLocation> locations, Func<PutLocation, int> degrees)
    {
        int[] all = [.. locations.Select(degrees).Order()];
        return (all[(all.Length - 1) / 2] + all[all.Length / 2]) / 2;
    }

    private static string Describe(int latitudeE6, int longitudeE6) => string.Create(
        CultureInfo.InvariantCulture, $"{latitudeE6 / 1e6m}, {longitudeE6 / 1e6m}");

    /// <summary>Returns the position as a text, or null if the rows have none.</summary>
    private static string? PositionOf(Func<SheetColumn, SheetCell> cell)
    {
        (SheetCell north, SheetCell east) =
            (cell(StationColumns.Latitude), cell(StationColumns.Longitude));
        return north.IsEmpty || east.IsEmpty
            ? null
            : Describe(Degrees(north, 90, null), Degrees(east, 180, null));
    }

    private static GeoPoint PointOf(PutLocation at) => new(at.LatitudeE6, at.LongitudeE6);

    private static int Degrees(SheetCell angle, int max, int? stored) =>
        angle.Number(-max, max, "°") is { } degrees
            ? (int)Math.Round(degrees * Micro)
            : stored ?? throw angle.Missing();

    /// <summary>The first position counts. In a file without names, a new station's address, or
    /// else its position, is the name of its location.</summary>
    private static SheetCell CellOf(SheetRow[] rows, SheetColumn column, bool isNew)
    {
        if (column == StationColumns.Latitude || column == StationColumns.Longitude)
        {
            return (Array.Find(rows, row => !row[column].IsEmpty) ?? rows[0])[column];
        }

        if (column != StationColumns.Location || !isNew || rows[0].Has(column))
        {
            return SheetCell.Shared(rows, column);
        }

        SheetCell address = SheetCell.Shared(rows, StationColumns.Address);
        return address.IsEmpty && rows[0].Has(address.Column)
            ? address with { Value = PositionOf(each => CellOf(rows, each, isNew)) ?? "" }
            : address;
    }

    /// <summary>Matches the last part of an address, with or without a postcode.</summary>
    [GeneratedRegex(@",[\s0-9-]*(\p{L}[^0-9,]*)$")]
    private static partial Regex CityAtEnd();

    private int TryDegrees(SheetCell angle, int max, int? stored) =>
        _report.Try(() => Degrees(angle, max, stored), 0);

    private PutLocation Apply(LocationId id, Func<SheetColumn, SheetCell> cell, SheetRow row)
    {
        if (_read.TryGetValue(id, out (PutLocation Location, int Line) first))
        {
            PutLocation again = Overlay(id, first.Location, cell, row);
            _report.ReadEach(
                s_fields.Where(each => each.Of(first.Location) is not ""
                    && !each.Of(again).Equals(each.Of(first.Location))),
                each => throw cell(each.Column).DiffersFrom(first.Line));
            return first.Location;
        }

        int problems = _report.Problems;
        PutLocation? published = _state.Locations.GetValueOrDefault(id);
        PutLocation wanted = Overlay(id, published, cell, row);
        _read[id] = (wanted, row.Line);
        Index(wanted);
        if (_report.Problems > problems)
        {
            return wanted;
        }

        if (wanted.TimeZone != published?.TimeZone && _state.Of(Tables.Booked).ContainsKey(id))
        {
            throw cell(StationColumns.Zone).Invalid(
                "The time zone cannot change while the location has reservations. Leave it empty.",
                "O fuso não pode mudar enquanto o local tiver reservas. Deixe-o em branco.");
        }

        _zones.Check(row.Line, wanted.TimeZone, PointOf(wanted));
        RecordChange compared = new(wanted, published);
        if (_report.Count("LOCATIONS", compared.IsNew, compared.Differs))
        {
            Changes.Add(wanted);
        }

        if (published is not null && compared.Differs)
        {
            string change = $"{Describe(published)} → {Describe(wanted)}";
            _report.Warn(
                row.Line, $"A published location changes: {change}",
                $"Um local publicado é alterado: {change}");
        }

        return wanted;
    }

    private void Index(PutLocation location)
    {
        foreach ((string, string, string) key in
            from address in (string[])["", SheetColumn.KeyOf(location.Address)]
            from city in (string[])["", SheetColumn.KeyOf(location.City)]
            select (SheetColumn.KeyOf(location.Name), address, city))
        {
            _index.TryAdd(key, []);
            _index[key].Add(location.Location);
        }
    }

    private LocationId Identify(Func<SheetColumn, SheetCell> cell, LocationId? present)
    {
        SheetCell name = cell(StationColumns.Location);
        SheetCell address = cell(StationColumns.Address);
        HashSet<LocationId> found =
            _index.GetValueOrDefault((name.Key, address.Key, cell(StationColumns.City).Key)) ?? [];
        if (present is not { } id)
        {
            return found.Count switch
            {
                0 => NewId(name.Value),
                1 => found.Single(),
                _ => throw name.Invalid(
                    "Several locations have this name. Enter the address and city, or rename one.",
                    "Vários locais têm este nome. Informe o endereço e a cidade, ou renomeie um."),
            };
        }

        // A row may correct the name or the address. If both differ, it means another place.
        PutLocation at = _state.Locations[id];
        bool isSame = found.Count > 0
            ? found.Contains(id)
            : name.IsEmpty || name.Key == SheetColumn.KeyOf(at.Name)
                || address.Key == SheetColumn.KeyOf(at.Address);
        return isSame ? id : throw name.Invalid(
            $"This station is at '{at.Name}'. To move it, delete its charge points, and enter new "
            + "IDs in the column EVSE.",
            $"Esta estação fica em '{at.Name}'. Para movê-la, exclua os pontos de recarga dela e "
            + "informe novos IDs na coluna EVSE.");
    }

    private LocationId NewId(string name)
    {
        string stem = SheetCell.SlugOf(name, StemMax) is { Length: > 0 } slug ? slug : "location";
        while (true)
        {
            int number = _lastNumbers[stem] = _lastNumbers.GetValueOrDefault(stem) + 1;
            LocationId id = new(_self, number == 1 ? stem : $"{stem}-{number}");
            if (!_state.Locations.ContainsKey(id) && !_read.ContainsKey(id))
            {
                return id;
            }
        }
    }

    /// <summary>A missing column stays an error, because its heading may be unknown.</summary>
    private string? FindAddress(Func<SheetColumn, SheetCell> cell, SheetRow row)
    {
        if (!row.Has(StationColumns.Address) || PositionOf(cell) is not { } position)
        {
            return null;
        }

        _report.Warn(
            row.Line,
            "The location has no address, so drivers see its position instead. Enter the address.",
            "O local não tem endereço, e os motoristas verão a posição dele. Informe o endereço.");
        return position;
    }

    private string? FindCity(string address, SheetRow row)
    {
        if (row.Has(StationColumns.City) || CityAtEnd().Match(address) is not { Success: true } end)
        {
            return null;
        }

        _report.Warn(
            row.Line,
            "The end of the address is read as the city. Check it below, or add the column City.",
            "O fim do endereço é lido como a cidade. Confira-a abaixo ou inclua a coluna Cidade.");
        return end.Groups[1].Value;
    }

    private PutLocation Overlay(
        LocationId id, PutLocation? known, Func<SheetColumn, SheetCell> cell, SheetRow row)
    {
        string name = Text(StationColumns.Location, () => known?.Name);
        string address =
            Text(StationColumns.Address, () => known?.Address ?? FindAddress(cell, row));
        string city = Text(StationColumns.City, () => known?.City ?? FindCity(address, row));
        int problems = _report.Problems;
        int north = TryDegrees(cell(StationColumns.Latitude), 90, known?.LatitudeE6);
        int east = TryDegrees(cell(StationColumns.Longitude), 180, known?.LongitudeE6);
        bool isGuessed = known is null && _report.Problems == problems;
        string zone = cell(StationColumns.Zone).IsEmpty && !isGuessed
            ? known?.TimeZone ?? ""
            : _report.Try(() => _zones.Read(cell, new(north, east)), "");
        return new(id, name, address, city, north, east, zone, known?.Hours);

        string Text(SheetColumn column, Func<string?> otherwise) => _report.Try(
            () => cell(column).Text(LedgerLimits.TextMax) ?? otherwise()
                ?? throw cell(column).Missing(),
            cell(column).Value);
    }
}
