using Tomada.Ledger;
using Tomada.Ocpp;
using Tomada.Primitives;

namespace Tomada.Node.Control.Sheets;

/// <summary>A row, with the OCPP number of its connector and the EVSE that this is on.</summary>
internal sealed record ConnectorRow(SheetRow Row, int Number, EvseId Evse);

/// <summary>Reads the EVSEs of a station in a spreadsheet.</summary>
internal sealed class SheetEvses(
    LedgerState state, CompanyId self, SheetReport report, SheetDetails details)
{
    private const int PlugsMax = OcppLimits.EvsesMax * LedgerLimits.ConnectorsMax;

    private readonly SheetConnector _connectors = new(report);

    private readonly TariffId[] _tariffs =
        [.. state.TariffHashes.Keys.Where(each => each.Company == self)];

    /// <summary>Gives each plug its number and its EVSE. Plugs with one number share an EVSE.
    /// </summary>
    public List<ConnectorRow> Assign(SheetRow[] rows, string station, ChargerConfig? known)
    {
        // Long identities usually differ at their end.
        string stem = SheetCell.SlugOf(string.Concat(station.TakeLast(SheetLocations.StemMax)));
        SheetRow[] plugs = [.. rows.SelectMany(Split).Take(PlugsMax + 1)];
        bool isPartial = known?.Evses.Sum(each => each.Connectors.Length) > plugs.Length;
        List<ConnectorRow> all = [];
        foreach (SheetRow row in plugs)
        {
            int number = report.Try(
                () => ReadNumber(row[StationColumns.Number], all, isPartial),
                known?.Evses.FirstOrDefault()?.Connectors[0] ?? PlugsMax + all.Count);
            EvseId? present = known?.Evses.FirstOrDefault(x => x.Connectors.Contains(number))?.Id;
            ConnectorRow? sibling = all.Find(each => each.Number == number);
            EvseId? usual = present ?? sibling?.Evse;
            EvseId id = report.Try(() => ReadId(row, present, usual, all), usual)
                ?? new EvseId(self, $"{stem}-{number}");
            if (sibling is not null && sibling.Evse != id)
            {
                report.Check(() => throw row[StationColumns.Number].Invalid(
                    $"Row {sibling.Row.Line} has this number for another EVSE. In OCPP 2.0.1, "
                    + "enter the number of the EVSE in all its rows.",
                    $"A linha {sibling.Row.Line} tem este número para outro EVSE. No OCPP 2.0.1, "
                    + "informe o número do EVSE em todas as linhas dele."));
            }

            all.Add(new ConnectorRow(row, number, id));
        }

        return all;
    }

    /// <summary>Applies the rows of one EVSE. Connectors without a row stay.</summary>
    public (PutEvse Evse, ChargerEvse Served) Read(
        ConnectorRow[] own, PutLocation location, PublicKey? key, ChargerEvse? served)
    {
        EvseId id = own[0].Evse;
        PutEvse? known = state.Evses.GetValueOrDefault(id)?.Published;
        SheetRow[] rows = [.. own.Select(each => each.Row)];
        TariffId tariff = report.Try(
            () => ReadTariff(SheetCell.Shared(rows, StationColumns.Tariff), known?.Tariff),
            default);
        string? label = report.Try(
            () => SheetCell.Shared(rows, StationColumns.Label).Text(LedgerLimits.LabelMax), null);
        List<int> numbers = [.. (served?.Connectors ?? []).Union(own.Select(x => x.Number))];
        List<Connector> connectors = [.. known?.Connectors ?? []];
        PlugRow[] plugs =
        [
            .. from each in own
               orderby numbers.IndexOf(each.Number)
               select new PlugRow(
                   each.Row, each.Number,
                   report.Try(() => _connectors.ReadPlug(each.Row, location), null)),
        ];
        report.Check(() => RequireDistinct(plugs, numbers.Count));
        Connector?[] matches = numbers.Count == 1
            ? MatchByPlug(plugs, connectors)
            : [.. plugs.Select(x => connectors.ElementAtOrDefault(numbers.IndexOf(x.Number)))];
        foreach ((PlugRow each, Connector? stored) in plugs.Zip(matches))
        {
            int number = stored?.Number ?? (connectors.LastOrDefault()?.Number ?? 0) + 1;
            if (number > LedgerLimits.ConnectorsMax)
            {
                throw each.Row[StationColumns.Evse].Invalid(
                    $"An EVSE has at most {LedgerLimits.ConnectorsMax} connectors. Use another ID.",
                    $"Um EVSE tem até {LedgerLimits.ConnectorsMax} conectores. Use outro ID.");
            }

            Connector read = report.Try(
                () => _connectors.Read(each.Row, each.Plug, number, stored),
                new Connector(number, default, default, 0));
            connectors =
                [.. connectors.Where(x => x != stored).Append(read).OrderBy(x => x.Number)];
        }

        if (numbers.Count > Math.Max(1, served?.Connectors.Length ?? 0))
        {
            report.Warn(
                own[0].Row.Line,
                "The plugs of this EVSE have different numbers, as in OCPP 1.6. For a station "
                + "with OCPP 2.0.1, give them all the number of the EVSE.",
                "Os plugues deste EVSE têm números diferentes, como no OCPP 1.6. Em uma estação "
                + "com OCPP 2.0.1, dê a todos o número do EVSE.");
        }

        PutEvse wanted = new(
            id, location.Location, key,
            [.. connectors.Select(x => tariff == known?.Tariff ? x : x with { Tariff = null })],
            tariff, label ?? known?.Label, known?.MeterKey, known?.Keeps);
        return (wanted, new ChargerEvse(id, connectors.Max(x => x.MaxPowerW), [.. numbers]));
    }

    private static int ReadNumber(SheetCell cell, List<ConnectorRow> earlier, bool isPartial)
    {
        if (cell.IsEmpty && isPartial)
        {
            throw cell.Invalid(
                "This station has more connectors than rows. Enter the connector's number.",
                "Esta estação tem mais conectores do que linhas. Informe o número dele.");
        }

        decimal given = cell.Number(1, OcppLimits.ConnectorMax)
            ?? earlier.DistinctBy(each => each.Number).Count() + 1;
        if (given != (int)given || given > OcppLimits.ConnectorMax || earlier.Count == PlugsMax)
        {
            throw cell.Invalid(
                $"Use a whole number from 1 to {OcppLimits.ConnectorMax}.",
                $"Use um número inteiro de 1 a {OcppLimits.ConnectorMax}.");
        }

        // Only a number that is written down can join two plugs.
        return cell.IsEmpty && earlier.Find(each => each.Number == given) is { } first
            ? throw cell.Repeats(first.Row.Line)
            : (int)given;
    }

    /// <summary>An EVSE has a number for each plug, or one number for different plugs.</summary>
    private static void RequireDistinct(PlugRow[] plugs, int numbers)
    {
        foreach ((int index, PlugRow each) in plugs.Index())
        {
            if (plugs.Take(index).FirstOrDefault(other => other.Number == each.Number
                && (numbers > 1 || other.Plug == each.Plug)) is { } first)
            {
                throw each.Row[StationColumns.Number].Repeats(first.Row.Line);
            }
        }
    }

    /// <summary>Finds the stored connector of each row, where numbers cannot tell them apart.
    /// </summary>
    private static Connector?[] MatchByPlug(PlugRow[] plugs, List<Connector> stored)
    {
        Connector?[] found = [.. plugs.Select(row => stored.Find(x => x.Standard == row.Plug))];
        Queue<Connector> others = new(stored.Where(each => !found.Contains(each)));
        foreach ((int index, PlugRow each) in plugs.Index().Where(x => found[x.Index] is null))
        {
            bool hasValues = each.Plug is not null || !each.Row[StationColumns.Power].IsEmpty
                || !each.Row[StationColumns.Current].IsEmpty;
            if (hasValues && plugs.Length < stored.Count)
            {
                throw each.Row[StationColumns.Plug].Invalid(
                    "This EVSE has several plugs. Name one of them, or enter a row for each.",
                    "Este EVSE tem vários plugues. Indique um deles ou use uma linha para cada.");
            }

            others.TryDequeue(out found[index]);
        }

        return found;
    }

    private SheetRow[] Split(SheetRow row)
    {
        SheetRow[]? plugs = report.Try(() => SheetPlugs.Split(row), null);
        plugs ??= [row.With(StationColumns.Plug, "CCS2")];
        if (plugs.Length > 1 && row[StationColumns.Number].IsEmpty)
        {
            report.Warn(
                row.Line,
                "The cell lists several plugs, which become EVSEs that are numbered in that order. "
                + "If only one charges at a time, or the station has other numbers, enter a row "
                + "for each plug, with the column Connector.",
                "A célula lista vários plugues, que viram EVSEs numerados nessa ordem. Se só um "
                + "carrega por vez, ou a estação usa outros números, faça uma linha para cada "
                + "plugue, com a coluna Conector.");
        }

        return plugs;
    }

    /// <summary>Returns null if the row's EVSE is new and has no name. An official ID renames no
    /// EVSE.</summary>
    private EvseId? ReadId(SheetRow row, EvseId? present, EvseId? usual, List<ConnectorRow> earlier)
    {
        SheetCell named = row[StationColumns.Evse];
        SheetCell official = details.OfficialIdOf(row);
        if (named.IsEmpty)
        {
            return usual ?? earlier.Find(each =>
                !official.IsEmpty && details.OfficialIdOf(each.Row).Key == official.Key)?.Evse;
        }

        EvseId id = new(self, ReadName(named));
        if (official.Column == StationColumns.Evse)
        {
            return present ?? (state.Evses.ContainsKey(id) ? id : details.Holder(official) ?? id);
        }

        return present is null || present == id ? id : throw named.Invalid(
            $"This connector belongs to {present}. Enter that ID, or leave the cell empty.",
            $"Este conector é de {present}. Informe esse ID ou deixe a célula em branco.");
    }

    private string ReadName(SheetCell cell) => (cell with
    {
        Value = cell.Value.Replace($"{self}/", "", StringComparison.OrdinalIgnoreCase),
    }).IdName();

    private TariffId ReadTariff(SheetCell cell, TariffId? known)
    {
        TariffId? only = _tariffs.Length == 1 ? _tariffs[0] : null;
        TariffId? id = cell.IsEmpty ? known ?? only : new TariffId(self, ReadName(cell));
        return id is { } found && state.TariffHashes.ContainsKey(found)
            ? found
            : throw cell.Invalid(
                "Enter the name of one of your tariffs. Add a new one under Tariffs first.",
                "Informe o nome de uma das suas tarifas. Cadastre as novas antes, em Tarifas.");
    }

    private sealed record PlugRow(SheetRow Row, int Number, ConnectorStandard? Plug);
}
