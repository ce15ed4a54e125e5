using System.Text;

namespace Tomada.Settlement.Spreadsheets;

/// <summary>
/// Rejects the CSV files that ExcelDataReader would misread without an error. It lets an open quote
/// hide all later rows, and it has no limit on the length of a row.
/// </summary>
internal static class CsvCheck
{
    private const char NotUtf8 = '\uFFFF';
    private const int LengthMax = TableLimits.RowLengthMax;

    private static readonly Encoding s_utf8 = Encoding.GetEncoding(
        "utf-8", EncoderFallback.ExceptionFallback, new DecoderReplacementFallback($"{NotUtf8}"));

    public static TableFormatException MixedEncodings() => new(
        "The file mixes UTF-8 with another encoding. Correct its accents, and save it as .xlsx or "
        + "CSV UTF-8.",
        "O arquivo mistura UTF-8 com outra codificação. Corrija os acentos e salve-o como .xlsx ou "
        + "CSV UTF-8.");

    /// <summary>Checks a whole file, and returns its first row that is not UTF-8.</summary>
    public static int? Run(Stream file, char separator)
    {
        file.Position = 0;
        using StreamReader text = new(file, s_utf8, leaveOpen: true);
        (int row, int length, int quotes, int previous) = (1, 0, 0, 0);
        (bool isQuoted, bool canOpen, bool hasLines, bool hasAccents) = (false, true, false, false);
        int? legacyRow = null;
        for (int next = 0; next >= 0; previous = next)
        {
            next = text.Read();
            legacyRow ??= next == NotUtf8 ? row : null;
            hasAccents |= next is >= 'á' and <= 'ú';
            hasLines |= isQuoted && next is '\r' or '\n' or -1;
            if (next == '"')
            {
                (isQuoted, canOpen, quotes) = (!isQuoted && canOpen, isQuoted, quotes + 1);
            }
            else if (next == -1 || (!isQuoted && next is '\r' or '\n'))
            {
                if (isQuoted || (hasLines && quotes % 2 == 1))
                {
                    throw OpenQuote(row);
                }

                row += (previous, next) is ('\r', '\n') ? 0 : 1;
                (length, quotes, canOpen, hasLines) = (-1, 0, true, false);
            }
            else if (!isQuoted)
            {
                canOpen = next == separator || (canOpen && previous != '"' && next is ' ' or '\t');
            }

            if (next == 0 || ++length > LengthMax)
            {
                throw next == 0 ? NotText(row) : hasLines ? OpenQuote(row) : TooLong(row);
            }
        }

        return hasAccents && legacyRow is not null ? throw MixedEncodings() : legacyRow;
    }

    private static TableFormatException OpenQuote(int row) => new(
        $"A quoted value in row {row} does not end. Add the closing quote.",
        $"Um valor entre aspas na linha {row} não termina. Feche as aspas.");

    private static TableFormatException NotText(int row) => new(
        $"Row {row} is not text, or is UTF-16 without a byte order mark. Save the file as .xlsx or "
        + "CSV UTF-8.",
        $"A linha {row} não é texto ou está em UTF-16 sem BOM. Salve o arquivo como .xlsx ou CSV "
        + "UTF-8.");

    private static TableFormatException TooLong(int row) => new(
        $"Row {row} has more than {LengthMax} characters. Shorten it, or check the line ends.",
        $"A linha {row} tem mais de {LengthMax} caracteres. Encurte-a ou verifique as quebras de "
        + "linha.");
}
