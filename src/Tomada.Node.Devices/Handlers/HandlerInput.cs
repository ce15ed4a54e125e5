using System.Collections.Immutable;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Devices.Broker;
using Tomada.Primitives;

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

    /// <summary>How trips ended that left the ledger's state unseen.</summary>
    public sealed record EndsFound(ImmutableArray<ReservationBody> Ends) : HandlerInput;

    /// <summary>A transaction of a desk ended.</summary>
    public sealed record Submitted(string Key, Body Body, Submission End) : HandlerInput;
}

/// <summary>Submits each thing once at a time and tells the desks how it ended.</summary>
internal sealed class Submitter(
    HandlerLedger ledger, Func<HandlerInput, CancellationToken, ValueTask> tell)
{
    private readonly SortedSet<string> _running = new(StringComparer.Ordinal);
    private readonly SortedDictionary<string, int> _resting = new(StringComparer.Ordinal);
    private readonly SortedDictionary<string, Refused> _refused = new(StringComparer.Ordinal);

    /// <summary>
    /// Submits unless the same is on its way, or a rule has refused it lately. Every refusal is
    /// public, so what was refused rests, twice as long each time; but the state that refused it
    /// may be another one by then, so it is not given up while a desk still owes it. Another body
    /// under the key was never refused. A body that made a rule throw rests in the same way.
    /// </summary>
    public void Submit(string key, Body body, CancellationToken ct)
    {
        bool isRefused = _refused.TryGetValue(key, out Refused? refused)
            && refused.TicksLeft > 0 && refused.Body == HashOf(body);
        if (isRefused || _resting.ContainsKey(key) || !_running.Add(key))
        {
            return;
        }

        _ = RunAsync(key, body, ct);
    }

    /// <summary>Whether something is on its way under the key.</summary>
    public bool IsRunning(string key) => _running.Contains(key);

    /// <summary>Whether nothing is submitted under the key for a while.</summary>
    public bool Rests(string key) => _resting.ContainsKey(key);

    /// <summary>Whether a rule refused what was last submitted under the key.</summary>
    public bool WasRefused(string key) => _refused.ContainsKey(key);

    /// <summary>What was refused, or got into no block, has rested after some ticks.</summary>
    public void Tick()
    {
        foreach (Refused each in _refused.Values)
        {
            each.TicksLeft = Math.Max(each.TicksLeft - 1, 0);
        }

        foreach (string key in _resting.Keys.ToArray())
        {
            if (--_resting[key] == 0)
            {
                _resting.Remove(key);
            }
        }
    }

    public void Ended(HandlerInput.Submitted ended)
    {
        _running.Remove(ended.Key);
        if (ended.End.Outcome is null)
        {
            _resting[ended.Key] = HandlerLimits.RestTicks;
        }

        if (ended.End.Outcome is { IsApplied: false } || ended.End.HasFailed)
        {
            if (_refused.Count >= HandlerLimits.RefusedKept)
            {
                _refused.Clear();
            }

            Digest body = HashOf(ended.Body);
            int rest = _refused.TryGetValue(ended.Key, out Refused? before) && before.Body == body
                ? Math.Min(2 * before.Rest, HandlerLimits.RefusedTicksMax)
                : HandlerLimits.RefusedTicksMin;
            _refused[ended.Key] = new Refused(body, rest) { TicksLeft = rest };
        }
        else if (ended.End.Outcome is not null)
        {
            _refused.Remove(ended.Key);
        }
    }

    private static Digest HashOf(Body body) => Digest.Of(Body.Codec.Encode(body));

    private sealed record Refused(Digest Body, int Rest)
    {
        public int TicksLeft { get; set; }
    }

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
