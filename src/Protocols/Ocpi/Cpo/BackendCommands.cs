using System.Collections.Concurrent;
using System.Text.Json.Nodes;
using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Node.Ocpi.Sites;
using Tomada.Node.Roaming.Cpo;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Cpo;

/// <summary>A command that was sent to a backend, or could not be.</summary>
/// <param name="Response">OCPI's CommandResponseType, or
/// <see cref="BackendCommands.Unreachable"/>.</param>
/// <param name="Result">OCPI's CommandResultType, and TIMEOUT if none comes. If the command was not
/// accepted, it is the response. It never fails.</param>
internal sealed record SentCommand(string Response, Task<string> Result);

/// <summary>
/// Sends commands to CPO backends and receives their results. A command is sent once, and is
/// forgotten after its timeout or a restart. Thread-safe.
/// </summary>
internal sealed class BackendCommands
{
    public const string Accepted = "ACCEPTED";
    public const string TimedOut = "TIMEOUT";

    /// <summary>There was no response. The command may still have had its effect.</summary>
    public const string Unreachable = "UNREACHABLE";

    private const string Rejected = "REJECTED";
    private const string NotSupported = "NOT_SUPPORTED";

    private static readonly string[] s_responses =
        [Accepted, Rejected, NotSupported, "UNKNOWN_SESSION"];

    private static readonly string[] s_results =
    [
        .. s_responses, TimedOut, "CANCELED_RESERVATION", "EVSE_OCCUPIED", "EVSE_INOPERATIVE",
        "FAILED", "UNKNOWN_RESERVATION",
    ];

    private readonly ConcurrentDictionary<(string, string), TaskCompletionSource<string>> _open =
        [];

    private readonly OcpiContext _context;

    public BackendCommands(OcpiContext context)
    {
        _context = context;
        context.Routes.Map(
            new OcpiRoute(
                HttpMethod.Post, ModuleIds.Commands, OcpiSide.Sender, "{command}/{id}",
                ObjectKind.CommandResult),
            (request, _) =>
            {
                // A late or repeated result is acknowledged, so that the backend stops sending it.
                string result = request.Fields.Choice("result", s_results);
                _open.GetValueOrDefault((request.Partner.Name, request.Path["id"]))
                    ?.TrySetResult(result);
                return Task.FromResult(OcpiReply.Ok());
            });
    }

    /// <summary>Sends a command, and returns as soon as the backend has responded.</summary>
    /// <param name="evse">The EVSE, which selects the backend and its party.</param>
    /// <param name="home">The eMSP for which it is sent.</param>
    /// <param name="kind">The command's type, such as <see cref="ObjectKind.ReserveNow"/>.</param>
    /// <param name="body">The command. Its <c>response_url</c> is added.</param>
    /// <param name="ct">Cancels the request, but not the wait for the result.</param>
    public async Task<SentCommand> SendAsync(
        BackendEvse evse, CompanyId home, ObjectKind kind, JsonObject body, CancellationToken ct)
    {
        if (_context.Partners.Find(evse.Connection) is not { IsRegistered: true } partner
            || _open.Count >= BackendChargingLimits.OpenCommandsMax)
        {
            return Ended(Unreachable);
        }

        if (!partner.Offers(ModuleIds.Commands, OcpiSide.Receiver))
        {
            return Ended(NotSupported);
        }

        string name = Primitives.Encoding.EnumNames.UpperSnake(kind.ToString());
        (string, string Id) key = (partner.Name, Ticket.NewReference());
        TaskCompletionSource<string> result =
            new(TaskCreationOptions.RunContinuationsAsynchronously);
        body["response_url"] = partner.NodeUrl(ModuleIds.Commands, OcpiSide.Sender, name, key.Id);

        // The result can arrive before the response.
        _open[key] = result;
        (string response, TimeSpan wait) = (Unreachable, TimeSpan.Zero);
        try
        {
            (response, wait) = Read(await partner.SendAsync(
                new OcpiCall(HttpMethod.Post, ModuleIds.Commands, OcpiSide.Receiver, name)
                {
                    Body = body,
                    BodyKind = kind,
                    DataKind = ObjectKind.CommandResponse,
                    From = partner.Connection.PartyOf(home),
                    To = evse.Party,
                    Timeout = kind is ObjectKind.StartSession or ObjectKind.UnlockConnector
                        ? CpoLimits.ResultTimeout
                        : BackendChargingLimits.CommandWait,
                },
                ct));
        }
        finally
        {
            if (response != Accepted)
            {
                _open.TryRemove(key, out _);
            }
        }

        return response == Accepted
            ? new SentCommand(Accepted, WaitAsync(key, result.Task, wait))
            : Ended(response);
    }

    public static SentCommand Ended(string response) => new(response, Task.FromResult(response));

    private static (string Response, TimeSpan Wait) Read(OcpiResponse response)
    {
        if (!response.IsSuccess)
        {
            return (response.Outcome == OcpiOutcome.Rejected ? Rejected : Unreachable, default);
        }

        try
        {
            OcpiFields fields = new(response.Object ?? []);
            TimeSpan most = BackendChargingLimits.ResultWaitMax;
            return (
                fields.Choice("result", s_responses),
                fields.OptionalNumber("timeout") is > 0 and { } seconds
                && seconds < (decimal)most.TotalSeconds
                    ? TimeSpan.FromSeconds((double)seconds)
                    : most);
        }
        catch (OcpiFieldException)
        {
            return (Unreachable, default);
        }
    }

    private async Task<string> WaitAsync((string, string) key, Task<string> result, TimeSpan wait)
    {
        try
        {
            return await result.WaitAsync(wait, _context.Clock);
        }
        catch (TimeoutException)
        {
            return TimedOut;
        }
        finally
        {
            _open.TryRemove(key, out _);
        }
    }
}
