using System.Net;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Node.Common;
using Tomada.Node.Configuration;
using Tomada.Node.Control.Http;
using Tomada.Node.Control.Staff;
using Tomada.Node.Pages;
using Tomada.Node.Telemetry;

namespace Tomada.Node.Hosting.Setup;

/// <summary>
/// Serves the staff app until its form has created or restored a company. It listens on the address
/// of the control API, so the same page can then sign in to the node.
/// </summary>
public sealed class SetupServer
{
    private readonly string _secret = StaffSecret.Create();
    private readonly TaskCompletionSource<bool> _created =
        new(TaskCreationOptions.RunContinuationsAsynchronously);

    private readonly TimeProvider _wall;
    private readonly ILogger _logger;
    private SetupOptions _options;
    private int _isTaken;

    private SetupServer(SetupOptions options, TimeProvider wall, ILogger logger) =>
        (_options, _wall, _logger) = (options, wall, logger);

    /// <summary>Returns when the data directory exists and the address is free again.</summary>
    /// <param name="options">What the command line decided.</param>
    /// <param name="announce">Receives the link, without which the form is rejected.</param>
    /// <param name="wall">The wall clock.</param>
    /// <param name="stop">Cancels the set-up.</param>
    /// <returns>Whether the company was restored from a copy that has all its changes.</returns>
    public static async Task<bool> RunAsync(
        SetupOptions options, Action<string> announce, TimeProvider wall, CancellationToken stop)
    {
        NodeConfig effective = CompanySetup.WithEnvironment(options.Draft);
        CreateDirectory(options.Directory);
        using ILoggerFactory logs = NodeLogging.Create(effective.Log);
        SetupServer server = new(options, wall, logs.CreateLogger("Tomada.Node.Staff"));
        await using WebApplication app = server.Build(effective.Control.Listen);
        await app.ListenAsync("--control", stop);
        IPEndPoint bound = HttpServer.EndPointOf(app, effective.Control.Listen);
        server._options = options with { Draft = options.Draft with { Control = new(bound) } };
        announce($"{new Uri(PageAddress.Of(bound), StaffSite.Page)}#setup={server._secret}");
        try
        {
            return await server._created.Task.WaitAsync(stop);
        }
        finally
        {
            await app.StopAsync(CancellationToken.None);
        }
    }

    private static void CreateDirectory(string directory)
    {
        try
        {
            PrivateFiles.CreateDirectory(directory);
        }
        catch (Exception failure) when (Files.IsFailure(failure))
        {
            throw UserException.Configuration(
                $"Cannot create {directory}: {failure.Message} Choose another --data.");
        }
    }

    private static ControlProblemException NeedsLink() => ControlProblem.Unauthorized(
        "This company is not set up yet. Open the newest link that 'tomada start' printed.",
        "Esta empresa ainda não foi configurada. Abra o link mais recente exibido por "
        + "'tomada start'.");

    private WebApplication Build(IPEndPoint listen)
    {
        WebApplication app = HttpServer.Build(new("set-up", listen, RequestBody.BytesMax, _logger)
        {
            ConnectionsMax = StaffLimits.ConnectionsMax,
            WriteErrorAsync = (context, code) => ControlProblem.OfStatus(code).WriteAsync(context),
        });
        app.Use((context, next) =>
        {
            PagePolicy.Write(context.Response.Headers);
            return next(context);
        });
        app.Use(StaffSite.RedirectRootAsync);
        app.UsePages(StaffSite.Page);
        app.Run(RespondAsync);
        return app;
    }

    private async Task RespondAsync(HttpContext context)
    {
        try
        {
            SetupResponse response = (context.Request.Method, context.Request.Path.Value) switch
            {
                ("POST", "/setup/form") => await DescribeAsync(context),
                ("POST", "/setup/company") => await TakeAsync(context, CompanySetup.CreateAsync),
                ("POST", "/setup/restore") => await TakeAsync(context, CompanySetup.RestoreAsync),
                _ => throw NeedsLink(),
            };
            await context.Response.WriteAsJsonAsync(response, SetupJson.Default.SetupResponse);
        }
        catch (SetupRejectedException rejected)
        {
            context.Response.StatusCode = StatusCodes.Status422UnprocessableEntity;
            await context.Response.WriteAsJsonAsync(
                rejected.Problem, SetupJson.Default.SetupProblem);
        }
        catch (ControlProblemException problem)
        {
            await problem.WriteAsync(context);
        }
    }

    private async Task<SetupForm> ReadAsync(HttpContext context)
    {
        SetupForm form = await RequestBody.ReadAsync(context, SetupJson.Default.SetupForm);
        return ControlToken.Matches(_secret, $"Bearer {form.Secret}") ? form : throw NeedsLink();
    }

    private async Task<SetupResponse> DescribeAsync(HttpContext context)
    {
        await ReadAsync(context);
        return new(
            _options.Draft.Advertise?.ToString(), _options.Draft.OnePortUrl?.ToString(),
            BackupDirectory: _options.BackupDirectory);
    }

    private async Task<SetupResponse> TakeAsync(
        HttpContext context,
        Func<SetupForm, SetupOptions, TimeProvider, ILogger, CancellationToken, Task<SetupResponse>>
            step)
    {
        SetupForm form = await ReadAsync(context);
        if (Interlocked.Exchange(ref _isTaken, 1) == 1)
        {
            throw ControlProblem.NotReady(
                "Another request is setting this company up. Try again in a few seconds.",
                "Outra solicitação está configurando esta empresa. Tente novamente em instantes.");
        }

        try
        {
            SetupResponse response =
                await step(form, _options, _wall, _logger, context.RequestAborted);
            if (response.SignInCode is not null)
            {
                // The listener finishes this response before it stops.
                _created.SetResult(response.Restore is { Suspends: false });
            }

            return response;
        }
        catch (Exception failure)
            when (failure is UserException or DataDirectoryException || Files.IsFailure(failure))
        {
            throw ControlProblem.Unprocessable($"Nothing was set up. {failure.Message}");
        }
        finally
        {
            Volatile.Write(ref _isTaken, _created.Task.IsCompleted ? 1 : 0);
        }
    }
}
