using System.Collections.Concurrent;
using System.Text.Json.Nodes;
using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Node.Ocpi.Sites;
using Tomada.Node.Roaming;
using Tomada.Node.Roaming.Cpo;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Cpo;

/// <summary>Starts, stops and unlocks at the EVSEs of the company's backends.</summary>
internal sealed class BackendStations(
    OcpiContext context, BackendEvses evses, Tickets tickets, Charges charges,
    BackendCommands commands, CpoStore grants) : ICpoBackend
{
    /// <summary>The problem of a session that the backend does not stop.</summary>
    public const string NotStoppedProblem = "not-stopped";

    // The eMSP's command and the session's worker ask for the same stop at the same time.
    private readonly ConcurrentDictionary<MessageId, Lazy<Task<SentCommand>>> _stops = [];

    /// <summary>The backend knows best whether an EVSE is free, so no status is used.</summary>
    public static OrderResult Admit(LedgerState state, EvseId evse, Timestamp now, LegId? held)
    {
        (ReplyCode code, string? why, Timestamp? leaveBy, LegId? next) =
            AdHocPolicy.Decide(state, evse, EvseStatus.Unknown, Capabilities.Backend, now, held);
        return why is null ? new(code, null, leaveBy, next) : OrderResult.Rejected(code, why);
    }

    public bool Operates(EvseId evse) => evses.Find(evse) is not null
        && context.Ledger.State().Evses.GetValueOrDefault(evse)?.Published
            is not { IsAtBackend: false };

    /// <summary>
    /// Creates the body of a RESERVE_NOW for a leg, without its own fields. The token is the one
    /// with which START_SESSION later starts that leg.
    /// </summary>
    public async Task<JsonObject> CreateBodyAsync(
        BackendEvse evse, CompanyId home, LegId leg, Timestamp startBy) => CreateBody(
        evse, await SaveTicketAsync(evse, home, leg.ToString(), null, startBy));

    public async Task<OrderResult> StartAsync(StartCommand command, CancellationToken ct)
    {
        (LedgerState state, Timestamp now) = (context.Ledger.State(), context.Ledger.Now());
        BackendEvse evse = evses.Find(command.Evse)!;
        if (command.Secret is { } secret)
        {
            Digest hash = LegRequest.HashSecret(secret);
            LegId? id = state.Calendar.GetValueOrDefault(evse.Id, [])
                .Select(each => (LegId?)each.Leg)
                .FirstOrDefault(each => state.FindLeg(each)?.Request.SecretHash == hash);
            if (state.FindLeg(id) is not { State: LegState.Confirmed } leg)
            {
                return OrderResult.Rejected(ReplyCode.Conflict, "the reservation is already used");
            }

            TimeWindow window = LegReports.StartWindow(state.Rules, leg);
            if (!window.Contains(now))
            {
                return OrderResult.Rejected(
                    ReplyCode.Conflict, $"the reservation can start only in {window}");
            }

            Ticket reserved = await SaveTicketAsync(
                evse, state.Trips[id!.Value.Trip].Home, $"{id}",
                new LegSecret(id.Value, evse.Id, secret), window.Until);
            return await StartAsync(evse, command.Connector ?? leg.Request.Connector, reserved, ct);
        }

        OrderResult allowed = Admit(state, evse.Id, now, command.InPlaceOf);
        if (allowed.Code != ReplyCode.Ok
            || grants.FindGrant(command.Authorization!.Value) is not { } grant)
        {
            return allowed;
        }

        Ticket ticket = await SaveTicketAsync(evse, grant.Home, $"{grant.Id}", null, grant.StartBy);
        OrderResult sent = await StartAsync(evse, command.Connector, ticket, ct);
        return sent.Code == ReplyCode.Ok ? allowed : sent;
    }

    /// <summary>A session that has not appeared yet is stopped after its first progress.</summary>
    public Task<OrderResult> StopAsync(StopCommand command, CancellationToken ct) =>
        charges.FindByPayer($"{command.Authorization}") is { } charge
            ? StopAsync(charge, ct)
            : Task.FromResult(OrderResult.Done);

    public Task<OrderResult> StopLegAsync(LegId leg, StopCommand command, CancellationToken ct) =>
        charges.FindByPayer(leg.ToString()) is { IsEnded: false } charge
            ? StopAsync(charge, ct)
            : Task.FromResult(
                OrderResult.Rejected(ReplyCode.Conflict, "the reservation has no running session"));

    public async Task<OrderResult> StopSessionAsync(MessageId session, CancellationToken ct)
    {
        if (charges.Find(session) is not { IsEnded: false } charge)
        {
            return OrderResult.Done;
        }

        // The session's worker must go on reporting progress, and a later failure is listed.
        SentCommand sent = await SendStopOnceAsync(charge);
        await ((Task)sent.Result).WaitAsync(BackendChargingLimits.CommandWait, context.Clock, ct)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return sent.Result.IsCompleted
            ? Describe(await sent.Result)
            : new OrderResult(ReplyCode.Pending, null, null, null);
    }

    public async Task<OrderResult> UnlockAsync(
        CompanyId home, UnlockCall call, CancellationToken ct)
    {
        // Unlocking stops a session, and the node does not see the backend's own customers.
        BackendEvse evse = evses.Find(call.Evse)!;
        if (charges.FindLatest(call.Evse) is not { } charge || charge.Home != home
            || (charge.IsEnded
                && context.Clock.GetUtcNow() - charge.LastAt > BackendChargingLimits.UnlockWithin))
        {
            return OrderResult.Rejected(
                ReplyCode.NotFound, $"{home} has no recent session at {call.Evse}");
        }

        if (ConnectorOf(evse, charge.Connector ?? call.Connector) is not { } connector)
        {
            return OrderResult.Rejected(ReplyCode.NotFound, $"{call.Evse} has no such connector");
        }

        JsonObject body = new()
        {
            ["location_id"] = evse.LocationId,
            ["evse_uid"] = evse.Uid,
            ["connector_id"] = connector,
        };
        return await WaitForResultAsync(
            commands.SendAsync(evse, home, ObjectKind.UnlockConnector, body, ct), ct);
    }

    private static string? ConnectorOf(BackendEvse evse, int? number) =>
        number is { } given ? evse.ConnectorId(given) : evse.Connectors.FirstOrDefault().Id;

    private static OrderResult Describe(string result) => result switch
    {
        BackendCommands.Accepted => OrderResult.Done,
        BackendCommands.Unreachable or BackendCommands.TimedOut =>
            OrderResult.Unanswered("the charging station did not respond"),
        "EVSE_OCCUPIED" => OrderResult.Rejected(ReplyCode.Occupied, "another car is charging"),
        "EVSE_INOPERATIVE" => OrderResult.OutOfOrder,
        "FAILED" => OrderResult.Rejected(ReplyCode.Internal, "the command failed at the station"),
        "NOT_SUPPORTED" => OrderResult.Rejected(
            ReplyCode.Invalid, "the CPO's backend does not support the command"),
        "UNKNOWN_SESSION" =>
            OrderResult.Rejected(ReplyCode.NotFound, "the CPO's backend does not know the session"),
        _ => OrderResult.Rejected(ReplyCode.Conflict, $"the CPO's backend responded with {result}"),
    };

    private Task<Ticket> SaveTicketAsync(
        BackendEvse evse, CompanyId home, string payer, LegSecret? key, Timestamp startBy) =>
        tickets.SaveForCommandAsync(new Ticket(
            Ticket.NewReference(), Ticket.NewToken(), false, home, evse.Location, payer, key,
            context.Ledger.Now(), startBy));

    private JsonObject CreateBody(BackendEvse evse, Ticket ticket) => new()
    {
        ["token"] = context.Partners.Find(evse.Connection) is { } partner
            ? TokenJson.Write(
                ticket.AdHocCard, partner.Connection, context.Ledger.State(),
                context.Clock.GetUtcNow())
            : null,
        ["location_id"] = evse.LocationId,
        ["evse_uid"] = evse.Uid,
        ["authorization_reference"] = ticket.Reference,
    };

    private async Task<OrderResult> StartAsync(
        BackendEvse evse, int? connector, Ticket ticket, CancellationToken ct)
    {
        JsonObject body = CreateBody(evse, ticket);
        if (connector is null && evse.Connectors.Length > 1
            && evse.Can("START_SESSION_CONNECTOR_REQUIRED"))
        {
            return OrderResult.Rejected(ReplyCode.Conflict, "choose a connector of this EVSE");
        }

        if (connector is not null || evse.Connectors.Length == 1)
        {
            body["connector_id"] = ConnectorOf(evse, connector);
        }

        return await WaitForResultAsync(
            commands.SendAsync(evse, ticket.Home, ObjectKind.StartSession, body, ct), ct);
    }

    private Task<OrderResult> StopAsync(Charge charge, CancellationToken ct) => charge.IsEnded
        ? Task.FromResult(OrderResult.Done)
        : WaitForResultAsync(SendStopOnceAsync(charge), ct);

    private Task<SentCommand> SendStopOnceAsync(Charge charge) =>
        _stops.GetOrAdd(charge.Key, _ => new(() => SendStopAsync(charge))).Value;

    private async Task<SentCommand> SendStopAsync(Charge charge)
    {
        await Task.Yield();
        if (evses.Find(charge.Evse) is not { } evse)
        {
            _stops.TryRemove(charge.Key, out _);
            return BackendCommands.Ended("UNKNOWN_SESSION");
        }

        SentCommand sent = await commands.SendAsync(
            evse, charge.Home ?? context.Ledger.Self, ObjectKind.StopSession,
            new JsonObject { ["session_id"] = charge.Session }, CancellationToken.None);
        _ = FollowStopAsync(charge, evse, sent);
        return sent;
    }

    /// <summary>Lists a stop that failed. The entry goes when the session ends.</summary>
    private async Task FollowStopAsync(Charge charge, BackendEvse evse, SentCommand sent)
    {
        string result = await sent.Result;
        if (result == BackendCommands.Accepted)
        {
            await Task.Delay(BackendChargingLimits.StopPause, context.Clock);
        }

        _stops.TryRemove(charge.Key, out _);
        if (result is BackendCommands.Accepted or BackendCommands.Unreachable)
        {
            return;
        }

        OcpiProblem problem = new(
            evse.Connection, NotStoppedProblem, charge.Session!,
            $"The backend responded with {result} to STOP_SESSION at EVSE {evse.Uid}. Stop the "
            + "session in the backend, because further energy may not be paid.");
        await context.Database.WriteAsync(db =>
        {
            if (Charges.Find(db, charge.Key) is { IsEnded: false })
            {
                context.Problems.Raise(db, problem);
            }
        }).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    private async Task<OrderResult> WaitForResultAsync(
        Task<SentCommand> sending, CancellationToken ct)
    {
        try
        {
            return await ReadAsync().WaitAsync(CpoLimits.ResultTimeout, context.Clock, ct);
        }
        catch (TimeoutException)
        {
            return Describe(BackendCommands.TimedOut);
        }

        async Task<OrderResult> ReadAsync() => Describe(await (await sending).Result);
    }
}
