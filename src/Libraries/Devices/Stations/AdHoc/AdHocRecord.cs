using System.Text.Json;
using System.Text.Json.Serialization;
using Tomada.DeviceApi;
using Tomada.Primitives;

namespace Tomada.Devices;

/// <summary>What a station keeps of an ad hoc session besides its report.</summary>
/// <param name="Card">The card's id, only until the node has accepted or rejected it.</param>
/// <param name="LeaveByMs">When the EVSE must be free, in Unix ms of the ledger clock.</param>
/// <param name="Refused">Why the station did not let the session start.</param>
/// <param name="Stop">Why charging must stop.</param>
/// <param name="Delivered">Whether the node needs no further report.</param>
internal sealed record AdHocState(
    string? Card = null,
    long? LeaveByMs = null,
    string? Refused = null,
    string? Stop = null,
    bool Delivered = false);

/// <summary>One ad hoc session in a station's journal. Its text has one line for each part.
/// </summary>
internal sealed record AdHocRecord(AdHocState State, ReportRequest Report)
{
    public MessageId Id => Report.Session;

    public bool IsEnded => Report.Reason is not null;

    public long EnergyWh => Report.Readings is [.., var last] ? last.EnergyWh : 0;

    public Timestamp LastAt => Report.Readings is [.., var last] ? last.At : Report.StartedAt;

    /// <summary>A refused session is reported only if energy flowed, or may have.</summary>
    public bool IsReportable => State.Refused is null || EnergyWh > 0 || Report.Doubt is not null;

    /// <summary>Whether somebody pays, or may pay once the card is authorized.</summary>
    public bool HasPayer => Report.Authorization is not null || State.Card is not null;

    /// <summary>Returns null if the text is not a record.</summary>
    public static AdHocRecord? Parse(string text) =>
        text.TrimEnd().Split('\n') is [var first, var second]
        && JsonLine.TryParse(first, AdHocJson.Default.AdHocState) is { } state
        && JsonLine.TryParse(second, ReportRequest.Json) is { } report
            ? new AdHocRecord(state, report)
            : null;

    public string ToText() => JsonSerializer.Serialize(State, AdHocJson.Default.AdHocState) + "\n"
        + JsonSerializer.Serialize(Report, ReportRequest.Json) + "\n";

    /// <summary>Ends the session at its last reading, which is always after its start.</summary>
    public AdHocRecord End(SessionEndReason reason) => this with
    {
        Report = Report with
        {
            Readings = AdHocReadings.Add(Report.Readings, Report.StartedAt, LastAt, EnergyWh),
            PowerW = null,
            Reason = reason,
        },
    };
}

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingDefault)]
[JsonSerializable(typeof(AdHocState))]
internal sealed partial class AdHocJson : JsonSerializerContext;
