using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Charging;

/// <summary>Why a decision of staff changes nothing, and what they can do instead.</summary>
/// <param name="Why">The English text. It continues "Cannot bill session 3f9c: ".</param>
/// <param name="Portuguese">The same as a full message.</param>
public sealed record Objection(string Why, string Portuguese);

/// <summary>Checks the values with which staff bill a session.</summary>
public static class CorrectionPolicy
{
    /// <summary>
    /// Returns the earlier correction that a decision keeps, or null if it starts from the report.
    /// A note keeps it like any value, unless the note accepts a newer report.
    /// </summary>
    public static Correction? FindKept(CpoSession session, bool hasValue, bool hasNote) =>
        hasValue || (hasNote && !session.HasLateNews) ? session.Corrected : null;

    /// <summary>A duplicate is written off with 0 Wh. If it is billed after all, that value must
    /// not pass for a correction, because only its time and fees would be billed.</summary>
    public static Objection? CheckDuplicate(CpoSession session, CpoSession billed) =>
        session is { State: CpoState.WrittenOff, Total.EnergyWh: 0, Last.EnergyWh: > 0 and var wh }
        && billed.Total.EnergyWh == 0
            ? new(
                "it was written off without its energy. Give the energy, which was reported as "
                + $"{wh} Wh",
                $"A sessão teve baixa sem a sua energia. Informe a energia. O relato foi {wh} Wh.")
            : null;

    /// <summary>Checks that a session's times and energy can be priced.</summary>
    public static Objection? CheckRange(CpoSession session, Timestamp now)
    {
        (Timestamp start, Timestamp end) = (session.Start, session.Total.At);
        long energyWh = session.Total.EnergyWh;
        if (energyWh is < 0 or > LedgerLimits.EnergyWhMax)
        {
            return new(
                $"its energy must be 0 to {LedgerLimits.EnergyWhMax} Wh, not {energyWh} Wh",
                $"A energia precisa estar entre 0 e {LedgerLimits.EnergyWhMax} Wh.");
        }

        if (session.Corrected?.Amount is { Amount: < 0 } negative)
        {
            return new($"its amount {negative} is negative", $"O valor {negative} é negativo.");
        }

        if (end <= start || end > now)
        {
            return new(
                $"its end {end} must lie between its start {start} and now. Give the start or "
                + "the end",
                $"O término, {end}, precisa estar entre o início, {start}, e agora.");
        }

        return end.UnixMs - start.UnixMs > VoucherLimits.SessionMsMax
            ? new(
                $"it would last from {start} to {end}, which is more than 30 days",
                $"A sessão iria de {start} a {end}, mais de 30 dias.")
            : null;
    }

    /// <summary>
    /// Prices a session for the amount that staff name. The node bills only certain time, but
    /// staff may know more, so a higher amount also counts the time that was left unbilled.
    /// </summary>
    public static CpoSession Price(CpoSession session, Money? amount, SessionCosts costs)
    {
        CpoSession certain = costs.Priced(session);
        if (!(certain.Cost?.Amount < amount?.Amount))
        {
            return certain;
        }

        return costs.Priced(
            session with { Correction = session.Correction! with { BillsAllTime = true } });
    }

    /// <summary>Proposes less energy if the EVSE cannot have delivered it, or else null.</summary>
    public static long? ProposeEnergy(LedgerState state, CpoSession session, Timestamp? end) =>
        session.MainCause == HoldCode.ImpossibleEnergy
            ? Math.Min(
                session.Last.EnergyWh, EndPolicy.MostWh(state, session, end ?? session.Last.At))
            : null;

    /// <summary>
    /// Finds the list amount for which the payer owes exactly what staff have typed. A plan can
    /// skip amounts, and later corrections can round differently, so it also gets a maximum.
    /// </summary>
    /// <param name="owed">What the payer shall owe.</param>
    /// <param name="full">The tariff's price of the whole session.</param>
    /// <param name="owedAt">Returns what the payer owes for a list amount and a maximum.</param>
    public static (Money List, Money? Maximum, Objection? Why) FindListAmount(
        Money owed, Money full, Func<Money, Money?, Money> owedAt)
    {
        (Money least, Money most) = (owedAt(Money.Zero(full.Currency), null), owedAt(full, null));
        if (owed.Currency != most.Currency || owed.Amount < least.Amount
            || owed.Amount > most.Amount)
        {
            return (full, null, new(
                $"its payer can be billed {least} to {most}, so the amount cannot be {owed}",
                $"O pagador pode ser cobrado de {least} a {most}, e o valor não pode ser {owed}."));
        }

        Money cent = owed with { Amount = 1 };
        Money list = FindHighest(full.Amount, owed, each => owedAt(each, null));
        list = owedAt(list, null) == owed ? list : list + cent;

        // Only a payer off the ledger has a maximum. Under reverse charge, it has the tax that the
        // typed amount lacks.
        bool hasMaximum = owedAt(list, Money.Zero(owed.Currency)).Amount < owed.Amount;
        return hasMaximum
            ? (list, FindHighest(Money.AmountMax, owed - cent, x => owedAt(list, x)) + cent, null)
            : (list, null, null);

        Money FindHighest(long limit, Money bound, Func<Money, Money> price)
        {
            (long fits, long exceeds) = (0, limit + 1);
            while (exceeds - fits > 1)
            {
                long middle = fits + ((exceeds - fits) / 2);
                bool isTooMuch = price(full with { Amount = middle }).Amount > bound.Amount;
                (fits, exceeds) = isTooMuch ? (fits, middle) : (middle, exceeds);
            }

            return full with { Amount = fits };
        }
    }

    /// <summary>Returns what another member owes for a list amount of a session. Under reverse
    /// charge, that has no tax.</summary>
    public static Money OwedByMember(
        LedgerState state, CpoSession session, SessionCosts costs, Money list)
    {
        CompanyId emsp = session.Request?.Home ?? session.Home!.Value;
        if (!ReverseCharging.Applies(state.Rules, emsp, session.Report.Evse.Company))
        {
            return list;
        }

        SessionPrice? price = ReportPricing.PriceInDetail(
            session.Request?.Tariff ?? costs.TariffOf(session.Offer!),
            session.Request?.TimeZone ?? session.TimeZone, SessionCosts.PeriodsOf(session)).Price;
        return price is { BeforeTaxes.Amount: var net, AfterTaxes.Amount: var total } && net < total
            ? list with { Amount = TaxSplit.Share(list.Amount, net, total) }
            : list;
    }

    /// <summary>Checks the price of a session with the values of staff.</summary>
    /// <param name="session">The priced session.</param>
    /// <param name="isEnergyGiven">Whether staff named the energy, which may then be 0.</param>
    /// <param name="amount">The amount that staff named now.</param>
    public static Objection? CheckPrice(CpoSession session, bool isEnergyGiven, Money? amount)
    {
        bool isTimeBilled = isEnergyGiven || EndPolicy.HasBillableTime(session);
        if (session.Total.EnergyWh == 0 && !(isTimeBilled && session.Cost?.Amount > 0))
        {
            return new(
                "it would have no energy. Give the energy, or write it off",
                "A sessão ficaria sem energia. Informe a energia ou dê baixa nela.");
        }

        // The published tariff binds the CPO, so an amount cannot exceed its price.
        return amount is not null && amount != session.Cost
            ? new(
                $"its tariff gives at most {session.Cost}, so the amount cannot be {amount}",
                $"A tarifa dá no máximo {session.Cost}, e o valor não pode ser {amount}.")
            : null;
    }

    /// <summary>Checks that the session's own authorization covers it.</summary>
    public static Objection? CheckCovered(LedgerState state, CpoSession session)
    {
        if (!session.HasPayer)
        {
            return new(
                "no eMSP has authorized it. Name its card or its payer to ask for payment, or "
                + "write it off",
                "Nenhuma empresa autorizou a sessão. Informe o cartão ou a empresa pagadora, ou "
                + "dê baixa nela.");
        }

        string ask = session.Leg is null ? $", or name {session.Home} as payer to ask for it" : "";
        string peca = session.Leg is null ? $", ou peça o pagamento a {session.Home}" : "";
        if (session.Voucher?.Start is { } window && !window.Contains(session.Start))
        {
            return new(
                $"its voucher covers a start from {window.From} to {window.Until}. Give such a "
                + $"start{ask}",
                $"A autorização vale para um início entre {window.From} e {window.Until}. "
                + $"Informe outro início{peca}.");
        }

        (Timestamp end, long energyWh) = (session.Total.At, session.Total.EnergyWh);
        long mostWh = EndPolicy.MostWh(state, session, end);
        return energyWh > mostWh
            ? new(
                $"the EVSE delivers at most {mostWh} Wh until {end}, not {energyWh} Wh. Give less "
                + $"energy or a later end{ask}",
                $"O ponto de recarga fornece no máximo {mostWh} Wh até {end}, e não {energyWh} "
                + $"Wh. Informe menos energia{peca}.")
            : null;
    }

    /// <summary>Returns the last time at which the ledger accepts a requested session.</summary>
    public static Timestamp DeadlineOf(LedgerState state, Timestamp start) =>
        new(start.UnixMs + VoucherLimits.ExtraReportMs + state.Rules.ReportTimeMs);
}
