using System.Text.RegularExpressions;

namespace Tomada.Settlement.Spreadsheets;

/// <summary>A row of a CSV or .xlsx file.</summary>
/// <param name="Number">Its number in a spreadsheet program, from 1.</param>
/// <param name="Line">Its first line in a text editor. A cell can have several lines.</param>
/// <param name="Cells">The trimmed cells, up to the last one that has a value.</param>
/// <param name="Dates">Whether each cell of a workbook holds a date.</param>
public sealed partial record TableRow(int Number, int Line, string[] Cells, bool[] Dates)
{
    public string this[int index] => index < Cells.Length ? Cells[index] : "";

    public bool IsDate(int index) => index < Dates.Length && Dates[index];

    /// <summary>Returns whether a cell's formula has failed.</summary>
    public bool HasFailed(int index) => FormulaError().IsMatch(this[index]);

    /// <summary>Removes the marks with which spreadsheets keep digits as text, and null marks.
    /// </summary>
    public string Unwrap(int index) => this[index] switch
    {
        ['=', '"', .. var text, '"'] => text,
        ['\'', .. var text, '\''] => text,
        ['\'', .. var text] when !DutchArticle().IsMatch(text) => text,
        "NULL" or "null" or "N/A" or "n/a" or "\\N" or "-" => "",
        var text => text,
    };

    [GeneratedRegex(
        "^#(N/[AD]|NV|(REF|DIV/?0|N[UÚ]M|NUL[LO]|N[AO]ME|VALUE|VALOR|SPILL|CALC|ERROR)[!?])$")]
    private static partial Regex FormulaError();

    /// <summary>Matches the start of names such as 's-Hertogenbosch and 't Zand.</summary>
    [GeneratedRegex(@"^[sStT][ -]\p{L}{2}")]
    private static partial Regex DutchArticle();
}
