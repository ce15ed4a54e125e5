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
}
