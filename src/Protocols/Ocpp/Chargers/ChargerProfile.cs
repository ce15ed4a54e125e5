using System.Text.Json;
using Microsoft.Win32.SafeHandles;
using Tomada.Common;

namespace Tomada.Ocpp;

/// <summary>Keeps what a charging station has reported about itself in <c>seen.json</c>.</summary>
internal sealed class ChargerProfile(ChargerParts parts)
{
    /// <summary>Raise it when the gateway's settings change, so that they are sent again.</summary>
    private const int SettingsRevision = 4;
    private const int TextLengthMax = 200;
    private const int ShownDigitsMax = 4;

    private readonly Lock _gate = new();
    private volatile ChargerSeen _seen = ChargerSeen.Read(parts.Folder, parts.Odd)
        ?? new ChargerSeen(string.Empty, string.Empty, string.Empty, default, [])
        {
            // A file that a power cut has emptied must not cost a station its profiles.
            Leftovers = File.Exists(Path.Combine(parts.Folder, ChargerSeen.FileName))
                ? null
                : Enum.GetValues<Leftover>(),
        };

    private volatile bool _isBootRequested;
    private int _interruptedClears;

    public ChargerSeen Seen => _seen;

    /// <summary>Identifies the boot, the firmware and the gateway's list of settings.</summary>
    public string SetUpKey => $"{SettingsRevision} {Seen.Version} {Seen.Model} {Seen.Firmware} "
        + $"{Seen.Boots} {parts.Config.LocalList}";

    /// <summary>Called after a BootNotification that the gateway did not request.</summary>
    public Action Rebooted { get; set; } = () => { };

    private DateTimeOffset Now => parts.Wall.GetUtcNow();

    /// <summary>An earlier release let stations cache cards without an expiry.</summary>
    private Leftover[] Leftovers => Seen.Leftovers ?? [Leftover.Cache];

    /// <summary>Shortens a station's text, and removes characters that control terminals.</summary>
    public static string Clean(string text) =>
        string.Concat(text.Take(TextLengthMax).Select(each => char.IsControl(each) ? ' ' : each));

    public void Connected(string version)
    {
        _isBootRequested = false;
        Change(seen => seen with { Version = version, HeardAt = Now, IsConnected = true });
    }

    /// <summary>Sets whether the next BootNotification was requested, and is no reboot.</summary>
    public void ExpectBoot(bool isExpected) => _isBootRequested = isExpected;

    /// <summary>Records a BootNotification, and returns whether the station has rebooted.</summary>
    public bool Boot(BootReport report)
    {
        bool hasRebooted = !_isBootRequested;
        _isBootRequested = false;
        string model = Clean(report.Model);
        string firmware = Clean(report.Firmware);
        Change(seen => seen with
        {
            Model = model,
            Firmware = firmware,
            HeardAt = Now,
            Boots = seen.Boots + (hasRebooted ? 1 : 0),
            RebootFor = hasRebooted ? null : seen.RebootFor,
            IsResetDue = !hasRebooted && seen.IsResetDue,

            // Some stations never report Installed. Their new version proves it.
            FirmwareUpdate = firmware != seen.Firmware
                && seen.FirmwareUpdate is { } update && !update.HasFailed()
                    ? update with { Status = "Installed", At = Now }
                    : seen.FirmwareUpdate,
        });
        parts.Progress.Report(new ChargerEvent.Booted(parts.Config.Id, model, firmware));
        if (hasRebooted)
        {
            Rebooted();
        }

        return hasRebooted;
    }

    /// <summary>Whether something has still to be cleared from the station.</summary>
    public bool Has(Leftover leftover) => Leftovers.Contains(leftover);

    public void Cleared(Leftover leftover) =>
        Change(seen => seen with { Leftovers = [.. Leftovers.Except([leftover])] });

    /// <summary>Counts a request to clear a leftover that got no result.</summary>
    public bool MayRetryClearing() =>
        Interlocked.Increment(ref _interruptedClears) < ManagementLimits.RejectedTries;

    /// <summary>Records a request that the station rejects or does not support.</summary>
    public void Cannot(string what) => Change(seen =>
        seen.Cannot.Contains(what) ? seen : seen with { Cannot = seen.Cannot.Add(what) });

    /// <summary>Records that the station accepted a request after all.</summary>
    public void Can(string what) => Change(seen =>
        seen.Cannot.Contains(what) ? seen with { Cannot = seen.Cannot.Remove(what) } : seen);

    /// <summary>Records a setting that takes effect after the next reboot.</summary>
    public void NeedsReboot(string key) =>
        Change(seen => seen with { RebootFor = [.. (seen.RebootFor ?? []).Union([key])] });

    /// <summary>Records a rejection with the ID's length and a quarter of it at most.</summary>
    public void RejectedCard(string id, string why)
    {
        string text = Clean(id);
        string end = text[^Math.Min(ShownDigitsMax, text.Length / 4)..];
        CardRejection rejection = new(Now, end.PadLeft(text.Length, '*'), Clean(why));
        Change(seen => seen with { RejectedCard = rejection });
    }

    /// <summary>Records the time of the last message, at most once a minute.</summary>
    public void Heard()
    {
        DateTimeOffset now = Now;
        if (now - _seen.HeardAt <= ChargerSeen.HeardStep)
        {
            return;
        }

        lock (_gate)
        {
            _seen = _seen with { HeardAt = now };
        }

        string path = Path.Combine(parts.Folder, ChargerSeen.HeardFileName);
        try
        {
            using SafeFileHandle file =
                File.OpenHandle(path, FileMode.OpenOrCreate, FileAccess.Write, FileShare.ReadWrite);
            File.SetLastWriteTimeUtc(file, now.UtcDateTime);
        }
        catch (Exception failure) when (Files.IsFailure(failure))
        {
            parts.Odd($"cannot write {path}: {failure.Message}");
        }
    }

    /// <summary>Records the connection and the connectors, if either has changed.</summary>
    public void Show(ConnectorStatusAt[] statuses) => Change(seen =>
    {
        // After a restart of the gateway, the stored statuses stay until the station sends one.
        ConnectorSeen[] before = seen.Connectors ?? [];
        ConnectorSeen[] now = statuses.Length == 0 ? before : [.. statuses.Select(Describe)];
        bool isConnected = parts.IsConnected;
        return isConnected == seen.IsConnected && now.SequenceEqual(before)
            ? seen
            : seen with { IsConnected = isConnected, Connectors = now };
    });

    /// <summary>Changes the record. A full disk must not stop cars from charging.</summary>
    public void Change(Func<ChargerSeen, ChargerSeen> change)
    {
        lock (_gate)
        {
            ChargerSeen before = _seen;
            _seen = change(before);
            if (ReferenceEquals(before, _seen))
            {
                return;
            }

            string path = Path.Combine(parts.Folder, ChargerSeen.FileName);
            byte[] json =
                JsonSerializer.SerializeToUtf8Bytes(_seen, ChargerJson.Default.ChargerSeen);
            try
            {
                // Everything else is reported or requested again after a power cut.
                if (_seen.OperatorKeys is null && _seen.Leftovers == before.Leftovers)
                {
                    AtomicFile.Write(path, json);
                }
                else
                {
                    AtomicFile.Replace(path, json, isPrivate: false);
                }
            }
            catch (Exception failure) when (Files.IsFailure(failure))
            {
                parts.Odd($"cannot write {path}: {failure.Message}");
            }
        }
    }

    private static ConnectorSeen Describe(ConnectorStatusAt status) => new(
        status.Connector,
        status.ConnectorId,
        status is { ConnectorId: not null, IsOccupied: true } ? "Occupied" : $"{status.State}",
        status.Error is { Length: > 0 } error ? Clean(error) : null);
}
