using Tomada.Api.Control;
using Tomada.Node.Common;
using Tomada.Node.Imports;
using Tomada.Node.Roaming.Cards;
using Tomada.Primitives;

namespace Tomada.Node.Control.Sheets;

/// <summary>Collects the changes and problems of a spreadsheet for its preview.</summary>
internal sealed class SheetReport(Sheet sheet, Language t)
{
    private const int ZerosMax = 6;

    private readonly List<InvalidCellException> _problems = [.. sheet.Problems];
    private readonly List<(string Kind, bool IsNew, bool Differs)> _records = [];
    private readonly List<SheetRowAnswer> _rows = [];
    private readonly SortedSet<string> _warnings = new(StringComparer.Ordinal);
    private readonly List<(int Line, string Text, bool IsOfValue)> _doubts = [];

    public Language Language => t;

    /// <summary>The number of records that are added or changed.</summary>
    public int Changes { get; private set; }

    /// <summary>The number of stations or drivers that those records belong to.</summary>
    public int ChangedRows => _rows.Count(each => each.Change != ImportPlan.Unchanged);

    /// <summary>It grows with each problem. A record with one has placeholders for values.
    /// </summary>
    public int Problems => _problems.Count;

    /// <summary>Notes the problem of a value, and returns a placeholder, so that the reading goes
    /// on and finds the other problems too. A file with a problem is never imported.</summary>
    public T Try<T>(Func<T> read, T placeholder)
    {
        try
        {
            return read();
        }
        catch (InvalidCellException invalid)
        {
            _problems.Add(invalid);
            return placeholder;
        }
    }

    public void Check(Action check) => ReadEach([check], each => each());

    /// <summary>Reads each record, even if earlier ones are invalid.</summary>
    public void ReadEach<T>(IEnumerable<T> records, Action<T> read)
    {
        foreach (T each in records)
        {
            Try(() => { read(each); return true; }, false);
        }
    }

    /// <summary>Counts a record, and returns whether it must be written.</summary>
    public bool Count(string kind, bool isNew, bool differs)
    {
        _records.Add((kind, isNew, differs && !isNew));
        Changes += isNew || differs ? 1 : 0;
        return isNew || differs;
    }

    public void Show(int line, string name, string[] details, bool isNew, bool differs) =>
        _rows.Add(new(line, name, details, ImportPlan.NameOf(isNew, differs)));

    public void Warn(string english, string portuguese) => _warnings.Add(t[english, portuguese]);

    /// <summary>Warns about a row. Rows with the same text share one warning.</summary>
    public void Warn(int line, string english, string portuguese) =>
        _doubts.Add((line, t[english, portuguese], false));

    /// <summary>Shows how a cell is read. A file can have many such values, so they come last.
    /// </summary>
    public void Explain(SheetCell cell, string meaning)
    {
        string value = ControlProblem.Shorten(cell.Value);
        _doubts.Add((
            cell.Line,
            t[$"'{value}' is read as {meaning}.", $"'{value}' é lido como {meaning}."], true));
    }

    /// <summary>Lists what an ID may have been before a spreadsheet dropped its leading zeros.
    /// </summary>
    public static IEnumerable<string> WithZeros(string id) => id.All(char.IsAsciiDigit)
        ? Enumerable.Range(1, ZerosMax).Select(count => new string('0', count) + id)
        : [];

    /// <summary>Warns if a new ID is a known one whose leading zeros a spreadsheet has dropped.
    /// </summary>
    public void CheckZeros(SheetCell cell, string id, Func<string, bool> isKnown)
    {
        if (WithZeros(id).Any(isKnown))
        {
            Warn(
                cell.Line,
                "The ID is new, but you have the same one with leading zeros. If you mean that "
                + "one, format the column as text, and type the zeros again.",
                "O ID é novo, mas você já tem o mesmo com zeros à esquerda. Se quis dizer aquele, "
                + "formate a coluna como texto e digite os zeros de novo.");
        }
    }

    public SheetPreviewAnswer Describe() => new(
        [
            .. from each in _records
               group each by each.Kind into kind
               select new SheetCountAnswer(
                   kind.Key, kind.Count(x => x.IsNew), kind.Count(x => x.Differs),
                   kind.Count(x => !x.IsNew && !x.Differs)),
        ],
        [.. _rows],
        [.. GroupProblems().Take(UploadLimits.SheetProblemsMax).Select(Name)],
        GroupProblems().Count(), [.. sheet.OtherColumns],
        [
            .. sheet.Warnings.Select(each => t[each.English, each.Portuguese]), .. _warnings,
            .. DescribeDoubts(),
        ]);

    /// <exception cref="ControlProblemException">The file must not be imported.</exception>
    public void RequireValid(bool ignoresOtherColumns)
    {
        if (GroupProblems().FirstOrDefault() is { } first)
        {
            (int line, string column, _, string remedy, _, _) = Name(first);
            throw ControlProblem.BadRequest(
                $"Nothing was imported. Row {line}, column '{column}': {remedy}",
                $"Nada foi importado. Linha {line}, coluna '{column}': {remedy}");
        }

        // An ignored column could be the one that marks cards as blocked.
        if (!ignoresOtherColumns && sheet.OtherColumns.Min is { } other)
        {
            throw ControlProblem.BadRequest(
                $"Nothing was imported, because the column '{other}' is unknown. Rename it, or "
                + "set ignoreOtherColumns.");
        }
    }

    private IEnumerable<InvalidCellException[]> GroupProblems() =>
        from problem in _problems.DistinctBy(each => (each.Cell.Line, each.Cell.Column))
        let cell = problem.Cell
        orderby cell.Line
        group problem by (cell.Column, cell.Column.IsSecret ? "" : cell.Value, problem.Message)
        into same
        select same.ToArray();

    private SheetProblemAnswer Name(InvalidCellException[] same)
    {
        (int line, SheetColumn column, string value) = same[0].Cell;
        string? heading = sheet.HeadingOf(column);
        int[] lines = [.. same.Select(each => each.Cell.Line).Distinct()];
        return new SheetProblemAnswer(
            line, heading ?? t[column.English, column.Portuguese],
            column.IsSecret ? "" : ControlProblem.Shorten(value),
            heading is null && same[0].IsMissing
                ? t[
                    "Add this column, or give its heading to the column that has these values.",
                    "Inclua esta coluna ou dê este título à coluna que tem esses valores."]
                : t[same[0].Message, same[0].Portuguese],
            [.. lines.Take(UploadLimits.SheetRowsNamedMax)], lines.Length);
    }

    private IEnumerable<string> DescribeDoubts()
    {
        ILookup<string, int> all = _doubts.OrderBy(each => (each.IsOfValue, each.Line))
            .ToLookup(each => each.Text, each => each.Line);
        foreach (IGrouping<string, int> same in all.Take(UploadLimits.SheetProblemsMax))
        {
            int[] lines = [.. same.Distinct()];
            int more = lines.Length - UploadLimits.SheetRowsNamedMax;
            yield return (lines.Length == 1 ? t["Row ", "Linha "] : t["Rows ", "Linhas "])
                + string.Join(", ", lines.Take(UploadLimits.SheetRowsNamedMax))
                + (more > 0 ? t[$" and {more} more", $" e mais {more}"] : "") + $": {same.Key}";
        }

        if (all.Count - UploadLimits.SheetProblemsMax is > 0 and int left)
        {
            yield return t[$"Further warnings: {left}.", $"Outros avisos: {left}."];
        }
    }
}
