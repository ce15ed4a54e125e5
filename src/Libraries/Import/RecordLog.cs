namespace Tomada.Import;

/// <summary>Adds the corrections of one record to a report.</summary>
/// <param name="report">The report.</param>
/// <param name="record">The record's name for people.</param>
public sealed class RecordLog(ImportReport report, string record)
{
    /// <summary>Counts a corrected value.</summary>
    public void Correct(string rule, string? detail = null) =>
        report.Correct(rule, Describe(detail));

    /// <summary>Counts a part of the record that is skipped.</summary>
    public void Skip(string reason, string? detail = null) => report.Skip(reason, Describe(detail));

    /// <summary>Counts a field that has no effect.</summary>
    public void Ignore(string field) => report.Ignore(field, record);

    private string Describe(string? detail) => detail is null ? record : $"{record}: {detail}";
}
