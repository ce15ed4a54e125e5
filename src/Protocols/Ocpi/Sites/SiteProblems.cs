namespace Tomada.Node.Ocpi.Sites;

/// <summary>The kinds of problems with a backend's locations and tariffs.</summary>
internal static class SiteProblems
{
    /// <summary>A location is stored, but not completely published.</summary>
    public const string Location = "location";

    /// <summary>A tariff is stored, but the ledger cannot price it.</summary>
    public const string Tariff = "tariff";

    public const string InvalidLocation = "location-invalid";
    public const string InvalidTariff = "tariff-invalid";

    /// <summary>Too many EVSEs have vanished to withdraw them without a person.</summary>
    public const string Vanished = "evses-vanished";
}
