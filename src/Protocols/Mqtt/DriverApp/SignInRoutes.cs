using Tomada.Node.Devices;

namespace Tomada.Node.DriverApp;

/// <summary>The routes that keep a driver signed in, and that add or remove devices.</summary>
internal static class SignInRoutes
{
    private const string Session = "/session";

    public static void MapSignIn(
        this AppRoutes routes, DeviceRegistry registry, TimeProvider wall, ILogger logger)
    {
        // Safari deletes what scripts store after seven days, but keeps a cookie from the server.
        // The cookie authorizes nothing but reading it back, so no request can be forged with it.
        // Its name has the company, because browsers share cookies between the ports of a host.
        string cookie = $"tomada-driver-{registry.Company}";
        routes.Open(
            HttpMethods.Get, Session, context => routes.Verify(context.Request.Cookies[cookie]));
        routes.Own(HttpMethods.Put, Session, (driver, context) =>
        {
            CookieOptions options = OptionsFor(context.Request);
            options.MaxAge = DriverAppLimits.CookieKept;
            context.Response.Cookies.Append(cookie, $"{driver.Car}:{driver.Secret}", options);
            return null;
        });
        routes.Open(HttpMethods.Delete, Session, context =>
        {
            context.Response.Cookies.Delete(cookie, OptionsFor(context.Request));
            return null;
        });

        Pairings pairings = new(wall);
        routes.Own(HttpMethods.Post, "/pairings", (driver, _) => pairings.Create(driver) is { } code
            ? new AppPairing(code, (int)DriverAppLimits.PairingValid.TotalMinutes)
            : AppRejection.Busy);
        routes.Open("/pairings/redeemed", (AppPairing pairing) =>
            pairings.Redeem(pairing.Code) is { } found
            && registry.IsSecretOfCar(found.Car, found.Secret)
                ? found
                : AppRejection.NotFound(
                    "UNKNOWN_CODE", "The code is wrong, used or expired. Create a new one."));
        routes.Own(HttpMethods.Post, "/secret", (driver, _) =>
        {
            if (registry.RenewSecret(driver.Car, driver.Secret) is not { } renewed)
            {
                return AppRejection.SignedOut;
            }

            SecurityLog.SignedOut(logger, driver.Car);
            return driver with { Secret = renewed };
        });
    }

    private static CookieOptions OptionsFor(HttpRequest request) => new()
    {
        Path = AppRoutes.Prefix + Session,
        HttpOnly = true,
        SameSite = SameSiteMode.Strict,
        // The origin shows HTTPS also behind a proxy that is not listed in trustedProxies.
        Secure = request.IsHttps
            || request.Headers.Origin.ToString().StartsWith("https:", StringComparison.Ordinal),
    };
}
