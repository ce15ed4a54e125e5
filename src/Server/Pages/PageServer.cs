using System.Net;
using Microsoft.Extensions.Logging.Abstractions;
using Tomada.Ledger;
using Tomada.Node.Common;

namespace Tomada.Node.Pages;

/// <summary>Serves one of the embedded pages on loopback, for a process that is not a node.
/// </summary>
public static class PageServer
{
    private const int ConnectionsMax = 256;

    /// <summary>Builds a listener for a free port. The caller adds routes and starts it.</summary>
    /// <param name="page">The page's path, such as "/demo".</param>
    /// <param name="nodes">The nodes from which the page may read.</param>
    public static WebApplication Build(string page, IEnumerable<Uri> nodes)
    {
        string policy = PagePolicy.Reading(
            nodes.Select(each => PageOrigin.Parse(each.GetLeftPart(UriPartial.Authority))));
        WebApplication application = HttpServer.Build(
            new(page, new IPEndPoint(IPAddress.Loopback, 0), BodyBytesMax: 0, NullLogger.Instance)
            {
                ConnectionsMax = ConnectionsMax,
            });
        application.Use((context, next) =>
        {
            PagePolicy.Write(context.Response.Headers);
            context.Response.Headers.ContentSecurityPolicy = policy;
            return next(context);
        });
        application.UsePages(page);
        return application;
    }
}
