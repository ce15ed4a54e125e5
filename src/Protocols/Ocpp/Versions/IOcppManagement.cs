using System.Text.Json;
using System.Text.Json.Nodes;

namespace Tomada.Ocpp;

/// <summary>A setting that the gateway needs.</summary>
/// <param name="Key">Its key, as an operator writes it.</param>
/// <param name="Values">The values to try, best first.</param>
internal sealed record WantedSetting(string Key, params string[] Values)
{
    private const string Energy = "Energy.Active.Import.Register";

    /// <summary>The name in events and in <see cref="ChargerSeen.Cannot"/>.</summary>
    public string Name => Key[(Key.LastIndexOf('.') + 1)..];

    /// <summary>Whether it switches off a feature that a station without the key lacks.</summary>
    public bool IsOptionalFeature { get; init; }

    /// <summary>A station rejects the whole list if it lacks one measurand in it.</summary>
    public static WantedSetting Periodic(string key) => new(
        key,
        $"{Energy},Power.Active.Import,Voltage,Current.Import,SoC",
        $"{Energy},Power.Active.Import,Voltage,Current.Import",
        $"{Energy},Power.Active.Import,SoC",
        $"{Energy},Power.Active.Import",
        Energy);

    public static WantedSetting EnergyOnly(string key) => new(key, Energy);

    /// <summary>Makes the station wait for the cable as long as the gateway does.</summary>
    public static WantedSetting PlugInTime(string key) =>
        new(key, $"{(int)OcppLimits.PlugInMax.TotalSeconds}");
}

/// <summary>How a version of OCPP handles the local authorization list.</summary>
/// <param name="IdLengthMax">The length of the longest card ID.</param>
/// <param name="PerRequestKey">The key with the most cards in one request.</param>
/// <param name="CapacityKey">The key with the most cards in the list, if there is one.</param>
/// <param name="Settings">The settings that make an offline station use the list.</param>
internal sealed record LocalListTerms(
    int IdLengthMax, string PerRequestKey, string? CapacityKey, WantedSetting[] Settings);

/// <summary>The limit in a charging profile for a whole station.</summary>
/// <param name="Limit">In W, or in A per phase.</param>
/// <param name="IsAmperes">Whether the unit is A.</param>
/// <param name="IsSinglePhase">Whether the station has one phase. OCPP assumes three.</param>
/// <param name="From">A time in the past, from which the limit applies.</param>
/// <param name="IsPerEvse">Whether it is the default of each transaction instead.</param>
internal sealed record ProfileLimit(
    long Limit, bool IsAmperes, bool IsSinglePhase, DateTimeOffset From, bool IsPerEvse)
{
    /// <summary>The ID of the gateway's profile. A profile with the same ID replaces it.</summary>
    public const int ProfileId = 1;

    /// <summary>Writes the fields that a charging schedule has in both versions.</summary>
    public JsonObject ToSchedule()
    {
        JsonObject period = new() { ["startPeriod"] = 0, ["limit"] = Limit };
        if (IsSinglePhase)
        {
            period["numberPhases"] = 1;
        }

        return new()
        {
            ["startSchedule"] = OcppTime.Write(From),
            ["chargingRateUnit"] = IsAmperes ? "A" : "W",
            ["chargingSchedulePeriod"] = new JsonArray(period),
        };
    }
}

/// <summary>The requests that configure and maintain a station, in one version of OCPP.</summary>
internal interface IOcppManagement
{
    /// <summary>The settings that the gateway sends after each boot.</summary>
    IReadOnlyList<WantedSetting> Settings { get; }

    LocalListTerms LocalList { get; }

    /// <summary>The key of the password with which the station connects.</summary>
    string PasswordKey { get; }

    /// <summary>The key that lists the units which a charging profile may use.</summary>
    string RateUnitKey { get; }

    /// <summary>Whether all settings arrive in NotifyReport instead of the response.</summary>
    bool ReportsSeparately { get; }

    /// <summary>Returns why a key or value cannot be sent, or null if it can.</summary>
    string? WhyInvalid(string key, string? value);

    Order Get(string key);

    Order GetAll(int requestId);

    /// <summary>Reads the settings in a response or in a NotifyReport.</summary>
    IEnumerable<ConfigurationEntry> ReadEntries(JsonElement payload);

    Order Set(string key, string value);

    /// <summary>Reads the settings that a request changes.</summary>
    IEnumerable<ConfigurationEntry> ReadChanges(string action, JsonElement payload);

    /// <summary>Replaces the local authorization list, or adds cards to it.</summary>
    Order SendLocalList(int version, bool isFull, LocalCard[] cards);

    Order UpdateFirmware(int requestId, string url, DateTimeOffset at);

    Order GetDiagnostics(int requestId, string url, DateTimeOffset? from, DateTimeOffset? until);

    Order LimitPower(ProfileLimit limit);

    Order ClearPowerLimit();

    /// <summary>Clears every maximum of the station, or every default of its transactions.
    /// </summary>
    Order ClearProfiles(bool isPerEvse);

    /// <summary>Requests the limits that result from all profiles during the next day.</summary>
    Order GetSchedule(int connector);
}
