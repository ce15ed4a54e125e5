using System.Text.RegularExpressions;
using CsCheck;
using Tomada.Common;
using Tomada.Primitives;
using Tomada.Settlement.Spreadsheets;

namespace Tomada.Node.Platform.Tests.Common;

public sealed class CsvTests
{
    [Fact]
    public void A_row_keeps_empty_fields_and_negative_numbers() =>
        Assert.Equal(
            ",-20.40,,1234567,\"a\nb\",\r\n", Csv.Row(null, -20.40m, "", 1_234_567, "a\nb", null));

    [Theory]
    [InlineData(-100, "BRL", "-1.00")]
    [InlineData(0, "EUR", "0.00")]
    [InlineData(-5, "JPY", "-5")]
    [InlineData(-5, "KWD", "-0.005")]
    public void An_amount_is_a_number_next_to_text(long amount, string code, string field) =>
        Assert.Equal(
            $"'=1+1,{field},-7,-8\r\n",
            Csv.Row("=1+1", new Money(amount, Currency.Parse(code)), -7, -8L));

    [Theory]
    [InlineData("plain", "plain")]
    [InlineData("a,b", "\"a,b\"")]
    [InlineData("say \"so\"", "\"say \"\"so\"\"\"")]
    [InlineData("=1+1", "'=1+1")]
    [InlineData("＝1", "'＝1")]
    [InlineData("+1", "'+1")]
    [InlineData("-1", "'-1")]
    [InlineData("@x", "'@x")]
    [InlineData("\tx", "\"'\tx\"")]
    [InlineData("=a,b", "\"'=a,b\"")]
    [InlineData("", "")]
    public void A_guarded_field_is_quoted_and_never_a_formula(string text, string field) =>
        Assert.Equal($"1,{field}\r\n", Csv.Row(1, text));

    [Fact]
    public void Text_stays_in_its_cell_and_is_no_formula_with_any_separators() =>
        Gen.Char["a1 ,;\t\r\n\"=+-@"].Array[0, 8].Select(each => new string(each)).Sample(text =>
        {
            (string Row, char Separator)[] files =
            [
                (Csv.Row(1, text, 2), ','),
                (CsvSheet.Row(1, text, 2), ','),
                ($"1;{Csv.Text(text, ';')};2\r\n", ';'),
            ];
            foreach ((string row, char own) in files)
            {
                foreach (string chosen in (string[])[",", ";", "\t", ",;", ",\t", ";\t", ",;\t"])
                {
                    string[] cells = Split(row, chosen);
                    Assert.True(!chosen.Contains(own) || cells is ["1", _, "2"], row);
                    Assert.All(cells, each => Assert.DoesNotMatch("^\"?[-=+@]", each));
                }
            }
        });

    [Fact]
    public void The_export_of_the_log_keeps_its_bytes() =>
        Assert.Equal("a; -b,\"{\"\"c\"\":\"\";=\"\"}\"\r\n", Csv.LogRow("a; -b", "{\"c\":\";=\"}"));

    /// <summary>Like a spreadsheet, it sees a quote only at the start of a cell.</summary>
    private static string[] Split(string row, string separators) =>
    [
        .. Regex.Matches(
                row,
                $"\\G((?:\"(?:[^\"]|\"\")*\")?[^{separators}\r\n]*)(?:\r\n|[{separators}\r\n])")
            .Select(each => each.Groups[1].Value),
    ];
}
