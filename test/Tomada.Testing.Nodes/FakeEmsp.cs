using System.Collections.Concurrent;
using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Keys;
using Tomada.Node.Peers.Calls;
using Tomada.Node.Roaming;
using Tomada.Node.Roaming.Cards;
using Tomada.Primitives;

namespace Tomada.Testing.Nodes;

/// <summary>The card lists and the eMSPs as a CPO sees them, without timeouts.</summary>
internal sealed class FakeEmsp(LocalLedger ledger) : IPeerCalls, ICards
{
    private readonly ConcurrentDictionary<Digest, Voucher> _issued = [];
    private readonly ConcurrentDictionary<int, object> _handlers = [];

    public event Action<long> Blocked
    {
        add { }
        remove { }
    }

    public Dictionary<string, ListedCard> Cards { get; } = [];

    public ConcurrentQueue<ProgressCall> Progress { get; } = [];

    /// <summary>Whether it has issued a voucher for an authorization.</summary>
    public bool Knows(Digest id) => _issued.ContainsKey(id);

    public bool IsReachable { get; set; } = true;

    /// <summary>The first cap, in cents.</summary>
    public long Cap { get; set; } = 10_000;

    public bool Raises { get; set; } = true;

    public string? Rejects { get; set; }

    public int TemporaryRejections { get; set; }

    public string TemporaryReason { get; set; } = "later";

    /// <summary>How many of the next calls get no response.</summary>
    public int LostCalls { get; set; }

    /// <summary>The card holder's reservation, if one is due.</summary>
    public LegSecret? DueLeg { get; set; }

    public string? Stops { get; set; }

    /// <summary>Changes each voucher before it is signed.</summary>
    public Func<Voucher, Voucher> Alter { get; set; } = voucher => voucher;

    public bool SignsWrongly { get; set; }

    public ListedCard? Find(string cardId) => Cards.GetValueOrDefault(cardId);

    public OwnCard? Resolve(CompanyId owner, string alias) => null;

    public SignedVoucher Issue(CompanyId home, Digest id, Timestamp? startedAt = null)
    {
        LedgerState state = ledger.State;
        Timestamp from = startedAt ?? ledger.Now();
        return Sign(_issued[id] = new Voucher(
            id, home, state.Evses[CpoWorld.Evse].Published.Location, "America/Bahia",
            [Vouchers.TariffOf(state, CpoWorld.Evse)!.Value],
            new TimeWindow(from, from.Plus(TimeSpan.FromMinutes(15))), new(Cap, Currency.Brl),
            ledger.Now(), Vouchers.ReportBy(state.Rules, ledger.Now())));
    }

    /// <summary>Sends the CPO a standing voucher, with amounts in cents.</summary>
    public Task<OrderResult> SendStandingAsync(long cap, long total, Timestamp? issuedAt = null)
    {
        StandingVoucher voucher = StandingPolicy.Create(
            ledger.State.Rules, CpoWorld.Home, CpoWorld.Owner,
            (new(cap, Currency.Brl), new(total, Currency.Brl)), issuedAt ?? ledger.Now());
        using Ed25519Key key = new(Digest.Of([SignsWrongly ? (byte)1 : (byte)4]).ToArray());
        SignedStanding signed = new(voucher, key.Sign(voucher.SignedMessage(ledger.State.Network)));
        return OrderAsync(CpoWorld.Home, RoamingCalls.Standing, signed);
    }

    /// <summary>Calls the CPO as an eMSP.</summary>
    public Task<OrderResult> OrderAsync<T>(
        CompanyId from, PeerCall<T, OrderResult> call, T order) =>
        ((Func<CompanyId, T, CancellationToken, Task<OrderResult>>)_handlers[call.Kind])(
            from, order, TestContext.Current.CancellationToken);

    public void Handle<TRequest, TReply>(
        PeerCall<TRequest, TReply> call,
        Func<CompanyId, TRequest, CancellationToken, Task<TReply>> handler)
        where TRequest : class
        where TReply : class => _handlers[call.Kind] = handler;

    public Task<TReply?> CallAsync<TRequest, TReply>(
        CompanyId to, PeerCall<TRequest, TReply> call, TRequest request, TimeSpan timeout,
        CancellationToken ct)
        where TRequest : class
        where TReply : class
    {
        object? reply = call.Request.Decode(call.Request.Encode(request)) switch
        {
            not (AuthorizeCall or ProgressCall or UnbilledCall or HolderCall) => null,
            _ when !IsReachable || LostCalls-- > 0 => null,
            AuthorizeCall { IsAdHoc: not true } when DueLeg is not null =>
                new AuthorizeResult(null, DueLeg, null),
            AuthorizeCall when TemporaryRejections-- > 0 =>
                new AuthorizeResult(null, null, TemporaryReason) { IsTemporary = true },
            AuthorizeCall when Rejects is not null => new AuthorizeResult(null, null, Rejects),
            AuthorizeCall asked =>
                new AuthorizeResult(Issue(to, asked.Authorization, asked.StartedAt), null, null),
            ProgressCall progress => Follow(progress),
            UnbilledCall => new UnbilledResult([.. Progress.TakeLast(1)]),
            _ => null,
        };
        return Task.FromResult((TReply?)reply);
    }

    private ProgressResult Follow(ProgressCall call)
    {
        Progress.Enqueue(call);
        if (call.Authorization is not { } id)
        {
            return new ProgressResult(null, Stops);
        }

        if (!Knows(id))
        {
            return new ProgressResult(null, "the authorization is unknown");
        }

        Money needed = call.Needed ?? call.Cost;
        if (Raises && needed.Amount > _issued[id].Cap.Amount)
        {
            _issued[id] = Vouchers.Raise(_issued[id], needed, ledger.Now());
        }

        return new ProgressResult(Sign(_issued[id]), Stops);
    }

    private SignedVoucher Sign(Voucher voucher)
    {
        // The seeds of LocalLedger's two members.
        byte seed = (voucher.Home == CpoWorld.Owner) != SignsWrongly ? (byte)1 : (byte)4;
        using Ed25519Key key = new(Digest.Of([seed]).ToArray());
        voucher = Alter(voucher);
        return new SignedVoucher(voucher, key.Sign(voucher.SignedMessage(ledger.State.Network)));
    }
}
