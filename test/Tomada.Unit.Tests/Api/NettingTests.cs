using Tomada.Ledger;
using Tomada.Node.Storage.History;
using Tomada.Primitives;

namespace Tomada.Api.Tests;

/// <summary>What netting saved, counted from blocks in whatever order they come.</summary>
public sealed class NettingTests : IDisposable
{
    private const long DayMs = DayRows.DayMs;

    private static readonly CompanyId s_a = CompanyId.Parse("br-aaa");
    private static readonly CompanyId s_b = CompanyId.Parse("br-bbb");
    private static readonly LegId s_leg = new(new TripId(Digest.Zero), 1);

    private readonly string _folder = Directory.CreateTempSubdirectory("tomada-test-").FullName;

    // Two periods: one netted on day 2, and one on day 3 with the debts of its last moment.
    private readonly BlockView[] _blocks =
    [
        Block(1, DayMs, Accepted(s_a, s_b, 700), Accepted(s_b, s_a, 500)),
        Block(2, DayMs + 5, Penalty(s_a, s_b, 100, Currency.Eur)),
        Block(
            3, (2 * DayMs) + 1,
            Closed(1, 0, (2 * DayMs) + 1, Pays(200, Currency.Brl), Pays(100, Currency.Eur))),
        Block(4, (2 * DayMs) + 2, Penalty(s_b, s_a, 40, Currency.Brl)),
        Disputed(5, (2 * DayMs) + 3, Suspended(s_b, s_a, 40)),
        Block(
            6, 3 * DayMs,
            Accepted(s_b, s_a, 30),
            Closed(2, (2 * DayMs) + 1, 3 * DayMs, Pays(30, Currency.Brl))),
        Block(7, (3 * DayMs) + 1, Accepted(s_a, s_b, 9)),
    ];

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Theory]
    [InlineData("1234567")]
    [InlineData("7654321")]
    [InlineData("3621475")]
    public void Debts_count_on_the_day_on_which_their_period_was_netted(string order)
    {
        using HistoryIndex index = HistoryIndex.Open(_folder);
        foreach (char number in order)
        {
            index.Fill([_blocks[number - '1']]);
        }

        Assert.Equal(
            [
                "2 Owed BRL 1200", "2 Owed EUR 100", "2 Debts BRL 2", "2 Debts EUR 1",
                "2 Payments BRL 1", "2 Payments EUR 1",
                "3 Owed BRL 30", "3 Debts BRL 1", "3 Payments BRL 1",
            ],
            index.Read(connection => DayRows.ReadSums(connection, 0, 9))
                .Where(each => each.Measure is
                    DayMeasure.Owed or DayMeasure.Debts or DayMeasure.Payments)
                .Select(each => $"{each.Day} {each.Measure} {each.Unit} {each.Value}"));
    }

    [Theory]
    [InlineData("1234567")]
    [InlineData("7654321")]
    [InlineData("3621475")]
    public void A_period_knows_who_owed_whom_before_it_was_netted(string order)
    {
        using HistoryIndex index = HistoryIndex.Open(_folder);
        foreach (char number in order)
        {
            index.Fill([_blocks[number - '1']]);
        }

        Assert.Equal(
            ["br-aaa br-bbb 700 BRL", "br-aaa br-bbb 100 EUR", "br-bbb br-aaa 500 BRL"],
            Debts(index, 0, (2 * DayMs) + 1, new(200, Currency.Brl), new(100, Currency.Eur)));
        Assert.Equal(
            ["br-bbb br-aaa 30 BRL"],
            Debts(index, (2 * DayMs) + 1, 3 * DayMs, new Money(-30, Currency.Brl)));
    }

    [Fact]
    public void What_follows_the_end_of_a_period_in_its_block_is_owed_in_the_next()
    {
        using HistoryIndex index = HistoryIndex.Open(_folder);
        index.Fill([Block(1, 10, Accepted(s_a, s_b, 7), Closed(1, 0, 10), Accepted(s_a, s_b, 5))]);
        index.Fill([Block(2, 11, Accepted(s_a, s_b, 1), Closed(2, 10, 11))]);

        Assert.Equal(["br-aaa br-bbb 7 BRL"], Debts(index, 0, 10, new Money(7, Currency.Brl)));
        Assert.Equal(["br-aaa br-bbb 6 BRL"], Debts(index, 10, 11, new Money(6, Currency.Brl)));
    }

    [Fact]
    public void Debts_that_do_not_make_the_positions_are_not_told()
    {
        using HistoryIndex index = HistoryIndex.Open(_folder);
        index.Fill([_blocks[1], _blocks[2]]);

        Assert.Null(
            Debts(index, 0, (2 * DayMs) + 1, new(200, Currency.Brl), new(100, Currency.Eur)));
    }

    [Fact]
    public void Nor_are_they_when_all_blocks_are_there()
    {
        using HistoryIndex index = HistoryIndex.Open(_folder);
        index.Fill(_blocks);

        Assert.Null(Debts(index, (2 * DayMs) + 1, 3 * DayMs, new Money(-31, Currency.Brl)));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Debts_are_not_told_without_some_that_cancel_out(bool isOlderFile)
    {
        BlockView early = Block(1, 5, Accepted(s_a, s_b, 7), Accepted(s_b, s_a, 7));
        using HistoryIndex index = HistoryIndex.Open(_folder);
        if (isOlderFile)
        {
            index.Read(connection =>
                HistoryReach.TryAdd(connection, HistoryPart.Netting, new(1, 1)));
            index.Fill([early]);
        }

        index.Fill([Block(2, 10, Accepted(s_a, s_b, 3), Closed(1, 0, 10))]);
        index.Fill([Block(3, 20, Accepted(s_a, s_b, 4), Closed(2, 10, 20))]);

        Assert.Null(Debts(index, 0, 10, new Money(3, Currency.Brl)));
        Assert.Equal(["br-aaa br-bbb 4 BRL"], Debts(index, 10, 20, new Money(4, Currency.Brl)));
    }

    /// <summary>Of a period in which the first company is left owing so much.</summary>
    private static IEnumerable<string>? Debts(
        HistoryIndex index, long fromMs, long untilMs, params Money[] nets)
    {
        Period period = Closed(1, fromMs, untilMs).Period with
        {
            Positions =
                [.. nets.SelectMany(net => new Position[] { new(s_a, -net), new(s_b, net) })],
        };
        return index.Read(connection => PairDebtRows.Of(connection, period))?.Select(
            each => $"{each.Debtor} {each.Creditor} {each.Amount.Amount} {each.Amount.Currency}");
    }

    private static BlockView Block(long height, long atMs, params Effect[] effects) =>
        View(height, atMs, new RuleEntry([.. effects]), null);

    private static BlockView Disputed(long height, long atMs, Effect effect)
    {
        SignedTransaction transaction = SignedTransaction.Sign(
            new Transaction(
                Digest.Zero, s_b, 0, 1, new Timestamp(atMs),
                new DisputeCdr(
                    s_leg, DisputeReason.OtherSide, Digest.Zero, new Money(0, Currency.Brl))),
            _ => new byte[64]);
        return View(
            height, atMs, new TransactionEntry([], Outcome.Applied, [effect]), transaction);
    }

    private static BlockView View(
        long height, long atMs, Entry entry, SignedTransaction? transaction) => new(
        Digest.Zero,
        new Seal(
            height, Digest.Zero, 0, 1, Digest.Zero, Digest.Zero, Digest.Zero, new Timestamp(atMs),
            s_a, null),
        [new EntryView(height, entry, transaction)]);

    /// <summary>As the rules post a bill that was accepted.</summary>
    private static Posted Accepted(CompanyId debtor, CompanyId creditor, long amount) =>
        Moved(debtor, creditor, amount, AccountKind.Suspense, AccountKind.Clearing);

    /// <summary>As they post a charge that is disputed.</summary>
    private static Posted Suspended(CompanyId debtor, CompanyId creditor, long amount) =>
        Moved(debtor, creditor, amount, AccountKind.Clearing, AccountKind.Suspense);

    private static Posted Moved(
        CompanyId debtor, CompanyId creditor, long amount, AccountKind from, AccountKind to) =>
        new([
            new Posting(
                Account(creditor, to), Account(creditor, from), new Money(amount, Currency.Brl)),
            new Posting(
                Account(debtor, from), Account(debtor, to), new Money(amount, Currency.Brl)),
        ]);

    private static Posted Penalty(
        CompanyId debtor, CompanyId creditor, long amount, Currency currency) => new([
        new Posting(
            new AccountId(creditor, AccountKind.Clearing, currency),
            new AccountId(debtor, AccountKind.Clearing, currency),
            new Money(amount, currency)),
    ]);

    private static AccountId Account(CompanyId company, AccountKind kind) =>
        new(company, kind, Currency.Brl);

    private static PeriodClosed Closed(
        int number, long fromMs, long untilMs, params Payment[] payments) => new(new Period(
        number, PeriodState.Closed, new Timestamp(fromMs), new Timestamp(untilMs), [],
        [.. payments]));

    private static Payment Pays(long amount, Currency currency) =>
        new(1, s_a, s_b, new Money(amount, currency), PaymentState.Instructed, null);
}
