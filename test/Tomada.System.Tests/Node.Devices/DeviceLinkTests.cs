using Microsoft.Extensions.Time.Testing;
using Tomada.DeviceApi;
using Tomada.Devices;
using Tomada.Node.Devices.Broker;

namespace Tomada.Node.Devices.Tests;

public class DeviceLinkTests
{
    private static readonly TimeSpan s_watchdog = Eventually.Timeout;

    [Fact]
    public async Task A_connection_that_is_lost_while_it_is_made_is_not_taken_for_one()
    {
        CancellationToken stop = TestContext.Current.CancellationToken;
        await using BrokerWorld world = await BrokerWorld.StartAsync();
        Directory.CreateDirectory(world.LinkOf(BrokerWorld.Car).Folder);
        await using DeviceLink link = new(world.LinkOf(BrokerWorld.Car));
        TaskCompletionSource cut = new(TaskCreationOptions.RunContinuationsAsynchronously);
        TaskCompletionSource offline = new(TaskCreationOptions.RunContinuationsAsynchronously);
        link.OnConnected = async _ =>
        {
            if (!cut.Task.IsCompleted)
            {
                await link.CutAsync();
                // The library tells of it when it comes to it: here, before the connection is made.
                await link.Lost.WaitAsync(s_watchdog, stop);
                cut.SetResult();
            }
        };
        link.OnOffline = _ => offline.TrySetResult();
        using CancellationTokenSource over = CancellationTokenSource.CreateLinkedTokenSource(stop);
        Task running = link.RunAsync(over.Token);
        await offline.Task.WaitAsync(s_watchdog, stop);

        // Whoever thought that the connection is there would try without end, and never let go.
        Task<Task<Reply>> begun = Task.Factory.StartNew(
            () => link.RequestAsync(RequestOp.History, new HistoryRequest(), stop),
            stop,
            TaskCreationOptions.LongRunning,
            TaskScheduler.Default);
        Task<Reply> asking = await begun.WaitAsync(s_watchdog, stop);
        Assert.False(asking.IsCompleted);

        link.Restore();
        Received asked;
        do
        {
            asked = await world.NextAsync().WaitAsync(s_watchdog, stop);
        }
        while (asked.Topic is not UpTopic.Request);

        Assert.True(world.Broker.TrySend(
            BrokerWorld.Car, new DownTopic.Reply(RequestOp.History), world.Broker.NewId(),
            Reply.Done(asked.Envelope.Id)));
        Assert.True((await asking.WaitAsync(s_watchdog, stop)).Ok);
        await over.CancelAsync();
        await running.WaitAsync(s_watchdog, stop);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_link_sends_heartbeats_unless_the_broker_knows_it_as_its_own(bool isOwn)
    {
        CancellationToken stop = TestContext.Current.CancellationToken;
        FakeTimeProvider wall = new(TimeProvider.System.GetUtcNow());
        await using BrokerWorld world = await BrokerWorld.StartAsync();
        await using DeviceLink link = new(
            world.LinkOf(BrokerWorld.Station) with { IsBrokerInProcess = isOwn, Wall = wall });
        using CancellationTokenSource over = CancellationTokenSource.CreateLinkedTokenSource(stop);
        Task running = link.RunAsync(over.Token);
        await link.WaitForConnectionAsync(stop).WaitAsync(s_watchdog, stop);
        Assert.Equal(isOwn, world.Broker.IsInProcess(BrokerWorld.Station));

        wall.Advance(DeviceLimits.HeartbeatInterval);
        Assert.IsType<UpTopic.State>((await world.NextAsync().WaitAsync(s_watchdog, stop)).Topic);
        await (isOwn ? over.CancelAsync() : Task.CompletedTask);
        UpTopic next = (await world.NextAsync().WaitAsync(s_watchdog, stop)).Topic;
        Assert.Equal(isOwn ? new UpTopic.State() : new UpTopic.Heartbeat(), next);

        await over.CancelAsync();
        await running.WaitAsync(s_watchdog, stop);
        await Eventually.UntilAsync(() => !world.Broker.IsInProcess(BrokerWorld.Station));
    }

    [Fact]
    public async Task After_a_restart_of_the_node_a_device_repeats_itself_on_the_same_connection()
    {
        CancellationToken stop = TestContext.Current.CancellationToken;
        NodeBody node = BrokerWorld.Node;
        await using BrokerWorld world = await BrokerWorld.StartAsync(node: () => node);
        await using DeviceLink link = new(world.LinkOf(BrokerWorld.Car));
        int introductions = 0;
        link.OnConnected = _ => Task.FromResult(++introductions);
        using CancellationTokenSource over = CancellationTokenSource.CreateLinkedTokenSource(stop);
        Task running = link.RunAsync(over.Token);
        await link.WaitForNetworkAsync(stop).WaitAsync(s_watchdog, stop);
        _ = link.RequestAsync(RequestOp.History, new HistoryRequest(), over.Token);
        MessageId first = await NextRequestAsync();
        Task lost = link.Lost;

        node = node with { Epoch = node.Epoch + 1 };
        world.Broker.AnnounceNode();

        Assert.Equal(first, await NextRequestAsync());
        Assert.Equal(2, introductions);
        Assert.False(lost.IsCompleted);
        await over.CancelAsync();
        await running.WaitAsync(s_watchdog, stop);

        async Task<MessageId> NextRequestAsync() =>
            await world.NextAsync().WaitAsync(s_watchdog, stop) is { Topic: UpTopic.Request } next
                ? next.Envelope.Id
                : await NextRequestAsync();
    }

    [Fact]
    public async Task A_device_with_a_full_inbox_still_gets_replies_and_can_stop()
    {
        CancellationToken stop = TestContext.Current.CancellationToken;
        await using BrokerWorld world = await BrokerWorld.StartAsync();
        await using DeviceLink link = new(world.LinkOf(BrokerWorld.Station));
        using CancellationTokenSource over = CancellationTokenSource.CreateLinkedTokenSource(stop);
        Task running = link.RunAsync(over.Token);
        await link.WaitForNetworkAsync(stop).WaitAsync(s_watchdog, stop);

        // Nobody reads the inbox. The replies pace the commands, so that the broker drops none.
        for (int sent = 0; sent <= ClientLimits.InboxMax; sent++)
        {
            Assert.True(world.Broker.TrySend(
                BrokerWorld.Station, new DownTopic.Command(CommandOp.Resend), world.Broker.NewId(),
                Reply.Done(world.Broker.NewId())));
            if (sent % 100 == 0)
            {
                await AskAsync().WaitAsync(s_watchdog, stop);
            }
        }

        Assert.Equal(ClientLimits.InboxMax, link.Inbox.Count);
        await over.CancelAsync();
        await running.WaitAsync(s_watchdog, stop);

        async Task AskAsync()
        {
            Task<Reply> asking = link.RequestAsync(
                RequestOp.Boot, new BootRequest("model", "1"), stop);
            Received asked;
            do
            {
                asked = await world.NextAsync();
            }
            while (asked.Topic is not UpTopic.Request);

            Assert.True(world.Broker.TrySend(
                BrokerWorld.Station, new DownTopic.Reply(RequestOp.Boot), world.Broker.NewId(),
                Reply.Done(asked.Envelope.Id)));
            await asking;
        }
    }

    [Fact]
    public async Task While_the_network_is_cut_nothing_is_sent_and_afterwards_everything_is()
    {
        CancellationToken stop = TestContext.Current.CancellationToken;
        await using BrokerWorld world = await BrokerWorld.StartAsync();
        Directory.CreateDirectory(world.LinkOf(BrokerWorld.Station).Folder);
        await using DeviceLink link = new(world.LinkOf(BrokerWorld.Station));
        using CancellationTokenSource over = CancellationTokenSource.CreateLinkedTokenSource(stop);
        await link.CutAsync();
        Task running = link.RunAsync(over.Token);
        Task<Published> published = link.PublishAsync(
            new UpTopic.State(), new StateBody(true, "test"), stop);
        Assert.False(link.IsConnected);
        Assert.False((await link.PublishAsync(
            new UpTopic.Meter("dc-1"), new MeterBody(1, 0), stop)).Accepted);
        Assert.False(published.IsCompleted);

        link.Restore();
        Assert.True((await published.WaitAsync(s_watchdog, stop)).Accepted);
        await over.CancelAsync();
        await running.WaitAsync(s_watchdog, stop);
    }

    [Fact]
    public async Task A_stations_request_times_out_on_the_stations_own_clock()
    {
        await using BrokerWorld world = await BrokerWorld.StartAsync();
        TimerRecorder wall = new();
        LinkOptions options = world.LinkOf(BrokerWorld.Station) with { Wall = wall };
        Directory.CreateDirectory(options.Folder);
        await using DeviceLink link = new(options);
        Task<CardDecision> asking = new NodeRequests(link).AuthorizeAsync(
            new AuthorizeRequest("04A2B3C4"), TestContext.Current.CancellationToken);
        Assert.Contains(ClientLimits.AuthorizeTimeout, wall.DueTimes);
        Assert.False(asking.IsCompleted);

        wall.Advance(ClientLimits.AuthorizeTimeout);
        Assert.False((await asking).IsAnswered);
    }

    private sealed class TimerRecorder : FakeTimeProvider
    {
        public List<TimeSpan> DueTimes { get; } = [];

        public override ITimer CreateTimer(
            TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
        {
            DueTimes.Add(dueTime);
            return base.CreateTimer(callback, state, dueTime, period);
        }
    }
}
