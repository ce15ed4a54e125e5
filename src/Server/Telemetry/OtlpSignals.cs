using Tomada.Node.Common;

namespace Tomada.Node.Telemetry;

/// <summary>
/// The signals that the standard OTEL_* variables send to an OTLP receiver. The .NET SDK reads the
/// other variables itself, but leaves the choice of exporters to the application.
/// </summary>
internal sealed record OtlpSignals(bool Traces, bool Metrics, bool Logs)
{
    /// <summary>Whether anything is exported.</summary>
    public bool IsAny => Traces || Metrics || Logs;

    /// <summary>Returns whether OTEL_SDK_DISABLED turns all of OpenTelemetry off.</summary>
    public static bool IsSdkDisabled(Func<string, string?> variable) =>
        bool.TryParse(variable("OTEL_SDK_DISABLED"), out bool isDisabled) && isDisabled;

    /// <summary>Reads the variables. Without any of them, nothing is exported.</summary>
    /// <exception cref="DataDirectoryException">A variable is invalid.</exception>
    public static OtlpSignals Read(Func<string, string?> variable) => IsSdkDisabled(variable)
        ? new(false, false, false)
        : new(IsOn("TRACES", variable), IsOn("METRICS", variable), IsOn("LOGS", variable));

    private static bool IsOn(string signal, Func<string, string?> variable)
    {
        string name = $"OTEL_{signal}_EXPORTER";
        string exporter = variable(name)?.Trim().ToLowerInvariant() ?? "";
        if (exporter is not ("" or "otlp" or "none"))
        {
            throw new DataDirectoryException(
                $"{name}: '{exporter}' is not supported. Set it to otlp or none. For Prometheus, "
                + "set metrics.listen in tomada.json.");
        }

        if (exporter == "none")
        {
            return false;
        }

        bool hasCommon = HasEndpoint("OTEL_EXPORTER_OTLP_ENDPOINT", variable);
        bool hasOwn = HasEndpoint($"OTEL_EXPORTER_OTLP_{signal}_ENDPOINT", variable);
        return hasCommon || hasOwn || exporter == "otlp";
    }

    /// <summary>The SDK would silently send to its default address instead of a bad one.</summary>
    private static bool HasEndpoint(string name, Func<string, string?> variable)
    {
        string? text = variable(name);
        if (string.IsNullOrWhiteSpace(text))
        {
            return false;
        }

        // The message omits the value, because a URL can contain a password.
        return Uri.TryCreate(text, UriKind.Absolute, out Uri? at) && at.Scheme is "http" or "https"
            ? true
            : throw new DataDirectoryException(
                $"{name} is not an http or https URL. Set it to the receiver's address, such as "
                + "http://127.0.0.1:4317.");
    }
}
