using Tomada.Api.Control;
using Tomada.Node.Common;
using Tomada.Node.Imports;

namespace Tomada.Node.Control.Sheets;

/// <summary>Collects the changes and problems of a spreadsheet for its preview.</summary>
internal sealed class SheetReport(Sheet sheet, bool isPortuguese)
{
    private const string Added = "ADDED";
    private const string Changed = "CHANGED";
    private const string Unchanged = "UNCHANGED";

    private readonly List<InvalidCellException> _problems = [.. sheet.Problems];
    private readonly List<(string Kind, string Change)> _records = [];
    private readonly List<SheetRowAnswer> _rows = [];
    private readonly SortedSet<string> _warnings = new(StringComparer.Ordinal);

    /// <summary>The number of records that are added or changed.</summary>
    public int Changes { get; private set; }

    /// <summary>The number of stations or drivers that those records belong to.</summary>
    public int ChangedRows => _rows.Count(each => each.Change != Unchanged);

    /// <summary>Reads each record, and notes the first problem of those that are invalid.</summary>
    public void ReadEach<T>(IEnumerable<T> records, Action<T> read)
    {
        foreach (T each in records)
        {
            try
            {
                read(each);
            }
            catch (InvalidCellException invalid)
            {
                _problems.Add(invalid);
            }
        }
    }

    /// <summary>Counts a record, and returns whether it must be written.</summary>
    public bool Count(string kind, bool isNew, bool differs)
    {
        _records.Add((kind, ChangeOf(isNew, differs)));
        Changes += isNew || differs ? 1 : 0;
        return isNew || differs;
    }

    public void Show(int line, string name, string[] details, bool isNew, bool differs) =>
        _rows.Add(new(line, name, details, ChangeOf(isNew, differs)));

    public void Warn(string english, string portuguese) => _warnings.Add(Word(english, portuguese));

    public string Word(string english, string portuguese) => isPortuguese ? portuguese : english;

    public SheetPreviewAnswer Describe() => new(
        [
            .. from each in _records
               group each.Change by each.Kind into kind
               select new SheetCountAnswer(
                   kind.Key, kind.Count(x => x == Added), kind.Count(x => x == Changed),
                   kind.Count(x => x == Unchanged)),
        ],
        [.. _rows],
        [.. _problems.OrderBy(x => x.Cell.Line).Take(UploadLimits.SheetProblemsMax).Select(Name)],
        _problems.Count, [.. sheet.OtherColumns], [.. _warnings]);

    /// <exception cref="ControlProblemException">The file must not be imported.</exception>
    public void RequireValid(bool ignoresOtherColumns)
    {
        if (_problems.MinBy(each => each.Cell.Line) is { } first)
        {
            (int line, string column, _, string remedy) = Name(first);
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

    private static string ChangeOf(bool isNew, bool differs) => (isNew, differs) switch
    {
        (true, _) => Added,
        (_, true) => Changed,
        _ => Unchanged,
    };

    private SheetProblemAnswer Name(InvalidCellException problem)
    {
        (int line, SheetColumn column, string value) = problem.Cell;
        return new SheetProblemAnswer(
            line, sheet.HeadingOf(column) ?? Word(column.English, column.Portuguese),
            column.IsSecret ? "" : ControlProblem.Shorten(value),
            Word(problem.Message, problem.Portuguese));
    }
}
