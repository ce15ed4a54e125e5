using System.Security.Cryptography;
using System.Text;
using Tomada.Common;

namespace Tomada.Ocpp;

/// <summary>
/// Requests a connected station's status and sends its settings, and repeats both with growing
/// pauses until the station has given a usable response. Each boot starts this again.
/// </summary>
/// <param name="parts">The charging station's shared state.</param>
/// <param name="manager">Its connectors and their availability.</param>
/// <param name="line">Its connection.</param>
/// <param name="ready">Called when the station can take reservations.</param>
internal sealed class ChargerGreeting(
    ChargerParts parts, ChargerManager manager, ChargerLine line, Action ready)
{
    private const string BootAction = "BootNotification";
    private const string BootName = "boot notification";

    private readonly ConnectorSeen[] _known = parts.Profile.Seen.Connectors ?? [];
    private readonly HashSet<int> _neverResponds = [];
    private volatile TaskCompletionSource _responded = Signal.New();
    private volatile TaskCompletionSource _booted = Signal.New();
    private DateTimeOffset _since = parts.Wall.GetUtcNow();

    /// <summary>Holds requests back until the response to a BootNotification is sent.</summary>
    public void Received(OcppFrame.Call call)
    {
        if (call.Action == BootAction)
        {
            _since = parts.Wall.GetUtcNow();
            _responded = _responded.Task.IsCompleted ? Signal.New() : _responded;
            line.Link.HoldCallsUntil(_responded.Task);
        }
    }

    /// <summary>Holds requests back until the station's first message has its response.</summary>
    public void HoldCalls()
    {
        line.Link.Answered = Answered;
        line.Link.HoldCallsUntil(WaitAsync(_responded.Task, ManagementLimits.FirstMessageMax));
    }

    /// <summary>Runs until the connection ends.</summary>
    public async Task RunAsync()
    {
        await WaitAsync(_booted.Task, OcppLimits.BootAsked).ConfigureAwait(false);
        if (!_booted.Task.IsCompleted && !line.IsGone)
        {
            await RequestBootAsync().ConfigureAwait(false);
        }

        while (!line.IsGone)
        {
            // A station that is still starting reports its connectors as Unavailable.
            await WaitAsync(Never(), parts.Patience.BootSettles).ConfigureAwait(false);
            _booted = Signal.New();
            await ConvergeAsync(_booted.Task).ConfigureAwait(false);
        }
    }

    private void Answered(OcppFrame.Call call)
    {
        _responded.TrySetResult();
        if (call.Action == BootAction)
        {
            _booted.TrySetResult();
        }
    }

    private async Task RequestBootAsync()
    {
        parts.Profile.ExpectBoot(true);
        CallEnd end = await AskAsync(BootName, line.Version.Trigger(BootAction))
            .ConfigureAwait(false);
        if (end is { IsAnswered: true, IsAccepted: false })
        {
            parts.Profile.ExpectBoot(false);
        }
    }

    private async Task ConvergeAsync(Task nextBoot)
    {
        ChargerSetup setup = new(parts, line, CallAsync);
        TimeSpan pause = parts.Patience.RetryFirst;

        // This spreads the requests of stations that connected at the same time. It derives from
        // the ID, so that a simulation can replay it.
        byte hash = SHA256.HashData(Encoding.UTF8.GetBytes(parts.Config.Id))[0];
        double spread = 1 + (hash / 256.0);
        await RequestStatusAsync(_ => true).ConfigureAwait(false);
        ready();
        while (true)
        {
            await setup.ContinueAsync(manager).ConfigureAwait(false);
            await WaitAsync(nextBoot, pause * spread).ConfigureAwait(false);
            if (line.IsGone || nextBoot.IsCompleted)
            {
                return;
            }

            pause = new Backoff(parts.Patience.RetryFirst, ManagementLimits.RetryMax).Next(pause);
            await RequestStatusAsync(IsInDoubt).ConfigureAwait(false);
        }
    }

    /// <summary>Whether a status is missing, or Unavailable although nobody asked for it.</summary>
    private bool IsInDoubt(int connector)
    {
        ConnectorStatusAt[] own = [.. manager.Connectors.All.Where(
            each => each.Connector == connector && (connector == 0 || each.HeardAt >= _since))];
        return own.All(each => each.State == ConnectorState.Unavailable)
            && (own.Length == 0 || !manager.Availability.IsOff(connector));
    }

    private async Task RequestStatusAsync(Func<int, bool> isNeeded)
    {
        IEnumerable<int> connectors = parts.Config.Evses.SelectMany(each => each.Connectors);
        if (manager.Connectors.StatusOf(0)?.State is ConnectorState.Unavailable
            or ConnectorState.Faulted && !line.Version.Management.ReportsSeparately)
        {
            connectors = connectors.Prepend(0);
        }

        foreach (int connector in connectors.Except(_neverResponds).Where(isNeeded).ToArray())
        {
            foreach (int? connectorId in _known.Where(each => each.Connector == connector)
                .Select(each => each.ConnectorId).DefaultIfEmpty())
            {
                parts.Contact.StatusAsked();
                CallEnd end = await AskAsync(
                    $"status of connector {connector}",
                    line.Version.Trigger("StatusNotification", connector, connectorId))
                    .ConfigureAwait(false);
                if (ChargerSetup.IsUnsupported(end))
                {
                    _neverResponds.Add(connector);
                }
            }
        }
    }

    private async Task<CallEnd> AskAsync(string what, Order order)
    {
        CallEnd end = await CallAsync(what, order).ConfigureAwait(false);
        if (end.IsAccepted)
        {
            parts.Profile.Can(what);
        }
        else if (!line.IsGone)
        {
            parts.Profile.Cannot(what);
        }

        return end;
    }

    private async Task<CallEnd> CallAsync(string what, Order order)
    {
        CallEnd end = await line.Link.CallLaterAsync(order.Action, order.Payload)
            .ConfigureAwait(false);
        if (!line.IsGone)
        {
            parts.Progress.Report(new ChargerEvent.Answered(parts.Config.Id, what, end.ToString()));
        }

        return end;
    }

    /// <summary>Waits for a signal, a timeout or the end of the connection.</summary>
    private async Task WaitAsync(Task signal, TimeSpan timeout) =>
        await signal.WaitAsync(timeout, parts.Wall, line.Link.Gone)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);

    private static Task Never() => Signal.New().Task;
}
