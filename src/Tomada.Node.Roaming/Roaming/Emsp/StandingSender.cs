using System.Collections.Concurrent;
using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Peers.Calls;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Emsp;

/// <summary>
/// Signs and renews the standing vouchers for the CPOs that have the company's card list, in the
/// accepted currencies in which they have tariffs. It is safe on any thread.
/// </summary>
internal sealed class StandingSender(
    HandlerLedger ledger, IPeerCalls calls, SignMessage sign, SessionsConfig config)
{
    private readonly ConcurrentDictionary<(CompanyId, Currency), Issued> _newest = [];
    private volatile Catalog? _catalog;

    /// <summary>Sends what a CPO lacks. Call it whenever the CPO has confirmed the list.</summary>
    public async Task SendAsync(CompanyId cpo, CancellationToken ct)
    {
        LedgerState state = ledger.State();
        if (!state.Edition.HasStandingVouchers)
        {
            return;
        }

        foreach (Currency currency in CurrenciesOf(state)[cpo]
            .Where(each => config.LimitsIn(each).IsAccepted).Take(EmspLimits.StandingCurrenciesMax))
        {
            Timestamp now = ledger.Now();
            if (!_newest.TryGetValue((cpo, currency), out Issued? last)
                || now.Since(last.Signed.Voucher.IssuedAt) >= EmspLimits.StandingRenewal)
            {
                StandingVoucher voucher = StandingPolicy.Create(
                    state.Rules, ledger.Self, cpo, config.OfflineLimitsIn(currency), now);
                last = new(new(voucher, sign(voucher.SignedMessage(state.Network))), false);
            }

            bool isSent = last.IsSent || await calls.CallAsync(
                cpo, RoamingCalls.Standing, last.Signed, EmspLimits.OrderTimeout, ct)
                .ConfigureAwait(false) is { Code: ReplyCode.Ok };
            _newest[(cpo, currency)] = last with { IsSent = isSent };
            if (!isSent)
            {
                return;
            }
        }
    }

    private ILookup<CompanyId, Currency> CurrenciesOf(LedgerState state)
    {
        if (_catalog is not { } known || !ReferenceEquals(known.Tariffs, state.TariffHashes))
        {
            _catalog = known = new Catalog(
                state.TariffHashes,
                state.TariffHashes
                    .Select(each => (each.Key.Company, TariffBook.CurrencyOf(state, each.Value)))
                    .Distinct()
                    .ToLookup(each => each.Company, each => each.Item2!.Value));
        }

        return known.Currencies;
    }

    private sealed record Issued(SignedStanding Signed, bool IsSent);

    private sealed record Catalog(object Tariffs, ILookup<CompanyId, Currency> Currencies);
}
