namespace Tomada.Settlement.Statements;

/// <summary>A form in which a statement is written, line by line.</summary>
internal interface IStatementFile : IAsyncDisposable
{
    ValueTask WriteAsync(StatementLine line, CancellationToken stop);

    /// <summary>Adds the totals of what was written.</summary>
    ValueTask EndAsync(IEnumerable<StatementTotal> totals, CancellationToken stop);
}
