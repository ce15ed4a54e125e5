using System.Text.Json;
using Tomada.Common;

namespace Tomada.Ocpp;

/// <summary>The connectors that are switched off, in <c>availability.json</c>.</summary>
/// <param name="ByOperator">Switched off with <c>tomada ocpp set-availability</c>.</param>
/// <param name="ByNode">Switched off because their EVSE is inoperative on the ledger.</param>
/// <param name="Unsent">Those whose availability the station has not acknowledged yet.</param>
public sealed record KeptAvailability(int[] ByOperator, int[] ByNode, int[] Unsent)
{
    internal const string FileName = "availability.json";

    public static KeptAvailability Read(string folder, Action<string>? warn = null) =>
        JsonFile.Read(Path.Combine(folder, FileName), ManagementJson.Default.KeptAvailability, warn)
            ?? new KeptAvailability([], [], []);
}

/// <summary>
/// Sends ChangeAvailability. A connector is operative only if both the operator and the node allow
/// it, so that neither undoes the other's request.
/// </summary>
internal sealed class AvailabilityOrders(ChargerParts parts)
{
    private readonly Lock _gate = new();
    private volatile KeptAvailability _kept = KeptAvailability.Read(parts.Folder, parts.Odd);
    private Task _sending = Task.CompletedTask;
    private long? _sentAt;

    public bool HasUnsent => _kept.Unsent.Length > 0 && parts.IsConnected;

    public bool IsOff(int connector) =>
        _kept.ByOperator.Contains(connector) || _kept.ByNode.Contains(connector);

    /// <summary>Applies the node's command. A station that is offline gets it later.</summary>
    public void SwitchForNode(ChargerEvse evse, bool isOperative)
    {
        lock (_gate)
        {
            Save(_kept with
            {
                ByNode = With(_kept.ByNode, evse.Connectors, !isOperative),
                Unsent = With(_kept.Unsent, evse.Connectors, true),
            });
            _sentAt = null;
        }

        Look();
    }

    /// <summary>Applies an operator's request. If the station rejects it, it is dropped.</summary>
    public async Task<OperatorAnswer> SwitchForOperatorAsync(int[] connectors, bool isOperative)
    {
        if (isOperative && connectors.Intersect(_kept.ByNode).ToArray() is [int held, ..])
        {
            return OperatorAnswer.Failed(
                $"EVSE {parts.EvseAt(held)?.Id} is inoperative on the ledger. Change that "
                + "with 'tomada company set-availability'.");
        }

        OperatorAnswer answer = new(true, "Accepted");
        foreach (int connector in connectors)
        {
            bool wasOff = _kept.ByOperator.Contains(connector);
            SetByOperator(connector, !isOperative, isUnsent: true);
            CallEnd end = await SendAsync(connector).ConfigureAwait(false);
            if (!end.IsAnswered)
            {
                return OperatorAnswer.Failed($"{end}. The gateway keeps sending the request.");
            }

            if (!end.IsAccepted)
            {
                SetByOperator(connector, wasOff, isUnsent: false);
                return OperatorAnswer.Failed($"{end} for connector {connector}");
            }

            answer = end.Status == "Scheduled" ? OperatorAnswer.Of(end) : answer;
        }

        return answer;
    }

    /// <summary>Sends the operator's choice again, in case the station has lost it.</summary>
    public void Rebooted()
    {
        lock (_gate)
        {
            if (_kept.ByOperator.Length > 0)
            {
                Save(_kept with { Unsent = With(_kept.Unsent, _kept.ByOperator, true) });
            }

            _sentAt = null;
        }
    }

    /// <summary>Sends what the station has not acknowledged.</summary>
    public void Look()
    {
        lock (_gate)
        {
            if (_kept.Unsent.Length == 0 || !parts.IsConnected || !_sending.IsCompleted)
            {
                return;
            }

            if (_sentAt is { } at && parts.Wall.GetElapsedTime(at) < ManagementLimits.ResendAfter)
            {
                return;
            }

            _sentAt = parts.Wall.GetTimestamp();
            int[] unsent = _kept.Unsent;
            _sending = Task.Run(() => Task.WhenAll(unsent.Select(SendAsync)));
        }
    }

    private async Task<CallEnd> SendAsync(int connector)
    {
        bool isOff = IsOff(connector);
        CallEnd end = await parts.TellAsync(
            "availability", version => version.Switch(connector, !isOff)).ConfigureAwait(false);
        lock (_gate)
        {
            if (end.IsAnswered)
            {
                bool hasChanged = isOff != IsOff(connector);
                Save(_kept with { Unsent = With(_kept.Unsent, [connector], hasChanged) });
            }
        }

        return end;
    }

    private void SetByOperator(int connector, bool isOff, bool isUnsent)
    {
        lock (_gate)
        {
            Save(_kept with
            {
                ByOperator = With(_kept.ByOperator, [connector], isOff),
                Unsent = With(_kept.Unsent, [connector], isUnsent),
            });
            _sentAt = parts.Wall.GetTimestamp();
        }
    }

    private void Save(KeptAvailability kept)
    {
        AtomicFile.WriteSynced(
            Path.Combine(parts.Folder, KeptAvailability.FileName),
            JsonSerializer.Serialize(kept, ManagementJson.Default.KeptAvailability));
        _kept = kept;
    }

    private static int[] With(int[] set, IEnumerable<int> connectors, bool isMember) =>
        [.. isMember ? set.Union(connectors) : set.Except(connectors)];
}
