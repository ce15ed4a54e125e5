using System.Net;
using Tomada.Node.Sqlite;

namespace Tomada.Node.Ocpi.Connections;

/// <summary>The log messages of OCPI connections.</summary>
internal static partial class OcpiLog
{
    /// <summary>Logs an exception without its message, which could contain a card ID.</summary>
    public static void WorkFailed(this ILogger logger, string work, Exception failure) =>
        Failed(logger, work, failure.GetType().Name, DetailsOf(failure));

    /// <summary>Describes an exception without its message.</summary>
    public static string Describe(Exception failure) =>
        $"The work failed with {failure.GetType().Name}. {DetailsOf(failure)}";

    [LoggerMessage(LogLevel.Information, "OCPI connection {Name}: {Change}")]
    public static partial void ConnectionChanged(this ILogger logger, string name, string change);

    [LoggerMessage(LogLevel.Warning, "OCPI connection {Name}: {Why}")]
    public static partial void ConnectionFailed(this ILogger logger, string name, string why);

    [LoggerMessage(LogLevel.Error, "{Why}")]
    public static partial void ListenFailed(this ILogger logger, string why);

    [LoggerMessage(
        LogLevel.Warning,
        "Rejected an OCPI request from {Address} with an unknown token. If it came from your "
        + "backend, run 'tomada ocpi renew'.")]
    public static partial void UnknownToken(this ILogger logger, IPAddress? address);

    private static string? DetailsOf(Exception failure) =>
        failure is StoreFailedException ? failure.Message : failure.StackTrace;

    [LoggerMessage(LogLevel.Error, "OCPI: {Work} failed with {Type}. {Details}")]
    private static partial void Failed(ILogger logger, string work, string type, string? details);
}
