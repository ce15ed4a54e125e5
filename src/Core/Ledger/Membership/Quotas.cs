using Tomada.Primitives;

namespace Tomada.Ledger;

/// <summary>
/// Limits what one member can put into the state. A quota is compared with the state before the
/// block, so the block that reaches it may go a little beyond it.
/// </summary>
internal static class Quotas
{
    private const long DayMs = 24L * 60 * 60 * 1_000;

    /// <summary>Rejects a transaction that adds a row beyond the sender's quota.</summary>
    public static Outcome? Refuse(Working state, CompanyId sender, Body body)
    {
        if (!state.Edition.HasQuotas)
        {
            return null;
        }

        return body switch
        {
            PutLocation each when !state.Locations.Contains(each.Location) =>
                Check(Has().Locations, LedgerLimits.LocationsPerMemberMax, "locations"),
            PutEvse each when !state.Evses.Contains(each.Evse) =>
                Check(Has().Evses, LedgerLimits.EvsesPerMemberMax, "EVSEs"),
            PutTariff each when !state.TariffHashes.Contains(each.Id) =>
                Check(Has().Tariffs, LedgerLimits.TariffsPerMemberMax, "tariffs"),
            PutOcpiTariff each when !state.TariffHashes.Contains(each.Id) =>
                Check(Has().Tariffs, LedgerLimits.TariffsPerMemberMax, "tariffs"),
            ProposeTrip => Check(Has().Legs, LedgerLimits.LegsPerMemberMax, "trip legs"),
            ReportCharge =>
                Check(Has().Reports, VoucherLimits.ReportsPerMemberMax, "reported sessions"),
            RotateKey => Check(KeyChanges(state, sender), KeyChangesMax(state), "key changes"),
            // Counted apart from rotations, which a thief with the identity key can use up.
            ProposeMember { Change: MemberChange.ReplaceKeys { IsOwnWill: true } each }
                when Recoveries(state, each.Company) >= KeyChangesMax(state) => Outcome.Refused(
                    ReasonCode.QuotaExceeded, each.Company, KeyChangesMax(state), "key recoveries"),
            _ => null,
        };

        Footprint Has() => Footprints.Of(state, sender);

        Outcome? Check(long count, long limit, string kind) =>
            count < limit ? null : Outcome.Refused(ReasonCode.QuotaExceeded, sender, limit, kind);
    }

    private static int KeyChanges(Working state, CompanyId company) =>
        state.MemberHistory.Rows.Values.Count(
            each => each.Change is MemberChange.Rotate rotate && rotate.Company == company);

    private static int Recoveries(Working state, CompanyId company) =>
        state.MemberHistory.Rows.Values.Count(
            each => KeyReplacementRules.IsSignedFor(each.Change, company));

    // The quota grows, so that a stolen key cannot use it up for good.
    private static long KeyChangesMax(Working state) => LedgerLimits.KeyChangesAheadMax
        + ((state.Time.UnixMs - state.Genesis.Draft.Time.UnixMs) / DayMs);
}
