using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Roaming.Cards;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Cpo;

/// <summary>Writes the request that an eMSP's staff accept a session.</summary>
internal sealed class RequestWriter(
    HandlerLedger ledger, SessionBook book, SessionPricing pricing, ICards cards,
    VoucherChecks checks)
{
    private static readonly Objection s_stillBilling = new(
        "it is still being billed to the payer that was named before. Try again later",
        "A sessão ainda está sendo cobrada do pagador informado antes. Tente mais tarde.");

    private readonly EarlierReports _earlier = new(ledger);

    /// <summary>Returns the session as it waits for the eMSP, or why it cannot be asked. A repeated
    /// decision returns the stored session.</summary>
    /// <param name="session">The session with the values of staff.</param>
    /// <param name="cause">Why the node has not billed it.</param>
    /// <param name="changes">They name the payer or the card.</param>
    /// <param name="isEnergyGiven">Whether staff named the energy.</param>
    /// <param name="stored">The session before the decision.</param>
    public (CpoSession? Asking, Objection? Why) Write(
        CpoSession session, string cause, BillChanges changes, bool isEnergyGiven,
        CpoSession stored)
    {
        LedgerState state = ledger.StateWith(session.LedgerId);
        DateTimeOffset startedAt = state.Clock.ToWall(session.Start).ToDateTimeOffset();
        ListedCard? card = changes.Card is null ? null : cards.Find(changes.Card, startedAt);
        if (WhyNoPayer(state, session, changes, card) is { } nobody)
        {
            return (null, nobody);
        }

        CompanyId home = card?.Home ?? changes.Payer!.Value;
        Grant? own = card is null && session.Grant?.Home == home ? session.Grant : null;
        string? alias = card?.Alias ?? own?.Alias ?? own?.RejectedAlias;
        if (IsRepeated(stored, session, home, alias))
        {
            return (stored, null);
        }

        // The own eMSP books a request at once, so a second ID could book a second sale.
        PaymentRequest? open = stored.Request?.Home == ledger.Self ? stored.Request : null;
        if (open is not null && (open.Home != home || (card?.Alias ?? open.Alias) != open.Alias))
        {
            return (null, s_stillBilling);
        }

        // With the same ID, the ledger replaces an earlier CDR and never bills both.
        bool keepsId = own is not null
            && !(BillingPolicy.DeadlineOf(state, session) < state.DecidedTime(ledger.Now()));
        if (!keepsId && session.Cdr is not null
            && BillingPolicy.FindCdr(state, session).Cdr is null)
        {
            return (null, new(
                $"its CDR can no longer be revoked. Settle it with {session.Home} directly",
                $"O CDR não pode mais ser estornado. Acerte diretamente com {session.Home}."));
        }

        Digest id = open?.Authorization ?? (keepsId ? own!.Id : NewId(session));
        return Price(
            state, session, cause, changes.Amount, isEnergyGiven, (id, home, open?.Alias ?? alias));
    }

    /// <summary>
    /// Returns what to store for a decision. If it asks another payer than the one who owes the
    /// session, that is a write-off which carries the request, so that never both owe it.
    /// </summary>
    public CpoSession WriteOffFirst(CpoSession stored, CpoSession decided)
    {
        bool isLive = BillingPolicy.FindCdr(ledger.StateWith(stored.LedgerId), stored).IsLive;
        return decided.Request is { } request && request.Authorization != stored.Grant?.Id
            && (isLive || OwnPayerOwes(stored))
                ? stored.Apply(new CpoEvent.StaffWroteOff(isLive, false)) with
                {
                    Decided = decided.Decided,
                    Correction = decided.Correction,
                }
                : decided;
    }

    /// <summary>Starts the request that a completed write-off carries, or returns null.</summary>
    public CpoSession? Resume(CpoSession session)
    {
        if (session is not { State: CpoState.WrittenOff, NextRequest: { } request }
            || OwnPayerOwes(session))
        {
            return null;
        }

        CpoSession billed = session.Apply(new CpoEvent.StaffBilled(request.Home == ledger.Self));
        HoldCause? overlap = WhyOverlaps(ledger.StateWith(session.LedgerId), billed);
        return billed.Apply(new CpoEvent.PaymentRequested(request, overlap));
    }

    /// <summary>Returns whether the payer is being asked for these values, or has accepted them.
    /// It compares no price, because the tariff is found differently after the first time.
    /// </summary>
    private static bool IsRepeated(
        CpoSession stored, CpoSession decided, CompanyId home, string? alias)
    {
        if ((stored.Period, stored.Total.EnergyWh, stored.Corrected?.Amount)
            != (decided.Period, decided.Total.EnergyWh, decided.Corrected!.Amount))
        {
            return false;
        }

        if ((stored.Request ?? stored.NextRequest) is { } asked)
        {
            return (asked.Home, asked.Alias) == (home, alias);
        }

        return stored.State is CpoState.Reporting or CpoState.Billed or CpoState.Recorded
            && stored.Grant is { RequestedFor: { } key } grant && grant.Home == home
            && (alias is null || key == grant.KeyOf(alias)) && stored.CappedCost == stored.Cost;
    }

    private (CpoSession? Asking, Objection? Why) Price(
        LedgerState state, CpoSession session, string cause, Money? amount, bool isEnergyGiven,
        (Digest Id, CompanyId Home, string? Alias) payer)
    {
        EvseTerms? evse = pricing.FindEvse(state, session.Report.Evse, session.Start);
        if ((evse?.Published.Location ?? session.Voucher?.Location) is not { } location
            || FindOffer(state, session) is not { } offer)
        {
            return (null, new(
                $"EVSE {session.Report.Evse} has no tariff. Publish it first",
                $"O ponto de recarga {session.Report.Evse} não tem tarifa. Publique-o primeiro."));
        }

        string zone = evse?.TimeZone ?? session.TimeZone;
        CpoSession priced = CorrectionPolicy.Price(
            session with { Offer = offer, TimeZone = zone }, amount, pricing);
        if (CorrectionPolicy.CheckPrice(priced, isEnergyGiven, amount) is { } wrong)
        {
            return (null, wrong);
        }

        HoldCause? overlap = WhyOverlaps(state, priced);
        PaymentRequest request = new(
            payer.Id, payer.Home, offer, location, zone,
            pricing.TariffOf(offer), priced.Period, priced.Total.EnergyWh, priced.Cost!.Value,
            ledger.Now(), payer.Alias, OrderResult.Brief(overlap?.ToString() ?? cause));
        session = session with { Correction = priced.Correction };
        return (session.Apply(new CpoEvent.PaymentRequested(request, overlap)), null);
    }

    /// <summary>An own driver or a guest has no CDR on the ledger. They owe what the last progress
    /// states, and no progress follows once the session has another authorization.</summary>
    private bool OwnPayerOwes(CpoSession stored) =>
        stored.Voucher is { } voucher && stored.IsOffLedger(ledger.Self)
        && (stored.Request?.Authorization ?? voucher.Id) == voucher.Id
        && !(stored.IsEndSent && stored is { State: CpoState.WrittenOff } or { IsBillable: false });

    /// <summary>A restore can lose an earlier request for this session, which had another ID. So
    /// the ledger's CDRs count too.</summary>
    private HoldCause? WhyOverlaps(LedgerState state, CpoSession session) =>
        EndPolicy.WhyOverlaps(session, book.NeighborsOf(session, state.Clock.Factor))
        ?? (_earlier.Find(state, session) is { } cdr
            ? new(HoldCode.MayRepeatCdr, Id: $"{cdr}")
            : null);

    private Digest NewId(CpoSession session) => Digest.Tagged(
        "tomada/v1/requested-session", session.Id.ToArray(), Timestamp.Codec.Encode(ledger.Now()));

    /// <summary>The tariff of an authorization stays, unless staff have moved the start.</summary>
    private Offer? FindOffer(LedgerState state, CpoSession session) =>
        session.Grant is not null && session.Corrected!.Start is null
            ? session.Grant.StartOffer ?? session.Offer
            : Offer.Pick(
                pricing.Pin(state, session.Report.Evse, session.Start), session.Report.Evse,
                session.Report.Connector) ?? session.Offer;

    private Objection? WhyNoPayer(
        LedgerState state, CpoSession session, BillChanges changes, ListedCard? card)
    {
        if (session.Leg is not null)
        {
            return new(
                $"a reservation of {session.Home} pays for it, so its payer cannot change",
                $"Uma reserva de {session.Home} paga a sessão, e isso não pode ser alterado.");
        }

        if (changes.Card is not null && card is null)
        {
            return new(
                "no eMSP lists that card. Check its ID, or name the eMSP as payer",
                "Nenhuma empresa tem esse cartão. Confira o ID ou informe a empresa pagadora.");
        }

        if (changes.Payer is { } payer && card?.Home is { } issuer && issuer != payer)
        {
            return new(
                $"the card is from {issuer}, not {payer}. Name only one of them",
                $"O cartão é de {issuer}, e não de {payer}. Informe apenas um dos dois.");
        }

        CompanyId home = card?.Home ?? changes.Payer!.Value;
        if (checks.WhyNoRoaming(state, home) is { } why)
        {
            return new(why, $"Não é possível cobrar de {home} nesta rede.");
        }

        Timestamp deadline = CorrectionPolicy.DeadlineOf(state, session.Start);
        return state.TimeLessOutages(ledger.Now()) > deadline
            ? new(
                $"the ledger accepted it only until {deadline}. Settle it with {home} directly",
                $"A rede aceitava a sessão só até {deadline}. Acerte diretamente com {home}.")
            : null;
    }
}
