namespace Tomada.Ocpp;

/// <summary>The operations that an operator can request from a charging station.</summary>
public enum OperatorOrderKind
{
    Reset = 1,
    Unlock = 2,
    GetConfiguration = 3,
    SetConfiguration = 4,
    Start = 5,
    Stop = 6,
    SwitchOn = 7,
    SwitchOff = 8,
    UpdateFirmware = 9,
    GetDiagnostics = 10,
    Send = 11,
}

/// <summary>An operator's request to a charging station.</summary>
/// <param name="Kind">The operation.</param>
/// <param name="Connector">The connector number, or 0 for the whole station.</param>
/// <param name="IsForced">Whether the operation may interrupt a charging car.</param>
/// <param name="Keys">The configuration keys to read, the key to change, or the action to send.
/// </param>
/// <param name="Value">The new value of the key, the card ID for a start, the URL of a file, or the
/// JSON payload to send.</param>
/// <param name="From">When to download firmware, or the start of the diagnostics period.</param>
/// <param name="Until">The end of the diagnostics period.</param>
public sealed record OperatorOrder(
    OperatorOrderKind Kind, int Connector = 0, bool IsForced = false, string[]? Keys = null,
    string? Value = null, DateTimeOffset? From = null, DateTimeOffset? Until = null)
{
    /// <summary>Returns the operation alone, because the value can be a card ID.</summary>
    public override string ToString() => $"{Kind}";
}

/// <summary>The result of an operator's request.</summary>
/// <param name="IsDone">Whether the charging station accepted it.</param>
/// <param name="Why">The station's response, or the reason why the request was not sent.</param>
/// <param name="Entries">The configuration that was read.</param>
/// <param name="Response">The JSON payload of the response to an action that was sent.</param>
public sealed record OperatorAnswer(
    bool IsDone, string Why, ConfigurationEntry[]? Entries = null, string? Response = null)
{
    internal static OperatorAnswer Of(CallEnd end) => new(end.IsAccepted, end.ToString());

    internal static OperatorAnswer Failed(string why) => new(false, why);
}

/// <summary>One setting of a charging station.</summary>
/// <param name="Key">The key in OCPP 1.6, or COMPONENT.VARIABLE in 2.0.1.</param>
/// <param name="Value">Null if the station did not return a value.</param>
/// <param name="IsReadOnly">Null if the station did not report it.</param>
/// <param name="Error">Why the station returned no value, such as UnknownKey.</param>
public sealed record ConfigurationEntry(
    string Key, string? Value, bool? IsReadOnly = null, string? Error = null);
