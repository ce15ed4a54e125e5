using CsCheck;
using Microsoft.Data.Sqlite;
using Tomada.Charging;
using Tomada.Node.Roaming.Journal;
using Tomada.Node.Sqlite;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Tests.Emsp;

/// <summary>The invoice lines of eMSPs outside the network, under any order of changes.</summary>
public sealed class OutsideLineTests
{
    private static readonly CompanyId[] s_parties =
        [CompanyId.Parse("fr-abc"), CompanyId.Parse("de-xyz")];

    private static readonly JournalDays s_days = new(LedgerWorld.Empty().State);

    [Fact]
    public void The_lines_add_up_to_the_last_sale_and_those_of_a_closed_period_never_change() =>
        Gen.Select(Gen.Int[0, 3], Gen.Int[0, 1], Gen.Int[-1, 3], Gen.Int[0, 2])
            .Array[1, 30].Sample(steps => Play(steps));

    /// <summary>Leg 0 closes a period, and a negative energy withdraws a sale. A change names the
    /// last closed period, or one of the two after it.</summary>
    private static void Play((int Leg, int Party, int Kwh, int Ahead)[] steps)
    {
        using SqliteConnection db = new("Data Source=:memory:");
        db.Open();
        db.RunScript(OutsideLineRows.Schema + OutsideLineRows.PaidByHand + JournalRows.Schema);
        OutsideLineRows rows = new(db);
        Dictionary<(LegId, CompanyId), long> owed = [];
        int closed = 0;
        rows.Close(Month(closed), new Timestamp(1_000));
        foreach ((int number, int party, int kwh, int ahead) in steps)
        {
            string frozen = Describe(rows, closed);
            if (number == 0)
            {
                rows.Close(Month(closed + 1), new Timestamp(1_000));
                Assert.Equal(frozen, Describe(rows, closed++));
                continue;
            }

            LegId leg = new(new TripId(Digest.Of([1])), number);
            JournalItem? sale = kwh < 0 ? null : Sell(leg, s_parties[party], kwh);
            rows.Book(leg, sale, TimeIn(closed + ahead), s_days);
            owed[(leg, s_parties[party])] = 220 * Math.Max(0, kwh);
            owed[(leg, s_parties[1 - party])] = 0;
            Assert.Equal(frozen, Describe(rows, closed));

            string booked = Describe(rows, closed + 2);
            rows.Book(leg, sale, TimeIn(closed + 2), s_days);
            Assert.Equal(booked, Describe(rows, closed + 2));

            List<OutsideLine> lines = Read(rows, closed + 2);
            Assert.All(owed, each => Assert.Equal(
                each.Value, lines.Where(x => (x.Sale.Leg, x.Sale.Party) == each.Key).Sum(Amount)));
            AssertDebts(rows, lines, Month(closed));
        }
    }

    private static void AssertDebts(OutsideLineRows rows, List<OutsideLine> lines, int closed)
    {
        IEnumerable<string> sums = lines.GroupBy(each => (each.Period, each.Sale.Party))
            .Where(same => same.Sum(Amount) != 0)
            .Select(same => $"{same.Key} {same.Sum(Amount)} {same.Key.Period <= closed}");
        IEnumerable<string> debts = rows.ListDebts()
            .Select(x => $"{(x.Period, x.Party)} {x.Total.Amount} {x.ClosedAt is not null}");
        Assert.Equal(sums.Order(StringComparer.Ordinal), debts.Order(StringComparer.Ordinal));
        Assert.All(s_parties, party => Assert.Equal(
            lines.Where(each => each.Sale.Party == party).Sum(Amount),
            rows.SumUnpaid(party, Currency.Brl)));
        Assert.DoesNotContain(lines, x => x.Corrects > closed || x.Corrects >= x.Period);
    }

    private static JournalItem Sell(LegId leg, CompanyId party, int kwh)
    {
        Money net = new(200 * kwh, Currency.Brl);
        TaxPart part = new(100_000, 1_000 * kwh, net, net, new Money(20 * kwh, Currency.Brl));
        return JournalItem.Of($"{leg}", ChargeType.AdHoc, new(500), party, [part]) with
        {
            Evse = EmspNode.Evse,
            EndedAt = new Timestamp(500),
        };
    }

    private static Timestamp TimeIn(int month) =>
        s_days.StartOf(BillMonth.Parse("2026-10").Plus(month).First.AddDays(14));

    private static int Month(int index) => BillMonth.Parse("2026-10").Plus(index).Number;

    private static long Amount(OutsideLine line) =>
        line.Sale.Sum.Total.Amount * (line.Corrects is null ? 1 : -1);

    private static List<OutsideLine> Read(OutsideLineRows rows, int lastPeriod) =>
        [.. Enumerable.Range(0, lastPeriod + 1).SelectMany(x => rows.List(Month(x), 0, 100))];

    private static string Describe(OutsideLineRows rows, int lastPeriod) => string.Join(
        '\n',
        Read(rows, lastPeriod).Select(
            x => $"{x.Number} {x.Period} {x.Corrects} {x.Sale.Leg} {x.Sale.Party} {Amount(x)}"));
}
