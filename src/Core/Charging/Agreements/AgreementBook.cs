using System.Collections.Immutable;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Charging;

/// <summary>An agreement, and what the two companies have said about it.</summary>
/// <param name="Id">The hash of its terms.</param>
/// <param name="Terms">Its terms.</param>
/// <param name="IsSigned">Whether both companies have signed the terms.</param>
/// <param name="AcceptedAt">Null until the proposer's node has confirmed that too.</param>
/// <param name="Ending">The first withdrawal, refusal or notice.</param>
public sealed record AgreementStatus(
    Digest Id, Agreement Terms, bool IsSigned, Timestamp? AcceptedAt, AgreementStep? Ending)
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
    CompanyId Cpo, int Period, Rebate? Own, Rebate? Partners, Timestamp? AgreedAt)
{
    /// <summary>The time of this company's first result, or else of the partner's.</summary>
    public Timestamp ComputedAt { get; init; }
}

/// <summary>Derives the agreements and adjustments of two companies from their steps.</summary>
public sealed class AgreementBook
{
    private const long DayMs = 86_400_000;

    private readonly ILookup<(CompanyId, RebatePayment), RebatePayment> _paid;

    /// <param name="self">This company.</param>
    /// <param name="partner">The other one.</param>
    /// <param name="steps">Their steps, in the order in which this node has stored them.</param>
    public AgreementBook(CompanyId self, CompanyId partner, IReadOnlyList<AgreementStep> steps)
    {
        (Self, Partner) = (self, partner);
        Rebates =
        [
            .. steps.Where(each => each.Computes is not null)
                .GroupBy(each => (each.Computes!.Period, each.Computes.Cpo))
                .OrderBy(each => each.Key)
                .Select(each => StatusOf(each.Key.Cpo, each.Key.Period, [.. each]) with
                {
                    ComputedAt = each.MinBy(step => (step.Signer != self, step.At))!.At,
                }),
        ];
        Agreements = ListAgreements(steps);
        Credits = [.. ListCredits(steps)];
        _paid = steps.Where(each => each.Paid is not null).OrderBy(each => each.At)
            .ToLookup(each => KeyOf(each.Signer, each.Paid!), each => each.Paid!);
    }

    public CompanyId Self { get; }

    public CompanyId Partner { get; }

    /// <summary>The agreements in both directions, in the order of their acceptance.</summary>
    public ImmutableArray<AgreementStatus> Agreements { get; }

    /// <summary>The rebates in both directions, the oldest first.</summary>
    public ImmutableArray<RebateStatus> Rebates { get; }

    /// <summary>The credits of single charges in both directions, the oldest first.</summary>
    public ImmutableArray<IssuedCredit> Credits { get; }

    public AgreementStatus? Find(Digest id) => Agreements.FirstOrDefault(each => each.Id == id);

    /// <summary>Returns the discount that the partner gives on sessions that end at a time.
    /// </summary>
    public ImmutableArray<PriceRule> RulesAt(Timestamp at) => Agreements
        .LastOrDefault(each => each.Terms.Cpo == Partner && each.Start <= at && !(each.End <= at))
        ?.Terms.Rules ?? [];

    public RebateStatus? Find(CompanyId cpo, int period) =>
        Rebates.LastOrDefault(each => each.Period == period && each.Cpo == cpo);

    /// <summary>
    /// Returns the step that one of this company's proposals needs, or null. The confirmation keeps
    /// a partner from accepting a withdrawn or outdated proposal with an earlier date.
    /// </summary>
    /// <param name="empty">A step with only its signer, partner and time.</param>
    public AgreementStep? Conclude(AgreementStep empty) => (
        from each in Agreements
        where each is { AcceptedAt: null, Ending: null } && each.Terms.ProposedBy == Self
        let isOutdated = Agreements.Any(other =>
            other.Terms.Cpo == each.Terms.Cpo && other.AcceptedAt > each.Terms.ProposedAt
            && other.Terms.ProposedAt >= each.Terms.ProposedAt)
        where isOutdated || each.IsSigned
        select isOutdated ? empty with { Ends = each.Id } : empty with { Confirms = each.Id })
        .FirstOrDefault();

    public bool SaysPaid(CompanyId company, RebatePayment payment) =>
        _paid.Contains(KeyOf(company, payment));

    /// <summary>Returns the lower amount that a company first recorded as paid, if any.</summary>
    public long? FindAgreed(CompanyId company, RebatePayment payment) =>
        _paid[KeyOf(company, payment)].Select(x => x.Settled ?? x.Agreed).FirstOrDefault();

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

    private static (CompanyId, RebatePayment) KeyOf(CompanyId signer, RebatePayment paid) =>
        (signer, paid with { Agreed = null, Settled = null });

    /// <summary>A credit counts only below the earlier ones, so no part is refunded twice.
    /// </summary>
    private static IEnumerable<IssuedCredit> ListCredits(IReadOnlyList<AgreementStep> steps)
    {
        Dictionary<(CompanyId, ChargeId, int), long> levels = [];
        foreach (AgreementStep step in steps.Where(each => each.Credits is not null))
        {
            ChargeCredit credit = step.Credits!;
            (CompanyId, ChargeId, int) charge = (step.Signer, credit.Charge, credit.NettedIn);
            if (credit.From.Amount <= levels.GetValueOrDefault(charge, long.MaxValue))
            {
                levels[charge] = credit.To.Amount;
                yield return new(step.Signer, step.Partner, step.At, credit);
            }
        }
    }

    private ImmutableArray<AgreementStatus> ListAgreements(IReadOnlyList<AgreementStep> steps)
    {
        ILookup<Digest, Timestamp> agreedUntil = Rebates.Where(each => each.AgreedAt is not null)
            .SelectMany(each => each.Own!.Spans)
            .ToLookup(each => each.Agreement, each => new Timestamp(each.Until.UnixMs - DayMs));

        // Only a signer's first step of a kind counts, so that it cannot move a date afterwards.
        List<AgreementStatus> all =
        [
            .. steps.GroupBy(each => each.Agrees?.Hash() ?? each.Ends ?? each.Confirms)
                .Where(each => each.Any(step => step.Signer == step.Agrees?.ProposedBy))
                .Select(each => StatusOf(
                    each.Key!.Value, [.. each.DistinctBy(x => (x.Signer, x.Ends, x.Confirms))],
                    agreedUntil[each.Key.Value]))
                .OrderBy(x => (x.AcceptedAt is null, x.AcceptedAt, x.Terms.ProposedAt, x.Id)),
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

    /// <summary>An end that crosses the confirmation counts as a notice. No notice ends it within a
    /// period whose rebate both have signed, because later credits must reverse that rebate.
    /// </summary>
    private static AgreementStatus StatusOf(
        Digest id, AgreementStep[] steps, IEnumerable<Timestamp> agreedUntil)
    {
        Agreement terms = steps.First(each => each.Agrees is not null).Agrees!;
        Timestamp? signed =
            Array.Find(steps, x => x.Agrees is not null && x.Signer != terms.ProposedBy)?.At;
        Timestamp? confirmed =
            Array.Find(steps, x => x.Confirms is not null && x.Signer == terms.ProposedBy)?.At;
        Timestamp? accepted =
            signed is null || confirmed is null ? null : new[] { signed, confirmed }.Max();
        AgreementStep? ending =
            steps.Where(each => each.Ends is not null).MinBy(each => (each.At, each.Signer));
        Timestamp? noticeEnd = ending is null
            ? null
            : agreedUntil.Append(new[] { ending.At, accepted }.Max()!.Value
                .Plus(TimeSpan.FromDays(terms.NoticeDays))).Max();
        return new AgreementStatus(id, terms, signed is not null, accepted, ending)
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
