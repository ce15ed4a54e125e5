using System.Collections.Concurrent;
using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Keys;
using Tomada.Node.Peers.Calls;
using Tomada.Node.Roaming;
using Tomada.Node.Roaming.Cards;
using Tomada.Primitives;

namespace Tomada.Ocpp.Tests;

/// <summary>The company's own card list, and an eMSP that pays for every listed card.</summary>
internal sealed class TestCards(LocalLedger ledger) : IPeerCalls, ICards
{
    public const string Card = "04A1B2C3D4E5F6";
    public const string OtherCard = "0499887766";

    private readonly ConcurrentDictionary<Digest, SignedVoucher> _issued = [];
    private Func<CompanyId, StartCall, CancellationToken, Task<OrderResult>>? _start;

    public event Action<long> Blocked
    {
        add { }
        remove { }
    }

    /// <summary>The reservation that a listed card opens, if any.</summary>
    public LegSecret? Reservation { get; set; }

    /// <summary>The reservation that the driver of every voucher holds, if any.</summary>
    public LegId? Held { get; set; }

    public ListedCard? Find(string cardId) => cardId is Card or OtherCard
        ? new ListedCard(ledger.Desk.Self, "alias", true, Whitelist.AllowedOffline, true)
        : null;

    public OwnCard? Resolve(CompanyId owner, string alias) => null;

    public void Handle<TRequest, TReply>(
        PeerCall<TRequest, TReply> call,
        Func<CompanyId, TRequest, CancellationToken, Task<TReply>> handler)
        where TRequest : class
        where TReply : class
    {
        _start = handler as Func<CompanyId, StartCall, CancellationToken, Task<OrderResult>>
            ?? _start;
    }

    /// <summary>Requests a remote start of the first EVSE, as an eMSP does.</summary>
    /// <param name="leg">The reservation to use. Null starts an ad hoc session.</param>
    public Task<OrderResult> StartAsync(LegSecret? leg = null)
    {
        CompanyId home = ledger.Desk.Self;
        SignedVoucher? voucher =
            leg is null ? Issue(home, Digest.Of(Guid.NewGuid().ToByteArray()), null) : null;
        return _start!(
            home, new StartCall(GatewayWorld.Evse, null, voucher, leg),
            TestContext.Current.CancellationToken);
    }

    public Task<TReply?> CallAsync<TRequest, TReply>(
        CompanyId to, PeerCall<TRequest, TReply> call, TRequest request, TimeSpan timeout,
        CancellationToken ct)
        where TRequest : class
        where TReply : class
    {
        object? reply = request switch
        {
            HolderCall => new HolderResult(Held),
            AuthorizeCall { IsAdHoc: not true, Evses: var evses }
                when Reservation is { } leg && evses.Contains(leg.Evse) =>
                new AuthorizeResult(null, leg, null),
            AuthorizeCall asked => new AuthorizeResult(
                Issue(to, asked.Authorization, asked.StartedAt), null, null),
            ProgressCall progress => new ProgressResult(
                progress.Authorization is { } id ? _issued.GetValueOrDefault(id) : null, null),
            _ => null,
        };
        return Task.FromResult((TReply?)reply);
    }

    private SignedVoucher Issue(CompanyId home, Digest id, Timestamp? startedAt)
    {
        LedgerState state = ledger.State;
        Timestamp from = startedAt ?? ledger.Now();
        Voucher voucher = new(
            id, home, state.Evses[GatewayWorld.Evse].Published.Location,
            "America/Bahia", [Vouchers.TariffOf(state, GatewayWorld.Evse)!.Value],
            new TimeWindow(from, from.Plus(TimeSpan.FromDays(1))),
            new Money(1_000_000, Currency.Brl), ledger.Now(),
            Vouchers.ReportBy(state.Rules, ledger.Now()));

        // The seed of LocalLedger's first member.
        using Ed25519Key key = new(Digest.Of([1]).ToArray());
        return _issued[id] =
            new SignedVoucher(voucher, key.Sign(voucher.SignedMessage(state.Network)));
    }
}
