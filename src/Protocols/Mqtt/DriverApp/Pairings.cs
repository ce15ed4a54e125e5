using System.Security.Cryptography;

namespace Tomada.Node.DriverApp;

/// <summary>
/// One-time codes with which a signed-in device passes its credential to another one. All devices
/// of a driver share one secret, because an external broker keeps one password for each car. The
/// secret stays in memory here, so a restart ends all codes.
/// </summary>
internal sealed class Pairings(TimeProvider wall)
{
    // Crockford's Base32. Ten digits are 50 bits, far more than anyone can try over HTTP.
    private const string Alphabet = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";
    private const int Length = 10;

    private readonly Lock _gate = new();
    private readonly Dictionary<string, Offer> _byCode = new(StringComparer.Ordinal);
    private readonly Dictionary<string, string> _byCar = new(StringComparer.Ordinal);

    /// <summary>Creates a code that replaces the driver's last one. Null at the limit.</summary>
    public string? Create(AppCredential credential)
    {
        lock (_gate)
        {
            Remove(_byCar.GetValueOrDefault(credential.Car, ""));
            if (_byCode.Count >= DriverAppLimits.PairingsMax)
            {
                _byCode.Where(each => !IsValid(each.Value)).ToList().ForEach(x => Remove(x.Key));
            }

            string code = RandomNumberGenerator.GetString(Alphabet, Length);
            Offer offer = new(credential, wall.GetUtcNow() + DriverAppLimits.PairingValid);
            return _byCode.Count < DriverAppLimits.PairingsMax && _byCode.TryAdd(code, offer)
                ? _byCar[credential.Car] = code
                : null;
        }
    }

    /// <summary>Uses a code up. Returns null if it is unknown or has expired.</summary>
    public AppCredential? Redeem(string code)
    {
        lock (_gate)
        {
            return Remove(code) is { } offer && IsValid(offer) ? offer.Credential : null;
        }
    }

    private bool IsValid(Offer offer) => wall.GetUtcNow() < offer.Until;

    private Offer? Remove(string code)
    {
        if (_byCode.Remove(code, out Offer? offer))
        {
            _byCar.Remove(offer.Credential.Car);
        }

        return offer;
    }

    private sealed record Offer(AppCredential Credential, DateTimeOffset Until);
}
