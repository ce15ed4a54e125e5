using System.Net;
using Microsoft.AspNetCore.Http.Features;
using Tomada.Common;
using Tomada.Node.Common;
using Tomada.Node.DriverApp;
using Tomada.Node.PublicApi.Following;
using Tomada.Node.PublicApi.Proofs;

namespace Tomada.Node.PublicApi.Http;

/// <summary>
/// What holds for every request: how often an address may ask, what browsers may do with an
/// answer, and that every refusal is a problem document.
/// </summary>
internal sealed partial class ApiGuard(
    NodeMetrics metrics, AddressRate rate, TimeProvider wall, ILogger logger)
{
    private readonly TokenBuckets<IPAddress> _requests =
        new(rate.PerPeriod / rate.Period.TotalSeconds, rate.Burst, wall);

    public async Task PassAsync(HttpContext context, RequestDelegate next)
    {
        HttpResponse response = context.Response;
        WriteHeaders(response.Headers);
        try
        {
            if (Refuse(context) is { } refusal)
            {
                // Kestrel drops the connection if the unread body exceeds its limit. Without this
                // header, the client would send its next request on that connection and lose it.
                if (context.Features.Get<IHttpRequestBodyDetectionFeature>()?.CanHaveBody == true)
                {
                    response.Headers.Connection = "close";
                }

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
            if (response.StatusCode >= StatusCodes.Status400BadRequest && !response.HasStarted
                && response.ContentType is null)
            {
                ApiProblem problem = response.StatusCode == StatusCodes.Status405MethodNotAllowed
                    && context.Request.Path == PlanEndpoint.Path
                    ? new(response.StatusCode, "read-only", $"Use POST for {PlanEndpoint.Path}.")
                    : ApiProblem.OfStatus(response.StatusCode);
                await problem.WriteAsync(context, metrics);
            }
        }
        catch (BadHttpRequestException malformed) when (!response.HasStarted)
        {
            await ApiProblem.OfStatus(malformed.StatusCode).WriteAsync(context, metrics);
        }
        catch (OperationCanceledException) when (context.RequestAborted.IsCancellationRequested)
        {
            // The reader left.
        }
        catch (Exception defect) when (!response.HasStarted)
        {
            LogDefect(logger, context.Request.Path, defect);
            await ApiProblem.OfStatus(
                StatusCodes.Status500InternalServerError).WriteAsync(context, metrics);
        }
    }

    private ApiProblem? Refuse(HttpContext context)
    {
        if (!_requests.TryTake(AddressShares.HolderOf(context.Connection.RemoteIpAddress)))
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

    [LoggerMessage(Level = LogLevel.Error, Message = "The public API failed at {Path}")]
    private static partial void LogDefect(ILogger logger, string path, Exception defect);
}
