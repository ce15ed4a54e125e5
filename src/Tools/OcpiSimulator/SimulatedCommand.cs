using System.Collections.Concurrent;
using System.Text.Json.Nodes;

namespace Tomada.OcpiSimulator;

/// <summary>A command that the backend's app sent.</summary>
public sealed class SimulatedCommand
{
    private readonly ConcurrentQueue<string> _results = new();
    private readonly BackendContext _context;
    private readonly Partner _partner;
    private readonly string _type;

    internal SimulatedCommand(
        BackendContext context, Partner partner, string type, JsonObject body, string? to) =>
        (_context, _partner, _type, Body, To) = (context, partner, type, body, to);

    public JsonObject Body { get; }

    /// <summary>The partner's latest response.</summary>
    public OcpiReply Reply { get; private set; } = OcpiReply.NotSent("not sent yet");

    /// <summary>The immediate answer, such as ACCEPTED. It is null if the request failed.</summary>
    public string? Response => Reply.Data.Text("result");

    public string? AuthorizationReference =>
        Body.Text("authorization_reference") ?? Body.Text("authorization_id");

    /// <summary>Every result that was posted to the command's response_url.</summary>
    public IReadOnlyList<string> Results => [.. _results];

    internal string? To { get; }

    /// <summary>Waits for the first result, such as ACCEPTED or EVSE_OCCUPIED.</summary>
    /// <exception cref="TimeoutException">No result arrived in time.</exception>
    public Task<string> ResultAsync() => _context.WaitAsync(
        () => _results.FirstOrDefault(), $"the result of {_type} (response: {Response}, {Reply})");

    /// <summary>Sends the same command again, as after a lost response.</summary>
    public async Task<OcpiReply> ResendAsync()
    {
        Reply = await _partner.SendAsync(HttpMethod.Post, "commands", "RECEIVER", _type, Body, To);
        if (Reply.IsSuccess)
        {
            _context.Validate($"The response to {_type}", "CommandResponse", Reply.Data);
        }

        return Reply;
    }

    internal void AddResult(string result)
    {
        _results.Enqueue(result);
        _context.Signal();
    }
}
