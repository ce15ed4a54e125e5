using System.Collections.Immutable;
using System.Text;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Settlement.Banks;

namespace Tomada.Import.Tests.Clearing;

/// <summary>What a company owes, as its bank reads it (pain.001).</summary>
public class CreditTransferTests
{
    private const string Accounts =
        """
        {"accounts": [
          {"company": "br-aaa", "name": "Aratu & Filhos",
            "iban": "BR15 0000 0000 0000 1093 2840 814P 2"},
          {"company": "br-bbb", "name": "Baobá", "number": "4711-0", "bic": "BRASBRRJSBO"},
          {"company": "br-bbb", "name": "Baobá", "currency": "EUR",
            "iban": "DE89370400440532013000"},
          {"company": "jp-ccc", "name": "Caatinga", "number": "12"}
        ]}
        """;

    private static readonly DateTimeOffset s_now = new(2027, 1, 4, 9, 30, 0, TimeSpan.Zero);

    private static readonly ImmutableArray<CreditTransfer> s_owed =
    [
        Transfer(1, "br-bbb", new Money(123_450, Currency.Brl)),
        Transfer(2, "br-bbb", new Money(1, Currency.Eur)),
        Transfer(3, "jp-ccc", new Money(1_500, Currency.Parse("JPY"))),
        Transfer(4, "jp-ccc", new Money(7, Currency.Brl)),
    ];

    [Fact]
    public void The_published_schema_finds_no_fault()
    {
        byte[] file = Write(PainVersion.V3);
        Assert.Empty(PublishedSchemas.FaultsIn(file, "pain.001.001.03"));
        byte[] wrong = Encoding.UTF8.GetBytes(Encoding.UTF8.GetString(file)
            .Replace("<PmtMtd>TRF</PmtMtd>", "", StringComparison.Ordinal));
        Assert.NotEmpty(PublishedSchemas.FaultsIn(wrong, "pain.001.001.03"));
    }

    [Fact]
    public void The_newer_version_differs_in_the_day_and_the_bic_alone() => Assert.Equal(
        Encoding.UTF8.GetString(Write(PainVersion.V3))
            .Replace("001.001.03", "001.001.09", StringComparison.Ordinal)
            .Replace("BIC>", "BICFI>", StringComparison.Ordinal)
            .Replace(
                "<ReqdExctnDt>2027-01-04</ReqdExctnDt>",
                "<ReqdExctnDt>\n        <Dt>2027-01-04</Dt>\n      </ReqdExctnDt>",
                StringComparison.Ordinal),
        Encoding.UTF8.GetString(Write(PainVersion.V9)));

    [Fact]
    public void Each_currency_is_a_group_with_its_amounts_and_decimals()
    {
        string text = Encoding.UTF8.GetString(Write(PainVersion.V9));
        Assert.Equal(4, text.Split("<PmtInf>").Length);
        Assert.Contains("<InstdAmt Ccy=\"BRL\">1234.50</InstdAmt>", text, StringComparison.Ordinal);
        Assert.Contains("<InstdAmt Ccy=\"EUR\">0.01</InstdAmt>", text, StringComparison.Ordinal);
        Assert.Contains("<InstdAmt Ccy=\"JPY\">1500</InstdAmt>", text, StringComparison.Ordinal);
        Assert.Contains("<CtrlSum>2734.58</CtrlSum>", text, StringComparison.Ordinal);
        Assert.Contains(
            "<EndToEndId>TOMADA-0123abcd-3-4</EndToEndId>", text, StringComparison.Ordinal);
        Assert.Contains("<Nm>Aratu &amp; Filhos</Nm>", text, StringComparison.Ordinal);
    }

    [Fact]
    public void The_same_payments_have_the_same_id_and_others_another()
    {
        Assert.Equal(IdOf(s_owed), IdOf(s_owed));
        Assert.NotEqual(IdOf(s_owed), IdOf(s_owed[1..]));
        Assert.InRange(IdOf(s_owed).Length, 20, 31);
    }

    [Theory]
    [InlineData("DE89370400440532013000", "DE89370400440532013001", "check its digits")]
    [InlineData("\"number\": \"12\"", "\"bic\": \"BRASBRRJ\"", "needs either an iban or a number")]
    [InlineData("\"number\": \"12\"", "\"numbr\": \"12\"", "numbr")]
    [InlineData("\"accounts\"", "accounts", "accounts.json: ")]
    public void A_wrong_account_is_refused_by_name(string right, string wrong, string why)
    {
        UserException refused = Assert.Throws<UserException>(
            () => Load(Accounts.Replace(right, wrong, StringComparison.Ordinal)));
        Assert.Equal(ExitCodes.Configuration, refused.ExitCode);
        Assert.Contains(why, refused.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_company_without_an_account_is_named()
    {
        UserException refused = Assert.Throws<UserException>(
            () => Load(Accounts).Of(CompanyId.Parse("br-zzz"), Currency.Brl));
        Assert.Contains("no account of br-zzz for BRL", refused.Message, StringComparison.Ordinal);
    }

    private static CreditTransfer Transfer(int number, string to, Money amount) => new(
        new PaymentReference("0123abcd", 3, number),
        new Payment(
            number, PeriodOfThree.Company, CompanyId.Parse(to), amount, PaymentState.Instructed,
            null));

    private static byte[] Write(PainVersion version) =>
        new CreditTransfers(Load(Accounts), version).Write(s_owed, s_now);

    private static string IdOf(ImmutableArray<CreditTransfer> transfers) => Encoding.UTF8
        .GetString(new CreditTransfers(Load(Accounts), PainVersion.V9).Write(transfers, s_now))
        .Split("MsgId>")[1][..^2];

    private static PaymentAccounts Load(string content)
    {
        DirectoryInfo folder = Directory.CreateTempSubdirectory("tomada-test-");
        try
        {
            FileInfo file = new(Path.Combine(folder.FullName, PaymentAccounts.FileName));
            File.WriteAllText(file.FullName, content);
            return PaymentAccounts.Load(file);
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }
}
