using System.Collections.Concurrent;
using Tomada.Common;
using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Node.Common.Work;
using Tomada.Node.Peers.Calls;
using Tomada.Primitives;
using Tomada.Settlement.Banks;

namespace Tomada.Node.Partners;

/// <summary>
/// Sends the company's details to every member, and stores theirs. It never writes accounts.json,
/// which is the only source of accounts for payments.
/// </summary>
internal sealed class DetailsExchange
{
    private static readonly Backoff s_retry = new(PartnerLimits.RetryMin, PartnerLimits.Interval);

    // The hash of what each partner has stored since this start; zero if it has asked again.
    private readonly ConcurrentDictionary<CompanyId, Digest> _sent = [];
    private readonly Wakeup _wakeup = new();
    private readonly TokenBuckets<CompanyId> _changes;
    private readonly string _directory;
    private readonly HandlerLedger _ledger;
    private readonly IPeerCalls _calls;
    private volatile HealthFinding[] _waiting = [];
    private int _failures;

    public DetailsExchange(
        string directory, PartnerStore store, HandlerLedger ledger, IPeerCalls calls)
    {
        (_directory, Store, _ledger, _calls) = (directory, store, ledger, calls);
        _changes = new(PartnerLimits.ChangesMax / 60.0, PartnerLimits.ChangesMax, ledger.Wall);
        calls.Handle(
            DetailsCall.Call,
            (from, call, ct) => Task.Run(() => new DetailsResult(Receive(from, call)), ct));
    }

    public PartnerStore Store { get; }

    public Worker CreateWorker() =>
        new("company details", ExchangeAsync) { Wakeup = _wakeup, Retry = s_retry };

    /// <summary>Reads accounts.json and the decisions of staff again.</summary>
    public void Refresh() => _wakeup.Set();

    public IEnumerable<HealthFinding> CheckHealth() => _waiting;

    /// <summary>Loads accounts.json, completed by the partners' legal details.</summary>
    /// <exception cref="UserException">The file is invalid.</exception>
    public PaymentAccounts LoadForInvoices() => Store.ListDetails().Aggregate(
        PaymentAccounts.LoadFrom(_directory), (all, each) => each.Details.Complete(all));

    private static HealthFinding Describe(SharedDetails details, bool changesAccount) => new(
        HealthCodes.AgreementWaiting,
        $"{details.Company}/details/{details.Id[..8]}",
        (changesAccount
            ? $"{details.Company} has sent a bank account, which no payment uses until you confirm "
                + "it. Call a number that you already know. Then"
            : $"{details.Company} has sent legal details that differ from yours. To compare them,")
        + " open Finance > Bank accounts, or run 'tomada company bank partners'.")
    {
        Duty = new(
            changesAccount ? "confirmBankAccount" : "reviewCompanyDetails", "finance/accounts",
            details.Company),
    };

    private async Task<Due> ExchangeAsync(CancellationToken ct)
    {
        PaymentAccounts local;
        try
        {
            local = PaymentAccounts.LoadFrom(_directory);
        }
        catch (UserException)
        {
            // Every page and command that needs the file reports its error.
            return Due.In(PartnerLimits.Interval);
        }

        _waiting =
        [
            .. from each in Store.ListDetails()
               where !each.IsDecided && each.Details.DiffersFrom(local)
               select Describe(each.Details, each.Details.ChangesAccount(local)),
        ];
        PaymentAccounts own =
            new([.. SharedDetails.Extract(local, _ledger.Self).Take(PartnerLimits.AccountsMax)]);
        bool[] isSent = await Task.WhenAll(_ledger.State().Members.Keys
            .Where(each => each != _ledger.Self).Select(each => SendAsync(each, own, ct)));
        _failures = isSent.Contains(false) ? _failures + 1 : 0;
        return Due.In(_failures == 0 ? PartnerLimits.Interval : s_retry.After(_failures));
    }

    private async Task<bool> SendAsync(CompanyId to, PaymentAccounts own, CancellationToken ct)
    {
        Digest id = Digest.Of(PaymentAccounts.Codec.Encode(own));
        bool isFirst = !_sent.TryGetValue(to, out Digest known);
        if (known == id)
        {
            return true;
        }

        DetailsResult? result = await _calls.CallAsync(
            to, DetailsCall.Call, new(own, isFirst), PartnerLimits.CallTimeout, ct);
        if (result is not { IsStored: true })
        {
            // It may have stored them all the same.
            _sent.TryUpdate(to, Digest.Zero, known);
            return false;
        }

        _sent[to] = id;
        return true;
    }

    private bool Receive(CompanyId from, DetailsCall call)
    {
        if (call.Details.Accounts.Length > PartnerLimits.AccountsMax || !_changes.TryTake(from))
        {
            return false;
        }

        // This drops whatever a partner claims about another company.
        if (SharedDetails.Extract(call.Details, from) is [_, ..] records)
        {
            Store.Put(new(new(records)));
        }
        else if (Store.ListDetails().Exists(each => each.Details.Company == from))
        {
            Store.Remove(from);
        }

        if (call.AsksBack && _sent.ContainsKey(from))
        {
            _sent[from] = Digest.Zero;
        }

        _wakeup.Set();
        return true;
    }
}
