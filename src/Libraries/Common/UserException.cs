namespace Tomada.Common;

/// <summary>
/// An error that the user can act on. The command prints the message on standard error, without a
/// stack trace, and exits with the code.
/// </summary>
public sealed class UserException(int exitCode, string message) : Exception(message)
{
    public int ExitCode => exitCode;

    public static UserException Usage(string message) => new(ExitCodes.Usage, message);

    public static UserException Configuration(string message) =>
        new(ExitCodes.Configuration, message);

    public static UserException Unreachable(string message) =>
        new(ExitCodes.Unreachable, message);

    public static UserException Failed(string message) => new(ExitCodes.Failed, message);
}
