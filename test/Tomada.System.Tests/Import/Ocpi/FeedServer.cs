using System.Collections.Concurrent;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;

namespace Tomada.Import.Tests.Ocpi;

/// <summary>A scripted response. Each header has the form "Name: value".</summary>
internal sealed record FeedResponse(int Status, string Body, params string[] Headers)
{
    /// <summary>Returns a page with one record for each letter.</summary>
    public static FeedResponse Page(string ids, params string[] headers) =>
        new(200, $"[{string.Join(',', ids.Select(id => $$"""{"id":"{{id}}"}"""))}]", headers);
}

internal sealed record FeedRequest(string Target, IReadOnlyDictionary<string, string> Headers);

/// <summary>A loopback server that sends its responses in order and repeats the last.</summary>
internal sealed class FeedServer : IAsyncDisposable
{
    private readonly ConcurrentQueue<FeedRequest> _requests = new();
    private readonly FeedResponse[] _responses;
    private readonly WebApplication _app;

    private FeedServer(FeedResponse[] responses)
    {
        _responses = responses;
        WebApplicationBuilder builder = WebApplication.CreateEmptyBuilder(new());
        builder.WebHost.UseKestrelCore().UseUrls("http://127.0.0.1:0");
        _app = builder.Build();
        _app.Run(RespondAsync);
    }

    public string Url => _app.Urls.Single();

    public FeedRequest[] Requests => [.. _requests];

    public static async Task<FeedServer> StartAsync(params FeedResponse[] responses)
    {
        FeedServer server = new(responses);
        await server._app.StartAsync(TestContext.Current.CancellationToken);
        return server;
    }

    public ValueTask DisposeAsync() => _app.DisposeAsync();

    private Task RespondAsync(HttpContext context)
    {
        FeedResponse response = _responses[Math.Min(_requests.Count, _responses.Length - 1)];
        _requests.Enqueue(new FeedRequest(
            $"{context.Request.Path}{context.Request.QueryString}",
            context.Request.Headers.ToDictionary(
                each => each.Key, each => $"{each.Value}", StringComparer.OrdinalIgnoreCase)));
        context.Response.StatusCode = response.Status;
        foreach (string[] header in response.Headers.Select(each => each.Split(": ", 2)))
        {
            context.Response.Headers.Append(header[0], header[1]);
        }

        return context.Response.WriteAsync(response.Body);
    }
}
