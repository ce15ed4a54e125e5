using System.Diagnostics.Metrics;
using Tomada.Charging;
using Tomada.Node.Common;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Cpo;

/// <summary>The counters and log messages of ad hoc charging. None contains a card.</summary>
internal static partial class CpoMetrics
{
    private static readonly Meter s_meter = new(NodeMetrics.MeterName);

    private static readonly Counter<long> s_authorizations = s_meter.CreateCounter<long>(
        "tomada.authorizations", "{card}", "Cards presented at this company's EVSEs, by result.");

    private static readonly Counter<long> s_sessions = s_meter.CreateCounter<long>(
        "tomada.sessions", "{session}", "Ad hoc sessions that entered a state, by state.");

    private static readonly UpDownCounter<long> s_review = s_meter.CreateUpDownCounter<long>(
        "tomada.sessions.review", "{session}", "Sessions that wait for review by staff.");

    public static void Authorized(string result) =>
        s_authorizations.Add(1, new KeyValuePair<string, object?>("result", result));

    public static void Entered(CpoState state) =>
        s_sessions.Add(1, new KeyValuePair<string, object?>("state", CpoSession.NameOf(state)));

    public static void InReview(long change) => s_review.Add(change);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Session {Session} at {Evse} needs review with 'tomada session show': {Why}")]
    public static partial void LogReview(ILogger logger, string session, EvseId evse, string why);

    [LoggerMessage(LogLevel.Information, "Ad hoc session {Session} at {Evse} is {State}")]
    public static partial void LogState(
        ILogger logger, string session, EvseId evse, CpoState state);

    [LoggerMessage(LogLevel.Information, "Ad hoc session {Session} has the CDR {Cdr}")]
    public static partial void LogCdr(ILogger logger, string session, SessionId cdr);

    [LoggerMessage(Level = LogLevel.Information, Message = "Stopping session {Session}: {Why}")]
    public static partial void LogStop(ILogger logger, string session, string why);

    [LoggerMessage(Level = LogLevel.Warning, Message = "Rejected a response of {Home}: {Why}")]
    public static partial void LogInvalid(ILogger logger, CompanyId home, string why);
}
