using System.Reflection;
using System.Text.RegularExpressions;
using Tomada.Ledger;
using Tomada.Node.Peers.Wire;

namespace Tomada.Node.Peers;

/// <summary>What a node's program can do, as it says itself when it connects.</summary>
/// <param name="Edition">The newest edition of the ledger's rules that it follows.</param>
/// <param name="Version">Its version, for people; empty when it says none.</param>
public sealed partial record NodeProgram(Edition Edition, string Version)
{
    /// <summary>The oldest release that a peer or a standby's active node may run.</summary>
    public const string OldestVersion = "1.4.0";

    /// <summary>Longest version that is taken from a peer.</summary>
    public const int VersionMax = 40;

    // Enough of the hash of its source to find it.
    private const int SourceDigits = 7;

    /// <summary>The program that runs here.</summary>
    public static NodeProgram Own { get; } = new(Edition.Newest, OwnVersion());

    /// <summary>Whether the node keeps every block.</summary>
    public bool KeepsAllBlocks { get; init; }

    /// <summary>Returns whether a version has a higher release number than another.</summary>
    public static bool IsNewer(string version, string than) =>
        System.Version.TryParse(version.Split('+', '-')[0], out Version? one)
        && System.Version.TryParse(than.Split('+', '-')[0], out Version? other)
        && one > other;

    /// <summary>What a first frame says; what is out of bounds counts as not said.</summary>
    internal static NodeProgram? Of(Frame frame) =>
        frame.Program is not { Edition: >= 1 and <= Edition.Most } said ? null
        : new NodeProgram(
            new Edition(said.Edition),
            said.Version.Length <= VersionMax && Plain().IsMatch(said.Version)
                ? said.Version : "")
        {
            KeepsAllBlocks = said.KeepsAllBlocks,
        };

    internal Wire.Program ToWire() => new()
    {
        Edition = Edition.Number,
        Version = Version,
        AcceptsVitals = true,
        KeepsAllBlocks = KeepsAllBlocks,
    };

    private static string OwnVersion()
    {
        // Only the program has the revision, so that a new one does not rebuild every project.
        string[] parts = Assembly.GetEntryAssembly()!
            .GetCustomAttribute<AssemblyInformationalVersionAttribute>()!
            .InformationalVersion.Split('+');
        return parts is [{ } version, { Length: > SourceDigits } source]
            ? $"{version}+{source[..SourceDigits]}"
            : parts[0];
    }

    [GeneratedRegex(@"^[0-9A-Za-z.+-]*\z", RegexOptions.CultureInvariant)]
    private static partial Regex Plain();
}

/// <summary>What was heard of a company's program.</summary>
/// <param name="Program">What it said last.</param>
/// <param name="At">Since when it is connected, or when that ended, in wall time; null for this
/// node itself.</param>
/// <param name="IsConnected">Whether it is now.</param>
public sealed record HeardProgram(NodeProgram Program, DateTimeOffset? At, bool IsConnected);
