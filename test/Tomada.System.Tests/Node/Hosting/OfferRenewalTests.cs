using Microsoft.Extensions.Logging.Abstractions;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Common.Work;
using Tomada.Node.Evses;
using Tomada.Node.Storage;
using Tomada.Primitives;

namespace Tomada.Node.Tests.Hosting;

/// <summary>Long offers renew themselves, and nothing else does.</summary>
public sealed class OfferRenewalTests
{
    private static readonly CompanyId s_self = LedgerWorld.A;
    private static readonly TimeSpan s_day = TimeSpan.FromDays(1);

    private readonly TestClock _clock = new();

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    private static Body[] Site =>
        [LedgerWorld.Site(s_self), new PutTariff(LedgerWorld.TariffOf(s_self), LedgerWorld.Price)];

    [Fact]
    public async Task A_node_keeps_its_working_EVSEs_offered_also_after_a_long_stop()
    {
        await using TestNetwork network = new(founders: 1, _clock);
        InProcessNode node = network.Add();
        await network.StartAsync(Stop);
        Timestamp until = node.Ledger.Now().Plus(EvseLimits.OfferLife);
        SetEvseAvailability[] offers =
        [
            new(Evse(1), Availability.Available, until),
            new(Evse(2), Availability.Available, until, Reservable: false),
            new(Evse(3), Availability.Inoperative, until),
            new(Evse(4), Availability.Available, node.Ledger.Now().Plus(20 * s_day)),
        ];
        foreach (Body each in Site.Concat(offers.Select(x => LedgerWorld.Plug(x.Evse)))
            .Concat(offers))
        {
            await TestClockTests.SubmitAsync(network, node, each);
        }

        for (int day = 0; day < 40; day += 4)
        {
            _clock.Advance(4 * s_day);
            await network.SettleAsync();
            await network.AdvanceAsync(EvseLimits.RenewalPause);
            await WaitForOffersAsync();
        }

        await network.TickDuringAsync(node.StopAsync());
        _clock.Advance(35 * s_day);
        await network.StartAsync(Stop);
        await WaitForOffersAsync();
        Assert.Equal(
            [(true, null), (true, false), (false, null), (false, (bool?)null)],
            node.Ledger.State.Evses.Values.Select(
                each => (each.AvailableUntil > node.Ledger.Now(), each.Reservable)));

        async Task WaitForOffersAsync()
        {
            for (int i = 0; i < 3; i++)
            {
                await network.AdvanceAsync(EvseLimits.RenewalPeriod);
            }

            Assert.True(node.Ledger.State.Evses[Evse(1)].IsOffered(node.Ledger.Now()));
        }
    }

    [Fact]
    public async Task Renewals_come_in_batches_and_leave_a_pending_change_alone()
    {
        using LocalLedger ledger = new(s_self, Rules.Default, _clock);
        using TempDirectory data = new();
        using NodeStore store = NodeStore.Open(data.Path, [OfferRenewer.Extension]);
        using CancellationTokenSource stop = CancellationTokenSource.CreateLinkedTokenSource(Stop);
        using Supervisor tasks = new(_clock, NullLogger.Instance, stop.Token);
        Timestamp until = ledger.Now().Plus(EvseLimits.OfferLife);
        Array.ForEach(Site, each => ledger.Submit(each));
        for (int i = 1; i <= EvseLimits.RenewalsMax + 2; i++)
        {
            LocationId site = new(s_self, $"site-{i / 10}");
            ledger.Submit(LedgerWorld.Site(s_self) with { Location = site });
            ledger.Submit(LedgerWorld.Plug(Evse(i)) with { Location = site });
            ledger.Submit(new SetEvseAvailability(Evse(i), Availability.OutOfOrder, until));
        }

        RecentOffers recent = new(_clock);
        tasks.Add(new OfferRenewer(ledger.Desk, recent, store, () => true).CreateWorker());
        Task running = tasks.RunAsync(CancellationToken.None);
        await PassAsync(TimeSpan.Zero);
        ledger.Pass(16 * s_day);
        Assert.Equal(0, await PassAsync(EvseLimits.RenewalPeriod));

        recent.Note(new SetEvseAvailability(Evse(1), Availability.Inoperative, until));
        Assert.Equal(EvseLimits.RenewalsMax, await PassAsync(EvseLimits.RenewalPeriod));
        Assert.Equal(EvseLimits.RenewalsMax + 1, await PassAsync(EvseLimits.RenewalPause));
        Assert.Equal(until, ledger.State.Evses[Evse(1)].AvailableUntil);
        Assert.All(
            ledger.State.Evses.Values, x => Assert.Equal(Availability.OutOfOrder, x.Availability));
        await stop.CancelAsync();
        await running;

        async Task<int> PassAsync(TimeSpan time)
        {
            _clock.Advance(time);
            await Eventually.UntilAsync(() => !tasks.ListBusy().Any());
            return ledger.State.Evses.Values.Count(each => each.AvailableUntil > until);
        }
    }

    [Fact]
    public async Task A_long_closure_of_a_backends_EVSE_is_renewed_so_that_it_stays_closed()
    {
        using LocalLedger ledger = new(s_self, Rules.Default, _clock);
        using TempDirectory data = new();
        using NodeStore store = NodeStore.Open(data.Path, [OfferRenewer.Extension]);
        using CancellationTokenSource stop = CancellationTokenSource.CreateLinkedTokenSource(Stop);
        using Supervisor tasks = new(_clock, NullLogger.Instance, stop.Token);
        Timestamp until = ledger.Now().Plus(EvseLimits.OfferLife);
        SetEvseAvailability[] modes =
        [
            new(Evse(1), Availability.Inoperative, until),
            new(Evse(2), Availability.Inoperative, ledger.Now().Plus(20 * s_day)),
            new(Evse(3), Availability.Available, until),
        ];
        Body[] plugs = [.. modes.Select(x => LedgerWorld.Plug(x.Evse) with { StationKey = null })];
        Array.ForEach([.. Site, .. plugs, .. modes], each => ledger.Submit(each));
        tasks.Add(new OfferRenewer(ledger.Desk, new(_clock), store, () => true).CreateWorker());
        Task running = tasks.RunAsync(CancellationToken.None);

        foreach (TimeSpan time in (TimeSpan[])[TimeSpan.Zero, 16 * s_day])
        {
            ledger.Pass(time);
            _clock.Advance(EvseLimits.RenewalPeriod);
            await Eventually.UntilAsync(() => !tasks.ListBusy().Any());
        }

        Assert.Equal(
            modes.Select(each => (each.Availability, each.Evse == Evse(1))),
            ledger.State.Evses.Values.Select(x => (x.Availability, x.AvailableUntil > until)));
        await stop.CancelAsync();
        await running;
    }

    private static EvseId Evse(int number) => LedgerWorld.Evse(s_self, number);
}
