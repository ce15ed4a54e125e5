using System.Text.Json;
using Tomada.Common;
using Tomada.Node.Common;

namespace Tomada.Node.Standby;

/// <summary>The content of <c>standby.json</c>, which a backup never contains.</summary>
/// <param name="Role">The directory's role.</param>
/// <param name="Generation">The fencing generation of the newest active node that it knows.</param>
/// <param name="Ticket">A random ID of one handover. A standby stores it before it asks, the old
/// node releases only to it, and the new node shows it to confirm that it has everything.</param>
/// <param name="DataUntil">The directory has every local change before this time.</param>
/// <param name="HasGateway">Whether a separate gateway has used <c>ocpp/</c> since the directory
/// was last active. Its files are then newer than any that the other node has.</param>
/// <param name="Listen">The address at which commands reach the node.</param>
/// <param name="Process">The <see cref="PairStatus.Process"/> of its last start.</param>
/// <param name="Pass">A secret by which the active node recognizes its standby.</param>
internal sealed record RoleFile(
    PairRole Role, long Generation = 0, string? Ticket = null, DateTimeOffset? DataUntil = null,
    bool HasGateway = false, string? Listen = null, string? Process = null, string? Pass = null)
{
    public const string FileName = "standby.json";

    /// <summary>Reads the file. A directory without one is active.</summary>
    /// <exception cref="DataDirectoryException">The file is unreadable.</exception>
    public static RoleFile Read(string dataDirectory)
    {
        string path = Path.Combine(dataDirectory, FileName);
        try
        {
            return JsonSerializer.Deserialize(File.ReadAllBytes(path), PairJson.Default.RoleFile)
                is { } file && Enum.IsDefined(file.Role)
                ? file
                : throw new JsonException("It names no role.");
        }
        catch (IOException gone) when (gone is FileNotFoundException or DirectoryNotFoundException)
        {
            return new RoleFile(PairRole.Active);
        }
        catch (Exception failure) when (failure is JsonException || Files.IsFailure(failure))
        {
            throw new DataDirectoryException(
                $"{path} cannot be read: {failure.Message} If this is the active node, delete the "
                + "file. Otherwise, run 'tomada standby create' with --replace.");
        }
    }

    /// <summary>Writes the file, which is on disk when this returns.</summary>
    public void Save(string dataDirectory) => AtomicFile.Replace(
        Path.Combine(dataDirectory, FileName),
        JsonSerializer.SerializeToUtf8Bytes(this, PairJson.Default.RoleFile));
}
