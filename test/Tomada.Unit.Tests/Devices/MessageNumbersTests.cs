using Tomada.DeviceApi;
using Tomada.Primitives;

namespace Tomada.Devices.Tests;

public sealed class MessageNumbersTests
{
    [Fact]
    public void A_station_keeps_its_final_reports_and_only_the_newest_progress()
    {
        using TempDirectory folder = new();
        MessageNumbers numbers = new(folder.Path);
        MessageId id = new(Guid.CreateVersion7());
        Timestamp at = new(1_800_000_000_000);
        for (int sequence = 1; sequence <= 100; sequence++)
        {
            ReportRequest report = new(
                id, EvseId.Parse("br-aaa/dc-1"), at, [new(at, sequence)], Free: true,
                Reason: sequence == 3 ? Enum.GetValues<SessionEndReason>()[0] : null);
            numbers.Encode(new UpTopic.Request(RequestOp.Report), id, at, report);
        }

        Assert.Equal(
            [3, .. Enumerable.Range(85, 16)],
            numbers.SentIn(new(Bs: 1, FromSeq: 1, UntilSeq: 101))
                .Select(each => (int)each.Sequence));
    }
}
