using System.Text.Json;
using System.Text.Json.Serialization;
using Tomada.Common;

namespace Tomada.Node.Backup.Shipping;

/// <summary>
/// How far a data directory has shipped, so that its next start can continue the generation. It is
/// neither synced nor backed up, because a missing or outdated place only causes a full copy.
/// </summary>
/// <param name="Generation">The name of the generation.</param>
/// <param name="Writer">The <see cref="GenerationWriter.Id"/> that holds it.</param>
/// <param name="Number">Its newest segment.</param>
/// <param name="History">The tip of the history that it has reached.</param>
/// <param name="Places">The <see cref="ChangeLog.Place"/> of each database.</param>
/// <param name="Block">The <see cref="ShippedBlocks.Place"/>.</param>
/// <param name="Life">When it must be checked and replaced.</param>
internal sealed record ShippedPlace(
    string Generation, string Writer, long Number, string History,
    Dictionary<string, string> Places, BlockPlace? Block, GenerationLife Life)
{
    public const string FileName = "shipping.tmp.json";

    /// <exception cref="IOException">There is none.</exception>
    /// <exception cref="JsonException">It is damaged.</exception>
    public static ShippedPlace Load(string dataDirectory) => JsonSerializer.Deserialize(
        File.ReadAllBytes(Path.Combine(dataDirectory, FileName)), ShippingJson.Default.ShippedPlace)
        ?? throw new JsonException();

    public static DateTime SavedAt(string dataDirectory) =>
        File.GetLastWriteTimeUtc(Path.Combine(dataDirectory, FileName));

    public void Save(string dataDirectory) => AtomicFile.Write(
        Path.Combine(dataDirectory, FileName),
        JsonSerializer.SerializeToUtf8Bytes(this, ShippingJson.Default.ShippedPlace));
}

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase, RespectNullableAnnotations = true,
    RespectRequiredConstructorParameters = true)]
[JsonSerializable(typeof(ShippedPlace))]
internal sealed partial class ShippingJson : JsonSerializerContext;
