using System.Text.Json;
using System.Text.Json.Nodes;

namespace Tomada.Ocpp;

/// <summary>The management requests of OCPP 1.6.</summary>
internal sealed class Ocpp16Management : IOcppManagement
{
    private const int KeyLengthMax = 50;
    private const int ValueLengthMax = 500;

    public IReadOnlyList<WantedSetting> Settings { get; } =
    [
        new("MeterValueSampleInterval", "60"),
        WantedSetting.Periodic("MeterValuesSampledData"),
        WantedSetting.EnergyOnly("StopTxnSampledData"),
        new("StopTransactionOnInvalidId", "true"),
        new("AuthorizeRemoteTxRequests", "false"),
        new("LocalPreAuthorize", "false"),
        new("AllowOfflineTxForUnknownId", "false") { IsOptionalFeature = true },
        WantedSetting.PlugInTime("ConnectionTimeOut"),
        new("WebSocketPingInterval", "30"),
    ];

    public LocalListTerms LocalList { get; } = new(
        IdLengthMax: 20, "SendLocalListMaxLength", "LocalAuthListMaxLength",
        [new("LocalAuthListEnabled", "true"), new("LocalAuthorizeOffline", "true")]);

    public string PasswordKey => "AuthorizationKey";

    public string RateUnitKey => "ChargingScheduleAllowedChargingRateUnit";

    public bool ReportsSeparately => false;

    public string? WhyInvalid(string key, string? value)
    {
        if (key.Length is 0 or > KeyLengthMax)
        {
            return $"'{key}' is not a key of OCPP 1.6. Use 1 to {KeyLengthMax} characters.";
        }

        return value?.Length > ValueLengthMax
            ? $"the value has {value.Length} characters. OCPP 1.6 allows {ValueLengthMax}."
            : null;
    }

    public Order Get(string key) =>
        new("GetConfiguration", new JsonObject { ["key"] = new JsonArray(key) });

    public Order GetAll(int requestId) => new("GetConfiguration", []);

    public IEnumerable<ConfigurationEntry> ReadEntries(JsonElement payload) =>
    [
        .. payload.Items("configurationKey").Select(each => new ConfigurationEntry(
            each.Text("key") ?? string.Empty,
            each.Text("value"),
            each.Field("readonly") is { } flag ? flag.ValueKind == JsonValueKind.True : null)),
        .. payload.Items("unknownKey").Select(each => new ConfigurationEntry(
            JsonFields.Text(each) ?? string.Empty, null, Error: "UnknownKey")),
    ];

    public Order Set(string key, string value) =>
        new("ChangeConfiguration", new JsonObject { ["key"] = key, ["value"] = value });

    public IEnumerable<ConfigurationEntry> ReadChanges(string action, JsonElement payload) =>
        action == "ChangeConfiguration" && payload.Text("key") is { } key
            ? [new ConfigurationEntry(key, payload.Text("value"))]
            : [];

    public Order SendLocalList(int version, bool isFull, LocalCard[] cards) => new(
        "SendLocalList",
        new JsonObject
        {
            ["listVersion"] = version,
            ["updateType"] = isFull ? "Full" : "Differential",
            ["localAuthorizationList"] = new JsonArray([.. cards.Select(each => new JsonObject
            {
                ["idTag"] = each.Id,
                ["idTagInfo"] = new JsonObject
                {
                    ["status"] = "Accepted",
                    ["expiryDate"] = OcppTime.Write(each.Until),
                },
            })]),
        });

    public Order UpdateFirmware(int requestId, string url, DateTimeOffset at) => new(
        "UpdateFirmware",
        new JsonObject { ["location"] = url, ["retrieveDate"] = OcppTime.Write(at) });

    public Order GetDiagnostics(
        int requestId, string url, DateTimeOffset? from, DateTimeOffset? until)
    {
        JsonObject payload = new() { ["location"] = url };
        if (from is { } start)
        {
            payload["startTime"] = OcppTime.Write(start);
        }

        if (until is { } end)
        {
            payload["stopTime"] = OcppTime.Write(end);
        }

        return new Order("GetDiagnostics", payload);
    }

    public Order LimitPower(ProfileLimit limit) => new(
        "SetChargingProfile",
        new JsonObject
        {
            ["connectorId"] = 0,
            ["csChargingProfiles"] = new JsonObject
            {
                ["chargingProfileId"] = ProfileLimit.ProfileId,
                ["stackLevel"] = 0,
                ["chargingProfilePurpose"] = PurposeOf(limit.IsPerEvse),
                ["chargingProfileKind"] = "Absolute",
                ["chargingSchedule"] = limit.ToSchedule(),
            },
        });

    public Order ClearPowerLimit() =>
        new("ClearChargingProfile", new JsonObject { ["id"] = ProfileLimit.ProfileId });

    public Order ClearProfiles(bool isPerEvse) => new(
        "ClearChargingProfile",
        new JsonObject { ["chargingProfilePurpose"] = PurposeOf(isPerEvse) });

    public Order GetSchedule(int connector) => new(
        "GetCompositeSchedule",
        new JsonObject { ["connectorId"] = connector, ["duration"] = TimeSpan.SecondsPerDay });

    private static string PurposeOf(bool isPerEvse) =>
        isPerEvse ? "TxDefaultProfile" : "ChargePointMaxProfile";
}
