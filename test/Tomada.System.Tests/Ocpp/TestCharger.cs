using System.Net.WebSockets;
using System.Text;
using System.Threading.Channels;

namespace Tomada.Ocpp.Tests;

/// <summary>
/// A charger as a bare WebSocket: it says whatever a test wants, right or wrong, and answers calls
/// as it is told.
/// </summary>
internal sealed class TestCharger : IAsyncDisposable
{
    private readonly ClientWebSocket _socket = new();
    private readonly Channel<JsonArray> _answers = Channel.CreateUnbounded<JsonArray>();
    private readonly Channel<(string Action, JsonObject Payload)> _calls =
        Channel.CreateUnbounded<(string, JsonObject)>();

    private readonly SemaphoreSlim _sending = new(1);
    private Task _reading = Task.CompletedTask;
    private int _number;

    /// <summary>How it answers a call; null for not at all.</summary>
    public Func<string, JsonObject, JsonObject?> Answer { get; set; } =
        (_, _) => new JsonObject { ["status"] = "Accepted" };

    public string? Subprotocol => _socket.SubProtocol;

    /// <summary>Ends when the gateway has ended the connection.</summary>
    public Task Gone => _reading;

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    public static async Task<TestCharger> ConnectAsync(
        Uri address, string? subprotocol = "ocpp1.6", string? password = null,
        Func<string, JsonObject, JsonObject?>? answer = null)
    {
        TestCharger charger = new();
        charger.Answer = answer ?? charger.Answer;
        if (subprotocol is not null)
        {
            charger._socket.Options.AddSubProtocol(subprotocol);
        }

        if (password is not null)
        {
            charger._socket.Options.SetRequestHeader(
                "Authorization",
                "Basic " + Convert.ToBase64String(Encoding.Latin1.GetBytes($"any:{password}")));
        }

        await charger._socket.ConnectAsync(address, Ct);
        charger._reading = charger.ReadAsync();
        return charger;
    }

    /// <summary>The payload of the answer; an error fails the test.</summary>
    public async Task<JsonObject> CallAsync(string action, string payload)
    {
        string id = $"{++_number}";
        await SendAsync($"""[2,"{id}","{action}",{payload}]""");
        JsonArray answer = await AnswerAsync(id);
        Assert.True(answer[0]!.GetValue<int>() == 3, answer.ToJsonString());
        return answer[2]!.AsObject();
    }

    /// <summary>Sends a text as it is.</summary>
    public async Task SendAsync(string text)
    {
        await _sending.WaitAsync(Ct);
        try
        {
            await _socket.SendAsync(
                Encoding.UTF8.GetBytes(text), WebSocketMessageType.Text, true, Ct);
        }
        finally
        {
            _sending.Release();
        }
    }

    /// <summary>The answer to an id; others before it are dropped.</summary>
    public async Task<JsonArray> AnswerAsync(string id)
    {
        while (true)
        {
            JsonArray answer = await _answers.Reader.ReadAsync(Ct);
            if (answer[1]!.GetValue<string>() == id)
            {
                return answer;
            }
        }
    }

    /// <summary>Waits until the gateway calls an action.</summary>
    public async Task<JsonObject> CalledAsync(string action)
    {
        while (true)
        {
            (string called, JsonObject payload) =
                await _calls.Reader.ReadAsync(Ct).AsTask().WaitAsync(Eventually.Timeout, Ct);
            if (called == action)
            {
                return payload;
            }
        }
    }

    public async ValueTask DisposeAsync()
    {
        _socket.Abort();
        await _reading;
        _socket.Dispose();
        _sending.Dispose();
    }

    private async Task ReadAsync()
    {
        byte[] buffer = new byte[1 << 16];
        try
        {
            while (true)
            {
                WebSocketReceiveResult read = await _socket.ReceiveAsync(buffer, Ct);
                if (read.MessageType == WebSocketMessageType.Close)
                {
                    return;
                }

                JsonArray message =
                    JsonNode.Parse(Encoding.UTF8.GetString(buffer, 0, read.Count))!.AsArray();
                if (message[0]!.GetValue<int>() != 2)
                {
                    _answers.Writer.TryWrite(message);
                    continue;
                }

                string action = message[2]!.GetValue<string>();
                JsonObject payload = message[3]!.AsObject();
                if (Answer(action, payload) is { } answer)
                {
                    await SendAsync(
                        new JsonArray(3, message[1]!.DeepClone(), answer).ToJsonString());
                }

                _calls.Writer.TryWrite((action, payload));
            }
        }
        catch (Exception gone) when (gone
            is WebSocketException or OperationCanceledException or ObjectDisposedException)
        {
            // Either side has let go.
        }
        finally
        {
            _answers.Writer.Complete();
            _calls.Writer.Complete();
        }
    }
}
