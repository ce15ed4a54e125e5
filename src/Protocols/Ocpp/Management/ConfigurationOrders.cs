using System.Text.Json;

namespace Tomada.Ocpp;

/// <summary>Reads and changes a station's configuration for an operator.</summary>
internal sealed class ConfigurationOrders(ChargerParts parts, PasswordChange password)
{
    private readonly Lock _gate = new();
    private readonly Dictionary<int, Report> _reports = [];

    /// <summary>Reads the named keys, or all settings if none is named.</summary>
    public async Task<OperatorAnswer> GetAsync(IOcppManagement version, string[] keys)
    {
        if (keys.Select(key => version.WhyInvalid(key, null)).FirstOrDefault(why => why is not null)
            is { } invalid)
        {
            return OperatorAnswer.Failed(invalid);
        }

        if (keys.Length == 0)
        {
            return await GetAllAsync(version).ConfigureAwait(false);
        }

        // One key at a time, because many stations reject longer requests.
        List<ConfigurationEntry> entries = [];
        foreach (string key in keys)
        {
            CallEnd end = await parts.CallAsync(_ => version.Get(key)).ConfigureAwait(false);
            if (end.Payload is not { } payload)
            {
                return OperatorAnswer.Of(end);
            }

            entries.AddRange(version.ReadEntries(payload).Take(ManagementLimits.EntriesMax)
                .DefaultIfEmpty(new ConfigurationEntry(key, null, Error: "UnknownKey")));
        }

        return new OperatorAnswer(true, "Accepted", [.. entries]);
    }

    public async Task<OperatorAnswer> SetAsync(IOcppManagement version, string key, string value)
    {
        if (version.WhyInvalid(key, value) is { } invalid)
        {
            return OperatorAnswer.Failed(invalid);
        }

        return OperatorAnswer.Of(
            await SendAsync(version, version.Set(key, value)).ConfigureAwait(false));
    }

    /// <summary>Sends a request, and records the settings and the password in it.</summary>
    public async Task<CallEnd> SendAsync(IOcppManagement version, Order order)
    {
        ConfigurationEntry[] changes = [.. version
            .ReadChanges(order.Action, JsonElement.Parse(order.Payload.ToJsonString()))
            .Where(each => each.Value is not null)];
        string? secret = changes.LastOrDefault(x => IsSame(x.Key, version.PasswordKey))?.Value;
        if (secret is not null && ChargerPassword.IsMixedCaseHex(secret))
        {
            return new CallEnd(null, "write a hexadecimal password in either upper or lower case");
        }

        bool isNewPassword = secret is not null && password.Add(secret);
        CallEnd end = await parts.CallAsync(_ => order).ConfigureAwait(false);

        // With several settings, the status is not that of each one.
        if (end.IsAccepted)
        {
            Array.ForEach(changes, each => Record(version, each, end.Status));
        }
        else if (isNewPassword && end.Status is not null && changes.Length == 1)
        {
            password.Remove(secret!);
        }

        return end;
    }

    /// <summary>Collects one part of a NotifyReport.</summary>
    public void Hear(IOcppManagement version, JsonElement part)
    {
        lock (_gate)
        {
            if (_reports.GetValueOrDefault(part.Int("requestId") ?? 0) is not { } report)
            {
                return;
            }

            report.Entries.AddRange(
                version.ReadEntries(part).Take(ManagementLimits.EntriesMax - report.Entries.Count));
            if (part.Field("tbc")?.ValueKind != JsonValueKind.True)
            {
                report.Complete.TrySetResult();
            }
        }
    }

    private static bool IsSame(string key, string other) =>
        key.Equals(other, StringComparison.OrdinalIgnoreCase);

    private void Record(IOcppManagement version, ConfigurationEntry change, string? status)
    {
        if (status == "RebootRequired")
        {
            parts.Profile.NeedsReboot(change.Key);
        }

        if (version.Settings.Concat(version.LocalList.Settings)
            .FirstOrDefault(each => IsSame(each.Key, change.Key)) is { } own)
        {
            parts.Profile.Can(own.Name);
            parts.Profile.Change(seen => seen with
            {
                OperatorKeys = [.. (seen.OperatorKeys ?? []).Union([own.Key])],
                OperatorValues = new(seen.OperatorValues ?? []) { [own.Key] = change.Value! },
            });
        }
    }

    private async Task<OperatorAnswer> GetAllAsync(IOcppManagement version)
    {
        int id = Random.Shared.Next(1, int.MaxValue);
        Report report = new();
        lock (_gate)
        {
            _reports[id] = report;
        }

        CallEnd end = await parts.CallAsync(_ => version.GetAll(id)).ConfigureAwait(false);
        if (version.ReportsSeparately && end.IsAccepted)
        {
            await report.Complete.Task
                .WaitAsync(ManagementLimits.ReportMax, parts.Wall, parts.Stopping)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        lock (_gate)
        {
            _reports.Remove(id);
        }

        if (!version.ReportsSeparately && end.Payload is { } payload)
        {
            return new OperatorAnswer(
                true, "Accepted",
                [.. version.ReadEntries(payload).Take(ManagementLimits.EntriesMax)]);
        }

        return report.Complete.Task.IsCompleted
            ? new OperatorAnswer(true, "Accepted", [.. report.Entries])
            : OperatorAnswer.Failed(
                $"the station did not report all its settings ({end}). Name the keys to read.");
    }

    private sealed class Report
    {
        public List<ConfigurationEntry> Entries { get; } = [];

        public TaskCompletionSource Complete { get; } =
            new(TaskCreationOptions.RunContinuationsAsynchronously);
    }
}
