using System.Collections.Immutable;
using Tomada.Ledger;
using Tomada.Node.Common;
using Tomada.Node.Statements;
using Tomada.Primitives;

namespace Tomada.Node.Control.Duties;

/// <summary>
/// Lists what a company must do about money on the ledger. It is called every second, so it reads a
/// large table again only after a change or an interval. Only for one thread.
/// </summary>
internal sealed class LedgerDuties(CompanyId self)
{
    private const int Listed = HealthLimits.ProblemsPerCodeMax - 1;

    private LedgerState? _read;
    private Timestamp _nextSearch;
    private ImmutableArray<OpenPayment> _payments = [];
    private SessionId[] _cdrs = [];
    private HealthFinding[] _disputes = [];
    private HealthFinding[] _limits = [];

    /// <param name="state">The latest state.</param>
    /// <param name="now">The time on the ledger clock.</param>
    public IEnumerable<HealthFinding> List(LedgerState state, Timestamp now)
    {
        Read(state, now);
        return
        [
            .. _payments.SelectMany(each => PaymentDuties.List(state, self, each, now))
                .OrderBy(each => each.Duty!.Deadline),
            .. _disputes,
            .. Limit(_cdrs.Select(id => ChargeDuties.DescribeCdr(state, id))),
            .. _limits,
        ];
    }

    private static IEnumerable<HealthFinding> Limit(IEnumerable<HealthFinding?> all) =>
        all.OfType<HealthFinding>().Take(Listed + 1).Select((each, index) => index < Listed
            ? each
            : new(each.Code, "…", "More are waiting, and are listed once these are done.")
            {
                Duty = new("more", each.Duty!.Page),
            });

    private void Read(LedgerState state, Timestamp now)
    {
        bool isDue = now >= _nextSearch;
        if (isDue)
        {
            _nextSearch = now.Plus(HealthLimits.DeadlineSearchPeriod);
            _cdrs = [.. ChargeDuties.FindUnaccepted(state, self, now)];
        }

        if (IsStale(each => each.Periods) || IsStale(each => each.Rules))
        {
            _payments = MoneyForecast.Open(state);
        }

        if (IsStale(each => each.Of(Tables.Disputes)))
        {
            _disputes =
            [
                .. Limit(ChargeDuties.ListResponses(state, self)),
                .. Limit(ChargeDuties.ListVotes(state, self)),
            ];
        }

        if (IsStale(each => each.Of(Tables.CreditLimits)))
        {
            _limits = [.. CreditDuties.List(state, self)];
        }

        _read = state;

        bool IsStale(Func<LedgerState, object> table) =>
            isDue || _read is null || !ReferenceEquals(table(state), table(_read));
    }
}
