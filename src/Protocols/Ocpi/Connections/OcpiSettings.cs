using System.Collections.Immutable;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Connections;

/// <summary>An option of <c>tomada ocpi add</c> and <c>tomada ocpi set</c>.</summary>
/// <param name="Name">The option without its dashes.</param>
/// <param name="Description">Its help, without the default.</param>
/// <param name="Default">The value of a connection that does not set it.</param>
/// <param name="WhyInvalid">Returns what to use instead of an invalid value, or null.</param>
public sealed record OcpiSetting(
    string Name, string Description, string Default, Func<string, string?> WhyInvalid)
{
    public bool IsFlag { get; private init; }

    /// <summary>Creates a setting that is off by default.</summary>
    public static OcpiSetting Flag(string name, string description) =>
        Choice(name, description, "false", "true") with { IsFlag = true };

    /// <summary>Creates a setting whose default is the first value.</summary>
    public static OcpiSetting Choice(string name, string description, params string[] values) =>
        new(name, description, values[0], value =>
            values.Contains(value) ? null : $"Use one of {string.Join(", ", values)}.");
}

/// <summary>The settings of a connection.</summary>
public static class OcpiSettings
{
    public static OcpiSetting AllowHttp { get; } = OcpiSetting.Flag(
        "allow-http",
        "Allow unencrypted HTTP to a backend on another machine. Use it only on a private "
        + "network.");

    public static OcpiSetting SendNulls { get; } = OcpiSetting.Flag(
        "send-nulls",
        "Send missing optional fields as null, for a backend that requires every field.");

    public static OcpiSetting HttpErrors { get; } = OcpiSetting.Flag(
        "http-errors",
        "Send OCPI errors and rejected cards with an HTTP error status, for a backend that reads "
        + "only that status.");

    public static OcpiSetting NoPush { get; } = new(
        "no-push",
        "Modules that the node does not push, such as tokens,tariffs. Use it for a backend that "
        + "lists their endpoints but rejects the pushes. The backend must then pull them.",
        "none",
        value => value == "none" || value.Split(',').All(CanStopPushing)
            ? null
            : "Use tokens, locations or tariffs with commas between them, or none.");

    public static OcpiSetting LeaveOut { get; } = new(
        "leave-out",
        "Members whose locations and cards the backend does not get, such as br-aaa,br-bbb. Use it "
        + "for those that it still reaches through another hub.",
        "none",
        value => value == "none" || value.Split(',').All(each => CompanyId.TryParse(each, out _))
            ? null
            : "Use company IDs with commas between them, or none.");

    public static OcpiSetting Trips { get; } = OcpiSetting.Flag(
        "trips",
        "Offer the tomada-trips and bookings modules from OCPI 2.2.1 on, so that an eMSP's app can "
        + "plan and book whole trips.");

    /// <summary>The settings of the connection itself, and those of its modules.</summary>
    public static ImmutableArray<OcpiSetting> All { get; } =
    [
        AllowHttp, SendNulls, HttpErrors, NoPush, LeaveOut,

        // Locations, tariffs and statuses of a CPO backend.
        Sites.SiteSettings.Publish, Sites.SiteSettings.Keeps, Sites.SiteSettings.PromisePercent,
        Sites.SiteSettings.DefaultTariff, Sites.SiteSettings.TariffTypes,

        // Locations and tariffs for an eMSP backend.

        // Charging at a CPO backend.

        // Cards and commands of an eMSP backend.
        Emsp.GuestLinks.Template,

        // Bookings of an eMSP backend.
        Trips,

        // The tax rate that a tariff does not state.
        Protocol.Versions.Tariffs211.Vat,
    ];

    internal static bool CanStopPushing(string module) =>
        module is ModuleIds.Tokens or ModuleIds.Locations or ModuleIds.Tariffs;
}
