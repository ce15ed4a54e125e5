using System.Text.Json;
using System.Text.Json.Nodes;
using System.Threading.Channels;

namespace Tomada.Ocpp;

/// <summary>How a call to a charger ended.</summary>
/// <param name="Payload">Its answer; null when it gave none, or an error.</param>
/// <param name="Why">Then what happened.</param>
/// <param name="IsAnswered">Whether it answered at all.</param>
internal sealed record CallEnd(JsonElement? Payload, string? Why, bool IsAnswered = true)
{
    /// <summary>The field that most answers have, or the worst status of its settings.</summary>
    public string? Status => Payload?.Text("status")
        ?? Payload?.Items("setVariableResult").Select(each => each.Text("attributeStatus"))
            .MaxBy(each => (each is not ("Accepted" or "RebootRequired"), each != "Accepted"));

    public bool IsAccepted => Status is "Accepted" or "Scheduled" or "RebootRequired"
        or "Unlocked";

    /// <summary>It gave no answer.</summary>
    public static CallEnd None(string why) => new(null, why, IsAnswered: false);

    public override string ToString() => Status ?? Why ?? Payload?.GetRawText() ?? "nothing";
}

/// <summary>
/// One connection of a charger. It may call as often as it likes; it is called once at a time, for
/// there are chargers that never answer a second call.
/// </summary>
internal sealed class OcppLink : IDisposable
{
    private readonly OcppSocket _socket;
    private readonly TimeProvider _wall;
    private readonly Action<bool, byte[]> _heard;
    private readonly Channel<OcppFrame.Call> _calls =
        Channel.CreateBounded<OcppFrame.Call>(OcppLimits.WaitingCallsMax);

    private readonly SemaphoreSlim _calling = new(1);
    private readonly SemaphoreSlim _later = new(1);
    private readonly CancellationTokenSource _gone;
    private OpenCall? _open;
    private volatile Task _held = Task.CompletedTask;

    public OcppLink(OcppSocket socket, TimeProvider wall, Action<bool, byte[]> heard)
    {
        _socket = socket;
        _wall = wall;
        _heard = heard;
        _gone = new CancellationTokenSource();
        Gone = _gone.Token;
    }

    /// <summary>Ends with the connection.</summary>
    public CancellationToken Gone { get; }

    /// <summary>Called after the response to a call has been sent.</summary>
    public Action<OcppFrame.Call> Answered { get; set; } = _ => { };

    /// <summary>Sends no call until a task has completed.</summary>
    public void HoldCallsUntil(Task released) => _held = released;

    /// <summary>Reads and answers until the station disconnected.</summary>
    public async Task RunAsync(
        Func<OcppFrame.Call, Task<byte[]>> answer, CancellationToken ct)
    {
        Task answering = AnswerAsync(answer);
        try
        {
            while (await _socket.ReadAsync(ct).ConfigureAwait(false) is { } message)
            {
                _heard(true, message);
                if (OcppFrame.TryRead(message, out OcppFrame? frame))
                {
                    await TakeAsync(frame, ct).ConfigureAwait(false);
                }
            }
        }
        finally
        {
            _calls.Writer.TryComplete();
            await _gone.CancelAsync().ConfigureAwait(false);
            await answering.ConfigureAwait(false);
        }
    }

    /// <summary>
    /// The same for what has time: whatever else it is called for goes before.
    /// </summary>
    public async Task<CallEnd> CallLaterAsync(string action, JsonObject payload)
    {
        try
        {
            await _later.WaitAsync(Gone).ConfigureAwait(false);
        }
        catch (OperationCanceledException)
        {
            return CallEnd.None("the station disconnected");
        }

        try
        {
            return await CallAsync(action, payload, OcppLimits.QuietCallMax).ConfigureAwait(false);
        }
        finally
        {
            _later.Release();
        }
    }

    /// <summary>Calls the charger and waits for its answer, after what it was asked before.
    /// </summary>
    public async Task<CallEnd> CallAsync(string action, JsonObject payload, TimeSpan patience)
    {
        try
        {
            await _calling.WaitAsync(Gone).ConfigureAwait(false);
        }
        catch (OperationCanceledException)
        {
            return CallEnd.None("the station disconnected");
        }

        try
        {
            while (_held is { IsCompleted: false } held)
            {
                await held.WaitAsync(Gone).ConfigureAwait(false);
            }

            OpenCall open = new(Guid.NewGuid().ToString());
            _open = open;
            byte[] message = OcppMessages.Call(open.Id, action, payload);
            _heard(false, message);
            return await _socket.SendAsync(message, Gone).ConfigureAwait(false)
                ? await open.End.Task.WaitAsync(patience, _wall, Gone).ConfigureAwait(false)
                : CallEnd.None("the station disconnected");
        }
        catch (TimeoutException)
        {
            return CallEnd.None($"no response within {patience.TotalSeconds} s");
        }
        catch (OperationCanceledException)
        {
            return CallEnd.None("the station disconnected");
        }
        finally
        {
            _open = null;
            _calling.Release();
        }
    }

    /// <summary>Ends the connection.</summary>
    public void Cut() => _socket.Cut();

    /// <summary>After the connection has ended. Who still waits for an answer has been told.
    /// </summary>
    public void Dispose() => _gone.Dispose();

    private async Task TakeAsync(OcppFrame frame, CancellationToken ct)
    {
        switch (frame)
        {
            case OcppFrame.Call call:
                await _calls.Writer.WriteAsync(call, ct).ConfigureAwait(false);
                break;
            case OcppFrame.Result result when _open is { } open && open.Id == result.Id:
                open.End.TrySetResult(new CallEnd(result.Payload, null));
                break;
            case OcppFrame.Failure failure when _open is { } open && open.Id == failure.Id:
                open.End.TrySetResult(new CallEnd(null, $"{failure.Code} {failure.Text}".Trim()));
                break;
            default:
                // An answer that came too late: what it was asked is forgotten.
                break;
        }
    }

    /// <summary>In their order: a charger's messages build on one another.</summary>
    private async Task AnswerAsync(Func<OcppFrame.Call, Task<byte[]>> answer)
    {
        await foreach (OcppFrame.Call call in _calls.Reader.ReadAllAsync().ConfigureAwait(false))
        {
            byte[] message = await answer(call).ConfigureAwait(false);
            _heard(false, message);
            await _socket.SendAsync(message, CancellationToken.None).ConfigureAwait(false);
            Answered(call);
        }
    }

    private sealed record OpenCall(string Id)
    {
        public TaskCompletionSource<CallEnd> End { get; } =
            new(TaskCreationOptions.RunContinuationsAsynchronously);
    }
}
