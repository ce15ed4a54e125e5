using System.Data.Common;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Http.Features;

namespace Tomada.Node.Common;

/// <summary>Handles the failures that any listener's request can have.</summary>
internal sealed partial class RequestFailures(
    HttpListenerOptions options, RequestDelegate next, IHostApplicationLifetime lifetime)
{
    public async Task PassAsync(HttpContext context)
    {
        if (context.Features.Get<IHttpRequestBodyDetectionFeature>()?.CanHaveBody == true)
        {
            context.Response.OnStarting(AnnounceCloseAsync, context);
        }

        try
        {
            await next(context);
        }
        catch (BadHttpRequestException malformed)
        {
            await RespondAsync(context, malformed.StatusCode);
        }
        catch (Exception failure) when (IsInterruption(context, failure))
        {
            context.Abort();
        }
        catch (Exception failure) when (failure is not OutOfMemoryException)
        {
            Log(context, failure);
            await RespondAsync(context, StatusCodes.Status500InternalServerError);
        }
    }

    /// <summary>
    /// Kestrel drops the connection if an unread body exceeds its limit. Without this header, the
    /// client would send its next request on that connection and lose it.
    /// </summary>
    private static Task AnnounceCloseAsync(object state)
    {
        HttpContext context = (HttpContext)state;
        int status = context.Response.StatusCode;
        long? limit = context.Features.Get<IHttpMaxRequestBodySizeFeature>()?.MaxRequestBodySize;
        bool mayExceed = context.Request.ContentLength is { } length
            ? length > limit
            : status >= StatusCodes.Status400BadRequest;
        if (mayExceed || status == StatusCodes.Status413PayloadTooLarge)
        {
            context.Response.Headers.Connection = "close";
        }

        return Task.CompletedTask;
    }

    [LoggerMessage(LogLevel.Error, "The {Listener} failed at {Path}")]
    private static partial void LogFailure(
        ILogger logger, string listener, string path, Exception failure);

    [LoggerMessage(LogLevel.Error, "The {Listener} failed at {Path} with {Type}. {Details}")]
    private static partial void LogPrivateFailure(
        ILogger logger, string listener, string path, string type, string details);

    /// <summary>Returns whether the client left, or the listener is stopping.</summary>
    private bool IsInterruption(HttpContext context, Exception failure) => failure switch
    {
        ConnectionResetException => true,
        OperationCanceledException => context.RequestAborted.IsCancellationRequested
            || lifetime.ApplicationStopping.IsCancellationRequested,
        _ => false,
    };

    private void Log(HttpContext context, Exception failure)
    {
        if (!options.HasPrivateData)
        {
            LogFailure(options.Logger, options.Name, context.Request.Path, failure);
            return;
        }

        // A path or a message can repeat a card ID. Errors of files and databases do not.
        string route =
            (context.GetEndpoint() as RouteEndpoint)?.RoutePattern.RawText ?? "a request";
        string message = failure.GetBaseException() is (IOException or DbException) and var cause
            ? $"{cause.Message}\n"
            : "";
        LogPrivateFailure(
            options.Logger, options.Name, route, failure.GetType().Name,
            message + failure.StackTrace);
    }

    private Task RespondAsync(HttpContext context, int status)
    {
        if (context.Response.HasStarted)
        {
            // Half a response must not look like a whole one.
            context.Abort();
            return Task.CompletedTask;
        }

        context.Response.StatusCode = status;
        context.Response.ContentLength = null;
        context.Response.Headers.ContentDisposition = default;
        return options.WriteErrorAsync?.Invoke(context, status) ?? Task.CompletedTask;
    }
}
