using System.Text.Json;
using Tomada.Ledger;
using Tomada.Node.PublicApi.Http;
using Tomada.Node.PublicApi.Settlements;
using Tomada.Node.Storage.History;
using Tomada.Primitives;

namespace Tomada.Api.Tests;

/// <summary>What a period with money in it looks like; a company alone owes nobody.</summary>
[Collection(nameof(SharedCompany))]
public sealed class SettlementAnswerTests(OneCompany company)
{
    [Fact]
    public void A_period_shows_positions_and_payments()
    {
        CompanyId debtor = CompanyId.Parse("br-ddd");
        Money amount = new(1_250, Currency.Brl);
        Period period = new(
            3,
            PeriodState.Closed,
            new Timestamp(0),
            new Timestamp(1),
            [new Position(OneCompany.Company, amount), new Position(debtor, -amount)],
            [
                new Payment(
                    1, debtor, OneCompany.Company, amount, PaymentState.Reported, Digest.Zero),
                new Payment(
                    2, debtor, OneCompany.Company, amount, PaymentState.Instructed, null,
                    PaymentKind.Cover),
            ]);
        byte[] bytes = ApiJson.Bytes(SettlementAnswers.Of(
            new HistoryView(company.Desk.State, company.Store.History), period));
        JsonElement settlement = JsonDocument.Parse(bytes).RootElement;
        Assert.Equal("3", settlement.GetProperty("period").GetString());
        Assert.Equal("CLOSED", settlement.GetProperty("state").GetString());
        Assert.Equal("BRL", settlement.GetProperty("currency").GetString());
        Assert.Equal(0, settlement.GetProperty("positions").EnumerateArray()
            .Sum(each => each.GetProperty("net").GetProperty("amount").GetInt64()));
        JsonElement payment = settlement.GetProperty("payments")[0];
        Assert.Equal("br-ddd", payment.GetProperty("from").GetString());
        Assert.Equal("REPORTED", payment.GetProperty("state").GetString());
        Assert.Equal(Digest.Zero.ToString(), payment.GetProperty("reference").GetString());
        Assert.False(payment.TryGetProperty("kind", out _));
        Assert.Equal(
            "COVER", settlement.GetProperty("payments")[1].GetProperty("kind").GetString());
    }
}
