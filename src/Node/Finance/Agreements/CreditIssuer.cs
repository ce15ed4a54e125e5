using System.Collections.Immutable;
using Tomada.Api.Control;
using Tomada.Charging;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Node.Common;
using Tomada.Node.Storage;
using Tomada.Node.Storage.History;
using Tomada.Primitives;
using Tomada.Settlement.Statements;

namespace Tomada.Node.Agreements;

/// <summary>
/// Lowers the company's charges that it can no longer credit on the ledger. It rejects all others,
/// so no charge is credited in both places. Thread-safe.
/// </summary>
internal sealed class CreditIssuer(AgreementStore store, AgreementExchange exchange, NodeStore node)
{
    /// <exception cref="ControlProblemException">The company made no such charge.</exception>
    public ChargeBalanceAnswer Describe(HistoryView history, ChargeId id)
    {
        PastCharge charge = Require(history, id);
        return new(
            BalanceOf(id, charge), charge.NettedIn, NeedsTransaction(history.State, id, charge));
    }

    /// <summary>Returns what is left of a charge; null if the history lacks it.</summary>
    public Money? FindBalance(HistoryView history, ChargeId id) =>
        PastCharge.Find(history, id) is { } charge ? BalanceOf(id, charge) : null;

    /// <summary>Returns why a transaction would credit an adjusted charge again, or null.</summary>
    public string? FindRepeatedCredit(LedgerState state, Body body)
    {
        Func<ChargeId, bool>? changes = body switch
        {
            CreditCdr each => id => id == each.Session,
            RevokeCharge each => id => id.Session == each.Session,
            ReportCharge { Replaces: true } each => id => id.Leg == each.Session.Leg,
            ReportLeg { Replaces: true } each => id => id.Leg == each.Session.Leg,
            _ => null,
        };
        if (changes is null)
        {
            return null;
        }

        bool mayLackCredits = state.Parties.TryGetValue(store.Self, out Party? former)
            && node.Gaps.Possible.MayInclude(state, former.Since);
        if (mayLackCredits && !state.Members.Keys.All(exchange.HasFetched))
        {
            return "this node was restored and may lack an earlier credit; try again once it has "
                + "reached every member";
        }

        return store.Credits.Any(each => each.Seller == store.Self && changes(each.Terms.Charge))
            ? "this charge has a credit outside the ledger; to lower it further, run "
                + "'tomada company credit-cdr'"
            : null;
    }

    /// <summary>Signs a credit. A repeated request returns the credit that it made before.
    /// </summary>
    /// <param name="history">The ledger with its past.</param>
    /// <param name="id">The charge.</param>
    /// <param name="owed">What remains of it at the list price.</param>
    /// <exception cref="ControlProblemException">It cannot be lowered to that amount.</exception>
    public IssuedCredit Issue(HistoryView history, ChargeId id, Money owed)
    {
        PastCharge charge = Require(history, id);
        Period period = RequirePeriod(history, id, charge);
        StatementLine line = charge.Line;
        PriceRule? discount = FindDiscount(history, line, period);
        store.Sign(line.Buyer, (book, step) =>
        {
            IssuedCredit[] earlier = [.. CreditsOf(book, id, charge)];
            if (earlier is [.., var last] && last.Terms.To == owed)
            {
                return null;
            }

            Money from = earlier.LastOrDefault()?.Terms.To ?? charge.Standing;
            RequireLower(owed, from);
            ChargeCredit credit = new(
                id, period.Number, history.State.OpenPeriodNumber, from, owed,
                ChargeCredit.Refund(line.Taxes, discount, from, owed), line.IsReverseCharged,
                line.Kind == LineKind.Penalty, line.Evse);
            return step with { Credits = credit };
        });
        return CreditsOf(store.Of(line.Buyer).Book, id, charge).First(x => x.Terms.To == owed);
    }

    private static IEnumerable<IssuedCredit> CreditsOf(
        AgreementBook book, ChargeId id, PastCharge charge) => book.Credits.Where(x =>
        x.Seller == book.Self && x.Terms.Charge == id && x.Terms.NettedIn == charge.NettedIn);

    private static void RequireLower(Money owed, Money from)
    {
        if (owed.Currency != from.Currency || owed.Amount < 0 || owed.Amount >= from.Amount)
        {
            throw ControlProblem.Unprocessable(
                $"{from} remain of this charge, so it cannot be lowered to {owed}.",
                $"Restam {from} desta cobrança, por isso ela não pode ser reduzida para {owed}.");
        }
    }

    private Money BalanceOf(ChargeId id, PastCharge charge) =>
        CreditsOf(store.Of(charge.Line.Buyer).Book, id, charge).LastOrDefault()?.Terms.To
        ?? charge.Standing;

    private PastCharge Require(HistoryView history, ChargeId id) =>
        PastCharge.Find(history, id) is { } charge
        && charge.Line.Seller == store.Self
        && charge.Line.Buyer != store.Self
            ? charge
            : throw ControlProblem.NotFound(
                $"This node has no charge {id} that another company owed you. Copy the ID from "
                + "'tomada company statement'.",
                "Este nó não tem uma cobrança da sua empresa a outra com esse identificador.");

    /// <summary>The ledger accepts no credit from a former member that has nothing open.</summary>
    private bool NeedsTransaction(LedgerState state, ChargeId id, PastCharge charge) =>
        charge.IsOnLedger
        && (state.Members.ContainsKey(store.Self) || Obligations.Has(state, store.Self))
        && !CreditsOf(store.Of(charge.Line.Buyer).Book, id, charge).Any();

    private Period RequirePeriod(HistoryView history, ChargeId id, PastCharge charge)
    {
        if (NeedsTransaction(history.State, id, charge))
        {
            throw ControlProblem.Unprocessable(
                "This charge is still on the ledger. Lower it with the transaction CreditCdr.",
                "Esta cobrança ainda está no livro-razão. Atualize a página e tente novamente.");
        }

        if (charge.NettedIn is not { } number || history.Period(number) is not { } period)
        {
            throw ControlProblem.Unprocessable(
                "No period on this node has billed this charge, so there is nothing to credit.",
                "Nenhum período deste nó faturou esta cobrança, por isso não há o que estornar.");
        }

        CompanyId buyer = charge.Line.Buyer;
        if (charge.DisputeUntil is { } end)
        {
            throw ControlProblem.Unprocessable(
                $"{buyer} can dispute this charge until {Display.Time(end)}, which would credit it "
                + "twice. Ask that company to dispute it, or try again after that time.",
                $"{buyer} pode contestar esta cobrança até {Display.Time(end)}. Peça que a "
                + "conteste ou tente novamente depois desse prazo.");
        }

        if (node.Gaps.Possible.MayInclude(history.State, period.Until!.Value)
            && !exchange.HasFetched(buyer))
        {
            throw ControlProblem.Unprocessable(
                "This node was restored or lost data, so it may lack an earlier credit of this "
                + $"charge. Try again once it has reached the node of {buyer}.",
                "Este nó foi restaurado ou perdeu dados e pode não ter um estorno anterior. Tente "
                + $"novamente quando ele se conectar ao nó de {buyer}.");
        }

        return period;
    }

    private PriceRule? FindDiscount(HistoryView history, StatementLine line, Period period)
    {
        AgreementBook book = store.Of(line.Buyer).Book;
        ImmutableArray<AgreementSpan> spans = book.Find(book.Self, period.Number)?.Own?.Spans
            ?? book.SpansOf(book.Self, period.Until!.Value);
        return line.Kind == LineKind.Cdr
            ? new RebateLines(book, book.Self, period.Number, spans, history.CurrentOf).RuleOf(line)
            : null;
    }
}
