using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Ocpi.Feed;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Node.Roaming;
using Tomada.Node.Roaming.Cards;
using Tomada.Node.Roaming.Emsp;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Emsp;

/// <summary>Passes a backend's start, stop and unlock commands to the EVSE's CPO.</summary>
internal sealed class SessionCommands(
    OcpiContext context, FeedDirectory directory, EmspService emsp, BackendTokens tokens,
    ICards cards)
{
    private const string StoppedByBackend = "the driver's provider stopped it";

    private static readonly CommandReply s_unknown =
        CommandReply.UnknownLocation("The location, EVSE or connector is unknown.");

    public void AddTo(BackendCommands commands)
    {
        commands.Handle("START_SESSION", (request, _) => StartAsync(request));
        commands.Handle("STOP_SESSION", (request, _) => Task.FromResult(Stop(request)));
        commands.Handle("UNLOCK_CONNECTOR", (request, _) => Task.FromResult(Unlock(request)));
    }

    private static CommandResult ResultOf(OrderResult order) => new(
        order switch
        {
            { Code: ReplyCode.Ok } => "ACCEPTED",
            { IsUnanswered: true } => "TIMEOUT",
            _ when order == OrderResult.OutOfOrder => "EVSE_INOPERATIVE",
            { Code: ReplyCode.Occupied } => "EVSE_OCCUPIED",
            { Code: ReplyCode.Invalid } => "NOT_SUPPORTED",
            { Code: ReplyCode.Unavailable or ReplyCode.Internal } => "FAILED",
            _ => "REJECTED",
        },
        order.Why);

    private static bool Has(Evse evse, string? connector) => connector is null
        || evse.Published.Connectors.Any(x => x.Number == OutgoingIds.FindConnector(connector));

    private async Task<CommandReply> StartAsync(OcpiRequest request)
    {
        OcpiFields body = request.Fields;
        BackendUse use = BackendTokens.UseOf(
            request.Partner, body.Object("token"), body.OptionalId("authorization_reference"));
        if (!request.Reaches(use.Party))
        {
            return CommandReply.Rejected("The token belongs to another party.");
        }

        if (use.Payer is not null && cards.Find(use.Uid) is { IsOutside: false } listed
            && ((use.Type == "RFID" && listed.IsValid) || listed.Home == use.Payer))
        {
            return CommandReply.Rejected("The card belongs to a member. Start it in the network.");
        }

        await tokens.NotePartiesAsync(use.Connection, [OcpiParty.Parse(use.Party)]);
        return Start(request, use);
    }

    private CommandReply Start(OcpiRequest request, BackendUse use)
    {
        OcpiFields body = request.Fields;
        string? connector = body.OptionalId("connector_id");
        use = use with { Connector = OutgoingIds.FindConnector(connector) };
        Evse[] evses = Find(request, body.OptionalId("evse_uid"), connector);
        if (evses.Length == 0)
        {
            return s_unknown;
        }

        OcpiConnection connection = request.Partner.Connection;
        LegSecret? leg = evses.Where(_ => connection.IsOwnBackend)
            .Select(each => emsp.FindDueLeg(use.Driver, each.Published.Evse))
            .FirstOrDefault(due => due is not null);
        if (leg is null && evses.Length > 1)
        {
            return CommandReply.Rejected("The location has several EVSEs. Name one in evse_uid.");
        }

        // A partner's plan is pinned with the voucher, as for its cards.
        RetailPlan? guests = connection.IsPaymentProvider ? context.PlanOf(connection) : null;
        if (!TryPin(guests, evses[0].Published, out PinnedPlan? plan))
        {
            return CommandReply.Rejected("The operator has no guest price for this EVSE.");
        }

        RemoteStart start = new(
            use.Driver, BackendCommands.KeyOf(request), leg?.Evse ?? evses[0].Published.Evse,
            use.Connector, leg, IsUntilFull: false, Backend: use, Plan: plan);
        RemoteStart? early = start.AsEarlyStart(context.Ledger.State(), context.Ledger.Now());
        CommandReply reply = CommandReply.Accepted(async ct =>
        {
            // This node can be a block behind, so only the CPO decides whether the EVSE works.
            OrderResult order = (await emsp.StartAsync(start, early, ct)).Result;
            bool isDown = order is { Code: ReplyCode.Unavailable, IsUnanswered: false }
                && evses[0].Availability != Availability.Available;
            return ResultOf(isDown ? OrderResult.OutOfOrder : order);
        });
        return reply with { IsRemembered = true };
    }

    /// <summary>Fixes a provider's plan. Returns false if it lacks one of the EVSE's tariffs.
    /// </summary>
    private bool TryPin(RetailPlan? plan, PutEvse evse, out PinnedPlan? pinned)
    {
        pinned = null;
        if (plan is null)
        {
            return true;
        }

        LedgerState state = context.Ledger.State();
        (TariffId Id, TariffContent Content)[] tariffs =
        [
            .. from id in TariffHistory.TariffsOf(evse)
               let content = TariffHistory.FindCurrent(state, id)
               where content is not null
               select (id, content),
        ];
        pinned = plan.Pin(state, tariffs.Select(each => (evse.Evse, each.Content.Currency)));
        return tariffs.Length > 0 && tariffs.All(each =>
            VoucherTariffs.ForGuests(state, plan, each.Id, each.Content).FindFault() is null);
    }

    private CommandReply Stop(OcpiRequest request)
    {
        string id = request.Fields.Id("session_id");
        if (context.Database.Read(db => SessionTables.FindLeg(db, request.Partner.Name, id))
            is not { } leg || emsp.Find(leg) is not { } session
            || !request.Reaches(session.Backend?.Party ?? ""))
        {
            return new CommandReply("UNKNOWN_SESSION");
        }

        return CommandReply.Accepted(async ct => session.HasEnded
            ? new CommandResult("ACCEPTED", "the session has already ended")
            : ResultOf(await emsp.StopAsync(session, StoppedByBackend, ct)));
    }

    private CommandReply Unlock(OcpiRequest request)
    {
        string connector = request.Fields.Id("connector_id");
        if (Find(request, request.Fields.Id("evse_uid"), connector) is not [{ } found])
        {
            return s_unknown;
        }

        // The CPO checks that no other company's driver has charged there since.
        EvseId evse = found.Published.Evse;
        if (context.Database.Read(db => SessionTables.FindLatestAt(db, evse)) is not { } latest
            || latest.Connection != request.Partner.Name || !request.Reaches(latest.Party))
        {
            return CommandReply.Rejected("The latest session at this EVSE is not this backend's.");
        }

        UnlockCall call = new(evse, OutgoingIds.FindConnector(connector));
        return CommandReply.Accepted(async ct => ResultOf(await emsp.UnlockAsync(call, ct)));
    }

    /// <summary>Returns the EVSE that a command names, or else all at its location.</summary>
    private Evse[] Find(OcpiRequest request, string? uid, string? connector)
    {
        if (directory.FindLocation(request.Fields.Id("location_id")) is not { } location
            || !directory.IsSentTo(request.Partner.Connection, location))
        {
            return [];
        }

        // The ledger has no index by location, but the feed has.
        LedgerState state = context.Ledger.State();
        IEnumerable<Evse> evses = uid is null
            ? directory.ListEvses(location).Select(each => state.Evses.GetValueOrDefault(each))
                .OfType<Evse>().Where(each => !each.IsWithdrawn)
            : directory.FindEvse(uid) is { } id && state.Evses.TryGetValue(id, out Evse? evse)
                ? [evse]
                : [];
        return [.. evses.Where(x => x.Published.Location == location && Has(x, connector))];
    }
}
