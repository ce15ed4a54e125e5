using System.Globalization;
using System.Text;
using Tomada.Node.Evses;
using Tomada.Node.Roaming.Cards;
using Tomada.Primitives;

namespace Tomada.Node.Control.Sheets;

/// <summary>Stops the reading of one record at an invalid cell.</summary>
internal sealed class InvalidCellException(SheetCell cell, string remedy, string portuguese)
    : Exception(remedy)
{
    public SheetCell Cell => cell;

    public string Portuguese => portuguese;

    /// <summary>Whether the only fault is that the cell is empty.</summary>
    public bool IsMissing { get; init; }
}

/// <summary>A row of a spreadsheet. A column that the file lacks is empty.</summary>
internal sealed class SheetRow(int line, string[] values, Dictionary<SheetColumn, int> indexes)
{
    public int Line => line;

    public SheetCell this[SheetColumn column] => new(
        line, column,
        indexes.TryGetValue(column, out int index) && index < values.Length ? values[index] : "");

    public bool Has(SheetColumn column) => indexes.ContainsKey(column);

    /// <summary>Returns a copy with another value in a cell that is not empty.</summary>
    public SheetRow With(SheetColumn column, string value)
    {
        string[] copy = [.. values];
        copy[indexes[column]] = value;
        return new SheetRow(line, copy, indexes);
    }
}

/// <summary>
/// A cell of a spreadsheet. Its readers return null if it is empty, and throw
/// <see cref="InvalidCellException"/> if it is invalid.
/// </summary>
internal sealed record SheetCell(int Line, SheetColumn Column, string Value)
{
    public bool IsEmpty => Value.Length == 0;

    public string Key => SheetColumn.KeyOf(Value);

    private string Compared => Column.IsSecret ? Value : SearchWords.Fold(Value);

    /// <summary>Returns the value that the rows of one record share. Some may leave it empty.
    /// </summary>
    public static SheetCell Shared(IReadOnlyList<SheetRow> rows, SheetColumn column)
    {
        SheetCell[] filled = [.. rows.Select(row => row[column]).Where(cell => !cell.IsEmpty)];
        return Array.Find(filled, cell => cell.Compared != filled[0].Compared) is { } other
            ? throw other.DiffersFrom(filled[0].Line)
            : filled.FirstOrDefault() ?? rows[0][column];
    }

    /// <summary>Converts a text to the name in an ID, as the staff app's forms do.</summary>
    public static string SlugOf(string text, int lengthMax = int.MaxValue)
    {
        string[] words = string
            .Concat(SearchWords.Fold(text).Select(x => char.IsAsciiLetterOrDigit(x) ? x : ' '))
            .Split(' ', StringSplitOptions.RemoveEmptyEntries);
        return string.Concat(string.Join('-', words).Take(lengthMax)).TrimEnd('-');
    }

    public InvalidCellException Invalid(string remedy, string portuguese) =>
        new(this, remedy, portuguese);

    public InvalidCellException Missing() =>
        new(this, "Enter a value.", "Informe um valor.") { IsMissing = true };

    public InvalidCellException DiffersFrom(int line) => Invalid(
        $"Row {line} has another value for the same record. Make them equal.",
        $"A linha {line} tem outro valor para o mesmo registro. Use o mesmo valor nas duas.");

    public InvalidCellException Repeats(int line) => Invalid(
        $"This value is also in row {line}. Correct or delete one of the rows.",
        $"Este valor também está na linha {line}. Corrija ou exclua uma das linhas.");

    /// <summary>Rejects an ID such as 1.23E+10, which has lost digits.</summary>
    public void RequireText()
    {
        if (CardId.IsSpreadsheetNumber(Value))
        {
            throw Invalid(
                "The spreadsheet turned this into a number. Format it as text, and retype it.",
                "A planilha converteu o valor em número. Formate-o como texto e digite de novo.");
        }
    }

    public string? Text(int bytesMax)
    {
        if (Value.Any(each => each is >= '\u0080' and < '\u00A0'))
        {
            throw Invalid(
                "A letter is unreadable. Save the file as .xlsx or CSV UTF-8.",
                "Uma letra está ilegível. Salve o arquivo como .xlsx ou CSV UTF-8.");
        }

        if (Encoding.UTF8.GetByteCount(Value) > bytesMax || Value.Any(char.IsControl))
        {
            throw Invalid(
                $"Use one line of at most {bytesMax} characters. An accented letter counts twice.",
                $"Use uma linha de até {bytesMax} caracteres. Letras acentuadas contam em dobro.");
        }

        return IsEmpty ? null : Value;
    }

    /// <summary>Converts a cell that is not empty to the name in an ID.</summary>
    public string IdName()
    {
        RequireText();
        string name = IdRules.IsName(Value) ? Value : SlugOf(Value);
        return IdRules.IsName(name) ? name : throw Invalid(
            $"Use up to {IdRules.NameMax} letters, digits and hyphens.",
            $"Use até {IdRules.NameMax} letras, dígitos e hifens.");
    }

    /// <summary>Reads a number with a decimal point or comma, and optionally its unit.</summary>
    public decimal? Number(int min, int max, string unit = " ")
    {
        if (IsEmpty)
        {
            return null;
        }

        string text = Value.Replace(unit, " ", StringComparison.OrdinalIgnoreCase)
            .Replace(',', '.').Replace('\u2212', '-').Trim();
        return decimal.TryParse(
                text, NumberStyles.Float, CultureInfo.InvariantCulture, out decimal number)
            && number >= min && number <= max
                ? number
                : throw Invalid(
                    $"Use a number from {min} to {max}, without thousands separators.",
                    $"Use um número de {min} a {max}, sem separador de milhares.");
    }

    /// <summary>Reads the cell, even if it is empty, with a parser that has no remedies.</summary>
    public T Parse<T>(Func<string, T> parse, string remedy, string portuguese)
    {
        try
        {
            return parse(Value);
        }
        catch (FormatException)
        {
            throw Invalid(remedy, portuguese);
        }
    }
}
