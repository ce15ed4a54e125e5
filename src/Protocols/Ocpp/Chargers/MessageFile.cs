using System.Globalization;

namespace Tomada.Ocpp;

/// <summary>
/// Stores a station's transactions, statuses and boots for disputes, with card IDs masked. Each day
/// has a file, and each message a line. While the station is traced, every message is stored.
/// </summary>
/// <param name="folder">The station's folder.</param>
/// <param name="wall">The clock.</param>
/// <param name="mask">Masks the station's messages.</param>
public sealed class MessageFile(string folder, TimeProvider wall, CardMask? mask = null)
{
    private const string Day = "yyyy-MM-dd";

    // Far enough into a message to know what it is about.
    private const int Beginning = 300;

    private readonly Lock _gate = new();
    private readonly string _folder = Path.Combine(folder, "messages");
    private readonly string _trace = Path.Combine(folder, "trace");
    private readonly CardMask _mask = mask ?? new CardMask();

    /// <summary>The file of today.</summary>
    public string Today => PathOf(wall.GetUtcNow().UtcDateTime);

    /// <summary>Asks for every message; good for a few seconds, so ask again.</summary>
    public void Trace()
    {
        Directory.CreateDirectory(folder);
        File.WriteAllText(_trace, string.Empty);
        File.SetLastWriteTimeUtc(_trace, wall.GetUtcNow().UtcDateTime);
    }

    /// <summary>Keeps a message that a transaction depends on.</summary>
    /// <exception cref="IOException">The disk is full or failing.</exception>
    internal void Keep(bool isFromCharger, byte[] message)
    {
        if (!IsEvidence(message) && !IsTraced())
        {
            // Masking remembers the card, which a later error text may quote.
            _ = message.AsSpan().IndexOf("\"Authorize\""u8) < 0 ? null : _mask.Message(message);
            return;
        }

        string at = OcppTime.Write(wall.GetUtcNow());
        string text = _mask.Message(message).ReplaceLineEndings(" ");
        lock (_gate)
        {
            FileInfo today = new(Today);
            if (!today.Exists)
            {
                Directory.CreateDirectory(_folder);
                DeleteOld();
            }
            else if (today.Length > OcppLimits.MessageFileBytesMax)
            {
                return;
            }

            File.AppendAllText(today.FullName, $"{at} {(isFromCharger ? '<' : '>')} {text}\n");
        }
    }

    /// <summary>
    /// Returns whether a bill can depend on a message: a start, reading, stop, status or boot.
    /// </summary>
    private static bool IsEvidence(byte[] message)
    {
        ReadOnlySpan<byte> beginning = message.AsSpan(0, Math.Min(message.Length, Beginning));
        return beginning.IndexOf("ransaction\""u8) >= 0
            || beginning.IndexOf("ransactionId\""u8) >= 0
            || beginning.IndexOf("ransactionEvent\""u8) >= 0
            || beginning.IndexOf("\"StatusNotification\""u8) >= 0
            || beginning.IndexOf("\"BootNotification\""u8) >= 0
            || beginning.IndexOf("MeterValues\""u8) >= 0;
    }

    private bool IsTraced() => new FileInfo(_trace) is { Exists: true } trace
        && wall.GetUtcNow() - trace.LastWriteTimeUtc < OcppLimits.TraceMax;

    private void DeleteOld()
    {
        string first = PathOf(wall.GetUtcNow().UtcDateTime - OcppLimits.MessagesKept);
        foreach (string path in Directory.EnumerateFiles(_folder))
        {
            if (string.CompareOrdinal(path, first) < 0)
            {
                File.Delete(path);
            }
        }
    }

    private string PathOf(DateTime day) => Path.Combine(
        _folder, day.ToString(Day, CultureInfo.InvariantCulture) + ".log");
}
