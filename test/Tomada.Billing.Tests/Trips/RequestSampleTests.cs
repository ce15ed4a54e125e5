using System.Text;
using Tomada.DeviceApi;
using Tomada.DeviceApi.Contract;
using Tomada.Devices;
using Tomada.Primitives;

namespace Tomada.Billing.Tests.Trips;

/// <summary>An author of an app can send the published samples as they are.</summary>
public sealed class RequestSampleTests
{
    private static string Folder
    {
        get
        {
            string root = AppContext.BaseDirectory;
            while (!File.Exists(Path.Combine(root, "Tomada.slnx")))
            {
                root = Path.GetDirectoryName(root)!;
            }

            return Path.Combine(root, "spec", "devices", "samples");
        }
    }

    public static TheoryData<string> Files() =>
        [.. Directory.GetFiles(Folder, "request-*.json").Select(each => Path.GetFileName(each))];

    [Theory]
    [MemberData(nameof(Files))]
    public async Task A_node_understands_the_sample(string file)
    {
        CancellationToken stop = TestContext.Current.CancellationToken;
        RequestOp op = Enum.Parse<RequestOp>(file["request-".Length..^".json".Length], true);
        DeviceMessage message = DeviceContract.Of(new UpTopic.Request(op));
        EvseId evse = EvseId.Parse("br-bbb/dc-1");
        await using TripWorld world =
            await TripWorld.StartAsync(other: evse.Company, withRoads: true);

        // The EVSE's company has no node here, so a reservation of it would wait for an answer.
        if (op != RequestOp.Reserve)
        {
            world.Ledger.Offer(evse, null, world.Ledger.Now().Plus(TimeSpan.FromDays(3)));
        }

        // No fixed date stays in the future, so this is the one thing that a sender must change.
        string tomorrow = world.Ledger.Now().Plus(TimeSpan.FromDays(1)).ToString()[..10];
        byte[] payload = Encoding.UTF8.GetBytes(File.ReadAllText(Path.Combine(Folder, file))
            .Replace("2026-11-23", tomorrow, StringComparison.Ordinal));
        Assert.True(Envelope.TryDecode(payload, out Envelope? sample, out string? why), why);
        object? body = message.Read(sample, out why);
        Assert.True(body is not null, why);
        foreach (DeviceKind kind in message.Kinds)
        {
            DeviceLink link = world.AddDevice(kind);
            Reply reply = await (Task<Reply>)typeof(DeviceLink)
                .GetMethod(nameof(DeviceLink.RequestAsync))!.MakeGenericMethod(body.GetType())
                .Invoke(link, [op, body, stop, null, sample.Id])!;
            Assert.False(
                reply.Code is ReplyCode.Invalid or ReplyCode.Internal, $"{kind}: {reply.Why}");
        }
    }
}
