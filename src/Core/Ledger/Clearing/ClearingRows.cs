using System.Collections.Immutable;
using Tomada.Primitives;

namespace Tomada.Ledger;

/// <summary>The rows that the invariants of money look at.</summary>
internal sealed record ClearingRows(
    ImmutableSortedDictionary<TripId, Trip> Trips,
    ImmutableSortedDictionary<Digest, Tariff> Tariffs,
    ImmutableSortedDictionary<Digest, OcpiTariff> OcpiTariffs,
    ImmutableSortedDictionary<SessionId, SessionReadings> Readings,
    ImmutableSortedDictionary<SessionId, CdrPrice> Prices,
    ImmutableSortedDictionary<SessionId, Session> Sessions,
    ImmutableSortedDictionary<SessionId, ReportedSession> Reports,
    ImmutableSortedDictionary<SessionId, Cdr> Cdrs,
    ImmutableSortedDictionary<AccountId, Account> Accounts,
    ImmutableSortedDictionary<int, Period> Periods,
    ImmutableSortedDictionary<EvseId, SessionId> NewestSessions,
    ImmutableSortedDictionary<SessionId, bool> AcceptedCdrs,
    ImmutableSortedDictionary<SessionId, bool> UndatedCdrs,
    ImmutableSortedDictionary<DeadlineSubject, Timestamp> Deadlines,
    ImmutableSortedDictionary<LegId, BrokenLeg> BrokenLegs,
    ImmutableSortedDictionary<LegId, bool> OpenPenalties,
    ImmutableSortedDictionary<ChargeId, Dispute> Disputes,
    ImmutableSortedDictionary<ChargeId, bool> OpenCredits,
    int OpenPeriod)
{
    /// <summary>Settled ones say so, whatever their rows say.</summary>
    public IEnumerable<Cdr> StandingCdrs => Cdrs.Values.Select(cdr => cdr.StandingIn(OpenPeriod));

    public static ClearingRows Of(LedgerState state) => Of(state.Rows, state.OpenPeriodNumber);

    public static ClearingRows Of(StateRows state, int openPeriod) => new(
        state.Of(Tables.Trips),
        state.Of(Tables.Tariffs),
        state.Of(Tables.OcpiTariffs),
        state.Of(Tables.Readings),
        state.Of(Tables.CdrPrices),
        state.Of(Tables.Sessions),
        state.Of(Tables.Reports),
        state.Of(Tables.Cdrs),
        state.Of(Tables.Accounts),
        state.Of(Tables.Periods),
        state.Of(Tables.NewestSessions),
        state.Of(Tables.AcceptedCdrs),
        state.Of(Tables.UndatedCdrs),
        state.Of(Tables.DeadlineTimes),
        state.Of(Tables.BrokenLegs),
        state.Of(Tables.OpenPenalties),
        state.Of(Tables.Disputes),
        state.Of(Tables.OpenCredits),
        openPeriod);

    public static ClearingRows Of(Working state) => new(
        state.Trips.Rows,
        state.Tariffs.Rows,
        state.OcpiTariffs.Rows,
        state.Of(Tables.Readings).Rows,
        state.Of(Tables.CdrPrices).Rows,
        state.Sessions.Rows,
        state.Of(Tables.Reports).Rows,
        state.Cdrs.Rows,
        state.Accounts.Rows,
        state.Periods.Rows,
        state.Of(Tables.NewestSessions).Rows,
        state.Of(Tables.AcceptedCdrs).Rows,
        state.Of(Tables.UndatedCdrs).Rows,
        state.Of(Tables.DeadlineTimes).Rows,
        state.Of(Tables.BrokenLegs).Rows,
        state.Of(Tables.OpenPenalties).Rows,
        state.Of(Tables.Disputes).Rows,
        state.Of(Tables.OpenCredits).Rows,
        DueCdrs.OpenNumber(state));
}
