using System.IO.Compression;
using System.Text;
using System.Xml.Linq;
using Tomada.Api.Control;
using Tomada.Cli.Clearing;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Settlement.Statements;
using static Tomada.Settlement.Tests.Clearing.Claims;

namespace Tomada.Settlement.Tests.Clearing;

/// <summary>Totals, the remittance advice, date ranges and files for spreadsheets.</summary>
public class StatementReportTests
{
    private const string Formula = "=SUM(1;2) \"Baobá\"";

    private static readonly StatementOptions s_csv = new(StatementFormat.Csv, Claims.Network)
    {
        Names = new Dictionary<string, string> { ["br-bbb"] = Formula },
    };

    private static readonly StatementItemAnswer s_taxed =
        Taxed('a', 10_000, 11_900, Priced(PriceDimension.Energy, 10_000, 19));

    private static readonly StatementItemAnswer[] s_netted =
    [
        Cdr('a', "br-bbb", "br-aaa", 3_803), Cdr('b', "br-aaa", "br-bbb", 1_620),
        Cdr('c', "br-ccc", "br-aaa", 3_506), Cdr('d', "br-aaa", "br-ccc", 4_775),
    ];

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Totals_keep_directions_rates_and_credit_notes_apart()
    {
        Statement statement = await OpenAsync(
            s_taxed, s_taxed, Credit(s_taxed, 5_950, 2), Cdr('b', "br-ccc", "br-aaa", 700),
            Cdr('c', "br-aaa", "br-aaa", 300));
        string[] rows = await RowsAsync(statement, s_csv with { Report = StatementReport.Totals });
        const string partner = "br-bbb,\"'=SUM(1;2) \"\"Baobá\"\"\"";
        Assert.Equal(
            [
                "br-aaa,,OWN,CDR,false,,false,1,20000,0.00,3.00,0.00,3.00,EUR,0.00",
                $"{partner},PAYABLE,CDR,false,19,false,2,40000,200.00,200.00,38.00,238.00,EUR,"
                    + "-238.00",
                $"{partner},PAYABLE,CDR,true,19,false,1,-10000,-50.00,-50.00,-9.50,-59.50,EUR,"
                    + "59.50",
                "br-ccc,,RECEIVABLE,CDR,false,,false,1,20000,0.00,7.00,0.00,7.00,EUR,7.00",
            ],
            rows[1..]);
    }

    [Theory]
    [InlineData(false, "\"A;'=1+1;B, -2\"")]
    [InlineData(true, "\"A;=1+1;B,' -2\"")]
    public async Task A_name_starts_no_formula_if_the_file_is_split_at_the_wrong_separator(
        bool hasDecimalComma, string cell)
    {
        string[] rows = await RowsAsync(await OpenAsync(s_taxed), s_csv with
        {
            Report = StatementReport.Totals,
            HasDecimalComma = hasDecimalComma,
            Names = new Dictionary<string, string> { ["br-bbb"] = "A;=1+1;B, -2" },
        });
        Assert.Contains(cell, rows[1]);
    }

    [Fact]
    public async Task The_advice_shows_what_clears_each_open_item() => Assert.Equal(
        [
            ("br-bbb", 3_803, "OFFSET", 1_620, null),
            ("br-bbb", 3_803, "PAYMENT", 914, "TOMADA-1a2b3c4d-3-2"),
            ("br-bbb", 3_803, "NETTING", 1_269, null),
            ("br-bbb", -1_620, "OFFSET", -1_620, null),
            ("br-ccc", 3_506, "OFFSET", 3_506, null),
            ("br-ccc", -4_775, "OFFSET", -3_506, null),
            ("br-ccc", -4_775, "NETTING", -1_269, null),
        ],
        (await AdviseAsync(Close(3, s_netted), s_netted)).Select(each => (
            each.Partner, each.ItemTotal!.Value.Amount, each.ClearedBy, each.Amount.Amount,
            each.Payment?.Reference)));

    [Fact]
    public async Task Payments_that_share_a_loss_are_listed_apart_from_the_items()
    {
        Period period = Close(3, s_netted);
        Payment unpaid = period.Payments[1];
        period = period with
        {
            Payments =
            [
                period.Payments[0], unpaid with { State = PaymentState.Returned },
                unpaid with { Number = 3, State = PaymentState.Overdue, Kind = PaymentKind.Loss },
            ],
        };
        Assert.Equal(
            [("PAYMENT", Eur(914), "RETURNED"), ("LOSS_SHARING", Eur(914), "OVERDUE")],
            (await AdviseAsync(period, s_netted)).Where(each => each.Payment is not null)
                .Select(each => (each.ClearedBy, each.Amount, each.Payment!.State)));
    }

    [Fact]
    public async Task Every_item_and_every_payment_is_cleared_exactly_once()
    {
        Random dice = new(5);
        for (int i = 0; i < 300; i++)
        {
            StatementItemAnswer[] all =
            [
                .. Enumerable.Range(0, 12)
                    .Select(_ => Cdr('a', Anyone(), Anyone(), dice.Next(1, 500)))
                    .Select(each => dice.Next(4) == 0 ? Credit(each, 0, 2) : each),
            ];
            Period period = Close(3, all);
            AdviceRowAnswer[] rows = await AdviseAsync(period, Array.FindAll(all, each =>
                StatementLine.Of(each)
                    is { Debtor.Value: "br-aaa" } or { Creditor.Value: "br-aaa" }));

            Assert.All(
                rows.GroupBy(each => (each.Partner, each.Side, each.ItemTotal)),
                item => Assert.Equal(item.Key.ItemTotal!.Value.Amount, Sum(item)));
            Assert.All(
                rows.Where(each => each.ClearedBy == "OFFSET").GroupBy(each => each.Partner),
                pair => Assert.Equal(0, Sum(pair)));
            Assert.Equal(0, Sum(rows.Where(each => each.ClearedBy == "NETTING")));
            Assert.Equal(
                period.Payments.Select(each =>
                    each.To.Value == "br-aaa" ? each.Amount.Amount
                    : each.From.Value == "br-aaa" ? -each.Amount.Amount : 0),
                period.Payments.Select(each => Sum(rows.Where(
                    row => row.Payment?.Reference == $"TOMADA-1a2b3c4d-3-{each.Number}"))));
        }

        string Anyone() => $"br-{new string((char)('a' + dice.Next(5)), 3)}";

        static long Sum(IEnumerable<AdviceRowAnswer> rows) => rows.Sum(each => each.Amount.Amount);
    }

    [Fact]
    public async Task An_open_period_has_no_advice()
    {
        Period open = Close(3) with { State = PeriodState.Open, Until = null };
        Statement statement = await OpenAsync(open, null, default, []);
        UserException rejected = await Assert.ThrowsAsync<UserException>(
            () => RowsAsync(statement, s_csv with { Report = StatementReport.Advice }));
        Assert.Contains("it is not closed", rejected.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_date_range_selects_lines_and_still_checks_every_closed_period()
    {
        StatementItemAnswer[] items =
        [
            Ended("2026-12-01T02:59:59.999Z", 1, 100), Ended("2026-12-01T03:00:00.000Z", 1, 200),
            Ended("2027-01-01T02:59:59.999Z", null, 400), Ended("2027-01-01T03:00:00.000Z", 2, 800),
        ];
        Period open = Close(3) with { State = PeriodState.Open, Until = null };
        Period[] earlier = [Close(2, items[3]), Close(1, items[..2])];
        DateRange december =
            StatementCommand.ParseRange("2026-12-01", "2027-01-01", "America/Bahia");

        Statement statement = await OpenAsync(open, earlier, december, items);
        Assert.Equal(
            [(Eur(200), 1), (Eur(400), null)],
            (await statement.ReadAllAsync(Stop)).Select(each => (each.Total, each.Period)));
        Assert.Equal(Eur(-600), statement.Totals[Currency.Eur].Position);

        Statement pruned = await OpenAsync(open, earlier, december, items[1..]);
        UserException failed =
            await Assert.ThrowsAsync<UserException>(() => pruned.ReadAllAsync(Stop));
        Assert.Contains("period 1 add up to -2.00 EUR", failed.Message, StringComparison.Ordinal);

        static StatementItemAnswer Ended(string time, int? period, long cents) => new(
            Cdr('a', "br-aaa", "br-bbb", cents).Cdr! with
            {
                Period = new TimeWindow(new Timestamp(0), Timestamp.Parse(time)),
                SettledIn = period,
            });
    }

    [Theory]
    [InlineData("2026-12-01", "2026-12-01", null, "is not after")]
    [InlineData("1/12/2026", null, null, "'1/12/2026' is not a date")]
    [InlineData("2026-12-01", null, "Bahia", "'Bahia' is unknown")]
    public void A_wrong_range_is_rejected(string from, string? until, string? zone, string why)
    {
        UserException rejected =
            Assert.Throws<UserException>(() => StatementCommand.ParseRange(from, until, zone));
        Assert.Contains(why, rejected.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_decimal_comma_comes_with_semicolons_and_plain_times()
    {
        string[] rows = await RowsAsync(
            await OpenAsync(Credit(s_taxed, 5_950, 2)), s_csv with { HasDecimalComma = true });
        Assert.StartsWith("\uFEFFkind;id;", rows[0], StringComparison.Ordinal);
        Assert.EndsWith(
            ";2026-12-28 08:00:00;10000;50,00;9,50;59,50;EUR;59,50;;;;3;CREDIT_NOTE;19;false;50,00;"
            + $"{s_taxed.Cdr!.Session};2;119,00",
            rows[1],
            StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_workbook_has_numbers_and_dates_and_keeps_names_as_text()
    {
        using MemoryStream file = new();
        await StatementWriter.WriteAsync(
            await OpenAsync(s_taxed), s_csv with { Format = StatementFormat.Xlsx }, file, Stop);
        using ZipArchive zip = new(file);
        Assert.Equal(
            ["Lines", "Totals", "Advice", "About"],
            Read("workbook", "sheet").Select(each => each.Attribute("name")!.Value));
        XElement[] line = [.. Read("worksheets/sheet1", "row")[1].Elements()];
        Assert.Equal(46_379.4375m, (decimal)line[7]);
        Assert.Equal([100m, 19m, 119m], line[9..12].Select(each => (decimal)each));
        Assert.All(line[7..12], each => Assert.Null(each.Attribute("t")));
        XElement name = Read("worksheets/sheet2", "row")[1].Elements().ElementAt(1);
        Assert.Equal(("inlineStr", Formula), (name.Attribute("t")!.Value, name.Value));

        XElement[] Read(string part, string element)
        {
            using Stream xml = zip.GetEntry($"xl/{part}.xml")!.Open();
            return [.. XDocument.Load(xml).Descendants().Where(x => x.Name.LocalName == element)];
        }
    }

    private static async Task<AdviceRowAnswer[]> AdviseAsync(
        Period period, StatementItemAnswer[] items)
    {
        Statement statement = await OpenAsync(period, null, default, items);
        await statement.ReadAllAsync(Stop);
        return RemittanceAdvice.Of(statement, Claims.Network);
    }

    private static async Task<string[]> RowsAsync(Statement statement, StatementOptions options)
    {
        using MemoryStream file = new();
        await StatementWriter.WriteAsync(statement, options, file, Stop);
        return Encoding.UTF8.GetString(file.ToArray())
            .Split("\r\n", StringSplitOptions.RemoveEmptyEntries);
    }
}
