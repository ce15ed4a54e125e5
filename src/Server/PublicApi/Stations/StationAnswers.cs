using System.Globalization;
using Tomada.Api.Public;
using Tomada.Ledger;
using Tomada.Node.Roaming;
using Tomada.Node.Storage.History;
using Tomada.Primitives;

namespace Tomada.Node.PublicApi.Stations;

/// <summary>
/// Answers about companies, locations and tariffs, in OCPI 2.2.1's words for what the ledger keeps.
/// </summary>
internal static class StationAnswers
{
    private const decimal MicrosPerUnit = 1_000_000m;

    /// <summary>A company; its party row when it is a member no more.</summary>
    public static CompanyAnswer Company(HistoryView history, MemberRecord member, Party? party)
    {
        LedgerState state = history.State;
        AnswerCounts answers = history.Answers(member.Company);
        Footprint? footprint = state.Of(Tables.Footprints).GetValueOrDefault(member.Company);
        return new(
            member.Company,
            member.Name,
            member.IdentityKey,
            member.VotingKey,
            member.TlsKeyHash,
            footprint?.Locations ?? 0,
            footprint?.Evses ?? 0,
            party is null,
            (CompanyStatus?)party?.Status ?? CompanyStatus.Member,
            party?.Since,
            party is null ? null : Obligations.Has(state, member.Company),
            answers.Accepted,
            answers.Refused,
            history.Index.From(HistoryPart.Entries) is > 1 and var from ? from : null,
            ConductAnswer.Of(ConductRules.Of(state, member.Company)),
            state.Of(Tables.Pages).GetValueOrDefault(member.Company)?.ToString(),
            RecoveryKeyHistory.Current(state, member.Company));
    }

    /// <param name="state">The ledger.</param>
    /// <param name="place">The location.</param>
    /// <param name="evses">Its EVSEs.</param>
    /// <param name="live">What is seen beyond the ledger; null for the ledger alone.</param>
    /// <param name="hiddenAt">The present time, if reservations are hidden.</param>
    public static LocationAnswer Location(
        LedgerState state, PutLocation place, IEnumerable<PutEvse> evses, LiveStatus? live,
        Timestamp? hiddenAt) => new(
        place.Location,
        place.Location.Company,
        place.Name,
        place.Address,
        place.City,
        Coordinates(place.LatitudeE6, place.LongitudeE6),
        place.TimeZone,
        evses.Select(each => Evse(state, state.Evses[each.Evse], live, hiddenAt)));

    public static TariffAnswer Tariff(TariffId id, Digest hash, LedgerState state)
    {
        if (!state.Tariffs.TryGetValue(hash, out Tariff? tariff))
        {
            OcpiTariff full = state.OcpiTariffs[hash];
            return new(
                id, id.Company, hash, full.Currency, null, LedgerRecord.Of(OcpiTariff.Codec, full));
        }

        return new(
            id,
            id.Company,
            hash,
            tariff.Currency,
            tariff.Elements.Select(element => new TariffElementAnswer(
                element.Components.Select(Price))),
            null);
    }

    private static PriceComponentAnswer Price(PriceComponent component) => new(
        component.Type,
        component.PriceMicros / MicrosPerUnit,
        component.PriceMicros,
        component.StepSize);

    private static EvseAnswer Evse(
        LedgerState state, Evse evse, LiveStatus? live, Timestamp? hiddenAt)
    {
        PutEvse published = evse.Published;
        LedgerStatus status = LedgerStatus.Of(state, published.Evse, evse, hiddenAt);
        status = live?.Over(status, state, published.Evse) ?? status;
        bool isDraft = published.StationKey == StationKeys.None
            && evse.Availability == Availability.Inoperative;

        // The ledger removes a withdrawn EVSE only later, and a reservation outlives a withdrawal.
        bool isDeleted = evse.IsWithdrawn && state.Calendar.GetValueOrDefault(published.Evse, [])
            .All(each => each.Window.Until <= state.Time);
        return new(
            published.Evse,
            status.Status,
            status.Source,
            status.ValidUntil,
            published.StationKey ?? PutEvse.NoKey,
            published.Connectors.Select(each => new ConnectorAnswer(
                each.Number.ToString(CultureInfo.InvariantCulture),
                ConnectorStandards.OcpiName(each.Standard),
                ConnectorStandards.OcpiName(each.PowerType),
                each.MaxPowerW,
                each.Tariff ?? published.Tariff)),
            published.Label,
            published.MeterKey,
            published.Guarantee,
            isDraft || isDeleted ? true : null);
    }

    /// <summary>Of millionths of a degree.</summary>
    public static CoordinatesAnswer Coordinates(int latitude, int longitude) =>
        new(Degrees(latitude), Degrees(longitude));

    /// <summary>OCPI GeoLocation: decimal degrees as text, with six decimals here.</summary>
    private static string Degrees(int millionths) =>
        (millionths / MicrosPerUnit).ToString("0.000000", CultureInfo.InvariantCulture);
}
