using System.Collections.Concurrent;
using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Peers.Calls;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Cpo;

/// <summary>Calls the eMSP of a session, and stores what it responds.</summary>
internal sealed class EmspCalls(
    HandlerLedger ledger, IPeerCalls calls, TimeProvider wall, SessionBook book,
    SessionPricing pricing, VoucherChecks checks)
{
    // One eMSP that does not respond must not delay the calls to another.
    private readonly ConcurrentDictionary<CompanyId, SemaphoreSlim> _slots = [];

    /// <summary>Requests the voucher of a session that was authorized offline.</summary>
    /// <returns>The updated session, or null if the request must be repeated.</returns>
    public async Task<CpoSession?> RequestVoucherAsync(CpoSession session, CancellationToken ct)
    {
        Grant grant = session.Grant!;
        ReportRequest report = session.Report;
        if (ledger.Now() > grant.ReportBy)
        {
            return await RejectAsync(session, $"{grant.Home} never responded");
        }

        AuthorizeResult? result = await CallAsync(
            grant.Home, RoamingCalls.Authorize,
            new(grant.Id, grant.Alias!, [report.Evse], report.StartedAt, IsAdHoc: true), ct);
        if (result is null or { IsTemporary: true })
        {
            return null;
        }

        if (result.Voucher is not { } voucher)
        {
            string why = result.Why ?? "it sent no voucher";
            return await RejectAsync(session, $"{grant.Home} rejected the card: {why}");
        }

        // The eMSP accepts today's tariffs, which may have replaced those of the offline start.
        LedgerState state = ledger.State();
        if (!grant.Offers.All(each => voucher.Voucher.Tariffs.Contains(each.Tariff))
            && pricing.Pin(state, report.Evse) is { IsEmpty: false } current)
        {
            grant = grant with { Offers = current };
        }

        if (checks.WhyNot(state, grant, voucher, report.StartedAt) is { } wrong)
        {
            // One of the two nodes may be behind on the ledger, so the next voucher can be valid.
            checks.LogInvalid(grant.Home, wrong);
            return null;
        }

        return await book.UpdateAsync(session.Id, now => pricing.Priced(now! with
        {
            Grant = grant with { Voucher = voucher, Alias = null },
            Offer = Offer.Pick(grant.Offers, report.Evse, now.Report.Connector),
        }));
    }

    /// <summary>Sends a session's progress, and takes a higher cap or an order to stop.</summary>
    /// <param name="session">A session with a voucher or a reservation.</param>
    /// <param name="needed">The cost that the cap should cover soon.</param>
    /// <param name="ct">Canceled when the node stops.</param>
    /// <returns>The updated session, or null if the eMSP did not respond.</returns>
    public async Task<CpoSession?> SendProgressAsync(
        CpoSession session, Money? needed, CancellationToken ct)
    {
        ReportRequest report = session.Report;
        bool isEnded = session.State != CpoState.Charging;
        bool isVoid = session.State is CpoState.Revoking or CpoState.WrittenOff;
        Money cost = isVoid ? Money.Zero(session.Cost!.Value.Currency) : session.Cost!.Value;
        ProgressCall call = new(
            session.Grant?.Id, session.Leg, report.Evse, session.Start, session.Readings()[^1].At,
            session.Total.EnergyWh, cost, isEnded, isEnded ? null : report.PowerW,
            report.SocPermille, needed);
        if (await CallAsync(session.Home!.Value, RoamingCalls.Progress, call, ct) is not { } result)
        {
            return null;
        }

        SignedVoucher? higher = session.Leg is null ? Higher(session, result.Voucher) : null;
        return await book.UpdateAsync(session.Id, now =>
        {
            string? stop = isEnded ? now!.Stop : now!.Stop ?? result.Stop;
            Grant? raised = higher is null ? now.Grant : now.Grant! with { Voucher = higher };
            return higher is null && stop == now.Stop
                ? null
                : now with { Grant = raised, Stop = stop };
        });
    }

    public async Task<TReply?> CallAsync<TRequest, TReply>(
        CompanyId home, PeerCall<TRequest, TReply> call, TRequest request, CancellationToken ct)
        where TRequest : class
        where TReply : class
    {
        SemaphoreSlim slots = _slots.GetOrAdd(home, _ => new SemaphoreSlim(CpoLimits.CallsMax));
        using CancellationTokenSource late = new(CpoLimits.CallTimeout, wall);
        using CancellationTokenSource either =
            CancellationTokenSource.CreateLinkedTokenSource(ct, late.Token);
        try
        {
            await slots.WaitAsync(either.Token);
        }
        catch (OperationCanceledException) when (!ct.IsCancellationRequested)
        {
            return null;
        }

        try
        {
            return await calls.CallAsync(home, call, request, CpoLimits.CallTimeout, ct);
        }
        finally
        {
            slots.Release();
        }
    }

    private SignedVoucher? Higher(CpoSession session, SignedVoucher? offered)
    {
        Voucher held = session.Voucher!;
        if (offered is null || offered.Voucher.Cap.Amount <= held.Cap.Amount)
        {
            return null;
        }

        string? why = offered.Voucher.ReportBy < held.ReportBy
            ? "the voucher with the higher cap expires earlier"
            : checks.WhyNot(ledger.State(), session.Grant!, offered, session.Start);
        if (why is not null)
        {
            checks.LogInvalid(held.Home, why);
        }

        return why is null ? offered : null;
    }

    private Task<CpoSession?> RejectAsync(CpoSession session, string why) => book.UpdateAsync(
        session.Id,
        now =>
        {
            CpoSession rejected = now! with
            {
                Grant = now.Grant! with { Alias = null },
                Stop = OrderResult.Brief(why),
            };
            return now.State == CpoState.Reporting
                ? rejected with { State = CpoState.Held, Review = $"nobody pays: {why}" }
                : rejected;
        });
}
