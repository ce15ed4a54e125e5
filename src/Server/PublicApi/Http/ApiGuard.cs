using System.Net;
using Microsoft.AspNetCore.Http.Features;
using Tomada.Common;
using Tomada.Node.Common;
using Tomada.Node.DriverApp;
using Tomada.Node.Peers.Transport;
using Tomada.Node.PublicApi.Following;
using Tomada.Node.PublicApi.Proofs;

namespace Tomada.Node.PublicApi.Http;

/// <summary>
/// What holds for every request: how often an address may ask, what browsers may do with an
/// answer, and that every refusal is a problem document.
/// </summary>
internal sealed class ApiGuard(NodeMetrics metrics, AddressRate rate, TimeProvider wall)
{
    private readonly TokenBuckets<IPAddress> _requests =
        new(rate.PerPeriod / rate.Period.TotalSeconds, rate.Burst, wall);

    public async Task PassAsync(HttpContext context, RequestDelegate next)
    {
        HttpResponse response = context.Response;
        WriteHeaders(response.Headers);
        if (Refuse(context) is { } refusal)
        {
            await refusal.WriteAsync(context, metrics);
            return;
        }

        if (HttpMethods.IsOptions(context.Request.Method))
        {
            response.Headers.AccessControlAllowMethods = "GET, HEAD";
            response.Headers.Allow = "GET, HEAD, OPTIONS";
            response.StatusCode = StatusCodes.Status204NoContent;
            return;
        }

        await next(context);
        if (response is { StatusCode: StatusCodes.Status404NotFound, HasStarted: false }
            && IsTypedAddress(context.Request))
        {
            // The explorer opens the page of that name, or explains that there is none.
            response.Redirect($"/#{context.Request.Path}");
        }
        else if (response.StatusCode >= StatusCodes.Status400BadRequest && !response.HasStarted
            && response.ContentType is null)
        {
            ProblemException problem = response.StatusCode == StatusCodes.Status405MethodNotAllowed
                && context.Request.Path == PlanEndpoint.Path
                ? new ApiProblemException(
                    response.StatusCode, "read-only", $"Use POST for {PlanEndpoint.Path}.")
                : ApiProblem.OfStatus(response.StatusCode);
            await problem.WriteAsync(context, metrics);
        }
    }

    private static bool IsTypedAddress(HttpRequest request) =>
        request.Path != "/" && !request.Path.StartsWithSegments("/v1")
        && $"{request.Headers.Accept}".Contains("application/xhtml+xml", StringComparison.Ordinal);

    private ApiProblemException? Refuse(HttpContext context)
    {
        if (!_requests.TryTake(Admissions.SiteOf(context.Connection.RemoteIpAddress)))
        {
            return ApiProblem.OfStatus(StatusCodes.Status429TooManyRequests);
        }

        // Without a length a body is chunked; reads have neither, and no stranger needs that.
        long bodyBytesMax = context.Request.Path.StartsWithSegments(AppRoutes.Prefix)
            ? DriverAppLimits.BodyBytesMax
            : context.Request is { Method: "POST", Path.Value: PlanEndpoint.Path }
                ? PublicApiLimits.PlanBytesMax
                : WitnessEndpoint.BodyBytesMax(context);
        if (context.Request.ContentLength > bodyBytesMax
            || context.Request.Headers.TransferEncoding.Count > 0)
        {
            return ApiProblem.OfStatus(StatusCodes.Status413PayloadTooLarge);
        }

        context.Features.GetRequiredFeature<IHttpMaxRequestBodySizeFeature>()
            .MaxRequestBodySize = bodyBytesMax;
        return null;
    }

    private static void WriteHeaders(IHeaderDictionary headers)
    {
        PagePolicy.Write(headers);
        // Everything here is public and read-only: any page may read it.
        headers.AccessControlAllowOrigin = "*";
        headers.AccessControlExposeHeaders = "Retry-After";
    }
}
