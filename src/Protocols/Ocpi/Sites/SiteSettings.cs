using System.Globalization;
using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Ocpi.Protocol;

namespace Tomada.Node.Ocpi.Sites;

/// <summary>The settings that decide how a backend's locations are published.</summary>
internal static class SiteSettings
{
    public const string Regular = "REGULAR";

    private const string None = "none";

    private static readonly string[] s_types =
        [Regular, "AD_HOC_PAYMENT", "PROFILE_CHEAP", "PROFILE_FAST", "PROFILE_GREEN"];

    public static OcpiSetting Publish { get; } = OcpiSetting.Choice(
        "publish",
        "Whether to publish the backend's locations. With false, the node only checks them and "
        + "lists their problems.",
        "true", "false");

    public static OcpiSetting Keeps { get; } = OcpiSetting.Choice(
        "keeps",
        "How the backend's EVSEs keep reservations: none takes no reservations, locked takes them "
        + "at RESERVABLE EVSEs, and promised takes them without a lock. You pay a penalty for each "
        + "reservation that you cannot honor.",
        "none", "promised", "locked");

    public static OcpiSetting PromisePercent { get; } = new(
        "promise-percent",
        "With --keeps promised: the most EVSEs of a location that are reserved at the same time, "
        + "in percent, rounded down. The others take the reservations that must move.",
        "50",
        value => int.TryParse(value, NumberStyles.None, CultureInfo.InvariantCulture, out int given)
            && given is >= 1 and <= 100
                ? null
                : "Use a whole number from 1 to 100.");

    public static OcpiSetting DefaultTariff { get; } = new(
        "default-tariff",
        "The ID of the backend's tariff for connectors that name no tariff, or none.",
        None,
        value => value.Length is > 0 and <= OcpiLimits.SiteIdLengthMax && !value.Any(char.IsControl)
            ? null
            : "Use the ID of one of the backend's tariffs, or none.");

    public static OcpiSetting TariffTypes { get; } = new(
        "tariff-types",
        "The types of the backend's tariffs that are roaming prices, such as AD_HOC_PAYMENT, with "
        + "commas between them. A tariff that is REGULAR or has no type always comes first.",
        Regular,
        value => value.Split(',').All(each => s_types.Contains(each))
            ? null
            : $"Use some of {string.Join(", ", s_types)}, with commas between them.");

    /// <summary>Returns the tariff IDs of a connector that names none.</summary>
    public static List<string> DefaultTariffs(OcpiConnection connection) =>
        connection.Get(DefaultTariff) is not None and var id ? [id] : [];

    /// <summary>Returns whether a tariff type is a roaming price. An unknown type counts, so that
    /// its tariff is reported as invalid.</summary>
    public static bool Accepts(OcpiConnection connection, string type) => type == Regular
        || !s_types.Contains(type) || connection.Get(TariffTypes).Split(',').Contains(type);

    /// <summary>Returns whether a tariff type yields to a regular tariff.</summary>
    public static bool IsSecondChoice(string type) => type != Regular && s_types.Contains(type);

    /// <summary>Returns how many of a location's EVSEs may be promised at the same time.</summary>
    public static int PromisedMax(OcpiConnection connection, int evses) =>
        evses * int.Parse(connection.Get(PromisePercent), CultureInfo.InvariantCulture) / 100;
}
