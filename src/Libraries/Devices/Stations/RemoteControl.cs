using Tomada.DeviceApi;
using Tomada.Primitives;

namespace Tomada.Devices;

/// <summary>A charging station's response to a remote start or stop.</summary>
public enum RemoteResult
{
    /// <summary>There was no response, so the command may still take effect.</summary>
    Unknown = 0,
    Accepted = 1,
    Rejected = 2,

    /// <summary>The command was not sent, and never will be.</summary>
    NotConnected = 3,
}

/// <summary>Gets the results of commands from the charging station behind a gateway.</summary>
/// <param name="StartAsync">Requests a start.</param>
/// <param name="WaitForStopAsync">Waits for the response to the stop that the EVSE's plug requests.
/// </param>
public sealed record RemoteControl(
    Func<StartCommand, Task<RemoteResult>> StartAsync,
    Func<EvseId, Task<RemoteResult>> WaitForStopAsync)
{
    internal static Reply Acknowledge(MessageId re, RemoteResult result) => result switch
    {
        RemoteResult.Accepted => Reply.Done(re),
        RemoteResult.Rejected => Reply.Refused(re, ReplyCode.Conflict, "it gave no reason"),
        RemoteResult.NotConnected => Reply.Refused(re, ReplyCode.Unavailable, "it is offline"),
        _ => Reply.Unanswered(re, "the charging station did not respond"),
    };
}
