using System.Text.Json;
using Tomada.Common;
using Tomada.Node.Configuration;

namespace Tomada.Node.Control.Maps;

/// <summary>
/// The background of the map. Staff's choice is in <c>map.json</c>, apart from <c>tomada.json</c>,
/// which belongs to the machine's administrator and takes precedence. One writer at a time.
/// </summary>
internal sealed partial class MapBackground
{
    public const string FileName = "map.json";
    public const string ArchiveName = "basemap.pmtiles";

    private readonly string _folder;
    private volatile MapConfig _current;

    /// <summary>An unusable file does not stop the node, which has its own map.</summary>
    public MapBackground(string dataDirectory, MapConfig? configured, ILogger logger)
    {
        _folder = Path.GetFullPath(dataDirectory);
        IsConfigured = configured is not (null or { File: null, TileUrl: null });
        _current = Resolve((IsConfigured ? null : Load(logger)) ?? configured ?? new());
        if (FileProblem is { } why)
        {
            LogUnusable(logger, _current.File!, why);
        }
    }

    /// <summary>Whether <c>tomada.json</c> sets the background.</summary>
    public bool IsConfigured { get; }

    /// <summary>The background, with an absolute path.</summary>
    public MapConfig Current => _current;

    /// <summary>Why the PMTiles file cannot be used, or null.</summary>
    public string? FileProblem =>
        Current.File is { } file && MapArchive.Read(file, out string? why) is null ? why : null;

    /// <summary>Uses a tile provider or the default map, and deletes an uploaded file.</summary>
    public void Choose(MapConfig choice)
    {
        Save(choice);
        File.Delete(Path.Combine(_folder, ArchiveName));
    }

    /// <summary>Moves a complete, synced PMTiles file into place and uses it.</summary>
    public void Install(string archive)
    {
        AtomicFile.MoveOver(archive, Path.Combine(_folder, ArchiveName));
        Save(new MapConfig(ArchiveName));
    }

    private void Save(MapConfig choice)
    {
        AtomicFile.Replace(Path.Combine(_folder, FileName), MapConfig.Codec.EncodeJson(choice));
        _current = Resolve(choice);
    }

    private MapConfig Resolve(MapConfig config) =>
        config.File is null ? config : config with { File = Path.Combine(_folder, config.File) };

    private MapConfig? Load(ILogger logger)
    {
        string path = Path.Combine(_folder, FileName);
        if (!File.Exists(path))
        {
            return null;
        }

        string? why;
        try
        {
            JsonElement json = JsonElement.Parse(File.ReadAllBytes(path));
            if (MapConfig.Codec.TryReadJson(json, out MapConfig? chosen, out why))
            {
                return chosen;
            }
        }
        catch (Exception failure) when (failure is JsonException || Files.IsFailure(failure))
        {
            why = failure.Message;
        }

        LogUnusable(logger, path, $"it cannot be read ({why.TrimEnd('.')})");
        return null;
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "The map file {Path} is not used, because {Why}. Replace it or correct map.file, "
            + "or choose another background in the staff app")]
    private static partial void LogUnusable(ILogger logger, string path, string why);
}
