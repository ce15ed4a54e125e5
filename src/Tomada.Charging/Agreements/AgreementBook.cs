using System.Collections.Immutable;
using Tomada.Primitives;

namespace Tomada.Charging;

/// <summary>An agreement, and what the two companies have said about it.</summary>
/// <param name="Id">The hash of its terms.</param>
/// <param name="Terms">Its terms.</param>
/// <param name="AcceptedAt">Null unless it was accepted before any end.</param>
/// <param name="Ending">The first withdrawal, refusal or notice.</param>
public sealed record AgreementStatus(
    Digest Id, Agreement Terms, Timestamp? AcceptedAt, AgreementStep? Ending)
{
    /// <summary>The time from which it applies; null unless it was accepted.</summary>
    public Timestamp? Start => AcceptedAt < Terms.From ? Terms.From : AcceptedAt;

    /// <summary>Its own end, or the start of its replacement.</summary>
    public Timestamp? End { get; init; }

    public bool EverApplies => Start is not null && !(End <= Start);
}

/// <summary>The rebate of one CPO for one period.</summary>
/// <param name="Cpo">The company that pays it.</param>
/// <param name="Period">The settlement period.</param>
/// <param name="Own">This company's result: the agreed one, or else its latest.</param>
/// <param name="Partners">The partner's result, likewise.</param>
/// <param name="AgreedAt">The time of the second signature on the same result.</param>
public sealed record RebateStatus(
    CompanyId Cpo, int Period, Rebate? Own, Rebate? Partners, Timestamp? AgreedAt);

/// <summary>Derives the agreements and rebates of two companies from their steps.</summary>
public sealed class AgreementBook
{
    private const long DayMs = 86_400_000;

    private readonly ImmutableHashSet<(CompanyId Signer, RebatePayment Payment)> _paid;

    /// <param name="self">This company.</param>
    /// <param name="partner">The other one.</param>
    /// <param name="steps">Their steps, in the order in which this node has stored them.</param>
    public AgreementBook(CompanyId self, CompanyId partner, IReadOnlyList<AgreementStep> steps)
    {
        (Self, Partner) = (self, partner);
        Agreements = ListAgreements(steps);
        Rebates =
        [
            .. steps.Where(each => each.Computes is not null)
                .GroupBy(each => (each.Computes!.Period, each.Computes.Cpo))
                .OrderBy(each => each.Key)
                .Select(each => StatusOf(each.Key.Cpo, each.Key.Period, [.. each])),
        ];
        _paid = [.. steps.Where(x => x.Paid is not null).Select(x => (x.Signer, x.Paid!))];
    }

    public CompanyId Self { get; }

    public CompanyId Partner { get; }

    /// <summary>The agreements in both directions, the lowest number first.</summary>
    public ImmutableArray<AgreementStatus> Agreements { get; }

    /// <summary>The rebates in both directions, the oldest first.</summary>
    public ImmutableArray<RebateStatus> Rebates { get; }

    public AgreementStatus? Find(Digest id) => Agreements.FirstOrDefault(each => each.Id == id);

    public RebateStatus? Find(CompanyId cpo, int period) =>
        Rebates.LastOrDefault(each => each.Period == period && each.Cpo == cpo);

    public bool SaysPaid(CompanyId company, RebatePayment payment) =>
        _paid.Contains((company, payment));

    /// <summary>
    /// Lists when each agreement applied until a period ended. The list is cut a day later, so that
    /// it covers a station's wrong clock, and later agreements and notices do not change it.
    /// </summary>
    public ImmutableArray<AgreementSpan> SpansOf(CompanyId cpo, Timestamp periodEnd)
    {
        Timestamp cut = new(periodEnd.UnixMs + DayMs);
        return
        [
            .. from each in Agreements
               where each.Terms.Cpo == cpo && each.EverApplies && each.Start < periodEnd
               select new AgreementSpan(
                   each.Id, each.Start!.Value, each.End < cut ? each.End.Value : cut),
        ];
    }

    private static ImmutableArray<AgreementStatus> ListAgreements(
        IReadOnlyList<AgreementStep> steps)
    {
        ILookup<Digest?, AgreementStep> endings = steps.Where(each => each.Ends is not null)
            .OrderBy(each => (each.At, each.Signer))
            .ToLookup(each => each.Ends);
        List<AgreementStatus> all =
        [
            .. steps.Where(each => each.Agrees is not null)
                .GroupBy(each => each.Agrees!.Hash())
                .Where(each => each.Any(step => step.Signer == step.Agrees!.ProposedBy))
                .Select(each => StatusOf(each.Key, [.. each], endings[each.Key].FirstOrDefault()))
                .OrderBy(each => (each.Terms.Number, each.AcceptedAt, each.Id)),
        ];
        return
        [
            .. all.Select((each, at) => each with
            {
                End = all.Skip(at + 1)
                    .Where(later => later.Terms.Cpo == each.Terms.Cpo && later.EverApplies)
                    .Select(later => later.Start)
                    .Append(each.End)
                    .Min(),
            }),
        ];
    }

    /// <summary>A withdrawal that crosses the acceptance counts by its time, on both nodes.
    /// </summary>
    private static AgreementStatus StatusOf(
        Digest id, AgreementStep[] signatures, AgreementStep? ending)
    {
        Agreement terms = signatures[0].Agrees!;
        Timestamp? accepted = signatures.Where(each => each.Signer != terms.ProposedBy)
            .Min(each => (Timestamp?)each.At);
        Timestamp? noticeEnd =
            ending is null ? null : new(ending.At.UnixMs + (terms.NoticeDays * DayMs));
        return new AgreementStatus(id, terms, ending?.At < accepted ? null : accepted, ending)
        {
            End = new[] { terms.Until, noticeEnd }.Min(),
        };
    }

    /// <summary>The first result with both signatures stays, because it may have been paid.
    /// </summary>
    private RebateStatus StatusOf(CompanyId cpo, int period, AgreementStep[] steps)
    {
        Dictionary<(CompanyId, Digest), Timestamp> signed = [];
        foreach (AgreementStep step in steps)
        {
            Digest hash = step.Computes!.Hash();
            if (signed.TryGetValue((step.Partner, hash), out Timestamp other))
            {
                Timestamp at = other > step.At ? other : step.At;
                return new(cpo, period, step.Computes, step.Computes, at);
            }

            signed.TryAdd((step.Signer, hash), step.At);
        }

        return new(cpo, period, LatestOf(Self), LatestOf(Partner), null);

        Rebate? LatestOf(CompanyId signer) => steps.Where(each => each.Signer == signer)
            .OrderBy(each => each.At).LastOrDefault()?.Computes;
    }
}
