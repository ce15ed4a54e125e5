using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Cpo;

/// <summary>The result of a decision by staff.</summary>
/// <param name="Session">The session as it is now.</param>
/// <param name="Why">If present, nothing was changed. This is the reason and what to do.</param>
/// <param name="Portuguese">The same as a full message in Portuguese.</param>
internal sealed record ReviewResult(CpoSession Session, string? Why, string? Portuguese = null);

/// <summary>Carries out what staff decide about a session.</summary>
internal sealed class SessionReview(HandlerLedger ledger, SessionBook book, SessionPricing pricing)
{
    public const string Closed = "the operator ended the session";

    /// <summary>Returns the last ledger time at which a roaming session can be billed.</summary>
    public Timestamp? DeadlineOf(CpoSession session) => session.IsOffLedger(ledger.Self)
        ? null
        : BillingPolicy.DeadlineOf(ledger.State(), session);

    /// <summary>Bills a session. If it has a CDR, that is replaced.</summary>
    /// <param name="id">The session.</param>
    /// <param name="energyWh">The energy; default: the reported energy.</param>
    /// <param name="end">The end; default: the time of the last reading.</param>
    /// <param name="note">The reason, for the company's own records.</param>
    public Task<ReviewResult> BillAsync(Digest id, long? energyWh, Timestamp? end, string? note) =>
        DecideAsync(id, note, session =>
        {
            EnergyReading total = new(end ?? session.Last.At, energyWh ?? session.Last.EnergyWh);
            LedgerState state = ledger.State();
            int attempt = (BillingPolicy.FindCdr(state, session).Cdr?.Session.Attempt ?? 0) + 1;
            if ((WhyUnchangeable(session) ?? WhyNotBilled(state, session, total, attempt))
                is { } rejected)
            {
                return rejected;
            }

            bool isOwn = session.IsOffLedger(ledger.Self);
            CpoSession billed = Close(session, isOwn ? CpoState.Recorded : CpoState.Reporting);
            return new(pricing.Priced(billed with { Decided = total, Attempt = attempt }), null);
        });

    /// <summary>Gives up the money of a session. If it has a CDR, that is revoked.</summary>
    public Task<ReviewResult> WriteOffAsync(Digest id, string? note) =>
        DecideAsync(id, note, session =>
        {
            LedgerState state = ledger.State();
            bool isLive = BillingPolicy.FindCdr(state, session).IsLive;
            ReviewResult? rejected = WhyUnchangeable(session);
            if (rejected is null && (isLive || session.State == CpoState.Billed))
            {
                rejected = WhyExpired(session) ?? WhyUnpaid(state, session);
            }

            return rejected
                ?? new(Close(session, isLive ? CpoState.Revoking : CpoState.WrittenOff), null);
        });

    /// <summary>Takes a session off the review list, and leaves its CDR as it is.</summary>
    public Task<ReviewResult> DismissAsync(Digest id, string? note) =>
        DecideAsync(id, note, session =>
        {
            if (session.Review is null)
            {
                return new(session, "it does not need review", "A sessão não precisa de revisão.");
            }

            if (session.State == CpoState.Held
                && BillingPolicy.FindCdr(ledger.State(), session) is ({ } cdr, true))
            {
                // A correction failed, so the earlier CDR stands.
                CpoSession billed = session with
                {
                    State = CpoState.Billed,
                    Cdr = cdr.Session,
                    Decided = new(cdr.Period.Until, cdr.EnergyWh),
                    Cost = cdr.DriverTotal,
                    Review = null,
                    IsEndSent = false,
                };
                return new(billed, null);
            }

            return session.State is CpoState.Held or CpoState.Charging
                ? new(
                    session, "it is not billed yet. Bill it or write it off",
                    "A sessão ainda não foi faturada. Fature-a ou dê baixa nela.")
                : new(session with { Review = null }, null);
        });

    /// <summary>Stops a running session. The order is repeated until its station takes it.
    /// </summary>
    public Task<ReviewResult> StopAsync(Digest id, string? note) =>
        DecideAsync(id, note, session =>
            session is { State: CpoState.Charging, Report.Reason: null }
                ? new(session with { Stop = Closed }, null)
                : new(session, "it has already ended", "A sessão já terminou."));

    private static CpoSession Close(CpoSession session, CpoState state) => session with
    {
        State = state,
        Decided = session.Total,
        Stop = session.Report.Reason is null ? session.Stop ?? Closed : session.Stop,
        Review = null,
        IsEndSent = false,
    };

    private static ReviewResult? WhyUnchangeable(CpoSession session) => session switch
    {
        { State: CpoState.Reserved } => new(
            session,
            "the ledger bills a reserved session. Dismiss it, or lower its CDR with "
            + "'tomada company credit-cdr'",
            "Uma sessão com reserva é faturada pela rede. Marque-a como revisada."),
        { State: CpoState.Charging, Review: null } => new(
            session, "it is still running. Stop it first",
            "A sessão ainda está em andamento. Encerre-a primeiro."),
        { IsSubmitting: true } when !EmspCalls.IsWaiting(session) => new(
            session, "it is on its way to the ledger. Try again when it has arrived",
            "A sessão está sendo enviada à rede. Tente novamente em instantes."),
        _ => null,
    };

    private static ReviewResult? WhyUnpaid(LedgerState state, CpoSession session) =>
        BillingPolicy.FindUnpaidPeriod(state, session) is { } period
            ? new(
                session,
                $"{session.Home} has not paid period {period}, which includes its CDR, so you "
                + "would refund money that you never received. Leave the CDR until it is paid",
                $"{session.Home} não pagou o período {period}, que inclui este CDR. A baixa "
                + "devolveria um valor que você não recebeu.")
            : null;

    private ReviewResult? WhyExpired(CpoSession session) =>
        DeadlineOf(session) is { } deadline && ledger.State().DecidedTime(ledger.Now()) > deadline
            ? new(
                session,
                $"its voucher expired at {deadline}. Settle it with {session.Home} directly",
                $"A autorização expirou em {deadline}. Acerte diretamente com {session.Home}.")
            : null;

    private ReviewResult? WhyNotBilled(
        LedgerState state, CpoSession session, EnergyReading total, int attempt)
    {
        if (!session.HasPayer)
        {
            return new(
                session, "no eMSP has authorized it, so it can only be written off",
                "Nenhuma empresa autorizou a sessão, por isso só é possível dar baixa nela.");
        }

        if (total.EnergyWh <= 0)
        {
            return new(
                session, "it would have no energy. Give the energy, or write it off",
                "A sessão ficaria sem energia. Informe a energia ou dê baixa nela.");
        }

        if (total.At <= session.Start || total.At > ledger.Now())
        {
            return new(
                session,
                $"its end {total.At} must lie between its start {session.Start} and now. "
                + "Give the end",
                $"O término, {total.At}, precisa estar entre o início, {session.Start}, e agora.");
        }

        long mostWh = Math.Min(
            EndPolicy.MostWh(state, session, total.At), LedgerLimits.EnergyWhMax);
        if (total.EnergyWh > mostWh)
        {
            return new(
                session,
                $"the EVSE delivers at most {mostWh} Wh until {total.At}, not {total.EnergyWh} "
                + "Wh. Give less energy or a later end",
                $"O ponto de recarga fornece no máximo {mostWh} Wh até {total.At}, e não "
                + $"{total.EnergyWh} Wh. Informe menos energia.");
        }

        if (BillingPolicy.FindCdr(state, session) is ({ } cdr, true)
            && session.State == CpoState.Billed && total == session.Total
            && cdr.DriverTotal == session.Cost)
        {
            return new(
                session,
                $"it is already billed with {total.EnergyWh} Wh. Give another energy or end",
                $"A sessão já foi faturada com {total.EnergyWh} Wh. Informe outra energia.");
        }

        return attempt > SessionId.AttemptMax
            ? new(
                session,
                $"it was already reported {SessionId.AttemptMax} times, which is the limit",
                $"A sessão já foi enviada {SessionId.AttemptMax} vezes, que é o limite.")
            : WhyExpired(session);
    }

    private async Task<ReviewResult> DecideAsync(
        Digest id, string? note, Func<CpoSession, ReviewResult> decide)
    {
        ReviewResult? result = null;
        CpoSession? stored = await book.UpdateAsync(id, session =>
        {
            result = decide(session!);
            return result.Why is null
                ? result.Session with { Note = note ?? result.Session.Note }
                : null;
        });
        return new ReviewResult(stored!, result?.Why, result?.Portuguese);
    }
}
