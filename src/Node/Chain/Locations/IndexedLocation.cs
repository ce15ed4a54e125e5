using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Node.Chain.Locations;

/// <summary>A location with its EVSEs in the order of their ids, prepared for searching.</summary>
internal sealed class IndexedLocation(PutLocation place, PutEvse[] evses)
{
    private const int UuidLengthMin = 32;
    private const int UuidLengthShown = 6;

    public PutLocation Place => place;

    public PutEvse[] Evses => evses;

    /// <summary>The group of only this location.</summary>
    public LocationGroup Group { get; } = new(
        1, place.LatitudeE6, place.LongitudeE6,
        new(place.LatitudeE6, place.LongitudeE6, place.LatitudeE6, place.LongitudeE6));

    /// <summary>The name, address, city and EVSE labels, without case and accents.</summary>
    public string Text { get; } = SearchText.Fold(
        string.Join(' ', [place.Name, place.Address, place.City, .. evses.Select(LabelOf)]));

    /// <summary>The EVSEs' labels and names as codes, each between two spaces.</summary>
    public string Codes { get; } = $" {string.Join(' ', evses
        .SelectMany(each => new[] { LabelOf(each), each.Evse.Name }).Distinct().Select(CodeOf))} ";

    /// <summary>The distinct kinds of connector, so that a filter need not read each EVSE.
    /// </summary>
    public (ConnectorStandard Standard, int PowerW)[] Connectors { get; } =
    [
        .. evses.SelectMany(each => each.Connectors)
            .Select(each => (each.Standard, each.MaxPowerW)).Distinct(),
    ];

    /// <summary>Returns only the letters and digits of a text, without case and accents.</summary>
    public static string CodeOf(string text) =>
        new([.. SearchText.Fold(text).Where(char.IsLetterOrDigit)]);

    /// <summary>Returns the label that the apps display. They shorten a UUID.</summary>
    private static string LabelOf(PutEvse evse) => evse.Label
        ?? (evse.Evse.Name is { Length: >= UuidLengthMin } name
            && name.All(each => each == '-' || char.IsAsciiHexDigit(each))
                ? name[^UuidLengthShown..]
                : evse.Evse.Name);
}
