using System.Text.Json;
using Tomada.Common;
using Tomada.Devices;

namespace Tomada.Ocpp;

/// <summary>What a charger says, in the same words for every version of OCPP.</summary>
internal sealed class ReportHandler(
    ChargerParts parts, TransactionHandler transactions, ConnectorHandler connectors,
    ReservationOrders reservations)
{
    private const int ModelMax = 200;
    private readonly Lock _gate = new();
    private readonly HashSet<string> _noted = [];
    private ChargerSeen _seen = ChargerSeen.Read(parts.Folder)
        ?? new ChargerSeen(string.Empty, string.Empty, string.Empty, default, []);

    private TaskCompletionSource _booted = NewSignal();
    private volatile bool _isAsked;

    /// <summary>What the clock of a charger shall be.</summary>
    public DateTimeOffset Now => parts.Wall.GetUtcNow();

    /// <summary>What it last said of itself.</summary>
    public ChargerSeen Seen => _seen;

    /// <summary>Ends when it says what it is.</summary>
    public Task Booted => _booted.Task;

    /// <summary>Whether this firmware has answered to every setting.</summary>
    public bool IsSetUp => _seen.SetUpFor == FirmwareOf(_seen);

    /// <summary>A connection begins.</summary>
    public void Connected(string version)
    {
        _booted = NewSignal();
        _isAsked = false;
        Keep(seen => seen with { Version = version, HeardAt = Now });
    }

    /// <summary>It is asked what it is: that it says so then means nothing else.</summary>
    public void AsksForBoot() => _isAsked = true;

    /// <summary>What it is; a start that nobody asked for ends what ran.</summary>
    public void Hear(BootReport word)
    {
        string model = Cut(word.Model);
        string firmware = Cut(word.Firmware);
        Keep(seen => seen with { Model = model, Firmware = firmware, HeardAt = Now });
        parts.Progress.Report(new ChargerEvent.Booted(parts.Config.Id, model, firmware));
        if (!_isAsked)
        {
            transactions.Rebooted();
        }

        _isAsked = false;
        _booted.TrySetResult();
    }

    public void Hear(StatusReport word) => connectors.Hear(word);

    public void Hear(ReadingsReport word) => transactions.Hear(word);

    public Task<StartAnswer> StartAsync(StartReport word) => transactions.StartAsync(word);

    public void Stop(StopReport word) => transactions.Stop(word);

    /// <summary>It can be told now whose time it is.</summary>
    public void MayReserve() => reservations.Look();

    /// <summary>It keeps a reservation no longer.</summary>
    public void Dropped(int reservation) => reservations.Dropped(reservation);

    /// <summary>What it was told to start with, by the number of that order.</summary>
    public string? TagOf(int? order) => order is null ? null : parts.Starts.TagOf(order);

    /// <summary>
    /// Whether a tag may charge somewhere at this charger: OCPP does not say at which connector.
    /// </summary>
    public async Task<TagAnswer> AuthorizeAsync(string tag)
    {
        TagAnswer answer = await AnswerAsync(tag).ConfigureAwait(false);
        if (answer.IsAccepted)
        {
            transactions.CameIn(tag);
        }

        return answer;
    }

    /// <summary>Something that no session depends on; the same kind is told once.</summary>
    public void Note(OcppFrame.Call call)
    {
        string kind = $"{call.Action} {call.Payload.Text("vendorId")}";
        if (_noted.Count < OcppLimits.NotedMax && _noted.Add(kind))
        {
            parts.Progress.Report(new ChargerEvent.Noted(
                parts.Config.Id, call.Action, call.Payload.GetRawText()));
        }
    }

    /// <summary>A firmware is set up from the beginning.</summary>
    public void SetsUp() => Keep(seen => seen with { Cannot = [], SetUpFor = null });

    /// <summary>It has answered to every setting.</summary>
    public void HasSetUp() => Keep(seen => seen with { SetUpFor = FirmwareOf(seen) });

    /// <summary>It refuses something, or does not know it.</summary>
    public void Cannot(string what)
    {
        if (!_seen.Cannot.Contains(what))
        {
            Keep(seen => seen with { Cannot = [.. seen.Cannot, what] });
        }
    }

    /// <summary>Any message came; it is kept to the minute.</summary>
    public void Heard()
    {
        if (Now - _seen.HeardAt > TimeSpan.FromMinutes(1))
        {
            Keep(seen => seen with { HeardAt = Now });
        }
    }

    private async Task<TagAnswer> AnswerAsync(string tag)
    {
        // Who charges may also end that.
        if (parts.Starts.IsExpected(tag)
            || transactions.Has(each => each.IsOpen && each.Tag == tag))
        {
            return TagAnswer.Yes;
        }

        foreach (ChargerEvse evse in parts.Config.Evses)
        {
            if (parts.SecretOf(tag, evse.Id) is not null)
            {
                string? group = parts.Station.TurnOf(evse.Id) is { } turn
                    ? parts.TagOf("group", turn.Leg)
                    : null;
                return new TagAnswer(true, Group: group);
            }
        }

        foreach (ChargerEvse evse in parts.Config.Evses)
        {
            WalkInAnswer answer = await parts.Station.AskWalkInAsync(
                evse.Id, CancellationToken.None).ConfigureAwait(false);
            if (answer.Why is null)
            {
                return new TagAnswer(true, answer.LeaveBy is { } leaveBy
                    ? Now + (leaveBy.Since(parts.Clock.Now) / parts.Clock.Factor)
                    : null);
            }
        }

        return TagAnswer.No;
    }

    private void Keep(Func<ChargerSeen, ChargerSeen> change)
    {
        lock (_gate)
        {
            _seen = change(_seen);
            AtomicFile.WriteSynced(
                Path.Combine(parts.Folder, ChargerSeen.FileName),
                JsonSerializer.Serialize(_seen, ChargerJson.Default.ChargerSeen));
        }
    }

    private static string FirmwareOf(ChargerSeen seen) =>
        $"{seen.Version} {seen.Model} {seen.Firmware}";

    private static string Cut(string text) => text.Length > ModelMax ? text[..ModelMax] : text;

    private static TaskCompletionSource NewSignal() =>
        new(TaskCreationOptions.RunContinuationsAsynchronously);
}
