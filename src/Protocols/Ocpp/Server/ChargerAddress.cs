namespace Tomada.Ocpp;

/// <summary>Which charger an address names that it opens.</summary>
internal static class ChargerAddress
{
    /// <summary>
    /// The last part that is not empty, for chargers write the rest of it in many ways; null when
    /// there is none.
    /// </summary>
    public static string? IdOf(string path) =>
        path.Split('/', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)
            is [.., { } last]
                ? last
                : null;
}
