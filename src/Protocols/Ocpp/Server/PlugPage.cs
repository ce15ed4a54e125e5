using System.Text.Json;
using Microsoft.AspNetCore.Http;
using Tomada.DeviceApi;
using Tomada.Primitives;

namespace Tomada.Ocpp;

/// <summary>
/// <c>/plug/COMPANY/EVSE</c>: what a QR code at the charger opens. A driver types his code there; a
/// car or an app posts it, or its leg's secret.
/// </summary>
internal static class PlugPage
{
    public static async Task ServeAsync(HttpContext context, Gateway gateway)
    {
        if (gateway.FindEvse(context.Request.Path.Value) is not var (charger, evse))
        {
            await WriteAsync(
                context, StatusCodes.Status404NotFound, "text/plain; charset=utf-8",
                "This is a Tomada OCPP gateway. There is no EVSE at this address.\n")
                .ConfigureAwait(false);
            return;
        }

        if (HttpMethods.IsGet(context.Request.Method))
        {
            await WriteAsync(
                context, StatusCodes.Status200OK, "text/html; charset=utf-8",
                PlugPageText.For(context.Request.Headers.AcceptLanguage, evse.Id))
                .ConfigureAwait(false);
            return;
        }

        if (!HttpMethods.IsPost(context.Request.Method))
        {
            context.Response.StatusCode = StatusCodes.Status405MethodNotAllowed;
            return;
        }

        (byte[]? secret, bool isFromCode, bool isTooLarge) =
            await ReadAsync(context.Request).ConfigureAwait(false);
        PlugAnswer answer = secret is null
            ? new PlugAnswer(
                PlugState.Refused,
                "Enter a code of 20 letters and digits, or a secret of 64 hexadecimal digits.")
            : await charger.ShowAsync(evse, secret, isFromCode, context.RequestAborted)
                .ConfigureAwait(false);
        await WriteAsync(
            context,
            answer.State switch
            {
                _ when isTooLarge => StatusCodes.Status413PayloadTooLarge,
                PlugState.Started => StatusCodes.Status200OK,
                PlugState.PlugIn or PlugState.Waits => StatusCodes.Status202Accepted,
                PlugState.Unreachable => StatusCodes.Status503ServiceUnavailable,
                _ => StatusCodes.Status409Conflict,
            },
            "application/json",
            JsonSerializer.Serialize(
                new PlugReply(EnumName(answer.State), answer.Why), PlugJson.Default.PlugReply))
            .ConfigureAwait(false);
    }

    private static string EnumName(PlugState state) =>
        Primitives.Encoding.EnumNames.UpperSnake(state.ToString());

    /// <summary>The secret that is shown; null when there is none.</summary>
    private static async Task<(byte[]? Secret, bool IsFromCode, bool IsTooLarge)> ReadAsync(
        HttpRequest request)
    {
        try
        {
            PlugBody? body = await JsonSerializer.DeserializeAsync(
                request.Body, PlugJson.Default.PlugBody, request.HttpContext.RequestAborted)
                .ConfigureAwait(false);
            byte[]? raw = Digest.TryParse(body?.Secret, out Digest given) ? given.ToArray() : null;
            return PlugCode.TryParse(body?.Code, out string? code)
                ? (PlugCode.SecretOf(code), true, false)
                : (raw, false, false);
        }
        catch (BadHttpRequestException unreadable)
        {
            return (null, false, unreadable.StatusCode == StatusCodes.Status413PayloadTooLarge);
        }
        catch (JsonException)
        {
            return default;
        }
    }

    private static async Task WriteAsync(
        HttpContext context, int status, string type, string text)
    {
        context.Response.StatusCode = status;
        context.Response.ContentType = type;
        context.Response.Headers.CacheControl = "no-store";
        await context.Response.WriteAsync(text, context.RequestAborted).ConfigureAwait(false);
    }
}
