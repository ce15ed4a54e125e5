using System.Text;
using System.Text.Json.Nodes;
using Tomada.Cli.Publish;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Import.Tests.Publish;

/// <summary>A Tariff of OCPI as <c>tomada company put-ocpi-tariff</c> takes it.</summary>
public class OcpiTariffContentTests
{
    private static readonly CompanyId s_company = CompanyId.Parse("br-aaa");

    [Fact]
    public void A_tariff_of_OCPI_is_published_under_its_id()
    {
        byte[] content = Bytes(StationFolder.Tariff("Day_1", 2));
        Assert.True(OcpiTariffContent.IsOcpi(content));
        PutOcpiTariff read = OcpiTariffContent.Read(content, "day.json", s_company);
        Assert.Equal("br-aaa/day-1", read.Id.ToString());
        Assert.Equal(2_000_000, read.Tariff.Elements[0].Components[0].PriceMicros);
        Assert.False(OcpiTariffContent.IsOcpi(PutOcpiTariff.Codec.EncodeJson(read)));
    }

    [Theory]
    [InlineData("party_id", "BBB", "you are br-aaa")]
    [InlineData("end_date_time", "2099-01-01T00:00:00Z", "end_date_time")]
    [InlineData("start_date_time", "2099-01-01T00:00:00Z", "start_date_time")]
    [InlineData("type", "AD_HOC_PAYMENT", "AD_HOC_PAYMENT")]
    [InlineData("currency", "real", "currency")]
    [InlineData("currency", "BRR", "currency")]
    public void What_the_ledger_would_say_wrongly_is_refused(
        string field, string value, string reason)
    {
        JsonObject tariff = StationFolder.Tariff("T1", 2);
        tariff[field] = value;
        Assert.Contains(
            reason,
            Assert.Throws<UserException>(
                () => OcpiTariffContent.Read(Bytes(tariff), "t.json", s_company)).Message,
            StringComparison.OrdinalIgnoreCase);
    }

    private static byte[] Bytes(JsonObject tariff) => Encoding.UTF8.GetBytes($"{tariff}");
}
