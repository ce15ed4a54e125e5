using System.Text.Json;
using Tomada.Ledger;

namespace Tomada.Node.PublicApi.Privacy;

/// <summary>
/// Decides which state records a <see cref="Visitor"/> may read while a trip is withheld. A table
/// that is not named here is withheld, such as the calendar, which leads from an EVSE to its trips.
/// </summary>
internal static class PublicTables
{
    private static readonly Table[] s_withoutTrips =
    [
        Tables.Members, Tables.Rules, Tables.RulesVotes, Tables.Clock, Tables.Parties,
        Tables.Proposals, Tables.MemberHistory, Tables.Lanes, Tables.Guilts, Tables.HeadGuilts,
        Tables.Pages, Tables.Locations, Tables.Evses, Tables.TariffHashes, Tables.Tariffs,
        Tables.OcpiTariffs, Tables.Accounts, Tables.Periods, Tables.GrossDebts,
        Tables.PaymentContests, Tables.WriteOffVotes, Tables.CreditLimits, Tables.Conducts,
        Tables.UpgradedTo, Tables.Reports, Tables.Outages, Tables.EarlierReportTime,
        Tables.DisputeFloods, Tables.WrittenOffDebts, Tables.Archive, Tables.NewestBatch,
        Tables.ArchivedDue,
    ];

    /// <summary>Their keys begin with a trip's ID, and a record is as public as its trip.</summary>
    private static readonly Table[] s_byTrip =
    [
        Tables.Trips, Tables.BrokenLegs, Tables.Sessions, Tables.Cdrs, Tables.Readings,
        Tables.CdrPrices, Tables.Holds, Tables.Disputes,
    ];

    /// <param name="visitor">The reader.</param>
    /// <param name="table">The record's table.</param>
    /// <param name="key">A valid key of that table: an ID without quotes, or JSON.</param>
    public static bool Shows(Visitor visitor, Table table, string key)
    {
        if (table == Tables.DeadlineTimes)
        {
            return DeadlineSubject.Codec.TryReadJson(JsonElement.Parse(key), out var subject, out _)
                && (TripMentions.OfSubject(subject.Id) is not { } trip || !visitor.Withholds(trip));
        }

        return s_withoutTrips.Contains(table)
            || (s_byTrip.Contains(table) && !visitor.Withholds(ArchivedRows.ParseId(key)));
    }
}
