using System.Collections.Immutable;
using System.Diagnostics.CodeAnalysis;
using System.Text.Json;
using Tomada.Primitives;

namespace Tomada.Routing;

/// <summary>The built-in car models.</summary>
public static class VehicleModels
{
    /// <summary>In the order of their IDs.</summary>
    public static ImmutableArray<VehicleModel> All { get; } =
    [
        .. RegionData.DemoCars
            .Concat(RegionData.CarModels)
            .OrderBy(each => each.Id, StringComparer.Ordinal),
    ];

    public static VehicleModel? Find(string id) => All.FirstOrDefault(each => each.Id == id);

    /// <summary>Reads a request's vehicle: the ID of a built-in model, or a whole model.</summary>
    public static bool TryRead(
        JsonElement json,
        [NotNullWhen(true)] out VehicleModel? model,
        [NotNullWhen(false)] out string? why)
    {
        if (json.ValueKind != JsonValueKind.String)
        {
            return VehicleModel.Codec.TryReadJson(json, out model, out why);
        }

        // The raw text needs no decoding, which would throw for half a surrogate pair.
        string quoted = json.GetRawText();
        string shown = quoted.Length <= IdRules.NameMax ? quoted : "the text";
        model = Find(quoted[1..^1]);
        why = model is null
            ? $"{shown} is not the ID of a built-in model, such as mg4-64; "
                + "'tomada cars' and the schema of the request list them"
            : null;
        return model is not null;
    }
}
