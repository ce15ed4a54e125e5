namespace Tomada.Ledger;

/// <summary>Companies take back what they published; what was agreed on stands.</summary>
internal static class WithdrawRules
{
    public static Outcome Apply(Working state, TransactionContext context, WithdrawEvse body)
    {
        if (body.Evse.Company != context.Sender)
        {
            return StationRules.NotOwn("evse", body.Evse);
        }

        if (!state.Evses.TryGet(body.Evse, out Evse? known))
        {
            return StationRules.NotFound("evse", body.Evse);
        }

        if (!known.IsWithdrawn)
        {
            Withdraw(state, known);
        }

        return Outcome.Applied;
    }

    public static void Withdraw(Working state, Evse evse) =>
        state.Evses.Put(evse.Published.Evse, evse with
        {
            Availability = Availability.Inoperative,
            AvailableUntil = state.Time,
            Withdrawn = true,
        });

    public static Outcome Apply(Working state, TransactionContext context, WithdrawTariff body)
    {
        if (body.Id.Company != context.Sender)
        {
            return StationRules.NotOwn("tariff", body.Id);
        }

        if (!state.TariffHashes.Contains(body.Id))
        {
            return StationRules.NotFound("tariff", body.Id);
        }

        if (state.Of(Tables.TariffEvses).TryGet(body.Id, out int evses))
        {
            return Outcome.Refused(ReasonCode.TariffInUse, body.Id.ToString(), evses);
        }

        state.TariffHashes.Remove(body.Id);
        return Outcome.Applied;
    }

    public static Outcome Apply(Working state, TransactionContext context, WithdrawLocation body)
    {
        if (body.Location.Company != context.Sender)
        {
            return StationRules.NotOwn("location", body.Location);
        }

        if (!state.Locations.Contains(body.Location))
        {
            return StationRules.NotFound("location", body.Location);
        }

        if (state.Of(Tables.SiteEvses).TryGet(body.Location, out int evses))
        {
            return Outcome.Refused(ReasonCode.SiteInUse, body.Location.ToString(), evses);
        }

        state.Locations.Remove(body.Location);
        return Outcome.Applied;
    }
}
