namespace Tomada.Ocpp;

/// <summary>
/// A station's charging profile, in <c>power.json</c>. Its watts are those of a share, which
/// <see cref="PowerScale"/> converts to the draw at the grid.
/// </summary>
/// <param name="HeldW">The most that it can draw. Null if it may have no limit.</param>
/// <param name="IsConfirmed">Whether it has accepted a limit of exactly that power.</param>
/// <param name="HasProfile">Whether it may hold a profile, which must be cleared later.</param>
/// <param name="IsAmperes">Whether it needs amperes. Null until it has accepted a profile.</param>
/// <param name="Error">Its response to the last profile, if it did not accept it.</param>
/// <param name="IsPerEvse">Whether it accepts only a limit for each transaction.</param>
/// <param name="MeasuredW">What its meter shows, while it ignores its limit.</param>
/// <param name="ExcessW">How far its meter is above a limit that it follows.</param>
/// <param name="VoltageV">The measured voltage across one of its phases.</param>
/// <param name="EfficiencyPercent">A DC station's output, as a part of its measured input.</param>
/// <param name="Own">The maximum that the gateway's profile has replaced.</param>
public sealed record PowerState(
    long? HeldW = null, bool IsConfirmed = false, bool HasProfile = false, bool? IsAmperes = null,
    string? Error = null, bool IsPerEvse = false, long? MeasuredW = null, long? ExcessW = null,
    int? VoltageV = null, int? EfficiencyPercent = null, OwnMaximum? Own = null)
{
    internal const string FileName = "power.json";

    public static PowerState Read(string folder, Action<string>? warn = null) =>
        JsonFile.Read(Path.Combine(folder, FileName), ManagementJson.Default.PowerState, warn)
            ?? new();
}
