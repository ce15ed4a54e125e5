using System.Runtime.CompilerServices;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Settlement.Statements;

/// <summary>Selects lines by their time. The default selects all.</summary>
/// <param name="From">The earliest time, if any.</param>
/// <param name="Until">The first time that is left out, if any.</param>
public readonly record struct DateRange(Timestamp? From, Timestamp? Until)
{
    public bool IsAll => this == default;

    public bool IsEmpty => From >= Until;

    public bool Contains(Timestamp time) => !(time < From) && !(time >= Until);
}

/// <summary>A page of a statement, with its lines in place of the node's claims.</summary>
public sealed record StatementPage(StatementPageAnswer Answer, IEnumerable<StatementLine> Lines)
{
    public static StatementPage Of(StatementPageAnswer answer) =>
        new(answer, answer.Items.Select(StatementLine.Of));
}

/// <summary>Reads the claims that a company pays or is paid for, page by page.</summary>
public sealed class Statement
{
    private readonly Func<long?, CancellationToken, Task<StatementPage>> _read;
    private readonly StatementPage _firstPage;
    private readonly StatementPageAnswer _first;
    private readonly SortedDictionary<Currency, StatementTotal> _totals = [];

    // Includes the lines outside the date range, to compare with the ledger.
    private readonly Dictionary<(int Period, Currency Currency), long> _positions = [];
    private bool _lacksHistory;

    private Statement(
        Func<long?, CancellationToken, Task<StatementPage>> read, StatementPage first,
        DateRange range)
    {
        (_read, _firstPage, _first, Range) = (read, first, first.Answer, range);
        _lacksHistory = !_first.Complete;
        Company = CompanyId.Parse(_first.Company);
        Partners = new PartnerTotals(Company);
    }

    public CompanyId Company { get; }

    /// <summary>The period, or the newest one if the statement spans several.</summary>
    public Period Period => _first.Period;

    /// <summary>Whether the statement takes its lines from earlier periods too.</summary>
    public bool SpansPeriods => _first.Earlier is not null;

    public DateRange Range { get; }

    /// <summary>Whether it has the sales to eMSPs outside the network, which are not netted.
    /// </summary>
    public bool IsOutside { get; private init; }

    /// <summary>The size of the log at the end of the period; null if it was pruned.</summary>
    public long? HeadSize => _first.Head?.Size;

    /// <summary>The root hash of that log, for verifying receipts.</summary>
    public string? HeadRoot => field ??= _first.Head?.Root.ToString();

    /// <summary>The sums of the lines that were read, by currency.</summary>
    public IReadOnlyDictionary<Currency, StatementTotal> Totals => _totals;

    /// <summary>The part of <see cref="Totals"/> that is shown beside a file.</summary>
    public IEnumerable<StatementFileTotal> FileTotals =>
        _totals.Values.Select(each => new StatementFileTotal(each.Lines, each.Position));

    /// <summary>The sums of the lines that were read, by partner and tax rate.</summary>
    public PartnerTotals Partners { get; }

    /// <summary>Whether the statement is one whole period whose payments are fixed.</summary>
    public bool HasAdvice => !IsOutside
        && Range.IsAll && !SpansPeriods && Period.State is PeriodState.Closed or PeriodState.Final;

    /// <param name="read">Gets the page before a log index.</param>
    /// <param name="stop">Cancels the request.</param>
    public static Task<Statement> OpenAsync(
        Func<long?, CancellationToken, Task<StatementPageAnswer>> read, CancellationToken stop) =>
        OpenAsync(read, default, stop);

    /// <summary>Opens a statement that has only the lines within a date range.</summary>
    public static Task<Statement> OpenAsync(
        Func<long?, CancellationToken, Task<StatementPageAnswer>> read, DateRange range,
        CancellationToken stop) => OpenLinesAsync(
        async (before, stopped) => StatementPage.Of(await read(before, stopped)), range, stop);

    /// <summary>Opens a statement whose pages come with their lines.</summary>
    public static async Task<Statement> OpenLinesAsync(
        Func<long?, CancellationToken, Task<StatementPage>> read, DateRange range,
        CancellationToken stop) => new(read, await read(null, stop), range);

    /// <summary>Opens the statement of the sales to eMSPs outside the network.</summary>
    public static Statement OfOutside(
        CompanyId company, Period month, IEnumerable<StatementLine> lines, DateRange range)
    {
        StatementPage page =
            new(new(company.Value, month, null, null, [], [], Complete: true, null), lines);
        return new((_, _) => Task.FromResult(page), page, range) { IsOutside = true };
    }

    /// <summary>Reads the lines. Call it only once, because it adds up the totals.</summary>
    public async IAsyncEnumerable<StatementLine> LinesAsync(
        [EnumeratorCancellation] CancellationToken stop)
    {
        for (StatementPage page = _firstPage; ;)
        {
            foreach (StatementLine line in page.Lines)
            {
                Currency currency = line.Total.Currency;
                (int, Currency) key =
                    ((SpansPeriods ? line.Period : null) ?? Period.Number, currency);
                _positions[key] =
                    _positions.GetValueOrDefault(key) + line.PositionOf(Company).Amount;
                if (Range.Contains(line.Time))
                {
                    _totals[currency] = _totals
                        .GetValueOrDefault(currency, StatementTotal.Zero(currency))
                        .With(line, Company);
                    Partners.Add(line);
                    yield return line;
                }
            }

            if (page.Answer.Before is not { } before)
            {
                yield break;
            }

            page = await _read(before, stop);
            _lacksHistory |= !page.Answer.Complete;
            if (page.Answer.Period.Until != Period.Until)
            {
                throw UserException.Failed(
                    $"period {Period.Number} was closed during the export; run the command again");
            }
        }
    }

    /// <summary>
    /// Checks that the lines of each period add up to the company's positions on the ledger. A
    /// statement of several periods checks only the closed ones, because the open one changes.
    /// </summary>
    /// <exception cref="UserException">They differ, or the node lacks history.</exception>
    public void RequireWhole()
    {
        if (_lacksHistory)
        {
            throw UserException.Failed(
                $"this node's history does not cover {(SpansPeriods ? "all periods up to " : "")}"
                + $"period {Period.Number}, so charges may be missing. If the node is still "
                + "fetching old blocks, try again later. Otherwise, ask a member that keeps all "
                + $"blocks to export it with --company {Company}");
        }

        foreach (Period each in _first.Earlier ?? [])
        {
            RequireWhole(each.Number, each.Positions);
        }

        if (!SpansPeriods || Period.Until is not null)
        {
            RequireWhole(Period.Number, _first.Positions ?? [.. Period.Positions]);
        }
    }

    private void RequireWhole(int period, IEnumerable<Position> positions)
    {
        Dictionary<Currency, Money> own = positions.Where(each => each.Company == Company)
            .ToDictionary(each => each.Net.Currency, each => each.Net);
        foreach (Currency currency in own.Keys.Union(_positions.Keys.Select(key => key.Currency)))
        {
            Money ledger = own.GetValueOrDefault(currency, Money.Zero(currency));
            Money lines = new(_positions.GetValueOrDefault((period, currency)), currency);
            if (lines != ledger)
            {
                throw UserException.Failed(
                    $"the lines of period {period} add up to {lines}, but the ledger's "
                    + $"position is {ledger}. Either this node has pruned some of them, or the "
                    + "open period has more than one closing can net. Try again later, or ask a "
                    + $"member that keeps all blocks to export it with --company {Company}");
            }
        }
    }
}
