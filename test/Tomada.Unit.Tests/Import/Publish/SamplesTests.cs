using System.Text;
using Tomada.Cli.Publish;
using Tomada.Devices;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Import.Tests.Publish;

/// <summary>What <c>tomada company sample</c> prints is taken as it is.</summary>
public class SamplesTests
{
    private static readonly SampleValues s_filled = new(
        "br-xyz", "dir", "127.0.0.1:1883", new string('a', 64), new string('b', 64),
        Timestamp.Parse("2026-12-23T12:00:00.000Z"));

    private static readonly (string Kind, Func<byte[], string?> WhyNot)[] s_readers =
    [
        ("location", content => WhyNot(content, PutLocation.Codec)),
        ("tariff", content => OcpiTariffContent.Read(
            content, "tariff.json", CompanyId.Parse("br-xyz")) is null ? "nothing" : null),
        ("stations", content => WhyNot(content, FleetConfig.Codec)),
        ("evse", content => WhyNot(content, PutEvse.Codec)),
        ("offer", content => WhyNot(content, SetEvseAvailability.Codec)),
        ("car", content => WhyNot(content, CarConfig.Codec)),
    ];

    [Fact]
    public void Every_sample_is_read_by_the_command_that_it_is_for()
    {
        Assert.Equal(Samples.Kinds.Select(each => each.Name), s_readers.Select(each => each.Kind));
        Assert.All(s_readers, each => Assert.Null(each.WhyNot(Sample(each.Kind, s_filled))));
    }

    [Theory]
    [InlineData("stations", "secret")]
    [InlineData("car", "secret")]
    [InlineData("evse", "stationKey")]
    public void What_only_its_owner_can_fill_in_is_asked_for_by_name(string kind, string field)
    {
        byte[] sample = Sample(kind, SampleValues.Of(null, null, null, TimeProvider.System));
        Assert.Contains(
            field,
            s_readers.Single(each => each.Kind == kind).WhyNot(sample),
            StringComparison.Ordinal);
    }

    private static byte[] Sample(string kind, SampleValues values) =>
        Encoding.UTF8.GetBytes(Samples.Write(kind, values));

    private static string? WhyNot<T>(byte[] content, Codec<T> codec) =>
        SavedJson.TryRead(content, codec, out _, out string? why) ? null : why;
}
