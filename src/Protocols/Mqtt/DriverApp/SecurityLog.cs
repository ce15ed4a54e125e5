namespace Tomada.Node.DriverApp;

/// <summary>
/// Logs what drivers do to protect their accounts. The log outlasts the data directory, so staff
/// can repeat these actions after a restore.
/// </summary>
internal static partial class SecurityLog
{
    [LoggerMessage(LogLevel.Information, "The driver of car/{Car} blocked card {Number}.")]
    public static partial void Blocked(ILogger logger, string car, long number);

    [LoggerMessage(LogLevel.Information, "The driver of car/{Car} signed out all other devices.")]
    public static partial void SignedOut(ILogger logger, string car);
}
