using System.Net;
using System.Security.Authentication;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.Extensions.Logging;
using Tomada.Common;

namespace Tomada.Ocpp;

/// <summary>
/// Logs rejected connections, including those that Kestrel closes before the station is identified.
/// The log is rate-limited.
/// </summary>
internal sealed class Refusals(Gateway gateway, TimeProvider wall) : ILoggerProvider, ILogger
{
    private const string Requests = "Microsoft.AspNetCore.Server.Kestrel.BadRequests";
    private const string Tls = "Microsoft.AspNetCore.Server.Kestrel.Https";

    private static readonly AsyncLocal<string?> s_from = new();

    private readonly TokenBucket _reports =
        new(1 / OcppLimits.RefusalPause.TotalSeconds, OcppLimits.RefusalsTold, wall);

    /// <summary>Subscribes to the rejections that Kestrel logs.</summary>
    public void Follow(ILoggingBuilder logging) => logging
        .AddProvider(this)
        .SetMinimumLevel(LogLevel.Critical)
        .AddFilter(Requests, LogLevel.Debug)
        .AddFilter(Tls, LogLevel.Debug);

    /// <summary>Remembers where each connection comes from; before TLS.</summary>
    public static void Follow(ListenOptions options) => options.Use(next => async connection =>
    {
        s_from.Value = $"{(connection.RemoteEndPoint as IPEndPoint)?.Address}";
        await next(connection).ConfigureAwait(false);
    });

    /// <summary>Logs a rejected connection.</summary>
    /// <param name="id">The ID that the client gave.</param>
    /// <param name="from">The client's IP address.</param>
    /// <param name="why">The reason.</param>
    public void Tell(string id, string from, string why)
    {
        if (_reports.TryTake())
        {
            gateway.Progress.Report(new ChargerEvent.TurnedAway(
                id.Length > ChargerConfig.IdMax ? id[..ChargerConfig.IdMax] : id, from, why));
        }
    }

    public ILogger CreateLogger(string categoryName) => this;

    public bool IsEnabled(LogLevel logLevel) => true;

    public IDisposable? BeginScope<TState>(TState state)
        where TState : notnull => null;

    public void Log<TState>(
        LogLevel logLevel, EventId eventId, TState state, Exception? exception,
        Func<TState, Exception?, string> formatter)
    {
        if (exception is not null)
        {
            Tell(string.Empty, s_from.Value ?? "?", exception is AuthenticationException
                ? $"TLS handshake failed: {exception.GetBaseException().Message} "
                    + "The station needs TLS 1.2 or newer and must trust the certificate."
                : $"invalid HTTP request: {exception.Message} "
                    + "Check whether the station's URL should start with ws:// or wss://.");
        }
    }

    public void Dispose()
    {
        // Nothing is held.
    }
}
