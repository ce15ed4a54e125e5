using Tomada.Api.Control;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Settlement.Statements;

namespace Tomada.Settlement.Tests.Clearing;

/// <summary>
/// A closed period as a node tells it, in two pages: br-aaa owes for two charges, one of them with
/// taxes, is owed a penalty, and charged at its own station.
/// </summary>
internal static class PeriodOfThree
{
    public static CompanyId Company { get; } = CompanyId.Parse("br-aaa");

    public static string Root { get; } = new('d', 64);

    /// <summary>A session or leg of one of the trips.</summary>
    public static string Id(char trip, string rest) => $"{new string(trip, 64)}/{rest}";

    public static Task<Statement> OpenAsync(long ledgerBrl = -2_040) => Statement.OpenAsync(
        (before, _) => Task.FromResult(Page(before is null, ledgerBrl)), default);

    private static StatementPageAnswer Page(bool isFirst, long ledgerBrl)
    {
        Cdr taxed = Charge('a', "br-bbb/dc-1", 2_000, Currency.Brl);
        CdrPrice price = new(
            taxed.Session, [], new Money(2_000, Currency.Brl), new Money(2_500, Currency.Brl),
            MetLimit.None);
        StatementItemAnswer[] items = isFirst
            ?
            [
                new(taxed, price, Index: 71),
                new(Charge('b', "br-aaa/dc-9", 700, Currency.Brl), Index: 72),
            ]
            :
            [
                new(Charge('c', "jp-ccc/dc-1", 1_500, Currency.Parse("JPY")), Index: 60),
                new(Charge('e', "br-bbb/dc-1", 540, Currency.Brl)),
                new(Broken: s_broken, Index: 55),
            ];
        return new StatementPageAnswer(
            Company.Value, PeriodWith(ledgerBrl), null, new LogHeadAnswer(90, Digest.Parse(Root)),
            items, [], Complete: true, isFirst ? 40 : null);
    }

    private static Period PeriodWith(long ledgerBrl) => new(
        3,
        PeriodState.Closed,
        Timestamp.Parse("2026-12-01T00:00:00.000Z"),
        Timestamp.Parse("2027-01-01T00:00:00.000Z"),
        [
            new Position(Company, new Money(ledgerBrl, Currency.Brl)),
            new Position(CompanyId.Parse("br-bbb"), new Money(-ledgerBrl, Currency.Brl)),
            new Position(Company, new Money(-1_500, Currency.Parse("JPY"))),
            new Position(CompanyId.Parse("jp-ccc"), new Money(1_500, Currency.Parse("JPY"))),
        ],
        []);

    public static Cdr Charge(char trip, string evse, long amount, Currency currency) => new(
        SessionId.Parse(Id(trip, "1/1")),
        Company,
        EvseId.Parse(evse),
        Digest.Zero,
        new TimeWindow(
            Timestamp.Parse("2026-12-23T10:00:00.000Z"),
            Timestamp.Parse("2026-12-23T10:30:00.000Z")),
        20_000,
        [],
        new Money(amount, currency),
        CdrState.Settled,
        Timestamp.Parse("2026-12-23T10:30:01.000Z"),
        null,
        3);

    private static readonly BrokenLeg s_broken = new(
        LegId.Parse(Id('f', "2")),
        CompanyId.Parse("br-bbb"),
        Company,
        BreakReason.Faulted,
        true,
        Timestamp.Parse("2026-12-24T08:00:00.000Z"),
        100,
        new Money(500, Currency.Brl),
        3);
}
