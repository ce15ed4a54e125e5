using System.Collections.Immutable;
using Tomada.Api.Control;
using Tomada.Charging;
using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Cpo;

/// <summary>What is needed to filter, sort and sum a session in review.</summary>
internal sealed record ReviewItem(
    Digest Id, CpoState State, CompanyId? Home, EvseId Evse, Timestamp Start, HoldCode Cause,
    bool IsUnbilled, Money? Amount, Timestamp? Deadline)
{
    public bool Matches(SessionFilter filter) =>
        (filter.State ?? State, filter.Home ?? Home, filter.Evse ?? Evse) == (State, Home, Evse)
        && !(Start < filter.From || Start >= filter.Until);
}

/// <summary>
/// The sessions in review, in memory. It changes only under the lock of <see cref="SessionBook"/>,
/// and reading it never blocks.
/// </summary>
internal sealed class ReviewIndex(HandlerLedger ledger)
{
    private const int DateLength = 10;

    private const string Advice =
        "Open Sessions in the staff app, or run 'tomada session list --review'.";

    private volatile ImmutableDictionary<Digest, ReviewItem> _items = [];

    public IEnumerable<ReviewItem> All => _items.Values;

    /// <summary>Adds, updates or removes a session.</summary>
    public void Put(CpoSession session) => Set(session.NeedsReview
        ? _items.SetItem(session.Id, ItemOf(session))
        : _items.Remove(session.Id));

    public void Clear() => Set([]);

    /// <summary>Sorts by urgency: unbilled sessions first, each part by its open deadlines.
    /// </summary>
    public IEnumerable<ReviewItem> Sort(IEnumerable<ReviewItem> items)
    {
        Timestamp now = ledger.Now();
        return items.OrderBy(each => (
            !each.IsUnbilled, each.Deadline >= now ? each.Deadline.Value.UnixMs : long.MaxValue,
            each.Start.UnixMs));
    }

    public ReviewSumAnswer Sum(IEnumerable<ReviewItem> items, HoldCode? cause = null)
    {
        Timestamp now = ledger.Now();
        ReviewItem[] all = [.. items];
        ReviewItem[] unbilled = Array.FindAll(all, each => each.IsUnbilled);
        return new ReviewSumAnswer(
            cause is { } code ? HoldCause.NameOf(code) : null, all.Length, unbilled.Length,
            ReviewSumAnswer.Add(unbilled.Select(each => each.Amount)),
            unbilled.Where(each => each.Deadline >= now).Min(each => each.Deadline));
    }

    /// <summary>Each day with a near deadline is a finding of its own, so that it is notified.
    /// </summary>
    public IEnumerable<HealthFinding> CheckHealth()
    {
        if (_items is not { IsEmpty: false } items)
        {
            yield break;
        }

        ReviewSumAnswer all = Sum(items.Values);
        yield return new(HealthCodes.SessionHeld, "", $"{all.Describe()} {Advice}")
        {
            Duty = new(
                "reviewSessions", "sessions?show=review", null,
                all.Amounts is [var only] ? only : null, all.Deadline, all.Count),
        };
        foreach (HealthFinding each in ListOfFormerMembers(items.Values))
        {
            yield return each;
        }

        Timestamp now = ledger.Now();
        foreach (string day in items.Values
            .Where(each => each.IsUnbilled)
            .Select(each => each.Deadline).OfType<Timestamp>()
            .Where(each => each >= now && each.Since(now) <= CpoLimits.DeadlineNotice)
            .Select(each => $"{each}"[..DateLength]).Distinct().Order(StringComparer.Ordinal))
        {
            yield return new(
                HealthCodes.SessionHeld, day,
                $"The time to bill a held session ends on {day} (UTC). {Advice}");
        }
    }

    private IEnumerable<HealthFinding> ListOfFormerMembers(IEnumerable<ReviewItem> items) =>
        from each in items
        let former = FormerMemberPolicy.FindFormer(ledger.State(), ledger.Self, each.Home)
        where each.IsUnbilled && former is not null
        group each.Amount by (each.Home, Former: former, each.Amount?.Currency) into same
        select new HealthFinding(
            HealthCodes.SessionHeld, $"{same.Key.Home}/{same.Key.Currency}",
            $"{same.Key.Former} is no longer a member, and sessions of {same.Key.Home} are not "
            + $"billed. Write off those that you cannot bill, and invoice them directly. {Advice}")
        {
            Duty = new(
                "invoiceDirectly", "sessions?show=review", same.Key.Home,
                same.Aggregate((sum, each) => sum + each)),
        };

    private ReviewItem ItemOf(CpoSession session) => new(
        session.Id, session.State, session.Home, session.Report.Evse,
        session.Corrected?.Start ?? session.Report.StartedAt, session.MainCause!.Value,
        session.State is CpoState.Charging or CpoState.Held or CpoState.Reporting
            && (session.Cdr is null || BillingPolicy.FindCdr(ledger.State(), session)
                is (not null, false)),
        SessionHold.ProposeAmount(session),
        SessionHold.DeadlineOf(ledger.State(), ledger.Self, session));

    private void Set(ImmutableDictionary<Digest, ReviewItem> items)
    {
        if (items.Count != _items.Count)
        {
            CpoMetrics.InReview(items.Count - _items.Count);
        }

        _items = items;
    }
}
