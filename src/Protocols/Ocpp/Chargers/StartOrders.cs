using System.Text.Json;
using Tomada.Common;
using Tomada.Devices;
using Tomada.Primitives;

namespace Tomada.Ocpp;

/// <summary>A remote start that the gateway has requested.</summary>
/// <param name="Evse">The EVSE.</param>
/// <param name="Tag">The tag that the charging station will report.</param>
/// <param name="Secret">The reservation's secret as 64 hexadecimal digits, if it has one.</param>
/// <param name="Until">The time by which the transaction must start.</param>
/// <param name="Number">The remoteStartId in OCPP 2.0.1.</param>
internal sealed record ExpectedStart(
    string Evse, string Tag, string? Secret, DateTimeOffset Until, int Number = 0)
{
    /// <summary>The card that pays, if an operator named one.</summary>
    public string? Card { get; init; }

    /// <summary>Whether an operator started it without a payer.</summary>
    public bool IsFree { get; init; }

    /// <summary>Returns whether both are one start, or start the same reservation.</summary>
    public bool IsSameAs(ExpectedStart other) =>
        this == other || (Secret is not null && (Evse, Secret) == (other.Evse, other.Secret));
}

/// <summary>What became of a secret that was shown.</summary>
public enum PlugState
{
    /// <summary>Power flows.</summary>
    Started = 1,

    /// <summary>The charger waits for the plug.</summary>
    PlugIn = 2,

    /// <summary>The window has not begun; it starts by itself then.</summary>
    Waits = 3,

    /// <summary>It opens nothing here, or not now.</summary>
    Refused = 4,

    /// <summary>The charger is not connected, or does not answer.</summary>
    Unreachable = 5,
}

/// <summary>What became of a secret that was shown.</summary>
/// <param name="State">In one word.</param>
/// <param name="Why">For people.</param>
public sealed record PlugAnswer(PlugState State, string Why);

/// <summary>Requests remote starts, and recognizes the transactions that follow.</summary>
internal sealed class StartOrders(ChargerParts parts)
{
    public const string RecordName = "expected.json";

    private static readonly PlugAnswer s_offline =
        new(PlugState.Unreachable, "The charging station is offline. Try again.");

    private readonly Lock _gate = new();
    private readonly List<ExpectedStart> _expected =
        [.. parts.Records.Read(RecordName, ChargerJson.Default.ExpectedStartArray)];

    private readonly Dictionary<EvseId, byte[]> _early = [];
    private TaskCompletionSource _taken = Signal.New();

    /// <summary>Where the plug is in, when the charger says; set by who hears it.</summary>
    public Func<ChargerEvse, int> ConnectorOf { get; set; } = evse => evse.Connectors[0];

    public static RemoteResult ResultOf(CallEnd end) => end switch
    {
        { IsAccepted: true } => RemoteResult.Accepted,
        { IsAnswered: true } => RemoteResult.Rejected,
        _ => RemoteResult.Unknown,
    };

    public bool IsExpected(string tag)
    {
        lock (_gate)
        {
            return _expected.Exists(each => IsFor(each, tag));
        }
    }

    /// <summary>Finds a remote start by its remoteStartId or its tag.</summary>
    public ExpectedStart? Find(int? number, string? tag)
    {
        lock (_gate)
        {
            return _expected.Find(each => each.Number == number)
                ?? _expected.Find(each => each.Tag.Equals(tag, StringComparison.OrdinalIgnoreCase));
        }
    }

    /// <summary>Returns the remote start that a transaction belongs to.</summary>
    /// <param name="start">The start as it was reported, possibly after an outage.</param>
    /// <param name="evse">Its EVSE.</param>
    /// <param name="at">Its time by the gateway's clock.</param>
    public ExpectedStart? Match(StartReport start, EvseId evse, DateTimeOffset at) =>
        Find(start.RemoteStartId, start.Tag) is { } found && found.Evse == evse.ToString()
            && at < found.Until + OcppLimits.ClockOffMax
            ? found
            : null;

    /// <summary>Removes a remote start. Call it only after its transaction is on disk.</summary>
    public void Remove(ExpectedStart? expected)
    {
        lock (_gate)
        {
            if (expected is not null && _expected.RemoveAll(expected.IsSameAs) > 0)
            {
                Save();
                _taken.TrySetResult();
                _taken = Signal.New();
            }
        }
    }

    /// <summary>Erases expired remote starts. Those with a card are not kept for outages.</summary>
    public void Look()
    {
        lock (_gate)
        {
            DateTimeOffset now = parts.Wall.GetUtcNow();
            if (_expected.RemoveAll(each => now - each.Until
                > (each.Card is null ? OcppLimits.LateMax : OcppLimits.ClockOffMax)) > 0)
            {
                Save();
            }
        }
    }

    /// <summary>A driver shows a leg's secret at an EVSE.</summary>
    public async Task<PlugAnswer> ShowAsync(ChargerEvse evse, byte[] secret)
    {
        if (!parts.IsConnected)
        {
            return s_offline;
        }

        await parts.Station.WaitWhileHeldAsync(evse.Id, parts.Stopping).ConfigureAwait(false);
        if (parts.Station.WhyNot(evse.Id, secret, parts.Clock.Now) is { } why)
        {
            return parts.Station.TurnOf(evse.Id) is { } turn
                && parts.Clock.Now < turn.Window.From
                && parts.Station.WhyNot(evse.Id, secret, turn.Window.From) is null
                    ? Wait(evse, secret, turn)
                    : new PlugAnswer(PlugState.Refused, why);
        }

        return await StartAsync(evse, Expect(evse, secret)).ConfigureAwait(false);
    }

    /// <summary>Starts the session that a driver has requested through the node.</summary>
    public async Task<RemoteResult> InviteAsync(ChargerEvse evse, DeviceApi.StartCommand invited)
    {
        if (!parts.IsConnected)
        {
            return RemoteResult.NotConnected;
        }

        if (invited.Secret is { } early
            && parts.Station.WhyNot(evse.Id, early, parts.Clock.Now) is not null)
        {
            return (await ShowAsync(evse, early).ConfigureAwait(false)).State switch
            {
                PlugState.Refused => RemoteResult.Rejected,
                PlugState.Unreachable => RemoteResult.Unknown,
                _ => RemoteResult.Accepted,
            };
        }

        int? connector = invited.Connector is > 0 and int chosen && chosen <= evse.Connectors.Length
            ? evse.Connectors[chosen - 1]
            : null;
        return (await RequestAsync(evse, Expect(evse, invited.Secret), connector)
            .ConfigureAwait(false)).Result;
    }

    /// <summary>Starts a session for an operator.</summary>
    /// <param name="evse">The EVSE.</param>
    /// <param name="card">The card that pays. Null starts a free session.</param>
    public async Task<PlugAnswer> StartForOperatorAsync(ChargerEvse evse, string? card)
    {
        if (!parts.IsConnected)
        {
            return s_offline;
        }

        ExpectedStart expected = Expect(evse, null) with { Card = card, IsFree = card is null };
        if (card is null)
        {
            WalkInAnswer free = await parts.Station.AskWalkInAsync(evse.Id, parts.Stopping)
                .ConfigureAwait(false);
            return free.Why is { } busy
                ? new PlugAnswer(PlugState.Refused, busy)
                : await StartAsync(evse, expected).ConfigureAwait(false);
        }

        CardAnswer answer = await parts.Station.AuthorizeAsync(card, evse.Id, parts.Stopping)
            .ConfigureAwait(false);
        if (answer.Why is { } why)
        {
            return new PlugAnswer(PlugState.Refused, why);
        }

        return await (answer.Secret is { } secret
            ? ShowAsync(evse, secret)
            : StartAsync(evse, expected)).ConfigureAwait(false);
    }

    /// <summary>A holder's start uses the tag of ReserveNow, which unlocks the connector.</summary>
    private ExpectedStart Expect(ChargerEvse evse, byte[]? secret) => new(
        evse.Id.ToString(),
        parts.Station.TurnOf(evse.Id) is { } turn
            ? parts.TagOf("reserved", turn.Leg)
            : NewTag(),
        secret is null ? null : Convert.ToHexStringLower(secret),
        parts.Wall.GetUtcNow() + OcppLimits.PlugInMax,
        Random.Shared.Next(1, int.MaxValue));

    private PlugAnswer Wait(ChargerEvse evse, byte[] secret, EvseTurn turn)
    {
        lock (_gate)
        {
            _early[evse.Id] = secret;
        }

        _ = StartThenAsync(evse, secret, turn.Window.From);
        return new PlugAnswer(
            PlugState.Waits,
            $"Plug in. Charging starts at {Display.Zoned(turn.Window.From)}.");
    }

    /// <summary>Starts who came early, when his window has begun; the last who came counts.
    /// </summary>
    private async Task StartThenAsync(ChargerEvse evse, byte[] secret, Timestamp from)
    {
        await parts.Clock.WaitUntilAsync(from, parts.Stopping)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        bool isDue;
        lock (_gate)
        {
            isDue = !parts.Stopping.IsCancellationRequested
                && _early.GetValueOrDefault(evse.Id) == secret && _early.Remove(evse.Id);
        }

        if (isDue)
        {
            await ShowAsync(evse, secret).ConfigureAwait(false);
        }
    }

    /// <summary>Returns the response, and a task that ends when a transaction starts.</summary>
    private async Task<(RemoteResult Result, Task Taken)> RequestAsync(
        ChargerEvse evse, ExpectedStart expected, int? connector = null)
    {
        Task taken;
        ExpectedStart[] earlier;
        lock (_gate)
        {
            // A station that waits for the car may reject a repeated start, and use the first one.
            _expected.RemoveAll(each => each.Evse == expected.Evse && !each.IsSameAs(expected));
            earlier = [.. _expected.Where(expected.IsSameAs)];
            _expected.Insert(0, expected);
            Save();
            taken = _taken.Task;
        }

        CallEnd end = await parts.CallAsync(version => version.Start(
            connector ?? ConnectorOf(evse), expected.Tag, expected.Number)).ConfigureAwait(false);
        parts.Progress.Report(
            new ChargerEvent.Answered(parts.Config.Id, "start", end.ToString()));

        // A request that got no response may still start the transaction.
        bool hasStarted = taken.IsCompleted && Find(expected.Number, null) is null;
        RemoteResult result = hasStarted ? RemoteResult.Accepted : ResultOf(end);
        Discard(result == RemoteResult.Rejected ? [expected] : earlier);
        return (result, taken);
    }

    private void Discard(ExpectedStart[] unused)
    {
        lock (_gate)
        {
            if (_expected.RemoveAll(each => unused.Contains(each)) > 0)
            {
                Save();
            }
        }
    }

    private async Task<PlugAnswer> StartAsync(ChargerEvse evse, ExpectedStart expected)
    {
        (RemoteResult result, Task taken) =
            await RequestAsync(evse, expected).ConfigureAwait(false);
        if (result != RemoteResult.Accepted)
        {
            return result == RemoteResult.Unknown
                ? new(PlugState.Unreachable, "The station did not respond. Try again.")
                : new(
                    PlugState.Refused,
                    "The station did not start. Unplug the cable, plug it in, and try again.");
        }

        try
        {
            await taken.WaitAsync(parts.Patience.StartMax, parts.Wall).ConfigureAwait(false);
            return new PlugAnswer(PlugState.Started, "Charging is starting.");
        }
        catch (TimeoutException)
        {
            return new PlugAnswer(PlugState.PlugIn, "Plug in now. Charging starts automatically.");
        }
    }

    private static string NewTag() => DeviceApi.PlugCode.Of(
        System.Security.Cryptography.RandomNumberGenerator.GetBytes(DeviceApi.PlugCode.Length));

    /// <summary>Chargers may change the case of a tag.</summary>
    private bool IsFor(ExpectedStart each, string tag) =>
        each.Until > parts.Wall.GetUtcNow()
        && string.Equals(each.Tag, tag, StringComparison.OrdinalIgnoreCase);

    private void Save() => parts.Records.Write(
        RecordName,
        JsonSerializer.Serialize([.. _expected], ChargerJson.Default.ExpectedStartArray));
}
