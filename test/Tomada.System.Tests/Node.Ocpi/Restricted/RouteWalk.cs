using System.Globalization;
using System.Net;
using System.Text;
using System.Text.RegularExpressions;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using Tomada.Node.PublicApi;
using Tomada.Primitives;
using Page = Tomada.Node.Ocpi.Tests.Restricted.RestrictedWorld.Page;

namespace Tomada.Node.Ocpi.Tests.Restricted;

/// <summary>Calls every method of every route that a node's public listener maps.</summary>
internal sealed class RouteWalk(RestrictedWorld world)
{
    private WorldNode Node => world.Network.B;

    /// <summary>Facts of the planted trip and CDR, as text and as bytes, by name.</summary>
    public Dictionary<string, Regex> Secrets => new()
    {
        ["trip"] = Pattern(world.Trip.Id.Digest),
        ["pseudonym"] = Pattern(world.Trip.Driver),
        ["session"] = Pattern(world.Cdr.Session.Leg.Trip.Digest),
        ["window"] = new(Regex.Escape($"{world.Trip.Legs[0].Request.Window.From}")),
        ["energy"] = new(@"[^\w.]13\.?579[^\w.]"),
    };

    public async Task<List<Visit>> WalkAsync(string? bearer, string? skips = null)
    {
        List<Visit> visits = [];
        foreach (RouteEndpoint route in Node.Services.GetRequiredService<PublicApiHost>()
            .Routes.OfType<RouteEndpoint>())
        {
            string pattern = route.RoutePattern.RawText!;
            foreach (string method in
                route.Metadata.GetMetadata<IHttpMethodMetadata>()?.HttpMethods ?? ["GET"])
            {
                foreach (string path in PathsOf(pattern).Where(each => each != skips))
                {
                    Page page = await world.SendAsync(path, bearer, method);
                    visits.Add(new(pattern, method, path, page));
                }
            }
        }

        return visits;
    }

    /// <summary>Lists the secrets that responses contain, each with its path.</summary>
    public (string Secret, string Path)[] Leaks(IEnumerable<Visit> visits) =>
    [
        .. from secret in Secrets
           from visit in visits
           where secret.Value.IsMatch(visit.Page.Text)
           select (secret.Key, visit.Path),
    ];

    private static Regex Pattern(Digest digest) =>
        new($"{digest}|{Regex.Escape(Encoding.Latin1.GetString(digest.ToArray()))}");

    /// <summary>Fills each parameter with what names the trip or the CDR, if it can.</summary>
    private string[] PathsOf(string pattern)
    {
        string trip = $"{world.Trip.Id}";
        string width = Node.State.Size.ToString(CultureInfo.InvariantCulture);
        long height = Node.Store.Chain
            .FindTransaction(new TransactionId(world.Trip.Id.Digest))!.Value.Height;
        return pattern switch
        {
            "/tile/{**path}" => [$"/tile/0/000.p/{width}", $"/tile/entries/000.p/{width}"],
            "/v1/state" => [$"/v1/state?table=trip&key={trip}"],
            "/v1/follow/blocks" => ["/v1/follow/blocks?from=1"],
            "/v1/places" => ["/v1/places?name=s"],
            "/v1/map/search" => ["/v1/map/search?text=s"],
            "/v1/proofs/consistency" => ["/v1/proofs/consistency?from=1"],
            "/v1/companies/{id}" => ["/v1/companies/br-aaa", "/v1/companies/br-bbb"],
            "/drive/api/receipt" => [$"/drive/api/receipt?id={world.Cdr.Session.Leg}"],
            _ when pattern.StartsWith("/ocpi/", StringComparison.Ordinal) =>
            [
                .. "locations tariffs sessions cdrs tokens bookings".Split(' ')
                    .Select(module => $"/ocpi/2.3.0/{module}"),
            ],
            _ =>
            [
                Regex.Replace(pattern, @"\{[^}]+\}", parameter => parameter.Value switch
                {
                    "{id}" or "{path}" => trip,
                    "{**id}" => $"{world.Cdr.Session}",
                    "{height}" => height.ToString(CultureInfo.InvariantCulture),
                    _ => "1",
                }),
            ],
        };
    }

    public sealed record Visit(string Pattern, string Method, string Path, Page Page)
    {
        public bool IsDenied => Page.Status == HttpStatusCode.Unauthorized;
    }
}
