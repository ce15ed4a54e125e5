using System.Globalization;
using System.Text.Json;
using Tomada.Common;
using Tomada.Devices;
using Tomada.Primitives;

namespace Tomada.Ocpp;

/// <summary>Who may start at an EVSE, because the gateway has told the charger so.</summary>
/// <param name="Evse">Where.</param>
/// <param name="Tag">What the charger will say.</param>
/// <param name="Secret">Of the leg, 64 hexadecimal digits; null for somebody without a reservation.
/// </param>
/// <param name="Until">When nobody waits any more.</param>
/// <param name="Number">Of the order to start, as OCPP 2.0.1 has it.</param>
internal sealed record ExpectedStart(
    string Evse, string Tag, string? Secret, DateTimeOffset Until, int Number = 0);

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

/// <summary>Starts transactions for drivers who show their secret at the gateway.</summary>
internal sealed class StartOrders(ChargerParts parts)
{
    private static readonly TimeSpan s_startMax = TimeSpan.FromSeconds(5);
    private readonly Lock _gate = new();
    private readonly string _path = Path.Combine(parts.Folder, "expected.json");
    private readonly List<ExpectedStart> _expected = [.. JsonFile.Read(
        Path.Combine(parts.Folder, "expected.json"), ChargerJson.Default.ExpectedStartArray) ?? []];

    private readonly Dictionary<EvseId, byte[]> _early = [];
    private TaskCompletionSource _taken = New();

    /// <summary>Where the plug is in, when the charger says; set by who hears it.</summary>
    public Func<ChargerEvse, int> ConnectorOf { get; set; } = evse => evse.Connectors[0];

    public bool IsExpected(string tag)
    {
        lock (_gate)
        {
            return _expected.Exists(each => IsFor(each, tag));
        }
    }

    /// <summary>What a charger was told to start with; null for no such order.</summary>
    public string? TagOf(int? number)
    {
        lock (_gate)
        {
            return _expected.Find(each => each.Number == number)?.Tag;
        }
    }

    /// <summary>The start that a charger says; it counts once.</summary>
    public ExpectedStart? Take(string tag, EvseId evse)
    {
        lock (_gate)
        {
            ExpectedStart? found = _expected.Find(
                each => IsFor(each, tag) && each.Evse == evse.ToString());
            if (found is not null)
            {
                _expected.Remove(found);
                Save();
                _taken.TrySetResult();
                _taken = New();
            }

            return found;
        }
    }

    /// <summary>A driver shows a leg's secret at an EVSE.</summary>
    public async Task<PlugAnswer> ShowAsync(ChargerEvse evse, byte[] secret)
    {
        if (!parts.IsConnected)
        {
            return new(PlugState.Unreachable, "The charging station is offline. Try again.");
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

        EvseTurn? now = parts.Station.TurnOf(evse.Id);
        string tag = now is null ? NewTag() : parts.TagOf("reserved", now.Leg);
        return await StartAsync(evse, tag, Convert.ToHexStringLower(secret)).ConfigureAwait(false);
    }

    /// <summary>The company lets somebody without a reservation charge.</summary>
    public Task<PlugAnswer> InviteAsync(ChargerEvse evse) => StartAsync(evse, NewTag(), null);

    private PlugAnswer Wait(ChargerEvse evse, byte[] secret, EvseTurn turn)
    {
        lock (_gate)
        {
            _early[evse.Id] = secret;
        }

        _ = StartThenAsync(evse, secret, turn.Window.From);
        string zone = turn.Window.From.ToDateTimeOffset().ToLocalTime()
            .ToString("zzz", CultureInfo.InvariantCulture);
        return new PlugAnswer(
            PlugState.Waits,
            $"Plug in. Charging starts at {Display.Time(turn.Window.From)} (UTC{zone}).");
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

    private async Task<PlugAnswer> StartAsync(ChargerEvse evse, string tag, string? secret)
    {
        int number = Random.Shared.Next(1, int.MaxValue);
        ExpectedStart expected = new(
            evse.Id.ToString(), tag, secret, parts.Wall.GetUtcNow() + OcppLimits.PlugInMax,
            number);
        Task taken;
        lock (_gate)
        {
            _expected.RemoveAll(each => each.Evse == expected.Evse || !IsFor(each, each.Tag));
            _expected.Add(expected);
            Save();
            taken = _taken.Task;
        }

        CallEnd end = await parts.CallAsync(
            version => version.Start(ConnectorOf(evse), tag, number)).ConfigureAwait(false);
        parts.Progress.Report(
            new ChargerEvent.Answered(parts.Config.Id, "start", end.ToString()));
        if (!end.IsAccepted && !taken.IsCompleted)
        {
            Take(tag, evse.Id);
            return end.Payload is null
                ? new(PlugState.Unreachable, "The station did not respond. Try again.")
                : new(
                    PlugState.Refused,
                    "The station did not start. Unplug the cable, plug it in, and try again.");
        }

        try
        {
            await taken.WaitAsync(s_startMax, parts.Wall).ConfigureAwait(false);
            return new PlugAnswer(PlugState.Started, "Charging is starting.");
        }
        catch (TimeoutException)
        {
            return new PlugAnswer(PlugState.PlugIn, "Plug in now. Charging starts automatically.");
        }
    }

    private static string NewTag() => DeviceApi.PlugCode.Of(
        System.Security.Cryptography.RandomNumberGenerator.GetBytes(DeviceApi.PlugCode.Length));

    private static TaskCompletionSource New() =>
        new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>Chargers may change the case of a tag.</summary>
    private bool IsFor(ExpectedStart each, string tag) =>
        each.Until > parts.Wall.GetUtcNow()
        && string.Equals(each.Tag, tag, StringComparison.OrdinalIgnoreCase);

    private void Save() => AtomicFile.WriteSynced(
        _path, JsonSerializer.Serialize([.. _expected], ChargerJson.Default.ExpectedStartArray));
}
