using System.Collections.Immutable;
using System.Runtime.CompilerServices;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Settlement.Statements;

/// <summary>Every claim of a period that a company pays or is paid for, page by page.</summary>
public sealed class Statement
{
    private readonly Func<long?, CancellationToken, Task<StatementPageAnswer>> _read;
    private readonly StatementPageAnswer _first;
    private readonly SortedDictionary<Currency, StatementTotal> _totals = [];

    private Statement(
        Func<long?, CancellationToken, Task<StatementPageAnswer>> read, StatementPageAnswer first)
    {
        (_read, _first) = (read, first);
        Company = CompanyId.Parse(first.Company);
        Period = first.Period;
        Positions = first.Positions is { } positions ? [.. positions] : Period.Positions;
        HeadSize = first.Head?.Size;
        HeadRoot = first.Head?.Root.ToString();
    }

    public CompanyId Company { get; }

    public Period Period { get; }

    /// <summary>Size of the log as the period left it; null where the node does not know.</summary>
    public long? HeadSize { get; }

    /// <summary>The root hash of that log, for verifying receipts.</summary>
    public string? HeadRoot { get; }

    /// <summary>The sums of the lines that were read, by currency.</summary>
    public IReadOnlyDictionary<Currency, StatementTotal> Totals => _totals;

    private ImmutableArray<Position> Positions { get; }

    /// <param name="read">Asks the node for the page before a log index.</param>
    /// <param name="stop">Stops it.</param>
    public static async Task<Statement> OpenAsync(
        Func<long?, CancellationToken, Task<StatementPageAnswer>> read, CancellationToken stop) =>
        new(read, await read(null, stop));

    /// <summary>Reads the lines. Call it only once, because it adds up the totals.</summary>
    public async IAsyncEnumerable<StatementLine> LinesAsync(
        [EnumeratorCancellation] CancellationToken stop)
    {
        for (StatementPageAnswer page = _first; ;)
        {
            foreach (StatementItemAnswer each in page.Items)
            {
                StatementLine line = StatementLine.Of(each);
                Currency currency = line.Total.Currency;
                _totals[currency] = _totals
                    .GetValueOrDefault(currency, StatementTotal.Zero(currency))
                    .With(line, Company);
                yield return line;
            }

            if (page.Before is not { } before)
            {
                yield break;
            }

            page = await _read(before, stop);
            if (page.Period.Until != Period.Until)
            {
                throw UserException.Failed(
                    $"period {Period.Number} was closed during the export; run the command again");
            }
        }
    }

    /// <summary>Checks that the totals equal the company's positions on the ledger.</summary>
    /// <exception cref="UserException">They differ.</exception>
    public void RequireWhole()
    {
        foreach (Currency currency in Positions
            .Where(each => each.Company == Company).Select(each => each.Net.Currency)
            .Union(_totals.Keys))
        {
            Money ledger = Positions.FirstOrDefault(each =>
                each.Company == Company && each.Net.Currency == currency)?.Net
                ?? Money.Zero(currency);
            Money lines = _totals.GetValueOrDefault(currency)?.Position ?? Money.Zero(currency);
            if (lines != ledger)
            {
                throw UserException.Failed(
                    $"the lines of period {Period.Number} add up to {lines}, but the ledger's "
                    + $"position is {ledger}. Either this node has pruned some of them, or the "
                    + "open period has more than one closing can net. Try again later, or ask a "
                    + $"member that keeps all blocks to export it with --company {Company}");
            }
        }
    }
}
