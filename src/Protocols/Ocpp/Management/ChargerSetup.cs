namespace Tomada.Ocpp;

/// <summary>
/// Sends the gateway's settings after every boot, because a station can lose them, and clears once
/// what an earlier backend has left. A reconnect repeats only the settings that were not accepted.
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
        IOcppManagement version = line.Version.Management;
        _pending = new(version.Settings
            .Concat(parts.Config.LocalList == true ? version.LocalList.Settings : [])
            .Where(each => isNew || seen.Cannot.Contains(each.Name))
            .Select(each => (each, 0)));
    }

    private ChargerProfile Profile => _parts.Profile;

    private DateTimeOffset Now => _parts.Wall.GetUtcNow();

    /// <summary>Whether a response means that repeating the request is useless.</summary>
    public static bool IsUnsupported(CallEnd end) =>
        (end.Status ?? end.Why?.Split(' ')[0]) is "NotImplemented" or "NotSupported"
            or "UnknownComponent" or "UnknownVariable" or "NotSupportedAttributeType";

    /// <summary>Sends each remaining setting once, and resets the station if needed.</summary>
    public async Task ContinueAsync(ChargerManager manager)
    {
        // This comes first, because the gateway's own power limit waits for it.
        if (Profile.Has(Leftover.Profiles))
        {
            manager.Power.Forget();
            Order clear = _line.Version.Management.ClearProfiles(isPerEvse: true);
            await ClearAsync(Leftover.Profiles, clear).ConfigureAwait(false);
        }

        if (_needsFeatures)
        {
            await ReadFeaturesAsync().ConfigureAwait(false);
        }

        // Each timeout delays drivers' requests, so the other settings wait for the next round.
        bool isResponding = true;
        for (int left = _pending.Count; left > 0 && isResponding; left--)
        {
            isResponding = await SendNextAsync().ConfigureAwait(false);
        }

        if (isResponding && Profile.Seen.SetUpFor != _key)
        {
            Profile.Change(seen => seen with { SetUpFor = _key });
        }

        await ClearAsync(Leftover.Cache, new Order("ClearCache", [])).ConfigureAwait(false);
        await ClearAsync(Leftover.LocalList, _line.Version.Management.SendLocalList(1, true, []))
            .ConfigureAwait(false);
        if (Profile.Has(Leftover.Pause))
        {
            await manager.Power.EndPauseAsync().ConfigureAwait(false);
        }

        if (isResponding && Profile.Seen.IsResetDue && manager.IsIdle())
        {
            // Cleared first, so that a station which sends no BootNotification is not reset again.
            Profile.Change(seen => seen with { IsResetDue = false, ResetAt = Now });
            await _call("reset", _line.Version.Reset(isForced: false)).ConfigureAwait(false);
        }
    }

    /// <summary>A rejection is final, because a station without the feature sends one.</summary>
    private async Task ClearAsync(Leftover leftover, Order order)
    {
        if (!Profile.Has(leftover) || _line.IsGone)
        {
            return;
        }

        CallEnd end = await _call(order.Action, order).ConfigureAwait(false);

        if (end.Status is null && !IsUnsupported(end))
        {
            // A station that fails on this request must not get it forever.
            if (Profile.MayRetryClearing())
            {
                await ClearAsync(leftover, new(order.Action, order.Payload.DeepClone().AsObject()))
                    .ConfigureAwait(false);
                return;
            }

            _parts.Odd($"{order.Action} failed: {end}. Repeat it with 'tomada ocpp send'.");
        }

        Profile.Cleared(leftover);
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
        if (Profile.Seen.OperatorValues?.GetValueOrDefault(setting.Key) is { } chosen)
        {
            setting = setting with { Values = [chosen] };
        }
        else if (Profile.Seen.OperatorKeys?.Contains(setting.Key) == true)
        {
            // An earlier release did not store the operator's value.
            Profile.Can(setting.Name);
            return true;
        }

        CallEnd end = await TryValuesAsync(setting).ConfigureAwait(false);
        if (end.IsAccepted || (setting.IsOptionalFeature && IsUnsupported(end)))
        {
            Profile.Can(setting.Name);

            // Some stations require a reboot even for the value that they already have.
            bool wasJustReset = Now - Profile.Seen.ResetAt < ManagementLimits.ResetPause;
            if (end.Status == "RebootRequired" && !wasJustReset)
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
