using System.Globalization;
using System.IO.Compression;
using System.Text.RegularExpressions;
using ExcelDataReader;
using ExcelNumberFormat;

namespace Tomada.Settlement.Spreadsheets;

/// <summary>Finds the table of an .xlsx file, and shows its cells as a spreadsheet does.</summary>
internal static partial class Workbook
{
    /// <summary>Spreadsheets keep 15 digits, and this format shows an exponent beyond them.
    /// </summary>
    private const string Digits = "G15";

    /// <summary>Spreadsheets allow no longer format, and each cell would scan it again.</summary>
    private const int LongestFormat = 255;

    public static TableFormatException TooLarge() => new(
        $"The unpacked workbook has more than {TableLimits.WorkbookBytesMax >> 20} MiB. Save the "
        + "table as CSV UTF-8, or split it into parts.",
        $"A pasta de trabalho descompactada tem mais de {TableLimits.WorkbookBytesMax >> 20} MiB. "
        + "Salve a tabela como CSV UTF-8 ou divida-a em partes.");

    /// <summary>Counts the unpacked bytes, because an archive can state false sizes.</summary>
    public static bool IsSmall(Stream file)
    {
        long room = TableLimits.WorkbookBytesMax;
        if (file.Length > room)
        {
            return false;
        }

        using ZipArchive archive = new(file, ZipArchiveMode.Read, leaveOpen: true);
        Span<byte> buffer = stackalloc byte[4_096];
        foreach (ZipArchiveEntry entry in archive.Entries)
        {
            using Stream part = entry.Open();
            while (room >= 0 && part.Read(buffer) is > 0 and var length)
            {
                room -= length;
            }
        }

        return room >= 0;
    }

    /// <summary>Moves on until a worksheet is visible and has values.</summary>
    public static bool FindTable(IExcelDataReader reader)
    {
        for (int sheets = 1; reader.VisibleState != "visible" || reader.FieldCount == 0; sheets++)
        {
            if (sheets == TableLimits.WorksheetsMax || !reader.NextResult())
            {
                return false;
            }
        }

        return true;
    }

    /// <summary>Keeps outer spaces, so that they count toward the limit.</summary>
    public static string TextOf(IExcelDataReader row, int column) => row.GetValue(column) switch
    {
        null => row.GetCellError(column) switch
        {
            null => "",
            CellError.NA => "#N/A",
            var error => $"#{error}!",
        },
        DateTime time => time.ToString(
            time == time.Date ? "yyyy-MM-dd" : "yyyy-MM-dd HH:mm:ss", CultureInfo.InvariantCulture),
        var value => Show(value, row.GetNumberFormatString(column)),
    };

    /// <summary>
    /// Applies a cell's format, except where that would change a quantity. A format must not round
    /// a coordinate, and the separators in 1,500.00 differ between languages. An ID such as 12E4
    /// becomes a number with an exponent when it is typed, and keeps that so that it is rejected.
    /// An amount of money keeps its currency and its debit or credit mark, so it is formatted.
    /// </summary>
    private static string Show(object value, string? format)
    {
        CultureInfo plain = CultureInfo.InvariantCulture;
        string stored =
            value is double any ? any.ToString(Digits, plain) : Convert.ToString(value, plain)!;
        if (format is null or "General" or { Length: > LongestFormat })
        {
            return stored;
        }

        bool hasMark = Mark().IsMatch(format);
        if (value is double amount && !hasMark && Currency().IsMatch(format))
        {
            // The other sections may show a minus only as a color, and zero as a dash.
            string size = new NumberFormat(format.Split(';')[0]).Format(Math.Abs(amount), plain);
            return amount < 0 ? $"-{size.Trim()}" : size;
        }

        bool applies = value is double number
            ? (double.IsInteger(number) && number is >= 0 and < 1e15)
                || format.Contains("E+", StringComparison.Ordinal) || hasMark
            : value is string && format.Contains('@', StringComparison.Ordinal);
        string shown = applies ? new NumberFormat(format).Format(value, plain) : stored;
        return shown.AsSpan().ContainsAny('.', ',')
            && double.TryParse(shown, NumberStyles.Number, plain, out _) ? stored : shown;
    }

    /// <summary>Matches a currency's symbol or code, but not a language such as [$-416].</summary>
    [GeneratedRegex(@"\p{Sc}(?<!\[\$(?=-))|"" ?[A-Z]{3} ?""")]
    private static partial Regex Currency();

    /// <summary>Matches a debit or credit mark that ends the first of several sections.</summary>
    [GeneratedRegex(@"^[^;]*["" \\](?i:DR|DB|CR|[DCSH])""?;")]
    private static partial Regex Mark();
}
