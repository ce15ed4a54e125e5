namespace Tomada.Api.Control;

/// <summary>The changes that a spreadsheet would make. Nothing has changed yet.</summary>
/// <param name="Counts">The changes to each kind of record.</param>
/// <param name="Rows">The charging stations or drivers.</param>
/// <param name="Problems">The first problems. Any of them prevents the import.</param>
/// <param name="ProblemCount">The number of all problems.</param>
/// <param name="OtherColumns">The headings of the columns that are not imported.</param>
/// <param name="Warnings">Things to check, in the request's language.</param>
public sealed record SheetPreviewAnswer(
    SheetCountAnswer[] Counts, SheetRowAnswer[] Rows, SheetProblemAnswer[] Problems,
    int ProblemCount, string[] OtherColumns, string[] Warnings);

/// <summary>How the records of one kind compare with the stored ones.</summary>
/// <param name="Kind">LOCATIONS, STATIONS, EVSES, DETAILS, DRIVERS or CARDS.</param>
/// <param name="Added">The new records.</param>
/// <param name="Changed">The records that get other values.</param>
/// <param name="Unchanged">The records that have the file's values already.</param>
public sealed record SheetCountAnswer(string Kind, int Added, int Changed, int Unchanged);

/// <summary>A charging station or driver in a spreadsheet.</summary>
/// <param name="Line">Its first line in the file.</param>
/// <param name="Name">The station's OCPP identity, or the driver's name.</param>
/// <param name="Details">Its values after the import, for display.</param>
/// <param name="Change">ADDED, CHANGED or UNCHANGED.</param>
public sealed record SheetRowAnswer(int Line, string Name, string[] Details, string Change);

/// <summary>An invalid value, or a missing one, in all the rows that have it.</summary>
/// <param name="Line">Its first line in the file.</param>
/// <param name="Column">The heading of its column.</param>
/// <param name="Value">Its content. It is empty for a password or a card's ID.</param>
/// <param name="Remedy">How to correct it, in the request's language.</param>
/// <param name="Lines">The first lines that have it.</param>
/// <param name="LineCount">The number of all lines that have it.</param>
public sealed record SheetProblemAnswer(
    int Line, string Column, string Value, string Remedy, int[] Lines, int LineCount);

/// <summary>An import of a spreadsheet that has started.</summary>
/// <param name="Run">Its progress.</param>
/// <param name="Access">A CSV file with the URL of each station, and the passwords that the node
/// generated. They are returned only once. Null for drivers.</param>
public sealed record SheetImportAnswer(ImportRunAnswer Run, string? Access);
