using Tomada.Common;

namespace Tomada.Node.Platform.Tests.Common;

public sealed class CsvTests
{
    [Fact]
    public void A_row_keeps_empty_fields_and_negative_numbers() =>
        Assert.Equal(
            ",-20.40,,1234567,\"a\nb\",\r\n", Csv.Row(null, "-20.40", "", 1_234_567, "a\nb", null));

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
        Assert.Equal($"1,{field}\r\n", Csv.GuardedRow(1, text));
}
