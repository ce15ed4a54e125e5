using Tomada.Node.Common;
using Tomada.Node.Imports;
using Tomada.Node.Roaming.Cards;
using Tomada.Settlement.Spreadsheets;

namespace Tomada.Node.Control.Sheets;

/// <summary>A spreadsheet of stations or of drivers. Its header decides which it is.</summary>
internal sealed class Sheet
{
    private static readonly Dictionary<string, SheetColumn> s_stations =
        SheetColumn.ByKey(StationColumns.All);

    private static readonly Dictionary<string, SheetColumn> s_drivers =
        SheetColumn.ByKey(DriverColumns.All);

    private static readonly Dictionary<string, SheetColumn> s_cardIds =
        SheetColumn.ByKey([DriverColumns.Card], amongCards: true);

    private readonly Dictionary<SheetColumn, int> _indexes =
        new(ReferenceEqualityComparer.Instance);

    private readonly string[] _header;
    private int _rowCount;

    /// <exception cref="ControlProblemException">The file is not such a table.</exception>
    public Sheet(byte[] file)
    {
        using MemoryStream stream = new(file);
        try
        {
            TableReader table = new(stream, row => Math.Max(Rate(row, true), Rate(row, false)));
            _header = Clean(table.Header ?? throw ControlProblem.BadRequest(
                "The file has no header with the column 'Station' or 'Name'. Copy the first row of "
                + "a template. In a workbook, move the table to the first sheet.",
                "O arquivo não tem cabeçalho com a coluna 'Estação' ou 'Nome'. Copie a primeira "
                + "linha de um modelo. Em uma pasta de trabalho, use a primeira planilha."));
            HasStations = Rate(_header, true) >= Rate(_header, false);
            ReadHeader();
            foreach (TableRow row in table.ReadRows())
            {
                ReadRow(row);
            }

            Warnings = [.. table.Warnings()];
        }
        catch (TableFormatException unreadable)
        {
            throw ControlProblem.BadRequest(unreadable.Message, unreadable.Portuguese);
        }

        if (!HasStations && !_indexes.ContainsKey(DriverColumns.Card))
        {
            FindCardIds();
        }
    }

    public List<(string English, string Portuguese)> Warnings { get; }

    public bool HasStations { get; }

    public List<SheetRow> Rows { get; } = [];

    /// <summary>The rows that do not fit the header, and the cells with a formula error.</summary>
    public List<InvalidCellException> Problems { get; } = [];

    /// <summary>The headings of the unknown columns that have values.</summary>
    public SortedSet<string> OtherColumns { get; } = new(StringComparer.Ordinal);

    /// <summary>Returns a column's heading as the file spells it; null if it is missing.</summary>
    public string? HeadingOf(SheetColumn column) =>
        _indexes.TryGetValue(column, out int index) ? _header[index] : null;

    private static SheetColumn? ColumnOf(string heading, bool hasStations) =>
        (hasStations ? s_stations : s_drivers).GetValueOrDefault(SheetColumn.KeyOf(heading));

    private static string[] Clean(TableRow row) =>
        [.. row.Cells.Select((_, i) => row.Unwrap(i).Replace('\u00A0', ' ').Replace('\t', ' '))];

    /// <summary>Counts the known columns of a row that has a required one.</summary>
    private static int Rate(string[] names, bool hasStations)
    {
        SheetColumn[] known =
            [.. names.Select(name => ColumnOf(name, hasStations)).OfType<SheetColumn>()];

        // A list of places may have a column "Name" too.
        bool isHeader = hasStations
            ? known.Contains(StationColumns.Station) || known.Contains(StationColumns.Latitude)
            : known.Contains(DriverColumns.Name) || known.Contains(DriverColumns.Id);
        return isHeader ? known.Length : 0;
    }

    /// <summary>
    /// A column "id" has the cards in an export of cards, but customer numbers in a list of
    /// drivers. It stays unknown unless its values or a column of labels point to cards.
    /// </summary>
    private void FindCardIds()
    {
        int index = Array.FindIndex(_header, x => s_cardIds.ContainsKey(SheetColumn.KeyOf(x)));
        if (index < 0)
        {
            return;
        }

        _indexes[DriverColumns.Card] = index;
        if (!_indexes.ContainsKey(DriverColumns.Label) && !Rows.Select(x => x[DriverColumns.Card])
            .All(cell => cell.IsEmpty || CardId.IsUid(cell.Value)))
        {
            _indexes.Remove(DriverColumns.Card);
            return;
        }

        string heading = ControlProblem.Shorten(_header[index]);
        OtherColumns.Remove(heading);
        Warnings.Add((
            $"The column '{heading}' is read as Card ID. If it has customer numbers, rename it to "
            + "Driver ID.",
            $"A coluna '{heading}' é lida como ID do cartão. Se ela tem códigos de clientes, "
            + "renomeie-a para ID do motorista."));
    }

    private void ReadHeader()
    {
        foreach ((int index, string heading) in _header.Index())
        {
            if (ColumnOf(heading, HasStations) is { } column && !_indexes.TryAdd(column, index))
            {
                throw ControlProblem.BadRequest(
                    $"The columns '{HeadingOf(column)}' and '{heading}' mean the same. Rename or "
                    + "delete one of them.",
                    $"As colunas '{HeadingOf(column)}' e '{heading}' têm o mesmo significado. "
                    + "Renomeie ou exclua uma delas.");
            }
        }
    }

    private void ReadRow(TableRow cells)
    {
        (string[] values, int line) = (Clean(cells), cells.Number);
        if (!values.Any(each => each.Any(char.IsLetterOrDigit)))
        {
            return;
        }

        if (++_rowCount > UploadLimits.SheetRowsMax)
        {
            throw ControlProblem.BadRequest(
                $"The file has more than {UploadLimits.SheetRowsMax} rows. Split it into parts.",
                $"O arquivo tem mais de {UploadLimits.SheetRowsMax} linhas. Divida-o em partes.");
        }

        int last = Array.FindLastIndex(values, each => each.Length > 0);
        if (last > Array.FindLastIndex(_header, each => each.Length > 0))
        {
            Problems.Add(new SheetCell(line, new($"{last + 1}", $"{last + 1}"), "").Invalid(
                "This column has no heading. Add one, or put quotes around a value with a comma.",
                "Esta coluna não tem título. Dê um, ou ponha entre aspas o valor com vírgula."));
            return;
        }

        OtherColumns.UnionWith(
            from index in Enumerable.Range(0, last + 1)
            where values[index].Length > 0 && !_indexes.ContainsValue(index)
            select _header[index] is "" ? $"{index + 1}" : ControlProblem.Shorten(_header[index]));
        SheetRow row = new(line, values, _indexes);
        Rows.Add(row);

        Problems.AddRange(_indexes
            .Where(each => each.Key != DriverColumns.Expires && cells.IsDate(each.Value))
            .Select(each => row[each.Key].Invalid(
                CardColumns.StrayDate,
                "O programa de planilhas converteu este valor em data. Formate a coluna como texto "
                + "e digite o valor de novo.")));

        // Reading a failed lookup as empty would choose a default, such as "not blocked".
        Problems.AddRange(_indexes.Where(each => cells.HasFailed(each.Value))
            .Select(each => row[each.Key].Invalid(
                "This cell's formula has failed. Correct it, enter the value, or empty the cell.",
                "A fórmula desta célula falhou. Corrija-a, digite o valor ou esvazie a célula.")));
    }
}
