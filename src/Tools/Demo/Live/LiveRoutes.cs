using System.Security.Cryptography;
using System.Text;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Extensions;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Demo.Scenario;

namespace Tomada.Demo.Live;

/// <summary>
/// The routes of the live page. Only the demo's process has them, and all but the redirects to
/// public data need the key in the page's link.
/// </summary>
internal sealed class LiveRoutes(
    DemoWorld world, LiveActions actions, Visitor visitor,
    Func<CancellationToken, Task<LiveState>> read)
{
    public const string Page = "/demo";

    private readonly string _key = RandomNumberGenerator.GetHexString(32, lowercase: true);

    public string PathAndKey => $"{Page}?key={_key}";

    public void Map(WebApplication application)
    {
        // The page reads blocks and map tiles as the explorer does, from any node that is up.
        application.MapGet(
            "/v1/{**path}",
            context => ToNodeAsync(context, context.Request.GetEncodedPathAndQuery()));
        application.MapGet("/", context => ToNodeAsync(context, $"/{LanguageOf(context)}"));
        application.MapGet($"{Page}/state", WithKey(SendStateAsync));
        application.MapGet($"{Page}/driver", WithKey(OpenDriverAppAsync));
        application.MapGet($"{Page}/staff/{{name}}", WithKey(OpenStaffAppAsync));
        application.MapPost($"{Page}/actions/{{**name}}", WithKey(ActAsync));
    }

    private static string NameOf(HttpContext context) => $"{context.Request.RouteValues["name"]}";

    /// <summary>Passes the page's language on to an app, whose origin has its own settings.
    /// </summary>
    private static QueryString LanguageOf(HttpContext context) =>
        context.Request.Query["lang"] is [{ } language]
            ? QueryString.Create("lang", language)
            : QueryString.Empty;

    private static void OpenApp(HttpContext context, Uri link) => context.Response.Redirect(
        new UriBuilder(link) { Query = LanguageOf(context).Value }.Uri.AbsoluteUri);

    private static Task RespondAsync(HttpContext context, int status, string text = "")
    {
        context.Response.StatusCode = status;
        context.Response.ContentType = "text/plain; charset=utf-8";
        return context.Response.WriteAsync(text, context.RequestAborted);
    }

    private RequestDelegate WithKey(RequestDelegate route) => async context =>
    {
        context.Response.Headers.CacheControl = "no-store";
        byte[] given = Encoding.UTF8.GetBytes($"{context.Request.Query["key"]}");
        if (!CryptographicOperations.FixedTimeEquals(given, Encoding.UTF8.GetBytes(_key)))
        {
            await RespondAsync(context, 403, "Open the link that 'tomada demo' printed.");
            return;
        }

        try
        {
            await route(context);
        }
        catch (UserException)
        {
            // An app's company is down, which the live page explains in the reader's language.
            context.Response.Redirect(PathAndKey);
        }
    };

    private Task ToNodeAsync(HttpContext context, string pathAndQuery)
    {
        if (world.Up is not [var company, ..])
        {
            return RespondAsync(context, 503, "No node is running.");
        }

        context.Response.Redirect(new Uri(company.Public.Address, pathAndQuery).AbsoluteUri);
        return Task.CompletedTask;
    }

    private async Task SendStateAsync(HttpContext context) => await context.Response
        .WriteAsJsonAsync(await read(context.RequestAborted), LiveJson.Default.LiveState);

    private async Task OpenDriverAppAsync(HttpContext context) =>
        OpenApp(context, await visitor.OpenAppAsync(context.RequestAborted));

    private async Task OpenStaffAppAsync(HttpContext context)
    {
        if (world.Companies.FirstOrDefault(each => each.Id.Value == NameOf(context)) is not { } own)
        {
            await RespondAsync(context, 404, "There is no such company.");
            return;
        }

        LinkAnswer link = await own.Control.LinkAsync([], context.RequestAborted);
        OpenApp(context, new Uri(link.Address));
    }

    private Task ActAsync(HttpContext context)
    {
        if (actions.Find(NameOf(context)) is not { } action)
        {
            return RespondAsync(context, 404, "There is no such action.");
        }

        return actions.TryStart(NameOf(context), action)
            ? RespondAsync(context, 202)
            : RespondAsync(context, 409, "The demo is busy. Try again in a moment.");
    }
}
