using System.CommandLine;
using Tomada.Common;
using Tomada.Settlement.Books;
using Tomada.Settlement.Spreadsheets;

namespace Tomada.Cli.Clearing;

/// <summary>The options of the commands that write files for a spreadsheet.</summary>
internal sealed class SheetOptions
{
    public Option<SheetFormat?> Format { get; } = new("--format")
    {
        Description = "The format of tables. Default: xlsx for a file of that name, or else csv.",
    };

    public Option<DecimalMark?> Decimal { get; } = new("--decimal")
    {
        HelpName = "separator",
        Description = "The decimal separator in CSV. With comma, semicolons separate the fields. "
            + "Default: point.",
    };

    /// <summary>Writes a file, or standard output for the name "-".</summary>
    public static async Task WriteAsync(string file, byte[] content, CancellationToken stop)
    {
        try
        {
            await using Stream to = file == "-" ? Console.OpenStandardOutput() : File.Create(file);
            await to.WriteAsync(content, stop);
        }
        catch (Exception refused) when (file != "-" && refused
            is IOException or UnauthorizedAccessException or ArgumentException)
        {
            throw UserException.Configuration($"cannot write {file}: {refused.Message}");
        }
    }

    /// <summary>Returns the query parameters that ask the node for the chosen form.</summary>
    /// <param name="parsed">The command line.</param>
    /// <param name="file">The file to write, or "-" for standard output.</param>
    public string QueryOf(ParseResult parsed, string? file)
    {
        bool isBook = parsed.GetValue(Format) is { } format
            ? format == SheetFormat.Xlsx
            : file?.EndsWith(".xlsx", StringComparison.OrdinalIgnoreCase) == true;
        if (isBook && file == "-")
        {
            throw UserException.Usage(
                "xlsx is a binary format; name a file with --out");
        }

        return (isBook ? "&format=xlsx" : "")
            + (parsed.GetValue(Decimal) == DecimalMark.Comma ? "&decimal=comma" : "");
    }
}
