using Tomada.Primitives;

namespace Tomada.Ledger;

/// <summary>Companies publish their sites, price lists and EVSEs, and offer them.</summary>
internal static class StationRules
{
    public static Outcome Apply(Working state, TransactionContext context, PutLocation body)
    {
        if (body.Location.Company != context.Sender)
        {
            return NotOwn("location", body.Location);
        }

        if (body.Hours?.Week.FirstOrDefault(each => each.UntilMinute <= each.FromMinute)
            is { } reversed)
        {
            return Outcome.Refused(
                ReasonCode.HoursReversed,
                reversed.FromMinute,
                reversed.UntilMinute,
                reversed.Day.ToString());
        }

        if (state.Edition.ChecksZonesAndCurrencies
            && !LocalClock.IsZone(state.Edition, body.TimeZone))
        {
            return Outcome.Refused(ReasonCode.TimeZoneUnknown, body.TimeZone);
        }

        bool isKnown = state.Locations.TryGet(body.Location, out PutLocation? published);

        // A pinned tariff may cost more by day than by night, and the zone says when that is.
        if (isKnown && published!.TimeZone != body.TimeZone
            && state.Of(Tables.Booked).Contains(body.Location)
            && !ZoneRepair.IsAllowed(state, published))
        {
            return Outcome.Refused(ReasonCode.ZoneOfBookedSite, published.TimeZone);
        }

        state.Locations.Put(body.Location, body);
        return Outcome.Applied;
    }

    public static Outcome Apply(Working state, TransactionContext context, PutTariff body)
    {
        if (body.Id.Company != context.Sender)
        {
            return NotOwn("tariff", body.Id);
        }

        if (RefuseCurrency(state, body.Tariff.Currency) is { } unknown)
        {
            return unknown;
        }

        // Old contents stay: legs that pinned one are priced by it.
        Digest hash = body.Tariff.Hash();
        if (!state.Tariffs.Contains(hash))
        {
            state.Tariffs.Put(hash, body.Tariff);
        }

        if (!state.TariffHashes.TryGet(body.Id, out Digest published) || published != hash)
        {
            state.TariffHashes.Put(body.Id, hash);
        }

        return Outcome.Applied;
    }

    public static Outcome Apply(Working state, TransactionContext context, PutOcpiTariff body)
    {
        if (body.Id.Company != context.Sender)
        {
            return NotOwn("tariff", body.Id);
        }

        if (RefuseCurrency(state, body.Tariff.Currency) is { } unknown)
        {
            return unknown;
        }

        if (!state.Edition.TimeZones.Contains(body.Tariff.TimeZones))
        {
            return Outcome.Refused(ReasonCode.ZonesOfOtherVersion, state.Edition.TimeZones[^1]);
        }

        if (body.Tariff.Elements.Any(each => each.Restrictions?.NeedsCurrent == true))
        {
            return Outcome.Refused(ReasonCode.NeedsCurrent);
        }

        // Clients may name an older version of the zones than opening hours use.
        OcpiTariff tariff = state.Edition.ChecksZonesAndCurrencies
            ? body.Tariff.WithZonesOf(state.Edition)
            : body.Tariff;
        Digest hash = tariff.Hash();
        if (!state.OcpiTariffs.Contains(hash))
        {
            state.OcpiTariffs.Put(hash, tariff);
        }

        if (!state.TariffHashes.TryGet(body.Id, out Digest published) || published != hash)
        {
            state.TariffHashes.Put(body.Id, hash);
        }

        return Outcome.Applied;
    }

    public static Outcome Apply(Working state, TransactionContext context, PutEvse body)
    {
        if (Refuse(state, context, body) is { } refusal)
        {
            return refusal;
        }

        if (!state.Evses.TryGet(body.Evse, out Evse? known))
        {
            state.Evses.Put(
                body.Evse, new Evse(body, Availability.Inoperative, state.Time));
            CountAtSite(state, body.Location, 1);
            TariffNames.Change(state, before: null, body);
        }
        else if (known.IsWithdrawn || !IsSame(known.Published, body))
        {
            state.Evses.Put(body.Evse, known with { Published = body, Withdrawn = null });
            TariffNames.Change(state, known.Published, body);
            if (known.Published.Keeps == ReservationGuarantee.None)
            {
                WaitingList.OfferAll(state, body.Evse);
            }
        }

        return Outcome.Applied;
    }

    public static Outcome Apply(
        Working state, TransactionContext context, SetEvseAvailability body)
    {
        if (body.Evse.Company != context.Sender)
        {
            return NotOwn("evse", body.Evse);
        }

        if (!state.Evses.TryGet(body.Evse, out Evse? known))
        {
            return NotFound("evse", body.Evse);
        }

        if (known.IsWithdrawn)
        {
            return Outcome.Refused(ReasonCode.EvseWithdrawn, body.Evse);
        }

        long aheadMs = body.ValidUntil.UnixMs - state.Time.UnixMs;
        if (aheadMs is <= 0 or > LedgerLimits.AvailabilityMaxMs)
        {
            return Outcome.Refused(ReasonCode.OfferOutOfRange, body.ValidUntil, state.Time);
        }

        bool? reservable = body.Reservable == false ? false : null;
        bool isChanged = known.Availability != body.Availability || known.Reservable != reservable;
        if (isChanged || known.AvailableUntil != body.ValidUntil)
        {
            state.Evses.Put(body.Evse, known with
            {
                Availability = body.Availability,
                AvailableUntil = body.ValidUntil,
                Reservable = reservable,
            });
            if (isChanged || !known.IsOffered(state.Time))
            {
                WaitingList.OfferAll(state, body.Evse);
            }
        }

        return Outcome.Applied;
    }

    /// <summary>Counts the EVSEs of a site; tells how many it has then.</summary>
    internal static int CountAtSite(Working state, LocationId site, int more)
    {
        WorkingTable<LocationId, int> counts = state.Of(Tables.SiteEvses);
        int count = more + (counts.TryGet(site, out int before) ? before : 0);
        if (count == 0)
        {
            counts.Remove(site);
        }
        else
        {
            counts.Put(site, count);
        }

        return count;
    }

    private static Outcome? Refuse(Working state, TransactionContext context, PutEvse body)
    {
        if (body.Evse.Company != context.Sender)
        {
            return NotOwn("evse", body.Evse);
        }

        if (body.Location.Company != context.Sender)
        {
            return NotOwn("location", body.Location);
        }

        if (body.Tariff.Company != context.Sender)
        {
            return NotOwn("tariff", body.Tariff);
        }

        if (!state.Locations.Contains(body.Location))
        {
            return NotFound("location", body.Location);
        }

        if (!state.TariffHashes.Contains(body.Tariff))
        {
            return NotFound("tariff", body.Tariff);
        }

        foreach (TariffId own in body.Connectors.Select(each => each.Tariff).OfType<TariffId>())
        {
            if (own.Company != context.Sender)
            {
                return NotOwn("tariff", own);
            }

            if (!state.TariffHashes.Contains(own))
            {
                return NotFound("tariff", own);
            }
        }

        for (int i = 1; i < body.Connectors.Length; i++)
        {
            if (body.Connectors[i].Number <= body.Connectors[i - 1].Number)
            {
                return Outcome.Refused(ReasonCode.ConnectorsUnordered, body.Connectors[i].Number);
            }
        }

        return state.Evses.TryGet(body.Evse, out Evse? known)
            && known.Published.Location != body.Location
            ? Outcome.Refused(
                ReasonCode.EvseCannotMove, body.Evse, known.Published.Location.ToString())
            : null;
    }

    private static Outcome? RefuseCurrency(Working state, Currency currency) =>
        state.Edition.ChecksZonesAndCurrencies && !TariffCurrencies.All.Contains(currency)
            ? Outcome.Refused(ReasonCode.CurrencyUnknown, currency)
            : null;

    private static bool IsSame(PutEvse one, PutEvse other) =>
        one.Location == other.Location && one.StationKey == other.StationKey
        && one.Tariff == other.Tariff && one.Connectors.SequenceEqual(other.Connectors)
        && one.Label == other.Label && one.MeterKey == other.MeterKey && one.Keeps == other.Keeps;

    internal static Outcome NotOwn<TId>(string field, TId id)
        where TId : notnull =>
        Outcome.Refused(ReasonCode.NotOwn, field, id.ToString()!);

    internal static Outcome NotFound<TId>(string field, TId id)
        where TId : notnull =>
        Outcome.Refused(ReasonCode.NotPublished, field, id.ToString()!);
}
