using System.Collections.Concurrent;
using System.Text;
using System.Text.Json.Nodes;
using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Node.Roaming.Emsp;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Emsp;

/// <summary>The outcome of a command, which is posted to its <c>response_url</c>.</summary>
/// <param name="Result">An OCPI CommandResultType.</param>
/// <param name="Message">The reason for the driver, in English.</param>
internal sealed record CommandResult(string Result, string? Message = null)
{
    public JsonObject ToJson() => new()
    {
        ["result"] = Result,
        ["message"] = Message is null
            ? null
            : new JsonArray(new JsonObject { ["language"] = "en", ["text"] = Message }),
    };
}

/// <summary>The immediate response to a command.</summary>
/// <param name="Response">An OCPI CommandResponseType.</param>
/// <param name="Message">The reason for a rejection.</param>
/// <param name="Run">Executes an accepted command, after the response was sent.</param>
internal sealed record CommandReply(
    string Response, string? Message = null,
    Func<CancellationToken, Task<CommandResult>>? Run = null)
{
    public int StatusCode { get; init; } = OcpiStatus.Success;

    /// <summary>Whether a duplicate is also ignored for a while after the command succeeded.
    /// </summary>
    public bool IsRemembered { get; init; }

    public static CommandReply Accepted(Func<CancellationToken, Task<CommandResult>> run) =>
        new("ACCEPTED", Run: run);

    public static CommandReply Rejected(string why) => new("REJECTED", why);

    public static CommandReply UnknownLocation(string why) =>
        Rejected(why) with { StatusCode = OcpiStatus.UnknownLocation };
}

/// <summary>
/// Serves the Receiver interface of the commands module. A command is not stored, so it dies with
/// the node. Its handler makes a repeated command harmless.
/// </summary>
internal sealed class BackendCommands
{
    private static readonly Dictionary<string, ObjectKind> s_kinds = new(StringComparer.Ordinal)
    {
        ["START_SESSION"] = ObjectKind.StartSession,
        ["STOP_SESSION"] = ObjectKind.StopSession,
        ["UNLOCK_CONNECTOR"] = ObjectKind.UnlockConnector,
        ["RESERVE_NOW"] = ObjectKind.ReserveNow,
        ["CANCEL_RESERVATION"] = ObjectKind.CancelReservation,
    };

    private static readonly CommandReply s_unsupported = new("NOT_SUPPORTED");

    private readonly ConcurrentDictionary<
        string, Func<OcpiRequest, CancellationToken, Task<CommandReply>>> _handlers = [];

    private readonly ConcurrentDictionary<string, Task<CommandReply>> _open = [];
    private readonly Queue<(string Key, long At)> _remembered = [];
    private readonly OcpiContext _context;

    public BackendCommands(OcpiContext context)
    {
        _context = context;
        foreach ((string name, ObjectKind kind) in s_kinds)
        {
            context.Routes.Map(RouteOf(name, kind), (request, ct) => TakeAsync(name, request, ct));
        }

        context.Routes.Map(
            RouteOf("{command}", ObjectKind.Other),
            (_, _) => Task.FromResult(Respond(s_unsupported)));
    }

    /// <summary>Identifies a command by its backend and its body, which has its response URL.
    /// </summary>
    public static string KeyOf(OcpiRequest request) => Digest.Tagged(
        "tomada/v1/ocpi-command", Encoding.UTF8.GetBytes(request.Partner.Name),
        OcpiJson.ToBytes(request.Fields.Json)).ToString();

    /// <summary>Sets the handler of a command, such as RESERVE_NOW.</summary>
    public void Handle(
        string command, Func<OcpiRequest, CancellationToken, Task<CommandReply>> handler) =>
        _handlers[command] = handler;

    private static OcpiRoute RouteOf(string template, ObjectKind kind) => new(
        HttpMethod.Post, ModuleIds.Commands, OcpiSide.Receiver, template, kind,
        ObjectKind.CommandResponse);

    private static OcpiReply Respond(CommandReply reply)
    {
        JsonObject data = new CommandResult(reply.Response, reply.Message).ToJson();
        data["timeout"] = (int)EmspModuleLimits.CommandTimeout.TotalSeconds;
        return new OcpiReply(200, reply.StatusCode, data, reply.Message);
    }

    private async Task<OcpiReply> TakeAsync(string name, OcpiRequest request, CancellationToken ct)
    {
        if (!_handlers.TryGetValue(name, out var handler))
        {
            return Respond(s_unsupported);
        }

        string url = request.Fields.Text("response_url", OcpiLimits.UrlLengthMax);
        if (request.Partner.WhyNotCallable(url) is { } why)
        {
            return OcpiReply.Invalid("response_url", why);
        }

        Forget();
        if (_open.Count >= EmspModuleLimits.OpenCommandsMax)
        {
            return Respond(CommandReply.Rejected("Too many commands are in progress. Try again."));
        }

        string key = name + request.Sender + KeyOf(request);
        TaskCompletionSource<CommandReply> first =
            new(TaskCreationOptions.RunContinuationsAsynchronously);
        if (_open.GetOrAdd(key, first.Task) is var open && open != first.Task)
        {
            return Respond(await open.WaitAsync(ct));
        }

        CommandReply reply = CommandReply.Rejected("The same command has just failed.");
        try
        {
            reply = await handler(request, ct);
        }
        finally
        {
            first.SetResult(reply);
            if (reply.Run is null)
            {
                _open.TryRemove(key, out _);
            }
        }

        return Respond(reply) with
        {
            Afterwards = reply.Run is null
                ? null
                : stop => FinishAsync(request, url, key, reply, stop),
        };
    }

    private async Task FinishAsync(
        OcpiRequest request, string url, string key, CommandReply reply, CancellationToken ct)
    {
        CommandResult? result = null;
        try
        {
            result = await RunAsync(reply.Run!, ct);
        }
        finally
        {
            if (reply.IsRemembered && result?.Result == "ACCEPTED")
            {
                lock (_remembered)
                {
                    _remembered.Enqueue((key, _context.Clock.GetTimestamp()));
                }
            }
            else
            {
                _open.TryRemove(key, out _);
            }
        }

        await PostAsync(request, url, result, ct);
    }

    private void Forget()
    {
        lock (_remembered)
        {
            while (_remembered.TryPeek(out var oldest)
                && _context.Clock.GetElapsedTime(oldest.At) >= EmspLimits.DuplicateWithin)
            {
                _open.TryRemove(_remembered.Dequeue().Key, out _);
            }
        }
    }

    private async Task<CommandResult> RunAsync(
        Func<CancellationToken, Task<CommandResult>> run, CancellationToken ct)
    {
        try
        {
            return await run(ct).WaitAsync(EmspModuleLimits.CommandTimeout, _context.Clock, ct);
        }
        catch (TimeoutException)
        {
            return new CommandResult("TIMEOUT");
        }
        catch (Exception failure) when (!ct.IsCancellationRequested)
        {
            _context.Logger.WorkFailed("A command", failure);
            return new CommandResult("FAILED");
        }
    }

    /// <summary>A backend may reject a result until it has stored the node's response.</summary>
    private async Task PostAsync(
        OcpiRequest request, string url, CommandResult result, CancellationToken ct)
    {
        for (int attempt = 1; ; attempt++)
        {
            OcpiResponse response = await request.Partner.PostResultAsync(
                url, result.ToJson(), request.To, request.From, ct);

            // Many backends respond to a result without an OCPI envelope.
            if (response is { IsSuccess: true } or { HttpStatus: >= 200 and < 300, StatusCode: 0 }
                || attempt == EmspModuleLimits.ResultAttemptsMax)
            {
                return;
            }

            await Task.Delay(OcpiWork.Retry.After(attempt), _context.Clock, ct);
        }
    }
}
