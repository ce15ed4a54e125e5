using System.Text.Encodings.Web;
using System.Text.Json;
using Microsoft.Extensions.Logging.Console;
using Tomada.Node.Configuration;

namespace Tomada.Node.Telemetry;

/// <summary>Creates the node's log from its settings.</summary>
internal static partial class NodeLogging
{
    /// <summary>The category of messages about the log, the metrics and the traces.</summary>
    public const string Category = "Tomada.Node.Telemetry";

    private const string TimeFormat = "yyyy-MM-dd'T'HH:mm:ss.fff'Z'";

    /// <summary>Creates loggers that write to standard output.</summary>
    public static ILoggerFactory Create(LogConfig? config) => LoggerFactory.Create(logging =>
    {
        AddConsole(logging, config?.Format ?? LogFormat.Text);
        logging.SetMinimumLevel((LogLevel)(config?.Level ?? LogThreshold.Info));
        foreach (CategoryLevel each in config?.Categories ?? [])
        {
            logging.AddFilter(each.Category, (LogLevel)each.Level);
        }

        // The command reports a failed start in one line, without the host's stack trace.
        logging.AddFilter("Microsoft.Extensions.Hosting", LogLevel.None);
    });

    /// <summary>Logs the names of the overriding variables. Their values may be secret.</summary>
    public static void LogEnvironment(ILoggerFactory logs)
    {
        ILogger logger = logs.CreateLogger("Tomada.Node.Configuration");
        Dictionary<string, string> variables = EnvironmentSettings.ReadProcess();
        foreach (Setting setting in EnvironmentSettings.Overridden(variables))
        {
            LogOverridden(logger, setting.Variable);
        }

        foreach (string name in EnvironmentSettings.Misspelled(variables))
        {
            LogMisspelled(logger, name);
        }
    }

    private static void AddConsole(ILoggingBuilder logging, LogFormat format)
    {
        if (format == LogFormat.Json)
        {
            logging.AddJsonConsole(json =>
            {
                (json.TimestampFormat, json.UseUtcTimestamp) = (TimeFormat, true);
                json.JsonWriterOptions = new JsonWriterOptions
                {
                    Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
                };
            });
        }
        else
        {
            logging.AddSimpleConsole(text =>
            {
                (text.TimestampFormat, text.UseUtcTimestamp) = (TimeFormat + " ", true);
                text.SingleLine = true;
            });
        }

        logging.AddConsole(console =>
        {
            console.MaxQueueLength = TelemetryLimits.LogLinesWaitingMax;
            console.QueueFullMode = ConsoleLoggerQueueFullMode.DropWrite;
        });
    }

    [LoggerMessage(Level = LogLevel.Information, Message = "{Variable} overrides tomada.json")]
    private static partial void LogOverridden(ILogger logger, string variable);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Ignored {Variable}, which names no setting of tomada.json. Check its spelling")]
    private static partial void LogMisspelled(ILogger logger, string variable);
}
