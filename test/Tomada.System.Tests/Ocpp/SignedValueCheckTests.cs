using System.Collections.Immutable;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using System.Xml.Linq;
using CsCheck;
using Tomada.DeviceApi;
using Tomada.Node.Roaming.SignedValues;
using Tomada.Primitives;

namespace Tomada.Ocpp.Tests;

/// <summary>Verifying OCMF and reading the keys of meters.</summary>
public sealed class SignedValueCheckTests : IDisposable
{
    private readonly SigningMeter _meter = new();

    public void Dispose() => _meter.Dispose();

    [Fact]
    public async Task Records_of_another_implementation_verify_on_all_seven_curves()
    {
        string[] lines = (await NodeScript.RunAsync(["ocmf.mjs"], [])).Trim().Split('\n');
        Assert.Equal(7, lines.Length);
        foreach (JsonElement line in lines.Select(each => JsonElement.Parse(each)))
        {
            string pem = line.Text("key")!;
            ImmutableArray<SignedValue> values = [.. line.Items("records")
                .Select(each => new SignedValue("OCMF", each.GetString()!, pem))];
            Digest hash =
                Digest.Of(Convert.FromBase64String(pem[PemEncoding.Find(pem).Base64Data]));
            Assert.Equal(line.Text("curve"), MeterKey.Load(pem).Curve);
            Assert.Equal(SignedStatus.Verified, SignedValueCheck.Of(values, hash, 12_375).Status);

            SignedValue changed = values[1] with { Data = Replace(values[1].Data, "82.5", "83.5") };
            Assert.Equal(
                SignedStatus.Invalid,
                SignedValueCheck.Of([values[0], changed], hash, 13_375).Status);
        }
    }

    [Fact]
    public void A_brainpool_curve_has_two_names() => Assert.All(
        ["ECDSA-brainpool256r1-SHA256", "ECDSA-brainpoolP256r1-SHA256"],
        name => Assert.True(MeterKey.IsAlgorithm(name)));

    [Fact]
    public void A_signature_without_DER_is_named()
    {
        string payload = SigningMeter.Payload(7, "B", 0);
        string signature = Convert.ToHexString(
            _meter.Key.SignData(Encoding.UTF8.GetBytes(payload), HashAlgorithmName.SHA256));
        SignedValue value =
            new("OCMF", $$"""OCMF|{{payload}}|{"SD":"{{signature}}"}""", _meter.KeyText);
        Assert.Contains(
            "DER", SignedValueCheck.Of([value], _meter.Hash, 0).Why, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(390, true)]
    [InlineData(410, true)]
    [InlineData(389, false)]
    [InlineData(411, false)]
    public void The_energy_is_end_minus_start(long energyWh, bool matches)
    {
        SignedVerdict verdict = SignedValueCheck.Of(_meter.Session(400), _meter.Hash, energyWh);
        Assert.Equal(matches ? SignedStatus.Verified : SignedStatus.Mismatch, verdict.Status);
        Assert.Equal(400, verdict.SignedWh);
    }

    [Theory]
    [InlineData("\"ST\":\"G\"", "\"ST\":\"M\"", "error status M")]
    [InlineData(",\"ST\":\"G\"", "", "no valid meter status")]
    [InlineData("\"EF\":\"\"", "\"EF\":\"Et\"", "must not be billed")]
    [InlineData("\"TX\":\"E\"", "\"TX\":\"X\"", "must not be billed")]
    [InlineData("\"TX\":\"E\"", "\"TX\":\"C\"", "end reading is missing")]
    [InlineData("M-1", "M-2", "different meters")]
    [InlineData("T8", "T6", "different transactions")]
    [InlineData(SigningMeter.Card, "0BADCAFE", "different transactions")]
    [InlineData("\"Wh\"", "\"mOhm\"", "no single start and end")]
    [InlineData("70400", "400", "no single start and end")]
    [InlineData("\"RD\"", "\"XD\"", "not valid OCMF")]
    public void A_correctly_signed_record_can_be_unusable(string old, string changed, string why)
    {
        SignedValue end = _meter.Sign(Replace(SigningMeter.Payload(8, "E", 70_400), old, changed));
        SignedVerdict verdict = SignedValueCheck.Of([_meter.Session(0)[0], end], _meter.Hash, 400);
        Assert.Equal(SignedStatus.Invalid, verdict.Status);
        Assert.Contains(why, verdict.Why, StringComparison.Ordinal);
        Assert.DoesNotContain(SigningMeter.Card, verdict.Why, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(29_500, true)]
    [InlineData(29_000, true)]
    [InlineData(5_000, false)]
    public void One_record_can_have_several_registers_and_omit_fields(long energyWh, bool matches)
    {
        SignedValue both = _meter.Sign("""
            {"PG":"T1","MS":"M-1","TT":"Day|Night","RD":[
             {"TX":"B","RV":100.0,"RI":"01-00:B0.08.00*FF","RU":"kWh","EF":"t","ST":"G"},
             {"TX":"R","RV":"129.5"},
             {"TX":"B","RV":0,"RI":"01-00:B3.08.00*FF","RU":"kWh"},{"TX":"R","RV":29},
             {"TX":"B","RV":0,"RI":"01-00:C3.08.00*FF","RU":"kWh"},{"TX":"R","RV":5}]}
            """);
        Assert.Equal(matches, SignedValueCheck.Of([both], _meter.Hash, energyWh).Failure is null);
    }

    [Fact]
    public void Only_the_published_key_proves_anything()
    {
        using SigningMeter other = new();
        ImmutableArray<SignedValue> values = other.Session(400);
        Assert.Equal(SignedStatus.Invalid, SignedValueCheck.Of(values, _meter.Hash, 400).Status);
        Assert.Equal(SignedStatus.Unverified, SignedValueCheck.Of(values, null, 400).Status);
        Assert.Equal(SignedStatus.Invalid, SignedValueCheck.Of(
            [.. values.Select(each => each with { PublicKey = _meter.KeyText })], _meter.Hash, 400)
            .Status);
        Assert.Equal(
            SignedStatus.Unverified,
            SignedValueCheck.Of([new("EDL", "GxsbGw==")], _meter.Hash, 400).Status);
    }

    [Fact]
    public void A_changed_character_never_throws_or_proves_another_energy()
    {
        ImmutableArray<SignedValue> values = _meter.Session(400);
        (string data, Digest hash) = (values[1].Data, _meter.Hash);
        Gen.Select(Gen.Int[0, data.Length - 1], Gen.Char["|{}[]\",:\\09a -"]).Sample((at, other) =>
        {
            SignedValue changed = values[1] with { Data = data[..at] + other + data[(at + 1)..] };
            Assert.True(
                SignedValueCheck.Of([values[0], changed], hash, 400).SignedWh is null or 400);
        }, iter: 300);
    }

    [Fact]
    public void Every_form_of_a_key_has_the_same_hash()
    {
        byte[] der = _meter.Key.ExportSubjectPublicKeyInfo();
        string[] forms =
        [
            _meter.Key.ExportSubjectPublicKeyInfoPem(), _meter.KeyText, Convert.ToBase64String(der),
            string.Join(' ', _meter.KeyText.Chunk(4).Select(each => new string(each))),
            Convert.ToHexString(der[^65..]), Convert.ToBase64String(der[^64..]),
            Convert.ToBase64String(Encoding.ASCII.GetBytes(_meter.KeyText)),
            Convert.ToBase64String(Encoding.ASCII.GetBytes($"oca:base16:asn1:{_meter.KeyText}")),
        ];
        Assert.All(forms, each => Assert.Equal(_meter.Hash, MeterKey.Load(each).Hash));

        using ECDsa p521 = ECDsa.Create(ECCurve.NamedCurves.nistP521);
        string[] wrong =
        [
            "", "meter.pem", _meter.KeyText[..^2], _meter.Key.ExportECPrivateKeyPem(),
            p521.ExportSubjectPublicKeyInfoPem(),
        ];
        Assert.All(wrong, each => Assert.Throws<FormatException>(() => MeterKey.Load(each)));
    }

    [Fact]
    public void The_exported_file_has_the_signed_text_unchanged()
    {
        ImmutableArray<SignedValue> values =
        [
            _meter.Sign(Replace(SigningMeter.Payload(7, "B", 0), "M-1\",", "<&>\",\r\n")),
            _meter.Sign(SigningMeter.Payload(8, "E", 400)) with { PublicKey = null },
        ];
        XElement[] read = [.. XDocument.Parse(TransparencyFile.Of(new(default, default, values)))
            .Root!.Elements("value")];
        Assert.Equal(
            values.Select(each => each.Data),
            read.Select(each => each.Element("signedData")!.Value));
        Assert.Equal(
            ["Transaction.Begin", "Transaction.End"],
            read.Select(each => each.Attribute("context")!.Value));
        Assert.All(read, each => Assert.Equal(_meter.KeyText, each.Element("publicKey")!.Value));
    }

    private static string Replace(string text, string old, string changed) =>
        text.Replace(old, changed, StringComparison.Ordinal);
}
