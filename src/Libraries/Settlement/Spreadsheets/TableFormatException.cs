namespace Tomada.Settlement.Spreadsheets;

/// <summary>A file is not a readable table. The messages are whole sentences.</summary>
public sealed class TableFormatException(string message, string portuguese)
    : FormatException(message)
{
    public string Portuguese => portuguese;
}
