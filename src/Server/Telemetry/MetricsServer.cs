using System.Net;
using OpenTelemetry;
using OpenTelemetry.Metrics;
using Tomada.Node.Common;
using Tomada.Node.Control;
using Tomada.Primitives;

namespace Tomada.Node.Telemetry;

/// <summary>Serves <c>/metrics</c> and the probes on a listener that every role has.</summary>
internal sealed class MetricsServer : IAsyncDisposable
{
    private const string Route = "/metrics";

    private readonly MeterProvider _provider;
    private readonly WebApplication _app;
    private readonly IPEndPoint _listen;

    /// <summary>Starts to collect metrics. <see cref="StartAsync"/> opens the listener.</summary>
    public MetricsServer(IPEndPoint listen, CompanyId company, HealthProbes probes, ILogger logger)
    {
        _listen = listen;
        _provider = Sdk.CreateMeterProviderBuilder()
            .ConfigureResource(resource => OtlpExport.Describe(resource, company))
            .AddMeter(OtlpExport.Meters)
            .AddPrometheusExporter(options => options.ScopeInfoEnabled = false)
            .Build();
        _app = HttpServer.Build(new("metrics listener", listen, BodyBytesMax: 0, logger)
        {
            ConnectionsMax = TelemetryLimits.MetricsConnectionsMax,
        });
        _app.Use(probes.PassAsync);
        _app.UseOpenTelemetryPrometheusScrapingEndpoint(
            _provider,
            http => http.Request.Path == Route && HttpMethods.IsGet(http.Request.Method),
            path: null,
            configureBranchedPipeline: null,
            optionsName: null);
        _app.Run(ServeFileAsync);
    }

    /// <summary>Starts to listen, and returns the bound address.</summary>
    /// <param name="option">The option that names the address; null for tomada.json.</param>
    /// <param name="stop">Gives up starting.</param>
    /// <exception cref="DataDirectoryException">The address cannot be used.</exception>
    public async Task<IPEndPoint> StartAsync(string? option, CancellationToken stop)
    {
        await _app.ListenAsync(option ?? "metrics.listen", stop);
        return HttpServer.EndPointOf(_app, _listen);
    }

    public async ValueTask DisposeAsync()
    {
        await _app.DisposeAsync();
        _provider.Dispose();
    }

    /// <summary>Serves the rules and the dashboard, so that every package has them.</summary>
    private static async Task ServeFileAsync(HttpContext http)
    {
        http.Response.ContentType = "text/plain; charset=utf-8";
        await using Stream? file = HttpMethods.IsGet(http.Request.Method)
            ? typeof(MetricsServer).Assembly.GetManifestResourceStream(
                $"monitoring{http.Request.Path}")
            : null;
        if (file is null)
        {
            http.Response.StatusCode = StatusCodes.Status404NotFound;
            await http.Response.WriteAsync(
                $"This listener serves only GET {Route}, /alerts.yml, /dashboard.json, /livez, "
                + "/readyz and /activez.\n");
            return;
        }

        await file.CopyToAsync(http.Response.Body, http.RequestAborted);
    }
}
