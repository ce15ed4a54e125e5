using Microsoft.Data.Sqlite;
using Tomada.Charging;
using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Ocpi.Cpo.Matching;
using Tomada.Node.Ocpi.Sites;
using Tomada.Node.Roaming.Cards;
using Tomada.Node.Roaming.Cpo;

namespace Tomada.Node.Ocpi.Cpo;

/// <summary>
/// Bills what is left of a session's CDRs after credits and corrections. The caller runs only one
/// call at a time for each location.
/// </summary>
internal sealed class CdrBilling(
    OcpiContext context, PayerFinder payers, CpoService cpo, CardService cards)
{
    /// <summary>The problem of a further CDR for a session whose CDR was not credited.</summary>
    public const string SecondCdrProblem = "second-cdr";

    /// <summary>The problem of a CDR that was billed for a session with other values.</summary>
    public const string GuessedProblem = "cdr-guessed";

    /// <summary>The action that divides the objects of either problem into two sessions.</summary>
    public const string Separate = "separate";

    /// <summary>The problem of a CDR whose total is not the ledger's price.</summary>
    public const string DifferenceProblem = "cdr-difference";

    private readonly ChargeReports _reports = new(context, payers, cpo);
    private readonly CdrDifferences _differences = new(context.Problems, context.Clock);

    /// <summary>Bills the CDR of a group that has one.</summary>
    /// <returns>Why it must be retried, or null.</returns>
    public async Task<string?> ApplyAsync(
        Charge charge, MatchedCharge match, string? whyNobody, HoldCause? doubt,
        CancellationToken ct)
    {
        ChargeGroup group = match.Group;
        ChargeObject billed = group.Cdr!;
        (ReceivedObject stored, ChargeFields given) = (billed.Stored!, billed.Fields);
        bool correctsPrice =
            group.IsCorrection && group.Cdrs.Any(each => each.Fields.Total!.Amount != 0);

        // Some backends never name a price. But a price corrected to 0 may be a refund, and a
        // session without energy may be a failed attempt.
        BackendTotal left = billed.Left!;
        bool isUnpriced = left.Amount == 0 && !correctsPrice && given.Kwh > 0
            && !context.Database.Read(
                db => PricingBackends.Has(db, stored.Connection, context.Clock.GetUtcNow()));
        CdrTerms terms = new(
            isUnpriced ? null : left.ToMoney(), left.AfterTaxes is null,
            IsBinding: correctsPrice || charge.IsInConflict || left != given.Total,
            Doubt: HasOtherCard(charge, group) ? new(HoldCode.OtherCard) : doubt);
        CpoSession? session = match.IsSettled
            ? cpo.Store.Find(charge.SessionId)
            : await _reports.SendAsync(charge, given, BackendStage.Final, whyNobody, terms);
        CdrComparison? difference =
            isUnpriced || left != given.Total ? null : FindDifference(session, left);
        bool hasProblems = group.Cdrs.Count() > 1 || group.DoubtfulSession is not null
            || context.Problems.Has(stored.Connection, GuessedProblem, stored.Name);
        if (hasProblems || terms.IsBinding || difference is not null)
        {
            await context.Database.WriteAsync(db =>
            {
                ListProblems(db, group);
                if (difference is not null)
                {
                    _differences.Add(
                        db, stored.Connection, (stored.Number, stored.Name), given.Tariff,
                        difference);
                }
            });
        }

        if (isUnpriced && session is { HasPayer: true, Cost.Amount: > 0 })
        {
            await ListUnpricedAsync(stored);
        }

        if (session is null)
        {
            return ChargeReports.NoRoom;
        }

        // A session names no eMSP if its reservation has left the ledger.
        await cpo.Fees.ReviewAsync(session with { Home = session.Home ?? charge.Home });
        return null;
    }

    /// <summary>Returns whether a CDR and its session name two cards, whichever came first.
    /// </summary>
    private bool HasOtherCard(Charge charge, ChargeGroup group)
    {
        string? ofSession = group.IsCorrection ? null : group.Session?.Token;
        return IsOther(group.Cdr!.Token) || (ofSession is not null && IsOther(ofSession));

        bool IsOther(string id) => id != charge.Token && cards.Accepted.Find(id) is not null;
    }

    /// <summary>One problem stands for all such CDRs, because some backends send no others.
    /// </summary>
    private Task ListUnpricedAsync(ReceivedObject cdr) => context.Problems.RaiseAsync(new(
        cdr.Connection, DifferenceProblem, "CDRs with a total of 0",
        "The backend has sent no other total lately, so the published tariff is billed, most "
        + $"recently for {cdr.Name}. If a session was free, credit its CDR in the backend."));

    /// <summary>Lists a group's second CDRs, and clears the problems of credited ones.</summary>
    public void ListProblems(SqliteConnection db, ChargeGroup group)
    {
        foreach (ChargeObject each in group.Cdrs)
        {
            ListProblems(db, group, each);
        }
    }

    private void ListProblems(SqliteConnection db, ChargeGroup group, ChargeObject given)
    {
        ReceivedObject cdr = given.Stored!;
        if (!group.Stands(given) || given.Left != given.Fields.Total)
        {
            _differences.Remove(db, cdr.Number);

            // Earlier releases listed each CDR by itself.
            OcpiProblems.Clear(db, cdr.Connection, DifferenceProblem, cdr.Name);
        }

        ListGuess(db, cdr, given == group.Cdr ? group.DoubtfulSession : null);
        if (!group.IsSecond(given))
        {
            OcpiProblems.Clear(db, cdr.Connection, SecondCdrProblem, cdr.Name);
            return;
        }

        ReceivedObject billed = group.Cdr!.Stored!;
        context.Problems.Raise(db, new OcpiProblem(
            cdr.Connection, SecondCdrProblem, cdr.Name,
            $"Its session already has {billed.Name}, so it is not billed. To replace that CDR, "
            + "credit it in the backend or correct it with 'tomada session bill'. If this is "
            + $"another session, choose '{Separate}'.")
        {
            Actions = [Separate, OcpiProblems.Dismiss],
            IsAboutMoney = true,
        });
    }

    private void ListGuess(SqliteConnection db, ReceivedObject cdr, ChargeObject? session)
    {
        if (session is null)
        {
            OcpiProblems.Clear(db, cdr.Connection, GuessedProblem, cdr.Name);
            return;
        }

        context.Problems.Raise(db, new OcpiProblem(
            cdr.Connection, GuessedProblem, cdr.Name,
            $"It names no session, and was billed for {session.Stored!.Name}, which has other "
            + $"times and {session.EnergyWh} Wh. If the backend has two sessions, choose "
            + $"'{Separate}' to bill that one too.")
        {
            Actions = [Separate, OcpiProblems.Dismiss],
            IsAboutMoney = true,
        });
    }

    /// <summary>Finds a difference that is billed without review.</summary>
    private CdrComparison? FindDifference(CpoSession? session, BackendTotal total)
    {
        if (session is not { HasPayer: true, Offer: { } offer }
            || cpo.Store.FindTariff(offer.Tariff) is not { } tariff)
        {
            return null;
        }

        // Such a session is held instead.
        if (total.Amount < 0 || total.Currency != tariff.Currency.Code)
        {
            return null;
        }

        session = session with { Report = session.Next?.Report ?? session.Report, Decided = null };
        if (EndPolicy.IsFree(session))
        {
            return null;
        }

        CdrComparison found =
            CdrComparison.Of(total, tariff, session.TimeZone, SessionCosts.PeriodsOf(session));
        return found.Difference.Amount > ChargingLimits.TotalDifferenceMax ? found : null;
    }
}
