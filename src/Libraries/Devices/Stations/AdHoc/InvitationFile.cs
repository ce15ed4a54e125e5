using System.Globalization;
using System.Text;
using System.Text.Json;
using Tomada.Common;
using Tomada.DeviceApi;
using Tomada.Primitives;

namespace Tomada.Devices;

/// <summary>A remote start that waits for its car.</summary>
/// <param name="At">The ledger time at which the command arrived.</param>
/// <param name="Command">The command.</param>
internal sealed record Invitation(Timestamp At, StartCommand Command);

/// <summary>
/// The latest remote start of one EVSE. It is on disk before it is acknowledged, because it names
/// the payer of a transaction that the charging station may start while this process is down.
/// </summary>
internal sealed class InvitationFile(string folder, EvseId evse, PowerSupply power)
{
    private readonly string _path = Path.Combine(folder, $"invitation-{evse.Name}.jsonl");
    private readonly Lock _gate = new();

    public void Save(Invitation invitation)
    {
        string command = JsonSerializer.Serialize(invitation.Command, StartCommand.Json);
        string text = FormattableString.Invariant($"{invitation.At.UnixMs}\n{command}\n");
        lock (_gate)
        {
            if (!power.IsCut)
            {
                AtomicFile.Replace(_path, Encoding.UTF8.GetBytes(text));
            }
        }
    }

    /// <summary>Returns the invitation for a session with that start, if there is one.</summary>
    public Invitation? Find(Timestamp start, LedgerClock clock)
    {
        TimeSpan scaled = ClientLimits.InvitedForWallMin * clock.Factor;
        TimeSpan validFor = scaled > ClientLimits.InvitedFor ? scaled : ClientLimits.InvitedFor;
        lock (_gate)
        {
            return Load() is { } invitation
                && PlugTimes.Follows(start, invitation.At, clock)
                && start < invitation.At.Plus(validFor)
                ? invitation
                : null;
        }
    }

    public void RemoveIf(Func<Invitation, bool> isOver)
    {
        lock (_gate)
        {
            if (!power.IsCut && Load() is { } invitation && isOver(invitation))
            {
                File.Delete(_path);
            }
        }
    }

    private Invitation? Load() =>
        File.Exists(_path) && File.ReadAllLines(_path) is [var time, var json]
        && long.TryParse(time, NumberStyles.None, CultureInfo.InvariantCulture, out long ms)
        && JsonLine.TryParse(json, StartCommand.Json) is { } command
            ? new Invitation(new Timestamp(ms), command)
            : null;
}
