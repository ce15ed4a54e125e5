using System.Buffers.Text;
using System.Security.Cryptography;
using Tomada.DeviceApi;
using Tomada.Node.Devices;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage;

namespace Tomada.Node.DriverApp.Push;

/// <summary>
/// Stores drivers' push subscriptions. Each is tied to the secret that created it, so a phone that
/// was signed out or revoked gets no more notifications.
/// </summary>
internal sealed class Subscriptions(NodeStore store, DeviceRegistry registry, AppSettings settings)
{
    // RFC 8291: an uncompressed P-256 point, and a 16-byte secret.
    private const int KeySize = 65;
    private const int AuthSize = 16;

    public AppRejection? Add(string driver, AppSubscription wanted)
    {
        if (!settings.Current.Push.Allows(wanted.Endpoint))
        {
            return new AppRejection(
                StatusCodes.Status403Forbidden, "PUSH_SERVICE",
                Uri.TryCreate(wanted.Endpoint, UriKind.Absolute, out Uri? url)
                    ? $"This node does not send notifications to the push service {url.Host}."
                    : "The endpoint is not the URL of a push service.");
        }

        if (!HasValidKeys(wanted) || wanted.Language is not ("en" or "pt-BR"))
        {
            return AppRejection.Invalid("Send the keys of RFC 8291, and the language en or pt-BR.");
        }

        // The app sends its subscription on every connection, which should not cost a write.
        if (Of(driver).Contains(wanted))
        {
            return null;
        }

        store.Write(db =>
        {
            db.Execute("DELETE FROM push_subscriptions WHERE endpoint = ?1", wanted.Endpoint);
            db.Execute(
                "INSERT INTO push_subscriptions VALUES (NULL, ?1, ?2, ?3, ?4, ?5, ?6)",
                wanted.Endpoint, driver, CredentialOf(driver), wanted.Key, wanted.Auth,
                wanted.Language);
            return db.Execute(
                "DELETE FROM push_subscriptions WHERE number IN (SELECT number FROM "
                    + "push_subscriptions WHERE driver = ?1 ORDER BY number DESC LIMIT ?2, -1)",
                driver, DriverAppLimits.SubscriptionsMax);
        });
        return null;
    }

    /// <summary>Returns the subscriptions of the devices that are signed in.</summary>
    public List<AppSubscription> Of(string driver) => store.Read(db => db.Select(
        "SELECT endpoint, p256dh, auth, language FROM push_subscriptions "
            + "WHERE driver = ?1 AND credential = ?2 AND ?2 != '' ORDER BY number",
        row => new AppSubscription(
            row.GetString(0), row.GetString(1), row.GetString(2), row.GetString(3)),
        driver, CredentialOf(driver)));

    public void Remove(string driver, string endpoint) => store.Write(db => db.Execute(
        "DELETE FROM push_subscriptions WHERE driver = ?1 AND endpoint = ?2", driver, endpoint));

    public int Erase(string driver) =>
        store.Write(db => db.Execute("DELETE FROM push_subscriptions WHERE driver = ?1", driver));

    private static bool HasValidKeys(AppSubscription wanted)
    {
        try
        {
            byte[] key = Base64Url.DecodeFromChars(wanted.Key);
            if (key is not { Length: KeySize } or not [4, ..])
            {
                return false;
            }

            // This throws if the point is not on the curve.
            ECDiffieHellman.Create(new ECParameters
            {
                Curve = ECCurve.NamedCurves.nistP256,
                Q = new ECPoint { X = key[1..33], Y = key[33..] },
            }).Dispose();
            return Base64Url.DecodeFromChars(wanted.Auth).Length == AuthSize;
        }
        catch (Exception invalid) when (invalid is FormatException or CryptographicException)
        {
            return false;
        }
    }

    private string CredentialOf(string driver) =>
        registry.VersionOfSecret(new DeviceAddress(registry.Company, DeviceKind.Car, driver)) ?? "";
}
