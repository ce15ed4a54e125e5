using System.Collections.Immutable;
using System.Security.Cryptography;
using System.Text;
using Tomada.DeviceApi;
using Tomada.Primitives;

namespace Tomada.Testing;

/// <summary>A meter that signs OCMF with a new P-256 key.</summary>
internal sealed class SigningMeter : IDisposable
{
    public const string Card = "04A1B2C3";

    public ECDsa Key { get; } = ECDsa.Create(ECCurve.NamedCurves.nistP256);

    public string KeyText => Convert.ToHexString(Key.ExportSubjectPublicKeyInfo());

    public Digest Hash => Digest.Of(Key.ExportSubjectPublicKeyInfo());

    public static string Payload(int page, string type, long wh) => $$"""
        {"PG":"T{{page}}","MS":"M-1","IS":true,"IT":"ISO14443","ID":"{{Card}}",
         "RD":[{"TX":"{{type}}","RV":{{wh}},"RI":"1-b:1.8.0","RU":"Wh","EF":"","ST":"G"}]}
        """;

    public SignedValue Sign(string payload)
    {
        string signature = Convert.ToHexString(Key.SignData(
            Encoding.UTF8.GetBytes(payload), HashAlgorithmName.SHA256,
            DSASignatureFormat.Rfc3279DerSequence));
        return new SignedValue("OCMF", $$"""OCMF|{{payload}}|{"SD":"{{signature}}"}""", KeyText);
    }

    public ImmutableArray<SignedValue> Session(long energyWh) =>
        [Sign(Payload(7, "B", 70_000)), Sign(Payload(8, "E", 70_000 + energyWh))];

    public void Dispose() => Key.Dispose();
}
