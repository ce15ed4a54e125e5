using System.Text.Json.Nodes;
using Tomada.Api.Control;
using Tomada.Cli.Clearing;
using Tomada.Cli.Publish;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Settlement.Banks;

namespace Tomada.Settlement.Tests.Clearing;

/// <summary>The <c>company</c> commands read a value exactly, or reject it.</summary>
public class TypedValuesTests
{
    [Theory]
    [InlineData("12.50", "BRL", 1250)]
    [InlineData("12,5", "BRL", 1250)]
    [InlineData("12", "BRL", 1200)]
    [InlineData("0.29", "BRL", 29)]
    [InlineData("500", "JPY", 500)]
    [InlineData("1.234", "KWD", 1234)]
    public void An_amount_is_exact(string text, string currency, long minor) =>
        Assert.Equal(minor, Typed.Amount("amount", text, Currency.Parse(currency)).Amount);

    [Theory]
    [InlineData("5.000", "BRL")]
    [InlineData("1,234", "KWD")]
    [InlineData("1,234.50", "BRL")]
    [InlineData("1.5", "JPY")]
    [InlineData("-1", "BRL")]
    [InlineData("1e3", "BRL")]
    [InlineData("", "BRL")]
    [InlineData("99999999999999999999", "BRL")]
    public void An_unclear_amount_is_rejected(string text, string currency) =>
        Rejection(() => Typed.Amount("amount", text, Currency.Parse(currency)));

    [Theory]
    [InlineData("TOMADA-1a2b3c4d-3-12", true)]
    [InlineData("tomada-1A2B3C4D-3-12", true)]
    [InlineData("RF031A2B3C4D00030C", true)]
    [InlineData("rf03 1a2b 3c4d 0003 0c", true)]
    [InlineData("RF031A2B3C4D00030D", false)]
    [InlineData("TOMADA-1a2b3c4d-3-12.json", false)]
    public void A_payment_is_named_by_either_form_of_its_reference(string word, bool isValid) =>
        Assert.Equal(
            isValid ? new PaymentReference("1a2b3c4d", 3, 12) : null,
            PaymentCommands.ParseReference(word));

    [Fact]
    public void Every_rule_has_an_option_that_reads_what_it_shows()
    {
        Rules all = Rules.Default with
        {
            PeriodMs = 90_000,
            PaymentMs = 60_001,
            ReportMs = 86_400_001,
            KeyDelayMs = 5_000,
            PeriodTimeZone = "America/Sao_Paulo",
            ReverseCharge = true,
            RestrictedAudit = true,
            MonthEnd = true,
            ArchiveThreshold = 0,
        };
        Assert.Equal(
            JsonNode.Parse(Rules.Codec.EncodeJson(all))!.AsObject().Select(each => each.Key)
                .Except(["version", "edition"]).Order(),
            RuleOption.All.Select(each => each.Field).Order());
        Assert.All(RuleOption.All, rule => Assert.Equal(all, rule.Apply(all, rule.Show(all))));
    }

    [Fact]
    public void The_range_in_the_help_of_a_duration_is_the_ledgers() => Assert.All(
        RuleOption.All.Where(each => each.Field.EndsWith("Ms", StringComparison.Ordinal)), rule =>
        {
            string[] range = rule.Range.Split(',')[0].Split(" to ");
            Assert.All(range, bound => rule.Apply(Rules.Default, bound));
            Rejection(() => rule.Apply(Rules.Default, $"{Typed.Duration("", range[0]) - 1}ms"));
            Rejection(() => rule.Apply(Rules.Default, $"{Typed.Duration("", range[1]) + 1}ms"));
        });

    [Theory]
    [InlineData("--period", "1")]
    [InlineData("--period", "99999999999d")]
    [InlineData("--grid", "off")]
    [InlineData("--calendar-months", "Brasilia")]
    [InlineData("--reverse-charge", "yes")]
    [InlineData("--break-penalty", "20")]
    [InlineData("--break-penalty", "0.25%")]
    [InlineData("--credit-limit-minor", "12.50")]
    public void A_wrong_rule_is_rejected_with_its_option_and_value(string option, string text) =>
        Assert.StartsWith(
            $"{option}: '{text}'",
            Rejection(() => RuleOption.All.Single(each => each.Name == option)
                .Apply(Rules.Default, text)),
            StringComparison.Ordinal);

    [Fact]
    public void A_short_ID_must_match_exactly_one_charge()
    {
        (ChargeId Id, Money)[] known =
        [
            .. from numbers in (string[])["1/1", "2/1", "1"]
               select (ChargeId.Parse(PeriodOfThree.Id('a', numbers)), Money.Zero(Currency.Brl)),
        ];
        Assert.Equal(known[0], Charges.Choose(Charges.ShortId(known[0].Id), known));
        Assert.Equal(known[2], Charges.Choose("aaaaaaaa/1", known));
        Assert.Equal(known[1], Charges.Choose("aaaaaaaa", [known[1], known[1]]));
        Assert.StartsWith(
            "'aaaaaaaa' matches 3 charges",
            Rejection(() => Charges.Choose("aaaaaaaa", known)),
            StringComparison.Ordinal);
        Rejection(() => Charges.Choose("aaaaaaab", known));
    }

    [Fact]
    public void A_rejection_is_shown_without_codes_and_with_local_times()
    {
        Timestamp at = Timestamp.Parse("2026-12-26T15:25:00.000Z");
        TimeWindow window = new(at, at.Plus(TimeSpan.FromHours(1)));
        SubmitAnswer answer = new(
            "id", "Decided", "WrongState", 1, 1,
            $"refused: WrongState: {at.Plus(TimeSpan.FromSeconds(7))} is in {window}.");
        Assert.Equal($"{Display.Time(at)}:07 is in {Display.Window(window)}.", answer.Message());
    }

    private static string Rejection(Func<object> read)
    {
        UserException error = Assert.Throws<UserException>(read);
        Assert.Equal(ExitCodes.Usage, error.ExitCode);
        return error.Message;
    }
}
