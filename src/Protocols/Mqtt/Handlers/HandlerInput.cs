using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Devices.Broker;

namespace Tomada.Node.Handlers;

/// <summary>What makes the desks look again; one at a time.</summary>
internal abstract record HandlerInput
{
    private HandlerInput()
    {
    }

    public sealed record Device(Received Message) : HandlerInput;

    public sealed record Block(AppliedBlock Applied) : HandlerInput;

    /// <summary>
    /// More blocks passed than a follower can get one by one; this is where they led.
    /// </summary>
    public sealed record Skipped(LedgerState State) : HandlerInput;

    /// <summary>Time passed: commands are repeated and deadlines looked at.</summary>
    public sealed record Tick : HandlerInput;

    /// <summary>Code from another thread that needs the handlers' state.</summary>
    public sealed record Run(Action Work) : HandlerInput;

    /// <summary>Background work failed, so the node must stop.</summary>
    public sealed record Failed(Exception Why) : HandlerInput;

    /// <summary>Of a refused reservation: its final reply, with another plan or without.</summary>
    public sealed record Replanned(string Key, Reply Reply) : HandlerInput;

    /// <summary>A transaction of a desk ended.</summary>
    public sealed record Submitted(string Key, Body Body, Submission End) : HandlerInput;
}

/// <summary>
/// Submits the handlers' transactions beside their loop, and reports each end to it as an input. A
/// transaction counts as running until the loop has taken that input.
/// </summary>
internal sealed class Submitter(
    HandlerLedger ledger, Func<HandlerInput, CancellationToken, ValueTask> tell)
{
    private readonly LedgerSubmitter _retries = new(ledger);

    /// <inheritdoc cref="LedgerSubmitter.IsIdle"/>
    public bool IsIdle => _retries.IsIdle;

    /// <summary>Submits a transaction, unless <see cref="LedgerSubmitter"/> makes it wait.
    /// </summary>
    public void Submit(string key, Body body, CancellationToken ct)
    {
        if (_retries.Begin(key, body) is null)
        {
            _ = RunAsync(key, body, ct);
        }
    }

    public bool IsRunning(string key) => _retries.IsRunning(key);

    /// <inheritdoc cref="LedgerSubmitter.IsPaused"/>
    public bool Rests(string key) => _retries.IsPaused(key);

    /// <inheritdoc cref="LedgerSubmitter.WasRejected"/>
    public bool WasRefused(string key) => _retries.WasRejected(key);

    public void Ended(HandlerInput.Submitted ended) =>
        _retries.End(ended.Key, ended.Body, ended.End);

    private async Task RunAsync(string key, Body body, CancellationToken ct)
    {
        try
        {
            Submission end = await ledger.Submit(body, ct).ConfigureAwait(false);
            await tell(new HandlerInput.Submitted(key, body, end), ct).ConfigureAwait(false);
        }
        catch (OperationCanceledException) when (ct.IsCancellationRequested)
        {
            // The node is stopping; what is owed is found again at the next start.
        }
        catch (Exception defect)
        {
            await tell(new HandlerInput.Failed(defect), ct).ConfigureAwait(false);
        }
    }
}
