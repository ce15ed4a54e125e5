using Tomada.Ledger;
using Tomada.Ocpp;
using Tomada.Primitives;

namespace Tomada.Node.Control.Sheets;

/// <summary>A row, with the OCPP number of its connector and the EVSE that this is on.</summary>
internal sealed record ConnectorRow(SheetRow Row, int Number, EvseId Evse);

/// <summary>Reads the EVSEs of a station in a spreadsheet.</summary>
internal sealed class SheetEvses(LedgerState state, CompanyId self)
{
    private readonly TariffId[] _tariffs =
        [.. state.TariffHashes.Keys.Where(each => each.Company == self)];

    /// <summary>Gives each row its connector number and its EVSE.</summary>
    public List<ConnectorRow> Assign(SheetRow[] rows, string station, ChargerConfig? known)
    {
        // Long identities usually differ at their end.
        string stem = SheetColumn.SlugOf(string.Concat(station.TakeLast(SheetLocations.StemMax)));
        bool isPartial = known?.Evses.Sum(each => each.Connectors.Length) > rows.Length;
        List<ConnectorRow> all = [];
        foreach (SheetRow row in rows)
        {
            SheetCell cell = row[StationColumns.Number];
            if (cell.IsEmpty && isPartial)
            {
                throw cell.Invalid(
                    "This station has more connectors than rows. Enter the connector's number.",
                    "Esta estação tem mais conectores do que linhas. Informe o número dele.");
            }

            decimal given = cell.Number(1, OcppLimits.ConnectorMax) ?? all.Count + 1;
            int number = (int)given;
            if (number != given || number > OcppLimits.ConnectorMax)
            {
                throw cell.Invalid(
                    $"Use a whole number from 1 to {OcppLimits.ConnectorMax}.",
                    $"Use um número inteiro de 1 a {OcppLimits.ConnectorMax}.");
            }

            if (all.Find(each => each.Number == number) is { } first)
            {
                throw cell.Repeats(first.Row.Line);
            }

            SheetCell named = row[StationColumns.Evse];
            EvseId? present = known?.Evses.FirstOrDefault(x => x.Connectors.Contains(number))?.Id;
            EvseId id = named.IsEmpty
                ? present ?? new EvseId(self, $"{stem}-{number}")
                : new EvseId(self, ReadName(named));
            if (present is not null && present != id)
            {
                throw named.Invalid(
                    $"This connector belongs to {present}. Enter that ID, or leave the cell empty.",
                    $"Este conector é de {present}. Informe esse ID ou deixe a célula em branco.");
            }

            all.Add(new ConnectorRow(row, number, id));
        }

        return all;
    }

    /// <summary>Applies the rows of one EVSE. Connectors without a row stay.</summary>
    public (PutEvse Evse, ChargerEvse Served) Read(
        ConnectorRow[] own, LocationId location, PublicKey? key, ChargerEvse? served)
    {
        EvseId id = own[0].Evse;
        PutEvse? known = state.Evses.GetValueOrDefault(id)?.Published;
        List<int> numbers = [.. (served?.Connectors ?? []).Union(own.Select(x => x.Number))];
        List<Connector> connectors = [.. known?.Connectors ?? []];
        foreach (ConnectorRow each in own.OrderBy(each => numbers.IndexOf(each.Number)))
        {
            Connector? stored = connectors.ElementAtOrDefault(numbers.IndexOf(each.Number));
            int number = stored?.Number ?? (connectors.LastOrDefault()?.Number ?? 0) + 1;
            if (number > LedgerLimits.ConnectorsMax)
            {
                throw each.Row[StationColumns.Evse].Invalid(
                    $"An EVSE has at most {LedgerLimits.ConnectorsMax} connectors. Use another ID.",
                    $"Um EVSE tem até {LedgerLimits.ConnectorsMax} conectores. Use outro ID.");
            }

            Connector read = SheetConnector.Read(each.Row, number, stored, state.Edition);
            connectors =
                [.. connectors.Where(x => x != stored).Append(read).OrderBy(x => x.Number)];
        }

        SheetRow[] rows = [.. own.Select(each => each.Row)];
        TariffId tariff = ReadTariff(SheetCell.Shared(rows, StationColumns.Tariff), known?.Tariff);
        string? label = SheetCell.Shared(rows, StationColumns.Label).Text(LedgerLimits.LabelMax);
        PutEvse wanted = new(
            id, location, key,
            [.. connectors.Select(x => tariff == known?.Tariff ? x : x with { Tariff = null })],
            tariff, state.Edition.DescribesEvsesFully ? label ?? known?.Label : null,
            known?.MeterKey, known?.Keeps);
        return (wanted, new ChargerEvse(id, connectors.Max(x => x.MaxPowerW), [.. numbers]));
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
}
