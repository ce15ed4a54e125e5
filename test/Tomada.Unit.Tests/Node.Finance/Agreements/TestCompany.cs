using System.Threading.Channels;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;
using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Agreements;
using Tomada.Node.Bank;
using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Node.Finance.Tests.Postgres;
using Tomada.Node.Peers.Calls;
using Tomada.Node.Storage;
using Tomada.Primitives;
using static Tomada.Testing.LedgerWorld;

namespace Tomada.Node.Finance.Tests.Agreements;

/// <summary>The adjustments and the bank journal of the eMSP A or the CPO B.</summary>
internal sealed class TestCompany : IAsyncDisposable
{
    private readonly TempDirectory _folder = new();
    private readonly CompanyId _self;
    private readonly CompanyId _partner;
    private readonly StoredChain _chain;
    private readonly NodeStore _database;
    private readonly CreditIssuer _issuer;
    private readonly AgreementDuties _duties;
    private readonly PayerDuties _payerDuties;

    public TestCompany(LedgerWorld world, CompanyId self)
    {
        (_self, _partner) = (self, self == A ? B : A);
        _chain = new(world.Blocks);
        _database = NodeStore.Open(_folder.Path, AgreementStore.Extension);
        Clock = new(world.State.Time.ToDateTimeOffset());
        LedgerClient ledger = new(
            self, SignAsSelf, Channel.CreateBounded<OwnInput>(1).Writer, Clock, world.State,
            lastNumber: 0);
        HistoryReader histories = new(ledger, _chain.Store);
        LocalCalls calls = new(self, Clock, NullLogger.Instance, Stop);
        Store = new(_database, HandlerLedger.Of(ledger), SignAsSelf);
        Accounts = new(Store, ledger);
        Bank = new(ledger, histories, _database, Accounts, outside: new());
        _issuer = new(Store, new(Store, HandlerLedger.Of(ledger), calls), _database);
        _duties = new(Store, Accounts, new(Store, ledger, histories, null!, _database), ledger);
        _payerDuties = new(Bank, Accounts, ledger);
    }

    public FakeTimeProvider Clock { get; }

    public AgreementStore Store { get; }

    public AdjustmentAccounts Accounts { get; }

    public BankService Bank { get; }

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    public IssuedCredit Lower(ChargeId id, long owed) =>
        _issuer.Issue(_chain.Newest, id, AdHocBilling.Brl(owed));

    public bool MaySubmit(Body body) =>
        _issuer.FindRepeatedCredit(_chain.Newest.State, body) is null;

    /// <summary>Lets both companies sign a rebate, and returns its reference.</summary>
    public string Agree(int period, long amount, long? partners = null, string currency = "BRL")
    {
        Store.Sign(_partner, (_, step) => step with { Computes = ResultOf(amount) });
        Receive(step => step with { Computes = ResultOf(partners ?? amount) });
        return $"{Accounts.List().Last(each => each.Debt.Period == period).Reference}";

        Rebate ResultOf(long net) => new(
            B, A, period, [], [new(null, false, 1, MoneyOf(net), MoneyOf(0))], Digest.Zero);

        Money MoneyOf(long units) => new(units, Currency.Parse(currency));
    }

    /// <summary>Stores a step of the partner. No signature is checked.</summary>
    public void Receive(Func<AgreementStep, AgreementStep> fill) => Store.Sign(
        _partner, (_, step) => fill(step with { Signer = _partner, Partner = _self }));

    public async Task<Duty[]> ListDutiesAsync()
    {
        _ = _payerDuties.Check();
        await _payerDuties.ReadJournalAsync(Stop);
        return [.. _duties.Check().Concat(_payerDuties.Check()).Select(each => each.Duty!)];
    }

    /// <summary>Returns the hold of the only payment that the company owes.</summary>
    public Task<string?> FindHoldAsync() => Bank.RunAsync(
        session => session.Review().Payments.Single(each => !each.IsIncoming).Hold, Stop);

    public Task DecideAsync(string action) => Bank.RunAsync(
        session => BankDecisions.Apply(
            session, new(action, session.Review().Payments.Single(x => !x.IsIncoming).Reference)),
        Stop);

    public async ValueTask DisposeAsync()
    {
        _database.Dispose();
        _folder.Dispose();
        await _chain.DisposeAsync();
    }

    private byte[] SignAsSelf(ReadOnlySpan<byte> message) => Sign(KeyOf(_self), message);
}
