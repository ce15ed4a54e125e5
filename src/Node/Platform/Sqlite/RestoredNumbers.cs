using System.Globalization;
using System.Text;
using Tomada.Common;

namespace Tomada.Node.Sqlite;

/// <summary>
/// Keeps transaction numbers unique across a restore. A charging station may still use a number
/// that it got after the backup, so a restored gateway continues far above those.
/// </summary>
internal static class RestoredNumbers
{
    private const string FileName = "first-transaction";

    // The first number counts seconds, so it also passes the numbers of an earlier restore. This
    // start keeps it within the 32 bits of OCPP 1.6.
    private const long StartUnixSeconds = 1_700_000_000;

    /// <summary>Sets the next number of every charging station of a stopped gateway.</summary>
    /// <param name="gatewayFolder">The gateway's folder. It may be missing.</param>
    /// <param name="now">The time of the restore.</param>
    public static void Skip(string gatewayFolder, DateTimeOffset now)
    {
        string chargers = Path.Combine(gatewayFolder, GatewayDatabase.ChargersFolder);
        if (!Directory.Exists(chargers))
        {
            return;
        }

        long first = Math.Clamp(now.ToUnixTimeSeconds() - StartUnixSeconds, 1, int.MaxValue / 2);
        byte[] text = Encoding.ASCII.GetBytes(first.ToString(CultureInfo.InvariantCulture));
        foreach (string folder in Directory.GetDirectories(chargers))
        {
            AtomicFile.Replace(Path.Combine(folder, FileName), text);
        }
    }

    /// <summary>Reads a station's first number after a restore; 1 if there was none.</summary>
    public static int FirstOf(string chargerFolder)
    {
        string path = Path.Combine(chargerFolder, FileName);
        return File.Exists(path)
            && int.TryParse(File.ReadAllText(path), CultureInfo.InvariantCulture, out int first)
            ? first
            : 1;
    }
}
