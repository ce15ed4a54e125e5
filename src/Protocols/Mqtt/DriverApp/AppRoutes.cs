using System.Text.Json;
using Tomada.Common;
using Tomada.Node.Devices;

namespace Tomada.Node.DriverApp;

/// <summary>
/// Maps the driver app's routes. A handler returns the response body, an
/// <see cref="AppRejection"/>, or null for status 204.
/// </summary>
internal sealed class AppRoutes(
    IEndpointRouteBuilder routes, DeviceRegistry registry, TimeProvider wall)
{
    public const string Prefix = "/drive/api";

    private const string Scheme = "Bearer ";

    private readonly TokenBuckets<string> _changes = new(1, DriverAppLimits.ChangesBurst, wall);

    /// <summary>Reads "car:secret". Returns null unless it is a car's current secret.</summary>
    public AppCredential? Verify(string? text) =>
        text?.Split(':') is [var car, var secret] && registry.IsSecretOfCar(car, secret)
            ? new AppCredential(registry.Company.Value, car, secret)
            : null;

    /// <summary>Maps a route that needs no sign-in.</summary>
    public void Open(string method, string path, Func<HttpContext, object?> handle) =>
        Map(method, path, context => Task.FromResult(handle(context)));

    /// <summary>Maps a POST route that needs no sign-in.</summary>
    public void Open<T>(string path, Func<T, object?> handle)
        where T : class => Map(HttpMethods.Post, path, context => ReadAsync(context, handle));

    /// <summary>Maps a route for a driver who is signed in.</summary>
    public void Own(string method, string path, Func<AppCredential, HttpContext, object?> handle) =>
        Open(method, path, context =>
            Reject(context, out AppCredential? driver) ?? handle(driver!, context));

    /// <summary>Maps a POST route with a body, for a driver who is signed in.</summary>
    public void Own<T>(string path, Func<AppCredential, T, object?> handle)
        where T : class => Map(HttpMethods.Post, path, async context =>
        {
            // The credential is checked after the body has arrived, so it cannot be out of date.
            return await ReadAsync(context, (T body) =>
                Reject(context, out AppCredential? driver) ?? handle(driver!, body));
        });

    private static async Task<object?> ReadAsync<T>(HttpContext context, Func<T, object?> handle)
        where T : class
    {
        object? body;
        try
        {
            body = await JsonSerializer.DeserializeAsync(
                context.Request.Body, typeof(T), AppJson.Default, context.RequestAborted);
        }
        catch (JsonException malformed)
        {
            return AppRejection.Invalid($"The body is invalid at {malformed.Path}.");
        }

        return body is T read ? handle(read) : AppRejection.Invalid("The body is null.");
    }

    private AppRejection? Reject(HttpContext context, out AppCredential? driver)
    {
        string header = context.Request.Headers.Authorization.ToString();
        driver = header.StartsWith(Scheme, StringComparison.Ordinal)
            ? Verify(header[Scheme.Length..])
            : null;
        if (driver is null)
        {
            context.Response.Headers.WWWAuthenticate = Scheme.Trim();
            return AppRejection.SignedOut;
        }

        return HttpMethods.IsPost(context.Request.Method) && !_changes.TryTake(driver.Car)
            ? AppRejection.Busy
            : null;
    }

    private void Map(string method, string path, Func<HttpContext, Task<object?>> handle)
    {
        routes.MapMethods(Prefix + path, [method], (RequestDelegate)RespondAsync);

        async Task RespondAsync(HttpContext context)
        {
            HttpResponse response = context.Response;
            response.Headers.CacheControl = "no-store";
            response.Headers.Remove("Access-Control-Allow-Origin");
            object? result = await handle(context);
            if (result is null)
            {
                response.StatusCode = StatusCodes.Status204NoContent;
                return;
            }

            if (result is AppRejection rejection)
            {
                response.StatusCode = rejection.Status;
                result = new AppProblem(rejection.Code, rejection.Detail);
            }

            await response.WriteAsJsonAsync(result, result.GetType(), AppJson.Default);
        }
    }
}

/// <summary>A rejected request. The app shows its own translation of the code.</summary>
internal sealed record AppRejection(int Status, string Code, string Detail)
{
    public static AppRejection Busy { get; } = new(
        StatusCodes.Status429TooManyRequests, "BUSY", "Too many requests. Try again shortly.");

    public static AppRejection SignedOut { get; } = new(
        StatusCodes.Status401Unauthorized, "SIGNED_OUT",
        "The credential is missing or no longer valid. Sign in again.");

    public static AppRejection Invalid(string detail) =>
        new(StatusCodes.Status400BadRequest, "INVALID", detail);

    public static AppRejection NotFound(string code, string detail) =>
        new(StatusCodes.Status404NotFound, code, detail);
}
