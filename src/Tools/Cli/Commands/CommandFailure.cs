using System.Net.Sockets;
using Microsoft.Data.Sqlite;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Node.Common;
using Tomada.Node.Sqlite;

namespace Tomada.Cli.Commands;

/// <summary>Turns an exception that no command handled into a message and an exit code.</summary>
internal static class CommandFailure
{
    private const string TraceVariable = "TOMADA_STACK_TRACE";

    /// <summary>
    /// Whether this process runs a node. A service manager must restart it after an unexpected
    /// failure, and nobody can run it again to get the details.
    /// </summary>
    public static bool IsNode { get; set; }

    /// <summary>Returns the error to report, or null if the failure is a bug.</summary>
    public static UserException? Explain(Exception failure, bool isNode) => failure switch
    {
        UserException known => known,
        StoreFailedException => new(ExitCodes.Disk, failure.Message),
        DataDirectoryException or StoreCorruptException or LaterEditionException =>
            UserException.Configuration(failure.Message),
        AggregateException or TypeInitializationException when failure.InnerException is { } one =>
            Explain(one, isNode),
        SocketException or HttpRequestException or HttpIOException
            or IOException { InnerException: SocketException } => UserException.Unreachable(
                $"{SentenceOf(failure)} Check the address and the connection, then retry."),
        _ when IsDisk(failure) => new(
            ExitCodes.Disk,
            $"{SentenceOf(failure)} Free some space or replace the disk, then retry."),

        // systemd does not restart a node after a configuration error.
        _ when Files.IsFailure(failure) => new(
            isNode ? ExitCodes.Disk : ExitCodes.Configuration,
            $"{SentenceOf(failure)} Check the path and its permissions."),
        _ => null,
    };

    /// <summary>Describes a bug in one line, with the method in which it occurred.</summary>
    public static UserException DescribeBug(Exception failure)
    {
        string? method = failure.StackTrace?.Split(' ', '(')
            .FirstOrDefault(each => each.StartsWith("Tomada.", StringComparison.Ordinal));
        return new(
            ExitCodes.Internal,
            $"Internal error ({failure.GetType().Name}{(method is null ? "" : $" in {method}")}): "
            + $"{SentenceOf(failure)} Please report it. Set {TraceVariable}=1 for the details.");
    }

    /// <summary>Prints an error, and returns its exit code.</summary>
    public static int Report(UserException error, Exception cause)
    {
        try
        {
            bool isCrash = IsNode && error.ExitCode == ExitCodes.Internal;
            if (isCrash || Environment.GetEnvironmentVariable(TraceVariable) == "1")
            {
                Console.Error.WriteLine(cause);
            }

            Console.Error.WriteLine($"tomada: {error.Message}");
        }
        catch (Exception failure) when (Files.IsFailure(failure))
        {
            // Standard error may be on the disk that failed. The exit code still gives the cause.
        }

        return error.ExitCode;
    }

    /// <summary>Replaces the runtime's crash report, for every thread of the process.</summary>
    public static void ReportUnhandled() => AppDomain.CurrentDomain.UnhandledException += (_, e) =>
    {
        Exception failure = (Exception)e.ExceptionObject;
        Environment.Exit(Report(Explain(failure, IsNode) ?? DescribeBug(failure), failure));
    };

    private static bool IsDisk(Exception failure) => Files.IsDiskFailure(failure)
        || (failure as SqliteException)?.SqliteErrorCode
            is SQLitePCL.raw.SQLITE_FULL or SQLitePCL.raw.SQLITE_IOERR;

    private static string SentenceOf(Exception failure) =>
        $"{failure.Message.ReplaceLineEndings(" ").TrimEnd('.', ' ')}.";
}
