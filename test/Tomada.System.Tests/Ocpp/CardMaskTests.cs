using System.Text;
using System.Text.Json;

namespace Tomada.Ocpp.Tests;

/// <summary>No card ID reaches a file, a trace or an event.</summary>
public class CardMaskTests
{
    private const string Card = "04A1B2C3";

    private const string Ocmf = $$"""
        OCMF|{"FV":"1.0","IT":"ISO14443","ID":"{{Card}}","RD":[{"RV":12.5}]}|{"SD":"3045AB"}
        """;

    [Theory]
    [InlineData("""[2,"1","Authorize",{"idTag":"CARD"}]""")]
    [InlineData("""[2,"1","Authorize",{"IdTag" : "CARD"}]""")]
    [InlineData("""[2,"1","Authorize",{"id\u0054ag":"CARD"}]""")]
    [InlineData("""[3,"1",{"idTagInfo":{"parentIdTag":"CARD"}}]""")]
    [InlineData("""[3,"1",{"idTokenInfo":{"groupIdToken":{"idToken":"CARD"}}}]""")]
    [InlineData("""[2,"1","A",{"idToken":{"additionalInfo":[{"additionalIdToken":"CARD"}]}}]""")]
    [InlineData("""[2,"1","SendLocalList",{"localAuthorizationList":[{"idTag":"CARD"}]}]""")]
    [InlineData("""[2,"1","DataTransfer",{"vendorId":"V","data":{"uid":["CARD"]}}]""")]
    [InlineData("""[3,"1",{"configurationKey":[{"value":"CARD","key":"FreeVendIdTag"}]}]""")]
    [InlineData("""[2,"1","A",{"variable":{"name":"Token"},"actualValue":"CARD"}]""")]
    [InlineData("""[2,"1","UpdateFirmware",{"location":"ftp://me:CARD@fw.example/a"}]""")]
    [InlineData("""[4,"1","FormationViolation","bad {\"idTag\":\"CARD\"}",{}]""")]
    [InlineData("""[2,"1","StartTransaction",{"idTag":CARD}]""")]
    [InlineData("""[2,"1","StartTransaction",{"a":"1,"idTag":"CARD""")]
    [InlineData("""[2,"1","StartTransaction",{"a":"\ud800","idTag":"CARD"}]""")]
    [InlineData("idTag=CARD")]
    public void A_card_is_masked_wherever_it_is(string message)
    {
        string masked =
            Mask(new CardMask(), message.Replace("CARD", Card, StringComparison.Ordinal));
        Assert.DoesNotContain(Card, masked, StringComparison.Ordinal);
        Assert.Contains(CardMask.Mask, masked, StringComparison.Ordinal);
    }

    [Fact]
    public void Signed_values_lose_the_card_and_the_signature_in_every_encoding()
    {
        byte[] bytes = Encoding.UTF8.GetBytes(Ocmf);
        string[] forms =
        [
            Ocmf, Convert.ToBase64String(bytes), Convert.ToHexString(bytes),
            $$"""{"signedMeterData":"{{Convert.ToBase64String(bytes)}}"}""",
            $"<value>{Ocmf.Replace("\"", "&quot;", StringComparison.Ordinal)}</value>",
        ];
        Assert.All(forms, form =>
        {
            string masked = Mask(
                new CardMask(),
                $$"""[2,"1","MeterValues",{"value":"{{JsonEncodedText.Encode(form)}}"}]""");
            Assert.DoesNotContain(Card, masked, StringComparison.Ordinal);
            Assert.DoesNotContain("3045AB", masked, StringComparison.Ordinal);
            Assert.Contains("12.5", masked, StringComparison.Ordinal);
        });
    }

    [Fact]
    public void Everything_else_is_kept()
    {
        const string Start = """[2,"7","StartTransaction",{"idTag":"TAG","meterStart":1.50}]""";
        const string Setting = """[2,"8","ChangeConfiguration",{"key":"MaxVoltage","value":"5"}]""";
        Assert.Equal(
            Start.Replace("TAG", CardMask.Mask, StringComparison.Ordinal),
            Mask(new CardMask(), Start));
        Assert.Equal(Setting, Mask(new CardMask(), Setting));
    }

    [Fact]
    public async Task A_gateway_stores_and_reports_no_card()
    {
        await using GatewayWorld world = await GatewayWorld.StartAsync();
        await using SpokenCharger charger = await SpokenCharger.ConnectAsync(world, "ocpp1.6");
        await charger.AuthorizeAsync(Card);
        await charger.StartAsync(Told.Now(Card));
        await charger.Line.CallAsync(
            "SecurityEventNotification", $$"""{"type":"X","techInfo":"unknown card {{Card}}"}""");
        string stored = await File.ReadAllTextAsync(
            new MessageFile(world.ChargerFolder, world.Wall).Today,
            TestContext.Current.CancellationToken);
        Assert.Contains("StartTransaction", stored, StringComparison.Ordinal);
        Assert.NotEmpty(world.Heard.All.OfType<ChargerEvent.Noted>());
        Assert.DoesNotContain(
            Card, stored + string.Concat(world.Heard.All), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_card_in_the_text_of_a_fault_reaches_neither_the_node_nor_the_list()
    {
        await using GatewayWorld world = await GatewayWorld.StartAsync();
        await using SpokenCharger charger = await SpokenCharger.ConnectAsync(world, "ocpp1.6");
        await charger.AuthorizeAsync(Card);
        await charger.Line.CallAsync("StatusNotification", $$"""
            {"connectorId":1,"errorCode":"ReaderFailure","status":"Faulted","info":"at {{Card}}"}
            """);
        await world.ListedAsync(_ => Seen() is [_, ..]);
        Assert.Equal($"ReaderFailure at {CardMask.Mask}", Seen()![0].Error);

        ConnectorSeen[]? Seen() => ChargerSeen.Read(world.ChargerFolder)?.Connectors;
    }

    private static string Mask(CardMask mask, string message) =>
        mask.Message(Encoding.UTF8.GetBytes(message));
}
