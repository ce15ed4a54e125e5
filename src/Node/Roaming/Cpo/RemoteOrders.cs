using Tomada.Charging;
using Tomada.Common;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Cpo;

/// <summary>Starts and stops sessions for eMSPs. Each can reach only its own sessions.</summary>
internal sealed class RemoteOrders(
    HandlerLedger ledger, ICpoStations stations, TimeProvider wall, int unusedPerEmspMax,
    CpoStore store, SessionBook book, SessionPricing pricing, VoucherChecks checks,
    HolderFinder holders)
{
    private readonly TokenBuckets<CompanyId> _rate =
        new(CpoLimits.OrdersPerSecond, CpoLimits.OrdersBurst, wall);

    private readonly RecordQuota _unused = new(unusedPerEmspMax);

    public static OrderResult Busy { get; } =
        OrderResult.Rejected(ReplyCode.Busy, "too many remote commands; try again in a moment");

    /// <summary>Counts a command against the eMSP's rate limit.</summary>
    public bool MayOrder(CompanyId home) => _rate.TryTake(home);

    public async Task<OrderResult> StartAsync(CompanyId home, StartCall call, CancellationToken ct)
    {
        if (!MayOrder(home))
        {
            return Busy;
        }

        LedgerState state = ledger.State();
        if (call.Evse.Company != ledger.Self
            || !state.Evses.TryGetValue(call.Evse, out Evse? evse))
        {
            return OrderResult.Rejected(
                ReplyCode.NotFound, $"{ledger.Self} has no EVSE {call.Evse}");
        }

        if (call.Connector is { } number && evse.Published.Connectors.All(x => x.Number != number))
        {
            return OrderResult.Rejected(
                ReplyCode.NotFound, $"{call.Evse} has no connector {number}");
        }

        switch (call)
        {
            case { Voucher: { } voucher, Leg: null }:
                Grant grant = new(
                    voucher.Voucher.Id, home,
                    [.. pricing.Pin(state, call.Evse)
                        .Where(each => each.Connector == (call.Connector ?? each.Connector))],
                    state.Locations[evse.Published.Location].TimeZone, voucher.Voucher.Start.Until,
                    voucher);
                return await StartAdHocAsync(state, call, grant, ct);
            case { Voucher: null, Leg: { } leg }:
                return VoucherChecks.WhyNot(state, home, leg, [call.Evse]) is { } why
                    ? OrderResult.Rejected(ReplyCode.Conflict, why)
                    : await stations.StartAsync(
                        new(call.Evse, Secret: leg.Secret, Connector: call.Connector), ct);
            default:
                return OrderResult.Rejected(
                    ReplyCode.Invalid, "expected a voucher or a reservation");
        }
    }

    public async Task<OrderResult> StopAsync(CompanyId home, StopCall call, CancellationToken ct)
    {
        if (!MayOrder(home))
        {
            return Busy;
        }

        return call switch
        {
            { Authorization: { } id, Leg: null } => await StopAdHocAsync(home, id, call.Why, ct),
            { Authorization: null, Leg: { } leg } => await StopLegAsync(home, leg, call.Why, ct),
            _ => OrderResult.Rejected(ReplyCode.Invalid, "expected an authorization or a leg"),
        };
    }

    private async Task<OrderResult> StartAdHocAsync(
        LedgerState state, StartCall call, Grant grant, CancellationToken ct)
    {
        if (book.FindByGrant(grant.Id) is { } used)
        {
            bool isRepeated = used.Home == grant.Home && used.Report.Evse == call.Evse
                && used.State == CpoState.Charging;
            return isRepeated ? OrderResult.Done : Used();
        }

        string? why = checks.WhyNoRoaming(state, grant.Home)
            ?? checks.WhyNot(state, grant, grant.Voucher!, null)
            ?? checks.WhyCapTooLow(grant)
            ?? checks.WhyNoCredit(state, grant);
        if (why is not null)
        {
            return OrderResult.Rejected(ReplyCode.Unauthorized, why);
        }

        if (!_unused.TryTake(
            grant.Home, ledger.Now(), () => store.CountUnusedGrants(grant.Home)))
        {
            return OrderResult.Rejected(
                ReplyCode.Busy,
                $"{grant.Home} has {unusedPerEmspMax} unused authorizations here, which is "
                    + "the limit; use a card");
        }

        grant = await holders.AskAsync(grant, null, CpoLimits.HolderTimeout, ct);

        // The eMSP chose the id, so it may be that of another authorization, which then stays.
        await store.SaveAsync(grant);
        if (store.FindGrant(grant.Id) is not { } stored || stored.Home != grant.Home
            || stored.Offers.All(each => each.Evse != call.Evse))
        {
            return Used();
        }

        return await stations.StartAsync(
            new(call.Evse, null, grant.Id, null, call.Connector, stored.InPlaceOf), ct);

        static OrderResult Used() => OrderResult.Rejected(
            ReplyCode.Conflict, "the voucher's id is in use; start again with a new voucher");
    }

    private async Task<OrderResult> StopAdHocAsync(
        CompanyId home, Digest id, string why, CancellationToken ct)
    {
        // The order matters: an authorization moves from the unused ones to its session.
        Grant? grant = store.FindGrant(id);
        CpoSession? session = book.FindByGrant(id);
        grant = session?.Grant ?? grant;
        if (grant?.Home != home)
        {
            return OrderResult.Rejected(ReplyCode.NotFound, $"{home} has no such session here");
        }

        if (session is not null)
        {
            // Stored first, so that the session stops even if its station is offline now.
            session = await book.UpdateAsync(session.Id, now =>
                now is { Report.Reason: null, Stop: null } ? now with { Stop = why } : null);
            if (session!.Report.Reason is not null)
            {
                return OrderResult.Done;
            }

            OrderResult sent = await stations.StopAsync(new(session.Report.Evse, why, id), ct);
            return sent with { IsUnanswered = sent.Code == ReplyCode.Unavailable };
        }

        OrderResult[] results = await Task.WhenAll(grant.Offers.Select(each => each.Evse).Distinct()
            .Select(evse => stations.StopAsync(new(evse, why, id), ct)));
        return results.FirstOrDefault(each => each.Code == ReplyCode.Ok) ?? results[0];
    }

    private async Task<OrderResult> StopLegAsync(
        CompanyId home, LegId id, string why, CancellationToken ct)
    {
        if (VoucherChecks.FindLeg(ledger.State(), home, id) is not { } leg
            || leg.Owner != ledger.Self)
        {
            return OrderResult.Rejected(ReplyCode.NotFound, $"{home} has no such reservation here");
        }

        // At a backend's EVSE, the leg is used only after energy has flowed.
        bool mayRun = leg.State == LegState.Confirmed
            && ledger.State().Evses.GetValueOrDefault(leg.Request.Evse)?.Published
                is { IsAtBackend: true };
        return leg.State == LegState.Charging || mayRun
            ? await stations.StopLegAsync(id, new(leg.Request.Evse, why), ct)
            : OrderResult.Rejected(ReplyCode.Conflict, $"the leg is {leg.State}, not charging");
    }
}
