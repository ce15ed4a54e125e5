using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace Tomada.Ocpp;

/// <summary>
/// The management requests of OCPP 2.0.1. A variable's key has the form
/// <c>COMPONENT[:INSTANCE][@EVSE[/CONNECTOR]].VARIABLE[:INSTANCE]</c>.
/// </summary>
internal sealed partial class Ocpp201Management : IOcppManagement
{
    private const int ValueLengthMax = 1_000;
    private const string VehiclePrefix = "VID:";

    public IReadOnlyList<WantedSetting> Settings { get; } =
    [
        // These two provide the first and last reading, which OCPP 1.6 always sends.
        WantedSetting.EnergyOnly("SampledDataCtrlr.TxStartedMeasurands"),
        WantedSetting.EnergyOnly("SampledDataCtrlr.TxEndedMeasurands"),
        new("SampledDataCtrlr.TxUpdatedInterval", "60"),
        WantedSetting.Periodic("SampledDataCtrlr.TxUpdatedMeasurands"),

        // A car that is only parked must not start a transaction.
        new("TxCtrlr.TxStartPoint", "PowerPathClosed"),
        new("TxCtrlr.TxStopPoint", "EVConnected"),
        WantedSetting.PlugInTime("TxCtrlr.EVConnectionTimeOut"),
        new("AuthCtrlr.LocalPreAuthorize", "false"),
        new("AuthCtrlr.OfflineTxForUnknownIdEnabled", "false") { IsOptionalFeature = true },
        new("TxCtrlr.StopTxOnInvalidId", "true"),
    ];

    public LocalListTerms LocalList { get; } = new(
        IdLengthMax: 36, "LocalAuthListCtrlr.ItemsPerMessage", CapacityKey: null,
        [
            new("LocalAuthListCtrlr.Enabled", "true"),
            new("AuthCtrlr.LocalAuthorizeOffline", "true"),
        ]);

    public string PasswordKey => "SecurityCtrlr.BasicAuthPassword";

    public string RateUnitKey => "SmartChargingCtrlr.RateUnit";

    public bool ReportsSeparately => true;

    public string? WhyInvalid(string key, string? value)
    {
        if (!KeyPattern().IsMatch(key))
        {
            return $"'{key}' is not a key of OCPP 2.0.1. Write COMPONENT.VARIABLE, such as "
                + "OCPPCommCtrlr.HeartbeatInterval.";
        }

        return value?.Length > ValueLengthMax
            ? $"the value has {value.Length} characters. OCPP 2.0.1 allows {ValueLengthMax}."
            : null;
    }

    public Order Get(string key) =>
        new("GetVariables", new JsonObject { ["getVariableData"] = new JsonArray(Parse(key)) });

    public Order GetAll(int requestId) => new(
        "GetBaseReport",
        new JsonObject { ["requestId"] = requestId, ["reportBase"] = "FullInventory" });

    public IEnumerable<ConfigurationEntry> ReadEntries(JsonElement payload) =>
    [
        .. payload.Items("getVariableResult").Select(each => new ConfigurationEntry(
            KeyOf(each),
            each.Text("attributeValue"),
            Error: each.Text("attributeStatus") is not "Accepted" and var status ? status : null)),
        .. from item in payload.Items("reportData")
           from attribute in item.Items("variableAttribute")
           where attribute.Text("type") is null or "Actual"
           select new ConfigurationEntry(
               KeyOf(item), attribute.Text("value"), attribute.Text("mutability") == "ReadOnly"),
    ];

    public Order Set(string key, string value)
    {
        JsonObject data = Parse(key);
        data["attributeValue"] = value;
        return new Order(
            "SetVariables", new JsonObject { ["setVariableData"] = new JsonArray(data) });
    }

    public IEnumerable<ConfigurationEntry> ReadChanges(string action, JsonElement payload) =>
        from each in payload.Items("setVariableData")
        where action == "SetVariables" && each.Text("attributeType") is null or "Actual"
        select new ConfigurationEntry(KeyOf(each), each.Text("attributeValue"));

    public Order SendLocalList(int version, bool isFull, LocalCard[] cards)
    {
        JsonObject payload = new()
        {
            ["versionNumber"] = version,
            ["updateType"] = isFull ? "Full" : "Differential",
        };

        // The schema allows no empty list.
        if (cards.Length > 0)
        {
            payload["localAuthorizationList"] = new JsonArray([.. cards.Select(Write)]);
        }

        return new Order("SendLocalList", payload);
    }

    public Order UpdateFirmware(int requestId, string url, DateTimeOffset at) => new(
        "UpdateFirmware",
        new JsonObject
        {
            ["requestId"] = requestId,
            ["firmware"] =
                new JsonObject { ["location"] = url, ["retrieveDateTime"] = OcppTime.Write(at) },
        });

    public Order GetDiagnostics(
        int requestId, string url, DateTimeOffset? from, DateTimeOffset? until)
    {
        JsonObject log = new() { ["remoteLocation"] = url };
        if (from is { } start)
        {
            log["oldestTimestamp"] = OcppTime.Write(start);
        }

        if (until is { } end)
        {
            log["latestTimestamp"] = OcppTime.Write(end);
        }

        return new Order("GetLog", new JsonObject
        {
            ["logType"] = "DiagnosticsLog",
            ["requestId"] = requestId,
            ["log"] = log,
        });
    }

    public Order LimitPower(ProfileLimit limit)
    {
        JsonObject schedule = limit.ToSchedule();
        schedule["id"] = ProfileLimit.ProfileId;
        return new Order("SetChargingProfile", new JsonObject
        {
            ["evseId"] = 0,
            ["chargingProfile"] = new JsonObject
            {
                ["id"] = ProfileLimit.ProfileId,
                ["stackLevel"] = 0,
                ["chargingProfilePurpose"] = PurposeOf(limit.IsPerEvse),
                ["chargingProfileKind"] = "Absolute",
                ["chargingSchedule"] = new JsonArray(schedule),
            },
        });
    }

    public Order ClearPowerLimit() => new(
        "ClearChargingProfile", new JsonObject { ["chargingProfileId"] = ProfileLimit.ProfileId });

    public Order ClearProfiles(bool isPerEvse) => new("ClearChargingProfile", new JsonObject
    {
        ["chargingProfileCriteria"] =
            new JsonObject { ["chargingProfilePurpose"] = PurposeOf(isPerEvse) },
    });

    public Order GetSchedule(int connector) => new(
        "GetCompositeSchedule",
        new JsonObject { ["evseId"] = connector, ["duration"] = TimeSpan.SecondsPerDay });

    private static string PurposeOf(bool isPerEvse) =>
        isPerEvse ? "TxDefaultProfile" : "ChargingStationMaxProfile";

    private static JsonObject Write(LocalCard card)
    {
        bool isVehicle = card.Id.StartsWith(VehiclePrefix, StringComparison.Ordinal);
        return new JsonObject
        {
            ["idToken"] = new JsonObject
            {
                ["idToken"] = isVehicle ? card.Id[VehiclePrefix.Length..] : card.Id,
                ["type"] = isVehicle ? "MacAddress" : "ISO14443",
            },
            ["idTokenInfo"] = new JsonObject
            {
                ["status"] = "Accepted",
                ["cacheExpiryDateTime"] = OcppTime.Write(card.Until),
            },
        };
    }

    private static JsonObject Parse(string key)
    {
        GroupCollection parts = KeyPattern().Match(key).Groups;
        JsonObject component = Named(parts["component"], parts["componentInstance"]);
        if (parts["evse"].Success)
        {
            JsonObject evse = new() { ["id"] = NumberOf(parts["evse"]) };
            if (parts["connector"].Success)
            {
                evse["connectorId"] = NumberOf(parts["connector"]);
            }

            component["evse"] = evse;
        }

        return new JsonObject
        {
            ["component"] = component,
            ["variable"] = Named(parts["variable"], parts["variableInstance"]),
        };
    }

    private static JsonObject Named(Group name, Group instance) => instance.Success
        ? new JsonObject { ["name"] = name.Value, ["instance"] = instance.Value }
        : new JsonObject { ["name"] = name.Value };

    private static int NumberOf(Group digits) =>
        int.Parse(digits.Value, CultureInfo.InvariantCulture);

    private static string KeyOf(JsonElement item)
    {
        JsonElement? component = item.Field("component");
        JsonElement? variable = item.Field("variable");
        JsonElement? evse = component?.Field("evse");
        return component?.Text("name") + Part(':', component?.Text("instance"))
            + Part('@', evse?.Text("id")) + Part('/', evse?.Text("connectorId"))
            + Part('.', variable?.Text("name")) + Part(':', variable?.Text("instance"));

        static string Part(char separator, string? text) =>
            text is null ? string.Empty : separator + text;
    }

    [GeneratedRegex(
        """
        \A(?<component>[^.:@]{1,50})(:(?<componentInstance>[^.@]{1,50}))?
        (@(?<evse>[0-9]{1,4})(/(?<connector>[0-9]{1,4}))?)?
        \.(?<variable>[^:]{1,50})(:(?<variableInstance>.{1,50}))?\z
        """,
        RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex KeyPattern();
}
