using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;
using Tomada.Common;
using Tomada.Primitives;

namespace Tomada.Settlement.Statements;

/// <summary>
/// Writes one table of a statement as CSV (RFC 4180). With a decimal comma, it writes what a
/// spreadsheet expects in Brazil and most of Europe: semicolons, a byte order mark and plain times.
/// </summary>
public sealed partial class StatementCsv : IStatementFile
{
    private const int BufferChars = 16 * 1_024;

    private readonly Statement _statement;
    private readonly StatementOptions _options;
    private readonly StreamWriter _file;
    private readonly StringBuilder _row = new();

    internal StatementCsv(Statement statement, StatementOptions options, Stream file)
    {
        (_statement, _options) = (statement, options);
        _file = new StreamWriter(file, new UTF8Encoding(false), BufferChars, leaveOpen: true);
        _file.Write(options.HasDecimalComma ? Csv.ByteOrderMark : "");
        if (options.Report == StatementReport.Lines)
        {
            _file.Write(Format(StatementTables.LineColumns));
        }
    }

    /// <summary>Formats an amount without its currency.</summary>
    public static string Plain(Money money) =>
        StatementTables.Exact(money).ToString(CultureInfo.InvariantCulture);

    /// <summary>
    /// Guards formulas inside a field. A spreadsheet that splits at the wrong separator does not
    /// see the field's quotes, and starts a cell after each such separator and line break.
    /// </summary>
    internal static string GuardSplit(string text, char wrongSeparator) => FormulaStart().Replace(
        text,
        found => found.Value[0] is ',' or ';' && found.Value[0] != wrongSeparator
            ? found.Value
            : $"{found.Value}'");

    public async ValueTask WriteAsync(StatementLine line, CancellationToken stop)
    {
        if (_options.Report == StatementReport.Lines)
        {
            await _file.WriteAsync(Format(StatementTables.Row(_statement, line)), stop);
        }
    }

    public async ValueTask EndAsync(CancellationToken stop)
    {
        IEnumerable<IReadOnlyList<object?>> rows = _options.Report switch
        {
            StatementReport.Totals => Whole(StatementTables.Totals(_statement, _options)),
            StatementReport.Advice => Whole(StatementTables.Advice(_statement, _options)),
            _ => _statement.Totals.Values.Select(each => StatementTables.Row(_statement, each)),
        };
        foreach (IReadOnlyList<object?> row in rows)
        {
            await _file.WriteAsync(Format(row), stop);
        }

        static IEnumerable<IReadOnlyList<object?>> Whole(StatementTable table) =>
            [table.Columns, .. table.Rows];
    }

    public ValueTask DisposeAsync() => _file.DisposeAsync();

    [GeneratedRegex("""[,;\r\n](?=[ \t"]*[-=+@＝＋－＠])""")]
    private static partial Regex FormulaStart();

    private StringBuilder Format(IReadOnlyList<object?> cells)
    {
        _row.Clear();
        for (int i = 0; i < cells.Count; i++)
        {
            _row.Append(i == 0 ? "" : _options.HasDecimalComma ? ";" : ",").Append(Text(cells[i]));
        }

        return _row.Append(Csv.LineEnd);
    }

    private string? Text(object? cell) => cell switch
    {
        Money money => Text(StatementTables.Exact(money)),
        decimal number when _options.HasDecimalComma =>
            number.ToString(CultureInfo.InvariantCulture).Replace('.', ','),
        Timestamp time when _options.HasDecimalComma =>
            time.ToDateTimeOffset().ToString("yyyy-MM-dd HH:mm:ss", CultureInfo.InvariantCulture),
        bool flag => flag ? "true" : "false",
        TypedText typed => Quote(GuardSplit(typed.Text, _options.HasDecimalComma ? ',' : ';')),
        _ => Convert.ToString(cell, CultureInfo.InvariantCulture),
    };

    /// <summary>Always quotes, because a spreadsheet may split at either separator.</summary>
    private static string Quote(string text)
    {
        string field = Csv.Row(text)[..^Csv.LineEnd.Length];
        return field.StartsWith('"') ? field : $"\"{field}\"";
    }
}
