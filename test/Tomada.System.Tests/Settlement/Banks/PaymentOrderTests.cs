using System.Collections.Immutable;
using System.Text;
using System.Xml.Linq;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Settlement.Banks;
using Tomada.Settlement.Banks.Writing;
using Tomada.Settlement.Tests.Clearing;

namespace Tomada.Settlement.Tests.Banks;

/// <summary>Payments are written as banks accept them: pain.001 files and Pix codes.</summary>
public class PaymentOrderTests
{
    private static readonly PaymentAccounts s_accounts = PaymentAccounts.Parse(
        """
        {"accounts": [
          {"company": "de-aaa", "name": "Süd & Nord <GmbH>", "iban": "DE09000000000000000001",
            "town": "Köln", "country": "DE"},
          {"company": "pt-bbb", "name": "Estações\u00a0SÃO João",
            "iban": "PT23000000000000000000002",
            "changedAt": "2026-12-20T10:00:00.000Z", "changedBy": "staff:ana"},
          {"company": "br-ccc", "name": "Baobá Recarga de Veículos Elétricos", "number": "4711-0",
            "bic": "BRASBRRJ", "bankCode": "001", "branch": "0123", "pixKey": "11222333000181",
            "address": "Rua do Açúcar, 1", "town": "São João da Boa Vista", "country": "BR"},
          {"company": "ch-ddd", "name": "D", "iban": "CH9300762011623852957"},
          {"company": "gr-eee", "name": "Φόρτιση", "iban": "GR1601101250000000012300695"},
          {"company": "br-fff", "name": "Caju & Filhos Elétrica", "number": "12"}
        ]}
        """u8.ToArray());

    // A Saturday.
    private static readonly DateTimeOffset s_now = new(2027, 1, 2, 9, 30, 0, TimeSpan.Zero);

    private static readonly CreditTransfers s_writer = new(s_accounts, PainVersion.V9);

    private static readonly ImmutableArray<CreditTransfer> s_owed =
    [
        Transfer(1, "pt-bbb", new Money(123_450, Currency.Eur)),
        Transfer(2, "br-ccc", new Money(1, Currency.Eur)),
        Transfer(3, "br-fff", new Money(1_500, Currency.Parse("JPY"))),
    ];

    [Fact]
    public void The_published_schema_finds_no_fault()
    {
        byte[] file = new CreditTransfers(s_accounts, PainVersion.V3).Write(s_owed, s_now).Content;
        Assert.Empty(PublishedSchemas.FaultsIn(file, "pain.001.001.03"));
        byte[] wrong = Encoding.UTF8.GetBytes(Encoding.UTF8.GetString(file)
            .Replace("<PmtMtd>TRF</PmtMtd>", "", StringComparison.Ordinal));
        Assert.NotEmpty(PublishedSchemas.FaultsIn(wrong, "pain.001.001.03"));
    }

    [Theory]
    [InlineData(PainVersion.V3, "BIC", 0, 3)]
    [InlineData(PainVersion.V9, "BICFI", 3, 4)]
    public void The_versions_differ_in_the_bic_the_day_and_optional_addresses(
        PainVersion version, string bic, int wrappedDays, int addresses)
    {
        PainFile file = new CreditTransfers(s_accounts, version).Write(s_owed, s_now);
        Assert.Equal(["BRASBRRJ"], Values(file, bic));
        Assert.Equal(wrappedDays, Values(file, "Dt").Length);
        Assert.Equal(addresses, Values(file, "PstlAdr").Length);
    }

    [Fact]
    public void Fees_are_shared_within_the_eea_in_every_currency()
    {
        PainFile file = s_writer.Write([Transfer(1, "pt-bbb", new(1, Currency.Brl))], s_now);
        Assert.Equal(["SHAR"], Values(file, "ChrgBr"));
    }

    [Fact]
    public void Sepa_transfers_have_their_own_group_with_the_sepa_rules()
    {
        PainFile file = s_writer.Write(s_owed, s_now);
        Assert.Equal(["SEPA"], Values(file, "SvcLvl"));
        Assert.Equal(["SLEV", "DEBT", "DEBT"], Values(file, "ChrgBr"));
        Assert.Equal(["false", "false", "false"], Values(file, "BtchBookg"));
        Assert.Equal(["1234.50", "0.01", "1500"], Values(file, "InstdAmt"));
        Assert.Equal(["2734.51", "1234.50", "0.01", "1500"], Values(file, "CtrlSum"));
        Assert.Equal(file.Groups.Select(each => each.Id), Values(file, "PmtInfId").Distinct());
        Assert.All(file.Groups, each => Assert.InRange(each.Id.Length, 30, 35));
        Assert.Equal(
            ["Sud + Nord GmbH", "Sud + Nord GmbH", "Estacoes SAO Joao"], Values(file, "Nm")[..3]);
        Assert.Contains("Rua do Acucar, 1Sao Joao da Boa VistaBR", Values(file, "PstlAdr"));
        Assert.Contains("Caju & Filhos Elétrica", Values(file, "Nm"));
        Assert.Equal(
            $"TOMADA-0123abcd-3-1 {s_owed[0].Reference.Short}", Values(file, "Ustrd")[0]);
        Assert.Contains(file.Warnings, each => each.Contains("as 'Sud + Nord GmbH'"));
    }

    [Fact]
    public void A_recently_changed_account_causes_a_warning()
    {
        Assert.Contains(
            "pt-bbb was entered or changed on 2026-12-20 by staff:ana",
            s_writer.Write(s_owed, s_now).Warnings[0],
            StringComparison.Ordinal);
        Assert.DoesNotContain(
            s_writer.Write(s_owed, s_now.AddDays(33)).Warnings, each => each.Contains("staff:ana"));
    }

    [Theory]
    [InlineData("br-zzz", 1, "no account of br-zzz for EUR")]
    [InlineData("ch-ddd", 1, "needs the address of ch-ddd")]
    [InlineData("gr-eee", 1, "of gr-eee in Latin letters")]
    [InlineData("pt-bbb", 1_000_000_000_00, "more than a SEPA transfer allows")]
    public void A_payment_that_a_bank_would_reject_has_an_obstacle(
        string payee, long cents, string cause) => Assert.Contains(
        cause,
        s_writer.ObstacleTo(Transfer(1, payee, new Money(cents, Currency.Eur))),
        StringComparison.Ordinal);

    [Fact]
    public void The_execution_day_is_a_weekday_unless_you_choose_one()
    {
        DateOnly chosen = new(2027, 1, 9);
        Assert.Equal("2027-01-04", Values(s_writer.Write(s_owed, s_now), "Dt")[0]);
        Assert.Equal("2027-01-09", Values(s_writer.Write(s_owed, s_now, chosen), "Dt")[0]);
        Assert.Null(CreditTransfers.ObstacleTo(chosen, s_now));
        Assert.NotNull(CreditTransfers.ObstacleTo(chosen.AddDays(-9), s_now));
        Assert.NotNull(CreditTransfers.ObstacleTo(chosen.AddYears(1), s_now));
    }

    [Fact]
    public void Only_the_same_payments_and_attempt_have_the_same_id()
    {
        string id = s_writer.Write(s_owed, s_now).MessageId;
        Assert.Equal(id, s_writer.Write(s_owed, s_now.AddDays(1)).MessageId);
        Assert.NotEqual(id, s_writer.Write(s_owed[1..], s_now).MessageId);
        Assert.NotEqual(id, s_writer.Write(s_owed, s_now, attempt: 1).MessageId);
    }

    [Fact]
    public void A_pix_code_has_the_key_the_amount_and_the_short_reference()
    {
        PixCode code = PixCode.Of(
            s_accounts.FindPix(CompanyId.Parse("br-ccc"))!,
            new Money(4_347, Currency.Brl),
            new PaymentReference("1a2b3c4d", 100, 12));
        Assert.Equal(
            "00020126580014br.gov.bcb.pix0114112223330001810218RF581A2B3C4D002S0C520400005303986"
            + "540543.475802BR5925Baoba Recarga de Veiculos6015Sao Joao da Boa"
            + "62220518RF581A2B3C4D002S0C6304D4AC",
            code.Payload);
        Assert.Equal("29B1", PixCode.Checksum("123456789"));
        Assert.StartsWith("00001111111", code.Modules()[4], StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("br-ccc", "EUR", "Pix cannot transfer 1.00 EUR")]
    [InlineData("br-fff", "BRL", "has no Pix key")]
    public void A_pix_code_needs_reais_and_a_key(string payee, string currency, string cause) =>
        Assert.Contains(
            cause,
            PixCode.ObstacleTo(
                s_accounts.FindPix(CompanyId.Parse(payee)), new(100, Currency.Parse(currency))),
            StringComparison.Ordinal);

    private static CreditTransfer Transfer(int number, string to, Money amount) => new(
        new PaymentReference("0123abcd", 3, number),
        new Payment(
            number, CompanyId.Parse("de-aaa"), CompanyId.Parse(to), amount, PaymentState.Instructed,
            null));

    private static string[] Values(PainFile file, string element) =>
    [
        .. XDocument.Load(new MemoryStream(file.Content)).Descendants()
            .Where(each => each.Name.LocalName == element).Select(each => each.Value),
    ];
}
