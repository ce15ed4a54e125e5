using System.Text.Json;
using Tomada.Common;

namespace Tomada.Ocpp;

/// <summary>Keeps what a charging station has reported about itself in <c>seen.json</c>.</summary>
internal sealed class ChargerProfile(ChargerParts parts)
{
    private const int ModelMax = 200;
    private readonly Lock _gate = new();
    private ChargerSeen _seen = ChargerSeen.Read(parts.Folder)
        ?? new ChargerSeen(string.Empty, string.Empty, string.Empty, default, []);

    private TaskCompletionSource _booted = NewSignal();
    private volatile bool _isAsked;

    public ChargerSeen Seen => _seen;

    public Task Booted => _booted.Task;

    public bool IsSetUp => _seen.SetUpFor == FirmwareOf(_seen);

    private DateTimeOffset Now => parts.Wall.GetUtcNow();

    public void Connected(string version)
    {
        _booted = NewSignal();
        _isAsked = false;
        Keep(seen => seen with { Version = version, HeardAt = Now });
    }

    public void AsksForBoot() => _isAsked = true;

    /// <summary>Records a BootNotification, and returns whether the station has rebooted.</summary>
    public bool Boot(BootReport report)
    {
        string model = Cut(report.Model);
        string firmware = Cut(report.Firmware);
        Keep(seen => seen with { Model = model, Firmware = firmware, HeardAt = Now });
        parts.Progress.Report(new ChargerEvent.Booted(parts.Config.Id, model, firmware));
        bool hasRebooted = !_isAsked;
        _isAsked = false;
        _booted.TrySetResult();
        return hasRebooted;
    }

    public void SetsUp() => Keep(seen => seen with { Cannot = [], SetUpFor = null });

    public void HasSetUp() => Keep(seen => seen with { SetUpFor = FirmwareOf(seen) });

    /// <summary>Records a request that the station rejects or does not support.</summary>
    public void Cannot(string what)
    {
        if (!_seen.Cannot.Contains(what))
        {
            Keep(seen => seen with { Cannot = [.. seen.Cannot, what] });
        }
    }

    /// <summary>Records the time of the last message, at most once a minute.</summary>
    public void Heard()
    {
        if (Now - _seen.HeardAt > TimeSpan.FromMinutes(1))
        {
            Keep(seen => seen with { HeardAt = Now });
        }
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
