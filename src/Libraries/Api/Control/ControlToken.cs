using System.Security.Cryptography;
using System.Text;
using Tomada.Common;

namespace Tomada.Api.Control;

/// <summary>
/// What the company's own operator shows to the control API: 32 random bytes in a file of the data
/// directory that only its owner can read.
/// </summary>
public static class ControlToken
{
    /// <summary>The file's name in the data directory.</summary>
    public const string FileName = "control.token";

    private const int Bytes = 32;

    /// <summary>Reads the token, or makes one.</summary>
    public static string LoadOrCreate(string dataDirectory)
    {
        string path = Path.Combine(dataDirectory, FileName);
        if (!File.Exists(path))
        {
            Replace(dataDirectory);
        }

        return File.ReadAllText(path).Trim();
    }

    /// <summary>Reads the token. Returns null if there is none, as on a follower.</summary>
    public static string? Find(string dataDirectory) =>
        File.Exists(Path.Combine(dataDirectory, FileName)) ? LoadOrCreate(dataDirectory) : null;

    /// <summary>Writes a new token. A node uses it when its services next start.</summary>
    public static void Replace(string dataDirectory) => AtomicFile.Replace(
        Path.Combine(dataDirectory, FileName),
        Encoding.ASCII.GetBytes(Convert.ToHexStringLower(RandomNumberGenerator.GetBytes(Bytes))));

    /// <summary>Compares in constant time.</summary>
    public static bool Matches(string token, string? header) =>
        header is not null && header.StartsWith("Bearer ", StringComparison.Ordinal)
        && CryptographicOperations.FixedTimeEquals(
            Encoding.UTF8.GetBytes(header["Bearer ".Length..]), Encoding.UTF8.GetBytes(token));
}
