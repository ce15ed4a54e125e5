using Tomada.Api.Control;
using Tomada.DeviceApi;
using Tomada.Node.Common;
using Tomada.Node.Control.Http;
using Tomada.Node.Control.Staff;
using Tomada.Node.Devices;
using Tomada.Node.Roaming.Emsp;

namespace Tomada.Node.Control;

/// <summary>The routes with which staff decide the sessions that CPOs ask them to accept.</summary>
internal sealed class SessionRequestEndpoints(EmspService emsp, CompanyDevices devices)
{
    private const int PrefixMin = 4;

    private static readonly ControlParameter s_id =
        new("id", typeof(string), "The request's ID, or at least its first 4 digits.");

    public static void Map(ControlRoutes routes, Func<SessionRequestEndpoints> self)
    {
        routes.Get(
            new("/session-requests", "listSessionRequests", StaffRole.Look,
                "List the sessions that CPOs ask this company to accept, oldest first."),
            _ => self().List());
        routes.Post(
            new("/session-requests/{id}/accept", "acceptSessionRequest", StaffRole.Money,
                "Promise to pay the amount of a requested session.", s_id),
            (SessionNoteRequest _, HttpContext context) => self().DecideAsync(context, null));
        routes.Post(
            new("/session-requests/{id}/reject", "rejectSessionRequest", StaffRole.Money,
                "Reject a requested session. The CPO gets the note.", s_id),
            (SessionNoteRequest request, HttpContext context) =>
                self().DecideAsync(context, request.Note ?? ""));
    }

    private static SessionRequestAnswer AnswerOf(WaitingRequest each) => new(
        each.Id.ToString(), each.Request.Offer.Evse.ToString(), each.Request.Period.From,
        each.Request.Period.Until, each.Request.EnergyWh, each.Request.Amount,
        each.Backend?.Label ?? each.Driver, each.Card?.Number, each.Request.Why);

    private static SessionRequestAnswer AnswerOf(DriverSession each)
    {
        ProgressBody last = each.Describe()!;
        return new(
            $"{each.Leg.Trip}", $"{last.Evse}", last.StartedAt, last.At, last.EnergyWh, last.Cost,
            each.Driver, each.Card?.Number,
            "you or its operator are no longer a member. Accepting it only records that you settle "
            + "it outside the ledger");
    }

    private SessionRequestListAnswer List() => new(
        [.. emsp.Requests.List().Select(AnswerOf).Select(AddNames)],
        [.. emsp.Unreported.List().Select(AnswerOf).Select(AddNames)]);

    private SessionRequestAnswer AddNames(SessionRequestAnswer each) => each with
    {
        DriverName = each.Driver is { } id ? devices.Registry.Names.Of(id) : null,
        CardName = emsp.Cards.NameOf(each.Card),
    };

    /// <summary>Accepts a request, or rejects it if there is a reason.</summary>
    private async Task<SessionRequestAnswer> DecideAsync(HttpContext context, string? rejection)
    {
        string id = s_id.Text(context)!;
        if (id.Length < PrefixMin || !id.All(char.IsAsciiHexDigitLower))
        {
            throw ControlProblem.Invalid(
                "request ID", id, $"{PrefixMin} to 64 lower-case hexadecimal digits");
        }

        List<WaitingRequest> found = emsp.Requests.List()
            .FindAll(each => each.Id.ToString().StartsWith(id, StringComparison.Ordinal));
        List<DriverSession> unreported = emsp.Unreported.List().FindAll(each =>
            rejection is null && $"{each.Leg.Trip}".StartsWith(id, StringComparison.Ordinal));
        if (found.Count + unreported.Count > 1)
        {
            throw ControlProblem.BadRequest(
                $"Several requests have an ID that starts with {id}. Copy the whole ID from "
                + "'tomada session requests --json'.");
        }

        if (found is [var one])
        {
            StaffGuard.SetLogSubject(
                context, $"{one.Request.Amount} for a session at {one.Request.Offer.Evse}");
            if (rejection is null
                ? await emsp.Requests.AcceptAsync(one)
                : emsp.Requests.Reject(one, rejection))
            {
                return AnswerOf(one);
            }
        }

        if (unreported is [var session]
            && await emsp.Unreported.MarkSettledAsync(session.Leg, context.RequestAborted))
        {
            StaffGuard.SetLogSubject(context, $"{session.Leg.Trip}, settled outside the ledger");
            return AnswerOf(session);
        }

        throw ControlProblem.NotFound(
            $"No request with an ID that starts with {id} is waiting. It may have been decided or "
            + "changed. Check 'tomada session requests'.",
            "Este pedido já foi decidido ou alterado. Confira a lista.");
    }
}
