using Tomada.Common;
using Tomada.Primitives;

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
    [InlineData("\tx", "'\tx")]
    [InlineData("=a,b", "\"'=a,b\"")]
    [InlineData("", "")]
    public void A_guarded_field_is_quoted_and_never_a_formula(string text, string field) =>
        Assert.Equal($"1,{field}\r\n", Csv.Row(1, text));
}
