using System.Buffers;
using System.Globalization;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using Tomada.Api.Public;
using Tomada.Node.Pages;

namespace Tomada.Node.PublicApi.Http;

/// <summary>How answers are sent: each is a record of <c>Tomada.Api.Public</c>.</summary>
internal static class ApiJson
{
    public const string MediaType = "application/json";

    /// <summary>Content that never changes once it is there.</summary>
    public const string Immutable = PageFiles.Immutable;

    /// <summary>Content that is asked for again each time.</summary>
    public const string NoCache = PageFiles.NoCache;

    /// <summary>Content that is not even kept to be asked for again.</summary>
    public const string NoStore = "no-store";

    public const string ContentType = MediaType + "; charset=utf-8";

    public static Task AnswerAsync<T>(HttpContext context, Answer<T> answer)
        where T : class => answer.Pending is { } pending
            ? PendingAsync(context, pending)
            : SendAsync(context, ContentType, answer.Caching, Bytes(answer.Body!));

    /// <summary>Says that what was asked for will be there, but is not yet.</summary>
    public static Task PendingAsync(HttpContext context, PendingAnswer pending)
    {
        context.Response.StatusCode = StatusCodes.Status202Accepted;
        context.Response.Headers.RetryAfter =
            PublicApiLimits.RetryAfterSeconds.ToString(CultureInfo.InvariantCulture);
        return SendAsync(context, ContentType, NoStore, Bytes(pending));
    }

    public static async Task SendAsync(
        HttpContext context, string contentType, string caching, byte[] bytes)
    {
        ReaderGuard.Confirm(context);
        context.Response.Headers.CacheControl = caching;
        context.Response.ContentType = contentType;
        context.Response.ContentLength = bytes.Length;
        if (!HttpMethods.IsHead(context.Request.Method))
        {
            await context.Response.Body.WriteAsync(bytes, context.RequestAborted);
        }
    }

    public static byte[] Bytes<T>(T answer) =>
        JsonSerializer.SerializeToUtf8Bytes(answer, FormOf<T>());

    /// <summary>Writes an answer on one line.</summary>
    public static void Write<T>(IBufferWriter<byte> to, T answer)
    {
        using Utf8JsonWriter json = new(to);
        JsonSerializer.Serialize(json, answer, FormOf<T>());
    }

    private static JsonTypeInfo<T> FormOf<T>() =>
        (JsonTypeInfo<T>)ApiAnswers.Default.GetTypeInfo(typeof(T))!;
}
