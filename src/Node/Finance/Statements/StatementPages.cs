using System.Diagnostics.CodeAnalysis;
using Microsoft.Data.Sqlite;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Node.Common.Work;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage.History;
using Tomada.Primitives;
using Tomada.Settlement.Statements;

namespace Tomada.Node.Statements;

/// <summary>
/// Reads a company's claims in a settlement period, each with the log entry that proves it.
/// </summary>
[SuppressMessage(
    "Design", "CA1001", Justification = "A request may hold the semaphore when the node stops.")]
internal sealed class StatementPages(
    LedgerClient ledger, HistoryReader histories, MoneyProofs moneyProofs)
{
    /// <summary>
    /// A station's clock can be ahead, so a period can net a session that seems to end after it.
    /// </summary>
    private const long ClockSlackMs = 60 * 60 * 1_000;

    private readonly SemaphoreSlim _updating = new(1);

    /// <summary>Creates the worker that keeps this company's stored lines up to date.</summary>
    public Worker CreateWorker() => new("statement lines", async stop =>
    {
        await _updating.WaitAsync(stop);
        try
        {
            long began = ledger.Wall.GetTimestamp();
            StoredLines stored = new(histories.Current, moneyProofs, ledger.Self);
            return await Task.Run(() => stored.Update(HistoryLimits.UpdatedLinesMax), stop)
                ? Due.In(HistoryLimits.LinesPeriod)
                : Due.In(ledger.Wall.GetElapsedTime(began));
        }
        finally
        {
            _updating.Release();
        }
    })
    { Retry = new Backoff(HistoryLimits.LinesPeriod, TimeSpan.FromMinutes(1)) };

    /// <summary>
    /// Opens this company's statement. All pages read one state, so that the lines of the open
    /// period add up although blocks keep coming.
    /// </summary>
    public async Task<Statement> OpenAsync(
        int period, Timestamp? since, DateRange range, CancellationToken stop)
    {
        HistoryView history = await histories.ReadAsync(each => each, stop);
        return await Statement.OpenLinesAsync(
            (before, stopped) => Task.Run(
                () => Lines(
                    history, moneyProofs, ledger.Self, period, before ?? long.MaxValue, since),
                stopped),
            range,
            stop);
    }

    /// <summary>Opens this company's statement for its totals. Its lines may be sums.</summary>
    public async Task<Statement> OpenSumsAsync(int period, CancellationToken stop)
    {
        StatementPage? sums = null;
        await _updating.WaitAsync(stop);
        try
        {
            sums = await histories.ReadAsync(
                history => Sums(history, moneyProofs, ledger.Self, period), stop);
        }
        catch (Exception failed) when (failed is SqliteException or StoreCorruptException)
        {
            // A full disk or a damaged block of any period stops the sums, but not these lines.
        }
        finally
        {
            _updating.Release();
        }

        return await (sums is null
            ? OpenAsync(period, since: null, range: default, stop)
            : Statement.OpenLinesAsync((_, _) => Task.FromResult(sums), default, stop));
    }

    public Task<StatementPageAnswer> ReadPageAsync(
        CompanyId party, int period, Timestamp? since, long? before, bool isExport,
        CancellationToken stop) => histories.ReadAsync(
        history => Page(
            history, moneyProofs, party, period, before ?? long.MaxValue, since, isExport),
        stop);

    /// <summary>
    /// Reads the claims of the trips and ad hoc sessions before a log index. An export reads only
    /// those with a claim of the party, and has the positions and the head only on its first page.
    /// </summary>
    internal static StatementPageAnswer Page(
        HistoryView history, MoneyProofs proofs, CompanyId party, int number, long before,
        Timestamp? since = null, bool isExport = false)
    {
        Period period = PeriodOf(history, number);
        Period[]? earlier = since is { } time ? Earlier(history, period, time) : null;
        int first = number - (earlier?.Length ?? 0);
        ChargePage page = isExport
            ? ChargePage.ReadOf(history, party, first, number, before, MoneyOverview.TripsPerPage)
            : ChargePage.Read(history, before, MoneyOverview.TripsPerPage);
        bool hasSums = !isExport || before == long.MaxValue;
        return new StatementPageAnswer(
            party.Value,
            period,
            hasSums ? PositionsOf(history, period) : null,
            hasSums ? proofs.HeadOf(history, period) : null,
            [.. page.Sources.SelectMany(each => Claims(history, each, proofs, party, IsIn))],
            isExport ? [] : DisputableCharges.List(
                history, party, page.Cdrs, page.Sources.SelectMany(each => each.Broken)),
            isExport
                ? proofs.CoverageOf(history, party).Covers(period, earlier, page)
                : history.Index.From(HistoryPart.Retired) <= 1,
            page.Next,
            before == long.MaxValue ? earlier : null);

        bool IsIn(int? settledIn, bool waits) => settledIn is null
            ? waits && period.State == PeriodState.Open
            : settledIn >= first && settledIn <= number;
    }

    /// <summary>Reads the same page as an export, but from the stored lines.</summary>
    internal static StatementPage Lines(
        HistoryView history, MoneyProofs proofs, CompanyId party, int number, long before,
        Timestamp? since = null)
    {
        const int max = MoneyOverview.TripsPerPage;
        Period period = PeriodOf(history, number);
        Period[]? earlier = since is { } time ? Earlier(history, period, time) : null;
        int first = number - (earlier?.Length ?? 0);
        long below = Math.Min(before, history.State.Size);
        if (history.Charges(db => ChargeRows.OfCompany(db, party, first, number, below, max))
            is not { } found)
        {
            return StatementPage.Of(
                Page(history, proofs, party, number, before, since, isExport: true));
        }

        (List<StatementLine> lines, ChargeSource[] loaded) =
            new StoredLines(history, proofs, party).Read(found);
        ChargePage page = new(loaded, found.Count == max ? found[^1] : null);
        bool isFirst = before == long.MaxValue;
        int open = history.State.OpenPeriodNumber;
        return new StatementPage(
            new StatementPageAnswer(
                party.Value, period, isFirst ? PositionsOf(history, period) : null,
                isFirst ? proofs.HeadOf(history, period) : null, [], [],
                proofs.CoverageOf(history, party).Covers(period, earlier, page), page.Next,
                earlier),
            lines.Where(each => each.Period >= first && each.Period <= number)
                .Select(each => each.Period == open ? each with { Period = null } : each));
    }

    /// <summary>Reads a period's stored sums; null if only its lines show whether it is whole.
    /// </summary>
    internal static StatementPage? Sums(
        HistoryView history, MoneyProofs proofs, CompanyId party, int number)
    {
        Period period = PeriodOf(history, number);
        return proofs.CoverageOf(history, party).Covers(period, null, null)
            && new StoredLines(history, proofs, party).ReadSums(number) is { } sums
            ? new StatementPage(
                new(party.Value, period, PositionsOf(history, period), null, [], [], true, null),
                sums)
            : null;
    }

    private static Position[]? PositionsOf(HistoryView history, Period period) =>
        period.Until is null ? [.. OpenPeriod.PositionsOf(history.State)] : null;

    private static Period PeriodOf(HistoryView history, int number)
    {
        int open = history.State.Periods.Keys.Last();
        return history.Period(number) ?? throw (number > 0 && number <= open
            ? ControlProblem.NotFound(
                $"This node no longer has period {number}. Ask a member that keeps all blocks.",
                $"Este nó não tem mais o período {number}. Peça-o a um membro que guarde todos os "
                + "blocos.")
            : ControlProblem.NotFound(
                $"There is no period {number}. Use a number from 1 to {open}; the open one is "
                + $"{open}.",
                $"O período {number} não existe. Use um número de 1 a {open}."));
    }

    /// <summary>Lists the periods before one that ended at or after a time, newest first.</summary>
    private static Period[] Earlier(HistoryView history, Period period, Timestamp since)
    {
        const int most = StatementLimits.RangePeriodsMax;
        List<Period> found = [];
        while (period.Number > 1 && period.From.UnixMs >= since.UnixMs - ClockSlackMs)
        {
            if (found.Count == most)
            {
                throw ControlProblem.Unprocessable(
                    $"More than {most} periods have closed since {since}. Choose a later start, or "
                    + "export the periods one by one.",
                    $"Mais de {most} períodos fecharam desde {since}. Escolha um início mais "
                    + "recente ou exporte um período por vez.");
            }

            period = PeriodOf(history, period.Number - 1);
            found.Add(period);
        }

        return [.. found];
    }

    /// <summary>Lists a source's claims: a party's, or all. Without proofs, they lack entries.
    /// </summary>
    internal static IEnumerable<StatementItemAnswer> Claims(
        HistoryView history, ChargeSource source, MoneyProofs? proofs, CompanyId? party,
        Func<int?, bool, bool> isIn)
    {
        Lazy<TripSteps> steps = new(() => history.Steps(source.Trip!.Trip));
        foreach (Cdr cdr in source.Cdrs.Where(each =>
            IsParty(each.Home, each.Owner)
            && isIn(each.SettledIn, each.State == CdrState.Accepted)))
        {
            yield return new(
                cdr, source.PriceOf(cdr),
                Index: source.Trip is null ? source.Index : proofs?.IndexOf(cdr, steps.Value));
        }

        foreach (BrokenLeg broken in source.Broken.Where(each =>
            IsParty(each.Home, each.Owner) && isIn(each.SettledIn, each.IsOpen)))
        {
            yield return new(
                Broken: broken, Index: proofs?.IndexOf(broken),
                Fee: FeeOf(history, source, broken));
        }

        foreach ((Dispute credited, Money? follows) in source.Disputes
            .Where(each => IsParty(each.Debtor, each.Creditor))
            .SelectMany(CreditPart.List)
            .Where(each => isIn(each.Credit.SettledIn, each.Credit.AwaitsNetting)))
        {
            Cdr? cdr = source.Cdrs.FirstOrDefault(each => each.Session == credited.Session.Session);
            BrokenLeg? broken = source.Broken.FirstOrDefault(each => each.Leg == credited.Session);
            yield return new(
                Price: cdr is null ? null : source.PriceOf(cdr), Credit: credited,
                Index: proofs?.IndexOf(credited), CreditedCdr: cdr, CreditedLeg: broken,
                Fee: FeeOf(history, source, broken), Follows: follows);
        }

        bool IsParty(CompanyId one, CompanyId other) =>
            party is null || one == party || other == party;
    }

    /// <summary>Prices a no-show fee again, because the ledger keeps only its total.</summary>
    internal static FeePriceAnswer? FeeOf(
        HistoryView history, ChargeSource source, BrokenLeg? broken)
    {
        if (broken is not { Reason: BreakReason.NotUsed })
        {
            return null;
        }

        Leg leg = source.Trip!.Trip.Legs.Single(each => each.Number == broken.Leg.Number);
        return history.OcpiTariff(leg.Request.Tariff) is { } tariff
            && NoShowRules.PriceOf(tariff, leg, broken) is { } price
                ? new FeePriceAnswer([.. price.Lines], price.BeforeTaxes, price.AfterTaxes)
                : null;
    }
}
