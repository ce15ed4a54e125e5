using System.Text.Json.Nodes;
using Tomada.Node.Pages;

namespace Tomada.Node.PublicApi;

/// <summary>Gives the installed driver app the company's name.</summary>
internal static class DriverManifest
{
    private const string Manifest = "/drive.webmanifest";

    public static void Map(IEndpointRouteBuilder routes, Func<string> companyName)
    {
        if (PageFiles.Exist)
        {
            routes.MapGet(Manifest, context => WriteAsync(context, companyName()));
        }
    }

    private static async Task WriteAsync(HttpContext context, string companyName)
    {
        await using Stream file = PageFiles.Open(Manifest);
        JsonNode manifest =
            (await JsonNode.ParseAsync(file, cancellationToken: context.RequestAborted))!;
        manifest["name"] = companyName;
        manifest["short_name"] = companyName;
        context.Response.ContentType = "application/manifest+json";
        context.Response.Headers.CacheControl = PageFiles.NoCache;
        await context.Response.WriteAsync(manifest.ToJsonString(), context.RequestAborted);
    }
}
