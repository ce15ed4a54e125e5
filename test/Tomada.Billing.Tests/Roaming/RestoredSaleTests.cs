using Tomada.Billing.Tests.Tellers;
using Tomada.Billing.Tests.World;
using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Node.Roaming.Cpo;
using Tomada.Primitives;
using static Tomada.Billing.Tests.World.SimulatedNetwork;

namespace Tomada.Billing.Tests.Roaming;

/// <summary>Sales to an outside eMSP across a restore. A kWh costs 2.00.</summary>
public sealed class RestoredSaleTests : IAsyncDisposable
{
    private const int BookingSeconds = 120;

    private readonly SimulatedNetwork _network =
        new(VirtualTime.ForTest(), [], hasOutsidePayers: true);

    private CpoService Cpo => _network.Cpo;

    public ValueTask DisposeAsync() => _network.DisposeAsync();

    [Fact]
    public async Task Decisions_that_a_backup_had_not_booked_reach_no_later_invoice()
    {
        await using MqttTeller publisher = new(_network);
        await publisher.OpenAsync(new(200, 0, 0, 0));
        await _network.CpoNode.Payers!.ConnectAsync([1]);
        CpoSession sold = await ChargeAsync(50, 100);
        CpoSession held = await ChargeAsync(140, 40);
        Assert.Equal([(20, false)], await ReadDebtsAsync());

        // Written past the workers, as if the backup had come before their next step.
        await Cpo.Store.SaveAsync(Bill(sold, 50), Bill(held, 140));
        await _network.RestoreAsync(CpoId, _network.BackUp(CpoId));

        // It must be held from the start, before a worker can book it.
        held = Cpo.Store.Find(held.Id)!;
        Assert.Equal((CpoState.Held, HoldCode.MayBeInvoiced), (held.State, held.MainCause));
        Assert.Equal([(10, true)], await ReadDebtsAsync());
        Assert.Empty(Cpo.Store.ReadOpen());

        Assert.Null((await Cpo.Review.BillAsync(held.Id, 100, null, null)).Why);
        Assert.Equal([(10, true), (20, false)], await ReadDebtsAsync());

        CpoSession Bill(CpoSession session, long energyWh) =>
            Cpo.Review.Preview(session, energyWh, null, null, null).Session;
    }

    private async Task<CpoSession> ChargeAsync(long firstWh, long lastWh)
    {
        CardVerdict verdict = await _network.Time.RunAsync(
            Cpo.Cards.AuthorizeAsync("one", [EvseOf(1)], new(CardOf(1)), CancellationToken.None));
        Timestamp start = _network.Ledger.Now();
        await _network.Time.PassAsync(120);
        ReportRequest report = new(
            new(Guid.CreateVersion7()), EvseOf(1), start,
            [new(start.Plus(TimeSpan.FromMinutes(1)), firstWh), new(_network.Ledger.Now(), lastWh)],
            verdict.Reply!.Authorization, Reason: SessionEndReason.Driver);
        await Cpo.Reports.ReportAsync(report);
        await _network.Time.PassAsync(10);
        return Cpo.Store.Find(CpoWorld.IdOf(report))!;
    }

    private async Task<List<(long Cents, bool IsClosed)>> ReadDebtsAsync()
    {
        await _network.Time.PassAsync(BookingSeconds);
        return
        [
            .. from each in _network.CpoNode.Emsp.Bills.Read(rows => rows.Outside.ListDebts())
               orderby each.Period
               select (each.Total.Amount, each.ClosedAt is not null),
        ];
    }
}
