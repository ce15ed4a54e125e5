using System.Net;
using System.Text.Json.Nodes;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Tomada.OcpiSimulator;

/// <summary>Serves HTTP: checks tokens and headers, and writes OCPI's response envelope.</summary>
internal sealed class Listener(
    BackendContext context, Partner partner, Handshake handshake,
    Func<ReceivedRequest, Task<OcpiReply>> route) : IAsyncDisposable
{
    private static readonly string[] s_requestIds = ["X-Request-ID", "X-Correlation-ID"];

    private WebApplication? _app;

    public async Task StartAsync(IPEndPoint address)
    {
        WebApplicationBuilder builder = WebApplication.CreateEmptyBuilder(new());
        builder.WebHost.UseKestrelCore().ConfigureKestrel(kestrel =>
        {
            kestrel.Limits.MaxRequestBodySize = SimulatorLimits.RequestBytesMax;
            kestrel.Listen(address);
        });
        builder.Services.AddSingleton<IHostLifetime>(new NoSignals());
        _app = builder.Build();
        _app.Run(ServeAsync);
        await _app.StartAsync();
        context.Origin = _app.Urls.First();
    }

    public async ValueTask DisposeAsync()
    {
        if (_app is not null)
        {
            await _app.StopAsync(new CancellationToken(canceled: true));
            await _app.DisposeAsync();
            _app = null;
        }
    }

    private async Task ServeAsync(HttpContext http)
    {
        if (!context.IsOnline)
        {
            http.Abort();
            return;
        }

        using MemoryStream body = new();
        await http.Request.Body.CopyToAsync(body, http.RequestAborted);
        string target = http.Features.GetRequiredFeature<IHttpRequestFeature>().RawTarget;
        string path = target.Split('?')[0];
        ReceivedRequest? request = Parse(http.Request, path, body.ToArray());
        OcpiReply reply = request is null
            ? OcpiReply.NotFound()
            : await RespondAsync(request, path.EndsWith('/'));
        context.Options.Log?.Invoke($"{request?.ToString() ?? "Unknown URL"}: {reply}");
        if (reply.HttpStatus == 0)
        {
            http.Abort();
            return;
        }

        await WriteAsync(http, request, reply);
        if (reply.FollowUp is { } followUp)
        {
            _ = Task.Run(() => FollowUpAsync(followUp), CancellationToken.None);
        }
    }

    private async Task FollowUpAsync(Func<Task> work)
    {
        try
        {
            await work();
        }
        catch (Exception failure)
        {
            context.AddViolation($"The simulator failed after a response: {failure}");
        }
    }

    private ReceivedRequest? Parse(HttpRequest request, string path, byte[] content)
    {
        string[] segments = [.. path.Trim('/').Split('/').Select(Uri.UnescapeDataString)];
        (string Role, string? Module, string[] Path) target = segments switch
        {
            ["ocpi", "versions"] => ("", "versions", []),
            ["ocpi", string version, ..] when version != context.Options.Version => ("", null, []),
            ["ocpi", string version] => ("", "versions", [version]),
            ["ocpi", _, "credentials" or "hubclientinfo", ..] => ("", segments[2], segments[3..]),
            ["ocpi", _, "cpo" or "emsp", string module, ..] => (segments[2], module, segments[4..]),
            _ => ("", null, []),
        };
        return target.Module is null ? null : new(request.Method, target.Module, target.Path)
        {
            Role = target.Role,
            Content = content,
            Query = request.Query.ToDictionary(pair => pair.Key, pair => pair.Value.ToString()),
            Headers = request.Headers.ToDictionary(
                pair => pair.Key, pair => pair.Value.ToString(), StringComparer.OrdinalIgnoreCase),
        };
    }

    private async Task<OcpiReply> RespondAsync(ReceivedRequest request, bool hasSlash)
    {
        if (!handshake.Authenticate(
            request.Headers.GetValueOrDefault("Authorization"), request.Module))
        {
            return new OcpiReply(401, 2000, null, "The token is not valid.");
        }

        if (request.Content.Length > 0 && Partner.ParseObject(request.Content) is null)
        {
            return context.Reject(request, "the body is not a JSON object");
        }

        bool isResult = request is { Role: "emsp", Module: "commands" };
        if (context.Has(Quirks.TrailingSlash) && !hasSlash && request.Role != "" && !isResult)
        {
            return OcpiReply.NotFound();
        }

        try
        {
            return CheckHeaders(request) ?? await route(request);
        }
        catch (Exception failure) when (failure is not OperationCanceledException)
        {
            context.AddViolation($"The simulator failed on {request}: {failure}");
            return new OcpiReply(500, 3000, null, "The simulator failed.");
        }
        finally
        {
            context.Record(request);
        }
    }

    private OcpiReply? CheckHeaders(ReceivedRequest request)
    {
        if (context.Is211)
        {
            return null;
        }

        foreach (string name in s_requestIds.Where(name => !request.Headers.ContainsKey(name)))
        {
            context.AddViolation($"{request}: the header {name} is missing");
        }

        if (request.Role == "")
        {
            return null;
        }

        if (request.From is not { } from || request.To is not { } to)
        {
            context.AddViolation($"{request}: routing headers are missing");
            return null;
        }

        return to == context.Options.Party && partner.Represents(from)
            ? null
            : context.Reject(request, $"the route from {from} to {to} is not registered");
    }

    private async Task WriteAsync(HttpContext http, ReceivedRequest? request, OcpiReply reply)
    {
        HttpResponse response = http.Response;
        response.StatusCode = context.Has(Quirks.AlwaysHttp200) ? 200 : reply.HttpStatus;
        foreach (string name in s_requestIds)
        {
            response.Headers[name] = http.Request.Headers[name];
        }

        if (request is { From: { } from, To: { } to } && !context.Has(Quirks.NoRoutingHeaders))
        {
            response.Headers["OCPI-from-country-code"] = to[..2];
            response.Headers["OCPI-from-party-id"] = to[3..];
            response.Headers["OCPI-to-country-code"] = from[..2];
            response.Headers["OCPI-to-party-id"] = from[3..];
        }

        foreach ((string name, string value) in reply.Headers)
        {
            response.Headers[name] = value;
        }

        JsonNode? data = reply.Data?.DeepClone();
        bool isWrapped = data is JsonObject && context.Has(Quirks.ObjectAsList);
        byte[] content = new JsonObject { ["status_code"] = reply.StatusCode }
            .With("data", isWrapped ? new JsonArray(data) : data)
            .With("status_message", reply.Message)
            .With("timestamp", OcpiJson.FormatTime(context.Now)).ToBytes();
        response.ContentType = "application/json";
        response.ContentLength = content.Length;
        await response.Body.WriteAsync(content, http.RequestAborted);
        await response.CompleteAsync();
    }

    /// <summary>Leaves Ctrl-C and SIGTERM to the program that hosts the backend.</summary>
    private sealed class NoSignals : IHostLifetime
    {
        public Task WaitForStartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

        public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;
    }
}
