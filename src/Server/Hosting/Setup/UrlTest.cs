using System.Net;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Node.Common;
using Tomada.Node.Control.Staff;

namespace Tomada.Node.Hosting.Setup;

/// <summary>Checks that a public URL leads to the address on which the node will listen.</summary>
internal static class UrlTest
{
    private const string Field = "url";
    private const int ResponseBytesMax = 64 * 1024;

    private static readonly TimeSpan s_timeout = TimeSpan.FromSeconds(20);

    /// <exception cref="SetupRejectedException">It does not.</exception>
    public static async Task RunAsync(
        PageOrigin url, IPEndPoint listen, ILogger logger, CancellationToken stop)
    {
        (string path, string proof) = ($"/{StaffSecret.Create()}", StaffSecret.Create());
        await using WebApplication app = HttpServer.Build(new("URL test", listen, 0, logger));
        app.Run(context =>
            context.Response.WriteAsync(context.Request.Path == path ? proof : "", stop));
        try
        {
            await app.ListenAsync("--http", stop);
        }
        catch (DataDirectoryException)
        {
            throw new SetupRejectedException(Field, "taken", $"{listen}");
        }

        try
        {
            if (await FindFaultAsync(new Uri($"{url}{path}"), proof, stop) is { } reason)
            {
                throw new SetupRejectedException(Field, reason, $"{HttpServer.LocalOf(listen)}");
            }
        }
        finally
        {
            await app.StopAsync(CancellationToken.None);
        }
    }

    private static async Task<string?> FindFaultAsync(Uri url, string proof, CancellationToken stop)
    {
        using SocketErrorHandler handler = HttpHandlers.Direct();
        using HttpClient http =
            new(handler) { Timeout = s_timeout, MaxResponseContentBufferSize = ResponseBytesMax };
        try
        {
            byte[] body = await http.GetByteArrayAsync(url, stop);
            return System.Text.Ascii.Equals(body, proof) ? null : "elsewhere";
        }
        catch (HttpRequestException failure)
        {
            return failure.HttpRequestError switch
            {
                HttpRequestError.NameResolutionError => "name",
                HttpRequestError.ConnectionError => "unreachable",
                HttpRequestError.SecureConnectionError => "certificate",
                _ => "elsewhere",
            };
        }
        catch (OperationCanceledException) when (!stop.IsCancellationRequested)
        {
            return "unreachable";
        }
    }
}
