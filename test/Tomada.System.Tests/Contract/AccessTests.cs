using System.Collections.Concurrent;
using System.Collections.Immutable;
using MQTTnet;
using MQTTnet.Protocol;
using Tomada.DeviceApi;
using Tomada.DeviceApi.Contract;
using Tomada.Primitives;

namespace Tomada.Contract.Tests;

/// <summary>
/// A device tries to write and to read every topic of the contract that is not its own, at both
/// kinds of broker: whatever it is told, nothing foreign comes to it and nothing of it to others.
/// </summary>
public class AccessTests
{
    private static readonly string s_session = new string('a', 64) + "-1-1";

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(Company.Embedded, DeviceKind.Car)]
    [InlineData(Company.Embedded, DeviceKind.Station)]
    [InlineData(Company.External, DeviceKind.Car)]
    [InlineData(Company.External, DeviceKind.Station)]
    public async Task No_device_reads_or_writes_a_topic_that_is_not_its_own(
        string mode, DeviceKind kind)
    {
        await using Company company = await Company.StartAsync(mode);
        DeviceAddress own = new(Company.Id, kind, "one");
        DeviceAddress[] others =
        [
            new(Company.Id, DeviceKind.Car, "two"), new(Company.Id, DeviceKind.Station, "two"),
        ];
        await using Device thief = await Device.ConnectAsync(company, own);
        await using Device car = await Device.ConnectAsync(company, others[0]);
        await using Device station = await Device.ConnectAsync(company, others[1]);
        ImmutableArray<string> foreign =
        [
            .. others.Append(own with { Company = CompanyId.Parse("br-bbb") }).SelectMany(TopicsOf),

            // Its own branch, the wrong way round.
            .. DeviceContract.Messages.Where(each => !each.IsUp).Select(each => Topic(own, each)),
        ];
        await TryAsync(thief, own, foreign);

        // What the others say and hear now is all that there could be to take.
        foreach (DeviceAddress other in others)
        {
            Device device = other == others[0] ? car : station;
            foreach (DeviceMessage message in DeviceContract.Messages.Where(
                each => each.IsUp && each.Kinds.Contains(other.Kind)))
            {
                await device.PublishAsync(Topic(other, message), "theirs");
            }

            company.Handlers.Broker.TrySend(
                other, new DownTopic.Reply(RequestOp.Boot), company.Handlers.Broker.NewId(),
                Reply.Done(company.Handlers.Broker.NewId()));
            await device.HeardAsync(other.DownPrefix + "reply/boot");
        }

        // Behind everything before it on the same connection.
        company.Handlers.Broker.TrySend(
            own, new DownTopic.Reply(RequestOp.Boot), company.Handlers.Broker.NewId(),
            Reply.Done(company.Handlers.Broker.NewId()));
        await thief.HeardAsync(own.DownPrefix + "reply/boot");
        Assert.All(thief.Topics, topic => Assert.StartsWith(
            own.DownPrefix, topic, StringComparison.Ordinal));
        Assert.DoesNotContain(
            car.Payloads.Concat(station.Payloads),
            each => each.Contains("stolen", StringComparison.Ordinal));

        // What the others said is no JSON: the only state that could be kept is a stolen one.
        Assert.Equal(0, company.Kept("state"));
    }

    private static async Task TryAsync(
        Device thief, DeviceAddress own, ImmutableArray<string> foreign)
    {
        IEnumerable<string> read = foreign
            .Where(each => !each.StartsWith(own.DownPrefix, StringComparison.Ordinal))
            .Append(own.UpPrefix + "#").Append("#");
        foreach (string topic in read)
        {
            await thief.SubscribeAsync(topic);
        }

        foreach (string topic in foreign)
        {
            await thief.PublishAsync(topic, Stolen());
        }
    }

    [Fact]
    public async Task No_device_takes_messages_from_the_nodes_share_of_a_broker()
    {
        await using Company company = await Company.StartAsync(Company.External);
        DeviceAddress own = new(Company.Id, DeviceKind.Car, "one");
        DeviceAddress other = own with { Id = "two" };
        await using Device thief = await Device.ConnectAsync(company, own);
        await using Device car = await Device.ConnectAsync(company, other);
        await thief.SubscribeAsync($"$share/tomada/{DeviceAddress.Root}{Company.Id}/+/+/up/#");
        const int Said = 40;
        for (int i = 0; i < Said; i++)
        {
            await car.PublishAsync(other.UpPrefix + "state", Stolen());
        }

        await Eventually.UntilAsync(() => company.Kept("state"), kept => kept >= Said);
    }

    private static string Stolen() => System.Text.Encoding.UTF8.GetString(Envelope.Encode(
        new MessageId(Guid.CreateVersion7()), Timestamp.Parse("2026-11-23T14:00:00Z"), 1, 1,
        new StateBody(true, "stolen")));

    private static IEnumerable<string> TopicsOf(DeviceAddress device) =>
        DeviceContract.Messages.Select(each => Topic(device, each));

    private static string Topic(DeviceAddress device, DeviceMessage message) =>
        device.Prefix + message.Path.Replace("{uid}", "dc-1", StringComparison.Ordinal)
            .Replace("{session}", s_session, StringComparison.Ordinal);

    private sealed class Device : IAsyncDisposable
    {
        private readonly IMqttClient _client = new MqttClientFactory().CreateMqttClient();
        private readonly ConcurrentQueue<(string Topic, string Payload)> _heard = new();
        private readonly ConcurrentDictionary<string, TaskCompletionSource> _awaited =
            new(StringComparer.Ordinal);

        public IEnumerable<string> Topics => _heard.Select(each => each.Topic);

        public IEnumerable<string> Payloads => _heard.Select(each => each.Payload);

        public static async Task<Device> ConnectAsync(Company company, DeviceAddress address)
        {
            string secret = await company.EnrollAsync(address.Kind, address.Id);
            Device device = new();
            device._client.ApplicationMessageReceivedAsync += args =>
            {
                string topic = args.ApplicationMessage.Topic;
                device._heard.Enqueue((topic, args.ApplicationMessage.ConvertPayloadToString()));
                device.Of(topic).TrySetResult();
                return Task.CompletedTask;
            };
            await device._client.ConnectAsync(
                new MqttClientOptionsBuilder().WithEndPoint(company.Plain)
                    .WithProtocolVersion(MQTTnet.Formatter.MqttProtocolVersion.V500)
                    .WithClientId(address.User).WithCredentials(address.User, secret).Build(),
                Stop);
            await device.SubscribeAsync(address.DownPrefix + "#");
            await device.HeardAsync(address.DownPrefix + "node");
            return device;
        }

        public Task HeardAsync(string topic) => Of(topic).Task.WaitAsync(Stop);

        /// <summary>Whatever the answer is: what counts is what comes.</summary>
        public Task<MqttClientSubscribeResult> SubscribeAsync(string filter) =>
            _client.SubscribeAsync(filter, MqttQualityOfServiceLevel.AtLeastOnce, Stop);

        public Task<MqttClientPublishResult> PublishAsync(string topic, string payload) =>
            _client.PublishStringAsync(
                topic, payload, MqttQualityOfServiceLevel.AtLeastOnce, cancellationToken: Stop);

        public async ValueTask DisposeAsync()
        {
            await _client.DisconnectAsync();
            _client.Dispose();
        }

        private TaskCompletionSource Of(string topic) => _awaited.GetOrAdd(
            topic, _ => new TaskCompletionSource(
                TaskCreationOptions.RunContinuationsAsynchronously));
    }
}
