using System.Globalization;
using System.Text.Json;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Node.Devices;
using Tomada.Node.Devices.Rows;
using Tomada.Node.Storage;
using Tomada.Primitives;

namespace Tomada.Node.Evses;

/// <summary>Reads the newest messages about an EVSE, newest first.</summary>
internal static class EvseLog
{
    /// <summary>Reads its status reports, without those that repeat the previous one.</summary>
    public static IEnumerable<EvseLogEntryAnswer> ReadReports(NodeStore store, EvseId evse)
    {
        List<LoggedRow> rows = store.Read(connection => LogRows.ReadRows(
            connection, "WHERE topic = ?1 ORDER BY sequence DESC LIMIT ?2",
            new DeviceApi.UpTopic.EvseState(evse.Name).Path, EvseLimits.LogReportsMax));
        EvseLogEntryAnswer[] all =
        [
            .. from row in rows
               where row.Moment is not null
               select new EvseLogEntryAnswer(
                   row.Moment!.Value.LedgerNow, "MQTT", true, Summarize(row.Message.Payload)),
        ];
        return all.Where((each, i) => i == all.Length - 1 || each.Text != all[i + 1].Text)
            .Take(EvseLimits.LogEntriesMax);
    }

    /// <summary>Reads the gateway's message files, in which card IDs are already masked.</summary>
    /// <param name="folder">The charging station's folder.</param>
    /// <param name="clock">Converts wall time to ledger time.</param>
    public static EvseLogEntryAnswer[] ReadOcpp(string folder, ClockAnchor clock)
    {
        try
        {
            return
            [
                .. Directory.GetFiles(Path.Combine(folder, "messages"))
                    .OrderDescending(StringComparer.Ordinal)
                    .SelectMany(ReadLastLines)
                    .Select(line => Parse(line, clock))
                    .OfType<EvseLogEntryAnswer>()
                    .Take(EvseLimits.LogEntriesMax),
            ];
        }
        catch (Exception failure) when (Files.IsFailure(failure))
        {
            // The folder appears with the first session, and the gateway deletes old files.
            return [];
        }
    }

    private static IEnumerable<string> ReadLastLines(string path)
    {
        using FileStream file = new(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite);
        long start = Math.Max(0, file.Length - EvseLimits.LogBytesMax);
        file.Position = start;
        using StreamReader text = new(file);
        // The first line may be cut, and the last one is empty or still being written.
        return text.ReadToEnd().Split('\n').Skip(start > 0 ? 1 : 0).SkipLast(1).Reverse();
    }

    private static EvseLogEntryAnswer? Parse(string line, ClockAnchor clock) =>
        line.Split(' ', 3) is [var time, var direction, var message]
        && DateTimeOffset.TryParse(time, CultureInfo.InvariantCulture, out DateTimeOffset at)
            ? new(
                clock.ToLedger(new Timestamp(at.ToUnixTimeMilliseconds())), "OCPP",
                direction == "<", message)
            : null;

    /// <summary>The broker has validated the message before it was logged.</summary>
    private static string Summarize(byte[] payload)
    {
        JsonElement body = JsonElement.Parse(payload).GetProperty("body");
        return string.Join(", ", ((string[])["status", "phase", "error"])
            .Select(name => body.TryGetProperty(name, out JsonElement value)
                && value.ValueKind == JsonValueKind.String ? $"{name}: {value}" : null)
            .OfType<string>());
    }
}
