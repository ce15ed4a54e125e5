namespace Tomada.Ocpp;

/// <summary>
/// Sends the gateway's settings after a boot or reconnect. An accepted setting is sent only once
/// for each firmware, because stations store settings in memory that wears out.
/// </summary>
internal sealed class ChargerSetup
{
    private readonly ChargerParts _parts;
    private readonly ChargerLine _line;
    private readonly Func<string, Order, Task<CallEnd>> _call;
    private readonly string _key;
    private readonly Queue<(WantedSetting Setting, int Rejections)> _pending;
    private bool _needsFeatures;

    /// <param name="parts">The charging station's shared state.</param>
    /// <param name="line">Its connection.</param>
    /// <param name="call">Sends a request and logs the response under a name.</param>
    public ChargerSetup(
        ChargerParts parts, ChargerLine line, Func<string, Order, Task<CallEnd>> call)
    {
        _parts = parts;
        _line = line;
        _call = call;
        _key = parts.Profile.SetUpKey;
        ChargerSeen seen = parts.Profile.Seen;
        bool isNew = seen.SetUpFor != _key;
        _needsFeatures = isNew;
        _pending = new(line.Version.Management.Settings
            .Where(each => isNew || seen.Cannot.Contains(each.Name))
            .Select(each => (each, 0)));
    }

    private ChargerProfile Profile => _parts.Profile;

    /// <summary>Whether a response means that repeating the request is useless.</summary>
    public static bool IsUnsupported(CallEnd end) =>
        (end.Status ?? end.Why?.Split(' ')[0]) is "NotImplemented" or "NotSupported"
            or "UnknownComponent" or "UnknownVariable" or "NotSupportedAttributeType";

    /// <summary>Sends each remaining setting once, and resets the station if needed.</summary>
    /// <param name="isIdle">Whether a reset would disturb no driver.</param>
    public async Task ContinueAsync(Func<bool> isIdle)
    {
        if (_needsFeatures)
        {
            await ReadFeaturesAsync().ConfigureAwait(false);
        }

        for (int left = _pending.Count; left > 0; left--)
        {
            // Each timeout delays drivers' requests, so the other settings wait for the next round.
            if (!await SendNextAsync().ConfigureAwait(false))
            {
                return;
            }
        }

        Profile.Change(seen => seen.SetUpFor == _key ? seen : seen with { SetUpFor = _key });
        if (Profile.Seen.IsResetDue && isIdle())
        {
            // Cleared first, so that a station which sends no BootNotification is not reset again.
            Profile.Change(seen => seen with { IsResetDue = false });
            await _call("reset", _line.Version.Reset(isForced: false)).ConfigureAwait(false);
        }
    }

    private async Task ReadFeaturesAsync()
    {
        _needsFeatures = false;
        CallEnd end = await _call("features", _line.Version.AskForFeatures()).ConfigureAwait(false);
        if (end.Payload is not { } answer)
        {
            return;
        }

        if (_line.Version.HasReservations(answer))
        {
            Profile.Can("reservation");
        }
        else
        {
            Profile.Cannot("reservation");
        }
    }

    /// <summary>Sends one setting. Returns false if the station did not respond.</summary>
    private async Task<bool> SendNextAsync()
    {
        (WantedSetting setting, int rejections) = _pending.Dequeue();
        if (Profile.Seen.OperatorKeys?.Contains(setting.Key) == true)
        {
            Profile.Can(setting.Name);
            return true;
        }

        CallEnd end = await TryValuesAsync(setting).ConfigureAwait(false);
        if (end.IsAccepted)
        {
            Profile.Can(setting.Name);
            if (end.Status == "RebootRequired")
            {
                Profile.NeedsReboot(setting.Key);
                Profile.Change(seen => seen with { IsResetDue = true });
            }

            return true;
        }

        if (!_line.IsGone)
        {
            Profile.Cannot(setting.Name);
        }

        // A station may reject a setting only because it is still starting.
        rejections += end.Status is null ? 0 : 1;
        if (!IsUnsupported(end) && rejections < ManagementLimits.RejectedTries)
        {
            _pending.Enqueue((setting, rejections));
        }

        return end.IsAnswered;
    }

    private async Task<CallEnd> TryValuesAsync(WantedSetting setting)
    {
        for (int at = 0; ; at++)
        {
            Order order = _line.Version.Management.Set(setting.Key, setting.Values[at]);
            CallEnd end = await _call(setting.Name, order).ConfigureAwait(false);
            if (end.IsAccepted || !end.IsAnswered || at == setting.Values.Length - 1)
            {
                return end;
            }
        }
    }
}
