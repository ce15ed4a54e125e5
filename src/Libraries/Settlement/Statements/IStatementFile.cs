namespace Tomada.Settlement.Statements;

/// <summary>Writes a statement in one file format, line by line.</summary>
internal interface IStatementFile : IAsyncDisposable
{
    ValueTask WriteAsync(StatementLine line, CancellationToken stop);

    /// <summary>Adds the totals after the last line.</summary>
    ValueTask EndAsync(CancellationToken stop);
}
