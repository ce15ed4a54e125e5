using System.Collections.Immutable;
using System.IO.Hashing;
using System.Text;
using Tomada.Api.Control;
using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Common;
using Tomada.Node.Peers.Calls;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;
using Tomada.Settlement.Statements;

namespace Tomada.Node.Agreements;

/// <summary>Asks for a partner's lines in the groups whose hashes differ from these.</summary>
internal sealed record LinesCall(CompanyId Cpo, int Period, ImmutableArray<long> Hashes)
{
    public static Codec<LinesCall> Codec { get; } = RecordCodec<LinesCall>.Versioned(1)
        .Field(1, "cpo", x => x.Cpo, CompanyId.Codec)
        .Field(2, "period", x => x.Period, Codecs.Int(1, LedgerLimits.PeriodMax))
        .Field(3, "hashes", x => x.Hashes, Codecs.List(
            Codecs.Long(0, long.MaxValue), AgreementLimits.LineGroups, AgreementLimits.LineGroups));

    public static PeerCall<LinesCall, LinesReply> Call { get; } =
        new(71, Codec, LinesReply.Codec) { OutlastsMembership = true };
}

internal sealed record ComparedLine(string Id, Money Rebate)
{
    public static Codec<ComparedLine> Codec { get; } = RecordCodec<ComparedLine>.Part()
        .Field(1, "id", x => x.Id, Codecs.Text(1, 100))
        .Field(2, "rebate", x => x.Rebate, Money.Codec);
}

/// <summary>All of a node's lines in some groups. It has none while the node is busy.</summary>
internal sealed record LinesReply(ImmutableArray<int> Groups, ImmutableArray<ComparedLine> Lines)
{
    public static Codec<LinesReply> Codec { get; } = RecordCodec<LinesReply>.Versioned(1)
        .Field(1, "groups", x => x.Groups, Codecs.List(
            Codecs.Int(0, AgreementLimits.LineGroups - 1), 0, AgreementLimits.LineGroups))
        .Field(2, "lines", x => x.Lines, Codecs.List(
            ComparedLine.Codec, 0, AgreementLimits.ComparedLinesMax));
}

/// <summary>Finds the charges for which two nodes compute different rebates.</summary>
internal sealed class RebateComparison
{
    private readonly AgreementStore _store;
    private readonly RebateCalculator _calculator;
    private readonly IPeerCalls _calls;
    private int _isServing;

    public RebateComparison(AgreementStore store, RebateCalculator calculator, IPeerCalls calls)
    {
        (_store, _calculator, _calls) = (store, calculator, calls);
        calls.Handle(LinesCall.Call, ServeAsync);
    }

    /// <exception cref="ControlProblemException">The partner does not respond.</exception>
    public async Task<RebateDifferenceAnswer[]> ListAsync(
        AgreementBook book, Rebate own, CancellationToken stop)
    {
        LinesCall call = new(own.Cpo, own.Period, [.. (await HashAsync(book, own, stop)).Hashes]);
        LinesReply reply = await _calls.CallAsync(
            book.Partner, LinesCall.Call, call, AgreementLimits.CallTimeout, stop)
            ?? throw ControlProblem.NotReady(
                $"The node of {book.Partner} did not send its lines. Try again later.",
                $"O nó de {book.Partner} não enviou os lançamentos. Tente novamente mais tarde.");
        List<ComparedLine> lines = await ReadAsync(book, own, [.. reply.Groups], stop);
        var ours = lines.Except(reply.Lines).ToLookup(x => x.Id, x => x.Rebate);
        var theirs = reply.Lines.Except(lines).ToLookup(x => x.Id, x => x.Rebate);
        return
        [
            .. ours.Select(each => each.Key).Union(theirs.Select(each => each.Key))
                .Order(StringComparer.Ordinal)
                .Select(id => new RebateDifferenceAnswer(
                    id, ours[id].Cast<Money?>().FirstOrDefault(),
                    theirs[id].Cast<Money?>().FirstOrDefault())),
        ];
    }

    private static long Hash(string text) =>
        (long)(XxHash3.HashToUInt64(Encoding.UTF8.GetBytes(text)) >> 1);

    private static int GroupOf(StatementLine line) =>
        (int)(Hash(line.Id) % AgreementLimits.LineGroups);

    /// <summary>It reads a whole statement twice, so only one request runs at a time.</summary>
    private async Task<LinesReply> ServeAsync(
        CompanyId partner, LinesCall call, CancellationToken stop)
    {
        AgreementBook book = _store.Of(partner).Book;
        if (book.Find(call.Cpo, call.Period) is not { AgreedAt: null, Own: { } own }
            || Interlocked.Exchange(ref _isServing, 1) == 1)
        {
            return new([], []);
        }

        try
        {
            (long[] hashes, int[] counts) = await HashAsync(book, own, stop);
            int lines = 0;
            HashSet<int> groups =
            [
                .. Enumerable.Range(0, hashes.Length).Where(at => hashes[at] != call.Hashes[at])
                    .TakeWhile(at => (lines += counts[at]) <= AgreementLimits.ComparedLinesMax),
            ];
            return new([.. groups], [.. await ReadAsync(book, own, groups, stop)]);
        }
        finally
        {
            Volatile.Write(ref _isServing, 0);
        }
    }

    private async Task<(long[] Hashes, int[] Counts)> HashAsync(
        AgreementBook book, Rebate own, CancellationToken stop)
    {
        long[] hashes = new long[AgreementLimits.LineGroups];
        int[] counts = new int[AgreementLimits.LineGroups];
        await foreach (StatementLine line in _calculator.LinesAsync(book, own, stop))
        {
            hashes[GroupOf(line)] ^= Hash($"{line.Id} {line.Total}");
            counts[GroupOf(line)]++;
        }

        return (hashes, counts);
    }

    private ValueTask<List<ComparedLine>> ReadAsync(
        AgreementBook book, Rebate own, HashSet<int> groups, CancellationToken stop) =>
        _calculator.LinesAsync(book, own, stop)
            .Where(line => groups.Contains(GroupOf(line)))
            .Take(AgreementLimits.ComparedLinesMax)
            .Select(line => new ComparedLine(line.Id, -line.Total))
            .ToListAsync(stop);
}
