using System.Text;
using ExcelDataReader;

namespace Tomada.Settlement.Spreadsheets;

/// <summary>
/// Reads a CSV file, or the first visible table of an .xlsx file. It skips a title, repeated
/// headers, and rows that are empty or hidden. A file that cannot be read throws
/// <see cref="TableFormatException"/>.
/// </summary>
public sealed class TableReader
{
    private const string Separators = ",;\t|";

    private readonly Stream _file;
    private readonly bool _isWorkbook;
    private readonly char _separator;
    private readonly int? _legacyRow;
    private string? _firstOfSheets;

    // The library reads a file that is not UTF-8 as Windows-1252.
    static TableReader() => Encoding.RegisterProvider(CodePagesEncodingProvider.Instance);

    /// <param name="file">The file. It must be seekable, and stay open while rows are read.</param>
    /// <param name="rate">Counts the known columns in a possible header; 0 if it is none.</param>
    public TableReader(Stream file, Func<string[], int> rate)
    {
        byte[] head = new byte[Math.Min(file.Length, TableLimits.HeaderBytesMax)];
        (_file, file.Position) = (file, 0);
        file.ReadExactly(head);
        _isWorkbook = head is [0x50, 0x4B, 3, 4, ..] or [0xD0, 0xCF, 0x11, 0xE0, ..];
        if (_isWorkbook && !Guard(() => Workbook.IsSmall(file)))
        {
            throw Workbook.TooLarge();
        }

        // The header decides the separator, because decimal commas mislead the library's choice.
        using MemoryStream start = new(head);
        (TableRow Row, char Separator)[] rows =
        [
            .. from separator in _isWorkbook ? "," : Separators
               from row in Read(_isWorkbook ? file : start, separator)
                   .Take(TableLimits.HeaderRowsMax)
               select (row, separator),
        ];

        // A title may name one known column, so of such rows the fullest one is taken.
        (Header, _separator) = rows.Where(each => rate(each.Row.Cells) > 0)
            .OrderByDescending(each => rate(each.Row.Cells))
            .ThenByDescending(each => rate(each.Row.Cells) == 1 ? each.Row.Cells.Length : 0)
            .ThenBy(each => each.Row.Number)
            .ThenBy(each => (-each.Row.Cells.Length, each.Row.Cells.Sum(cell => cell.Length)))
            .Select(each => ((TableRow?)each.Row, each.Separator))
            .FirstOrDefault((null, Separators[0]));
        First = rows.Select(each => each.Row).FirstOrDefault();
        _legacyRow = _isWorkbook ? null : CsvCheck.Run(file, _separator);
    }

    public TableRow? Header { get; }

    /// <summary>The first row that has a value, which may be a title.</summary>
    public TableRow? First { get; }

    /// <summary>The number of rows that <see cref="ReadRows"/> has left out as hidden.</summary>
    public int HiddenRows { get; private set; }

    /// <summary>Whether <see cref="ReadRows"/> has left out a further worksheet.</summary>
    public bool HasMoreSheets => _firstOfSheets is not null;

    /// <summary>Reads the rows below the header. Each enumeration reads the file again.</summary>
    public IEnumerable<TableRow> ReadRows() => Read(_file, _separator).Where(row =>
        Header is null || (row.Number > Header.Number && !row.Cells.SequenceEqual(Header.Cells)));

    /// <summary>Lists the doubts about the rows that were read.</summary>
    public IEnumerable<(string English, string Portuguese)> Warnings()
    {
        if (_legacyRow is { } row)
        {
            yield return (
                "The file is not UTF-8, so it is read as Windows-1252. Check the accents, first in "
                + $"row {row}. If they are wrong, save the file as .xlsx or CSV UTF-8.",
                "O arquivo não está em UTF-8 e é lido como Windows-1252. Confira os acentos, a "
                + $"partir da linha {row}. Se houver erros, salve-o como .xlsx ou CSV UTF-8.");
        }

        if (HiddenRows > 0)
        {
            yield return (
                $"Hidden rows are left out: {HiddenRows}. To import them, clear the filter or "
                + "unhide them, and save the file again.",
                $"Linhas ocultas não são importadas: {HiddenRows}. Para importá-las, limpe o "
                + "filtro ou reexiba as linhas e salve o arquivo de novo.");
        }

        if (_firstOfSheets is { } name)
        {
            yield return (
                $"Only the first worksheet, '{name}', is imported.",
                $"Somente a primeira planilha, '{name}', é importada.");
        }
    }

    /// <summary>The library reports damaged files with many kinds of exception.</summary>
    private static T Guard<T>(Func<T> read)
    {
        try
        {
            return read();
        }
        catch (Exception damage) when (damage is not TableFormatException)
        {
            throw damage is DecoderFallbackException ? CsvCheck.MixedEncodings() : new(
                "This file is damaged, has a password, or is neither .xlsx nor CSV. In your "
                + "spreadsheet program, choose File, then Save As or Download, and the format "
                + ".xlsx or CSV UTF-8.",
                "Este arquivo está danificado, tem senha ou não é .xlsx nem CSV. No programa de "
                + "planilhas, escolha Arquivo, depois Salvar como ou Baixar, e o formato .xlsx ou "
                + "CSV UTF-8.");
        }
    }

    private static void RequireDense(bool isDense)
    {
        if (!isDense)
        {
            throw new TableFormatException(
                $"The table has more than {TableLimits.EmptyCellsMax} empty cells. Delete the "
                + "values far below it or to its right.",
                $"A tabela tem mais de {TableLimits.EmptyCellsMax} células vazias. Exclua os "
                + "valores muito abaixo ou à direita dela.");
        }
    }

    private IEnumerable<TableRow> Read(Stream file, char separator)
    {
        ExcelReaderConfiguration options =
            new() { LeaveOpen = true, AutodetectSeparators = [separator] };
        using IExcelDataReader reader = Guard(() => _isWorkbook
            ? ExcelReaderFactory.CreateOpenXmlReader(file, options)
            : ExcelReaderFactory.CreateCsvReader(file, options));
        HiddenRows = 0;
        if (_isWorkbook && !Guard(() => Workbook.FindTable(reader)))
        {
            yield break;
        }

        using IEnumerator<TableRow> rows = ReadSheet(reader).GetEnumerator();
        while (Guard(rows.MoveNext))
        {
            yield return rows.Current;
        }

        string name = string.Concat((reader.Name ?? "").Take(40));
        bool hasMore = Guard(() => reader.NextResult() && Workbook.FindTable(reader));
        _firstOfSheets = hasMore ? name : null;
    }

    /// <summary>Rows that share a merged cell all get its value, as a person reads them.</summary>
    private IEnumerable<TableRow> ReadSheet(IExcelDataReader reader)
    {
        ILookup<int, CellRange> merged = (reader.MergeCells ?? []).ToLookup(each => each.FromRow);
        int width = reader.FieldCount;
        long rowsMax = (TableLimits.EmptyCellsMax + _file.Length) / Math.Max(width, 1);
        long room = _isWorkbook ? TableLimits.WorkbookBytesMax : long.MaxValue;
        RequireDense(reader.RowCount <= rowsMax && width <= TableLimits.HeaderBytesMax + 1);
        (string[] cells, bool[] dates) = (new string[width], new bool[width]);
        int[] mergedUntil = new int[width];
        for (int row = 0, line = 1; reader.Read(); row++, line++)
        {
            RequireDense(row < rowsMax);
            for (int i = 0; i < width; i++)
            {
                string text = row < mergedUntil[i] ? cells[i] : Workbook.TextOf(reader, i);
                dates[i] = row < mergedUntil[i] ? dates[i] : reader.GetValue(i) is DateTime;
                room -= text.Length <= room ? text.Length : throw Workbook.TooLarge();

                // Joined files have a byte order mark inside, and DOS marks the end of a file.
                cells[i] = text.Trim('\uFEFF', '\u001A').Trim();
            }

            foreach (CellRange range in merged[row].Where(each => each.FromColumn < width))
            {
                mergedUntil[range.FromColumn] = range.ToRow + 1;
            }

            int count = Array.FindLastIndex(cells, each => each.Length > 0) + 1;
            room -= count;

            // A row without letters and digits is empty, or a rule such as "---".
            bool hasValue = cells.Take(count).Any(each => each.Any(char.IsLetterOrDigit));
            HiddenRows += hasValue && reader.RowHeight == 0 ? 1 : 0;
            if (hasValue && reader.RowHeight != 0)
            {
                yield return new TableRow(row + 1, line, cells[..count], dates[..count]);
            }

            line += _isWorkbook ? 0 : cells.Sum(each => each.AsSpan().Count('\n'));
        }
    }
}
