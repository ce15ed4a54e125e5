using System.Collections.Concurrent;
using System.Collections.Immutable;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Node.Common.Work;
using Tomada.Node.Peers.Calls;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Node.Agreements;

/// <summary>Asks a partner for the steps of the two companies.</summary>
/// <param name="Known">A hash of those that the caller has.</param>
/// <param name="Skip">The number of the partner's steps that earlier pages had.</param>
/// <param name="HasNews">Whether the partner should ask back.</param>
internal sealed record StepsCall(Digest Known, int Skip, bool HasNews)
{
    public static Codec<StepsCall> Codec { get; } = RecordCodec<StepsCall>.Versioned(1)
        .Field(1, "known", x => x.Known, Digest.Codec)
        .Field(2, "skip", x => x.Skip, Codecs.Int(0, int.MaxValue))
        .Field(3, "hasNews", x => x.HasNews, Codecs.Bool);

    public static PeerCall<StepsCall, StepsPage> Call { get; } =
        new(70, Codec, StepsPage.Codec) { OutlastsMembership = true };
}

/// <summary>Each step is encoded by itself, so that a node can skip one of a later version.
/// </summary>
internal sealed record StepsPage(ImmutableArray<byte[]> Steps, bool HasMore)
{
    public static Codec<StepsPage> Codec { get; } = RecordCodec<StepsPage>.Versioned(1)
        .Field(
            1, "steps", x => x.Steps,
            Codecs.List(Codecs.Bytes(1, AgreementLimits.PageBytesMax), 0, 4_096))
        .Field(2, "hasMore", x => x.HasMore, Codecs.Bool);
}

/// <summary>
/// Gives both companies all of their steps. A node asks every member at its start, so it also gets
/// back what it had signed before a restore. A member is only ever sent its own agreements.
/// Former members take part too, because their adjustments remain.
/// </summary>
internal sealed class AgreementExchange
{
    private static readonly Backoff s_retry =
        new(AgreementLimits.RetryMin, AgreementLimits.RetryMax);

    // The partners to ask, and whether they should ask back.
    private readonly ConcurrentDictionary<CompanyId, bool> _due = [];
    private readonly Wakeup _wakeup = new();
    private readonly AgreementStore _store;
    private readonly HandlerLedger _ledger;
    private readonly IPeerCalls _calls;
    private volatile ImmutableHashSet<CompanyId> _unreachable = [];
    private volatile ImmutableHashSet<CompanyId> _fetched = [];
    private int _memberChanges = -1;
    private int _failures;

    public AgreementExchange(AgreementStore store, HandlerLedger ledger, IPeerCalls calls)
    {
        (_store, _ledger, _calls) = (store, ledger, calls);
        calls.Handle(StepsCall.Call, (from, call, _) => Task.FromResult(Serve(from, call)));
        store.Changed += (partner, isOwn) =>
        {
            if (isOwn)
            {
                Request(partner, hasNews: true);
            }
        };
    }

    /// <summary>The members whose latest exchange has failed.</summary>
    public IReadOnlySet<CompanyId> Unreachable => _unreachable;

    /// <summary>Returns whether this node has fetched a partner's steps since its start.</summary>
    public bool HasFetched(CompanyId partner) => _fetched.Contains(partner);

    public Worker CreateWorker() =>
        new("roaming agreements", ExchangeAsync) { Wakeup = _wakeup, Retry = s_retry };

    internal async Task<Due> ExchangeAsync(CancellationToken ct)
    {
        // A node that is still catching up may not know a partner, or its newest key.
        LedgerState state = _ledger.State();
        if (_memberChanges != state.MemberHistory.Count)
        {
            _memberChanges = state.MemberHistory.Count;
            foreach (CompanyId each in state.Members.Keys.Union(state.Parties.Keys)
                .Where(each => each != _ledger.Self))
            {
                _due[each] = true;
            }
        }

        CompanyId[] due = [.. _due.Keys];
        bool[] isDone = await Task.WhenAll(due.Select(each => FetchAsync(each, ct)));
        ImmutableHashSet<CompanyId> failed = [.. due.Where((_, at) => !isDone[at])];

        // A company that is gone for good must not slow down the retries for the others.
        _failures = failed.IsSubsetOf(_unreachable) ? _failures + 1 : 1;
        _unreachable = failed;
        _fetched = _fetched.Union(due.Except(failed));
        return Due.In(failed.IsEmpty ? AgreementLimits.RetryMax : s_retry.After(_failures));
    }

    private void Request(CompanyId partner, bool hasNews)
    {
        _due.AddOrUpdate(partner, hasNews, (_, earlier) => earlier || hasNews);
        _wakeup.Set();
    }

    private Digest HashOf(CompanyId partner) => Digest.Of(
        [.. _store.Of(partner).Steps.Select(each => each.Id).Order().SelectMany(x => x.ToArray())]);

    private StepsPage Serve(CompanyId partner, StepsCall call)
    {
        if (call.Known == HashOf(partner))
        {
            return new([], HasMore: false);
        }

        if (call.HasNews)
        {
            Request(partner, hasNews: false);
        }

        ImmutableList<StoredStep> all = _store.Of(partner).Steps;
        int bytes = 0;
        ImmutableArray<byte[]> page =
        [
            .. all.Skip(call.Skip).Select(_store.ToSend)
                .TakeWhile(each => (bytes += each.Length) <= AgreementLimits.PageBytesMax),
        ];
        return new(page, call.Skip < all.Count - page.Length);
    }

    /// <summary>It runs after a whole exchange, which may have brought back a withdrawal.</summary>
    private bool Conclude(CompanyId partner)
    {
        try
        {
            while (_store.Sign(partner, (book, empty) => book.Conclude(empty)))
            {
            }

            return true;
        }
        catch (ControlProblemException)
        {
            // The records with this partner are full. The other partners are not affected.
            return false;
        }
    }

    private async Task<bool> FetchAsync(CompanyId partner, CancellationToken ct)
    {
        _due.TryRemove(partner, out bool hasNews);
        bool isDone = false;
        try
        {
            for (int pages = 0, skip = 0; !isDone && pages < AgreementLimits.PagesMax; pages++)
            {
                StepsCall call = new(HashOf(partner), skip, hasNews && pages == 0);
                if (await _calls.CallAsync(
                    partner, StepsCall.Call, call, AgreementLimits.CallTimeout, ct) is not { } page)
                {
                    break;
                }

                _store.Receive(partner, page.Steps);
                (skip, isDone) = (skip + page.Steps.Length, !page.HasMore);
            }

            return isDone && Conclude(partner);
        }
        finally
        {
            if (!isDone)
            {
                _due.AddOrUpdate(partner, hasNews, (_, later) => later || hasNews);
            }
        }
    }
}
