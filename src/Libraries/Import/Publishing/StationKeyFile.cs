using System.Text.Json;
using Tomada.Common;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Import.Publishing;

/// <summary>The public keys of real charging stations, by EVSE ID or location ID.</summary>
public sealed class StationKeyFile
{
    private const int BytesMax = 1 << 24;

    private readonly Dictionary<string, PublicKey> _keys;

    private StationKeyFile(Dictionary<string, PublicKey> keys) => _keys = keys;

    /// <summary>Reads a file; null gives no keys.</summary>
    /// <exception cref="UserException">The file is missing or invalid.</exception>
    public static StationKeyFile Read(FileInfo? file)
    {
        if (file is null)
        {
            return new StationKeyFile([]);
        }

        try
        {
            using JsonDocument json = SavedJson.Parse(Files.ReadAll(file, BytesMax));
            return new StationKeyFile(json.RootElement.EnumerateObject().ToDictionary(
                each => each.Name,
                each => new PublicKey(Digest.Parse(each.Value.GetString() ?? "")),
                StringComparer.Ordinal));
        }
        catch (Exception invalid) when (invalid
            is JsonException or FormatException or InvalidOperationException or ArgumentException)
        {
            throw UserException.Configuration(
                $"{file}: {invalid.Message} Expected a JSON object that maps EVSE or location IDs "
                + "to public keys of 64 hexadecimal digits.");
        }
    }

    /// <summary>Returns the EVSE's own key, or else its location's key.</summary>
    public PublicKey? Find(FolderEvse evse) =>
        _keys.TryGetValue(evse.Id.ToString(), out PublicKey key)
        || _keys.TryGetValue(evse.Location.ToString(), out key)
            ? key
            : null;
}
