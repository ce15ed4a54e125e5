using Tomada.Api.Control;
using Tomada.Billing.Tests.Tellers;
using Tomada.Billing.Tests.World;
using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Node.Roaming.Cpo;
using Tomada.Node.Roaming.Emsp;
using Tomada.Primitives;
using static Tomada.Billing.Tests.World.SimulatedNetwork;

namespace Tomada.Billing.Tests.Roaming;

/// <summary>Staff type what a roaming partner owes, under generated tariffs and plans.</summary>
public sealed class OwedAmountTests : IAsyncDisposable
{
    private const long EnergyWh = 3_000;

    private readonly SimulatedNetwork _network =
        new(VirtualTime.ForTest(), [], hasOutsidePayers: true);

    public static TheoryData<int> Seeds { get; } = [.. Enumerable.Range(1, 12)];

    private SessionReview Review => _network.Cpo.Review;

    public ValueTask DisposeAsync() => _network.DisposeAsync();

    [Theory]
    [MemberData(nameof(Seeds))]
    public async Task The_invoice_has_the_previewed_amount_and_all_the_energy(int seed)
    {
        Random random = new(seed);
        await using MqttTeller publisher = new(_network);
        await publisher.OpenAsync(
            new(random.Next(50, 300), 0, 0, random.Next(2) * 90) { VatPercent = seed % 2 * 19 });
        await _network.CpoNode.Payers!.ConnectAsync([1]);
        await _network.CpoNode.Emsp.Outside.WriteAsync(
            rows => rows.Parties.SetReverseCharge(CompanyId.Parse("fr-001"), seed % 3 == 0));
        await AssignAsync(new(
            Currency.Brl, null, random.Next(3_000, 20_000), null, random.Next(20_000),
            PlusPerSessionMicros: random.Next(2) * 500_000));
        CpoSession session = await ChargeAsync();
        Money full = Review.FindOwed(session)!.Amount;
        Assert.Equal(full, (await ReadSaleAsync()).Total);

        for (int round = 0; round < 40; round++)
        {
            Money typed = full with { Amount = random.NextInt64(1, full.Amount + 1) };
            BillChanges changes = new(Owed: typed);
            OwedAnswer shown =
                Review.FindOwed(Review.Preview(session, null, null, changes, null).Session)!;
            Assert.Equal("fr-001", shown.Payer);
            Assert.Equal(typed, shown.Amount);
            if (round % 10 == 0)
            {
                Assert.Null(await BillAsync(session, typed));
                TaxPart sale = await ReadSaleAsync();
                Assert.Equal((shown.Amount, EnergyWh), (sale.Total, sale.EnergyWh));

                CpoSession stored = _network.Cpo.Store.Find(session.Id)!;
                Assert.All(Enumerable.Range(1, 20), less => Assert.InRange(
                    Review.FindOwed(Review.Preview(stored, EnergyWh - (37 * less), null, null, null)
                        .Session)!.Amount.Amount,
                    0, typed.Amount));
            }
        }

        Assert.Contains($"to {full},", await BillAsync(session, full + new Money(1, Currency.Brl)));
        Assert.Contains("cannot be", await BillAsync(session, new(-1, Currency.Brl)));
        Assert.Contains("cannot be", await BillAsync(session, new(1, Currency.Eur)));
    }

    private Task<bool> AssignAsync(PriceRule rule) => _network.CpoNode.Emsp.Plans.WriteAsync(
        (rows, now) =>
        {
            rows.Save(new("Deal", [rule]), now);
            string partner = BackendUse.LabelOf("hub", CompanyId.Parse("fr-001"));
            rows.Assign(PlanRows.Driver + partner, "Deal", now);
            return true;
        },
        CancellationToken.None);

    private async Task<CpoSession> ChargeAsync()
    {
        await _network.Time.PassAsync(10);
        CardVerdict verdict = await _network.Time.RunAsync(_network.Cpo.Cards.AuthorizeAsync(
            "one", [EvseOf(1)], new(CardOf(1)), CancellationToken.None));
        Timestamp start = _network.Ledger.Now();
        await _network.Time.PassAsync(1_200);
        ReportRequest report = new(
            new(Guid.CreateVersion7()), EvseOf(1), start, [new(_network.Ledger.Now(), EnergyWh)],
            verdict.Reply!.Authorization, Reason: SessionEndReason.Driver);
        await _network.Cpo.Reports.ReportAsync(report);
        await _network.Time.PassAsync(10);
        return _network.Cpo.Store.Find(CpoWorld.IdOf(report))!;
    }

    private async Task<string?> BillAsync(CpoSession session, Money owed) =>
        (await _network.Time.RunAsync(
            Review.BillAsync(session.Id, null, null, null, new(Owed: owed)))).Why;

    private async Task<TaxPart> ReadSaleAsync()
    {
        await _network.Time.PassAsync(120);
        return _network.CpoNode.Payers!.ReadSales().Single().Sum;
    }
}
