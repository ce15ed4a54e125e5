using System.Collections.Concurrent;
using System.Collections.Immutable;
using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Peers.Calls;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Emsp;

/// <summary>
/// Signs and renews the standing vouchers for the CPOs that get the company's card list, in the
/// accepted currencies of their EVSEs. It is safe on any thread.
/// </summary>
internal sealed class StandingSender(
    HandlerLedger ledger, IPeerCalls calls, SignMessage sign, SessionsConfig config)
{
    private readonly ConcurrentDictionary<(CompanyId Cpo, Currency), Issued> _newest = [];
    private readonly TariffUse _tariffs = new();
    private volatile Used[]? _used;

    /// <summary>Raised when a CPO may need a standing voucher in another currency.</summary>
    public event Action? Changed;

    /// <summary>Notes each block, or a state after a gap. One thread calls it.</summary>
    public void Follow(LedgerState state, AppliedBlock? block)
    {
        List<Body>? bodies = block?.Transactions.OfType<SignedTransaction>()
            .Select(each => each.Content.Body).ToList();
        if (!_tariffs.Follow(state, bodies))
        {
            return;
        }

        (Used[]? before, Used[] now) = (_used, ListUsed(state, _tariffs));
        _used = now;
        if (now.Except(before ?? []).Any())
        {
            Changed?.Invoke();
        }
    }

    /// <summary>Sends what a CPO lacks. Call it with each exchange of the card list.</summary>
    public async Task SendAsync(CompanyId cpo, CancellationToken ct)
    {
        foreach ((_, Currency currency) in (_used ?? CountNow())
            .Where(each => each.Cpo == cpo))
        {
            Timestamp now = ledger.Now();
            if (SignIfDue(cpo, currency, now) is not { } last
                || now < last.SentAt?.Plus(EmspLimits.StandingRepeat))
            {
                continue;
            }

            if (await calls.CallAsync(
                cpo, RoamingCalls.Standing, last.Signed, EmspLimits.StandingTimeout, ct)
                .ConfigureAwait(false) is not { Code: ReplyCode.Ok })
            {
                return;
            }

            _newest[(cpo, currency)] = last with { SentAt = now };
        }
    }

    /// <summary>Returns the newest standing voucher, or null if none may be signed.</summary>
    private Issued? SignIfDue(CompanyId cpo, Currency currency, Timestamp now)
    {
        if (_newest.TryGetValue((cpo, currency), out Issued? last)
            && now.Since(last.Signed.Voucher.IssuedAt) < EmspLimits.StandingRenewal)
        {
            return last;
        }

        // Those that are still valid count, so that a CPO gains nothing by changing currencies.
        int others = _newest.Count(each =>
            each.Key.Cpo == cpo && each.Value != last && each.Value.Signed.Voucher.Until > now);
        int most = config.Currencies is null
            ? EmspLimits.StandingCurrenciesByDefault
            : EmspLimits.StandingCurrenciesMax;
        LedgerState state = ledger.State();
        if (others >= most
            || SpendingLimits.CheckCredit(state, ledger.Self, cpo, currency) is not null)
        {
            return null;
        }

        StandingVoucher voucher = StandingPolicy.Create(
            state.Rules, ledger.Self, cpo, config.OfflineLimitsIn(currency, state.Rules), now);
        return _newest[(cpo, currency)] =
            new Issued(new(voucher, sign(voucher.SignedMessage(state.Network))), null);
    }

    private Used[] CountNow()
    {
        (LedgerState state, TariffUse tariffs) = (ledger.State(), new());
        tariffs.Follow(state, null);
        return ListUsed(state, tariffs);
    }

    /// <summary>
    /// Lists the CPOs' currencies, the most used first. An EVSE that is out of service counts,
    /// because it may return while this node is unreachable.
    /// </summary>
    private Used[] ListUsed(LedgerState state, TariffUse tariffs)
    {
        ImmutableSortedDictionary<TariffId, Digest> hashes = state.TariffHashes;
        return
        [
            .. from tariff in tariffs.Counts
               let currency = TariffBook.CurrencyOf(state, hashes.GetValueOrDefault(tariff.Key))
               where currency is not null
               group tariff.Value by new Used(tariff.Key.Company, currency.Value) into counts
               where config.LimitsIn(counts.Key.Currency).IsAccepted
               orderby counts.Sum() descending
               select counts.Key,
        ];
    }

    private sealed record Issued(SignedStanding Signed, Timestamp? SentAt);

    private sealed record Used(CompanyId Cpo, Currency Currency);
}
