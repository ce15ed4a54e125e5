using System.Globalization;
using Tomada.Node.Ocpi.Connections;

namespace Tomada.Node.Ocpi.Sites;

/// <summary>The settings that decide how a backend's locations are published.</summary>
internal static class SiteSettings
{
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

    /// <summary>Returns how many of a location's EVSEs may be promised at the same time.</summary>
    public static int PromisedMax(OcpiConnection connection, int evses) =>
        evses * int.Parse(connection.Get(PromisePercent), CultureInfo.InvariantCulture) / 100;
}
