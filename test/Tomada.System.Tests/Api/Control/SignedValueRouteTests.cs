using System.Security.Cryptography;
using System.Text.Json;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Node.Hosting;
using Tomada.Node.Roaming.SignedValues;
using Tomada.Node.Storage;
using Tomada.Primitives;

namespace Tomada.Api.Tests.Control;

/// <summary>Staff look up signed meter values and store the keys of meters.</summary>
public sealed class SignedValueRouteTests
{
    private const string Data = """OCMF|{"ID":"04A1B2C3","RD":[]}|{"SD":"00"}""";

    private static readonly TripId s_trip = new(Digest.Of([1]));

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_short_ID_finds_the_verdict_and_only_the_export_has_the_card()
    {
        await using ControlNode node = await ControlNode.StartAsync(Prepare);
        using ControlClient client = ControlClient.Open(node.DataDirectory);
        string trip = s_trip.ToString()[..8];

        JsonElement shown = await node.CallAsync($"GET /signed-values?session={trip}/2/1");
        Assert.Equal("MISMATCH", shown.GetProperty("status").GetString());
        Assert.Equal(2_000, shown.GetProperty("energyWh").GetInt64());
        Assert.DoesNotContain("04A1B2C3", shown.GetRawText(), StringComparison.Ordinal);
        Assert.Contains(
            Data, await client.ExportSignedValuesAsync($"{trip}/1/1", Stop),
            StringComparison.Ordinal);

        UserException both =
            await Assert.ThrowsAsync<UserException>(() => client.SignedValuesAsync(trip, Stop));
        Assert.Contains("matches 2 sessions", both.Message, StringComparison.Ordinal);
        await node.CallAsync("GET /signed-values?session=abc", null, 400);

        using ECDsa key = ECDsa.Create(ECCurve.NamedCurves.nistP384);
        Assert.Equal(
            new MeterKeyAnswer(Digest.Of(key.ExportSubjectPublicKeyInfo()), "secp384r1"),
            await client.AddMeterKeyAsync(key.ExportSubjectPublicKeyInfoPem(), Stop));
    }

    private static void Prepare(string dataDirectory)
    {
        using NodeStore store = NodeHost.OpenStore(dataDirectory);
        foreach (int leg in (int[])[1, 2])
        {
            SessionId session = new(new LegId(s_trip, leg), 1);
            new SignedValueStore(store).Save(
                new SignedSession(
                    session, CompanyId.Parse("br-bbb"), EvseId.Parse("br-aaa/dc-1"), leg * 1_000,
                    new SignedVerdict(SignedStatus.Mismatch, "Another energy.", 400),
                    new SignedBundle(session, Digest.Zero, [new("OCMF", Data)])),
                TimeProvider.System.GetUtcNow());
        }
    }
}
