using Tomada.Api.Control;
using Tomada.Ledger;
using Tomada.Node.Common;
using Tomada.Settlement.Banks.Matching;

namespace Tomada.Node.Bank;

/// <summary>Stores a person's decision on a bank entry or a payment.</summary>
internal static class BankDecisions
{
    /// <summary>Applies a decision, and returns its description for the audit log.</summary>
    /// <exception cref="ControlProblemException">The decision is invalid.</exception>
    public static string Apply(BankSession session, BankDecisionRequest request)
    {
        if (request.Action is not ("ACCEPT" or "DISMISS" or "RELEASE" or "UNDO"))
        {
            throw ControlProblem.Invalid(
                "action", request.Action, "ACCEPT, DISMISS, RELEASE or UNDO");
        }

        if (request.KeptBy is not (null or "BANK" or "PAYEE"))
        {
            throw ControlProblem.Invalid("keptBy", request.KeptBy, "BANK or PAYEE");
        }

        bool isEntry = request.Action == "ACCEPT"
            || (request.Action != "RELEASE" && JournalEntry.IsId(request.Subject));
        string subject = isEntry ? OnEntry(session, request) : OnPayment(session, request);
        return $"{request.Action} {subject} {request.KeptBy}".TrimEnd();
    }

    private static string OnEntry(BankSession session, BankDecisionRequest request)
    {
        JournalEntry entry = session.Journal.Find(request.Subject) ?? throw ControlProblem.NotFound(
            $"The bank journal has no entry '{ControlProblem.Shorten(request.Subject)}'. Copy the "
            + "ID from 'tomada company bank review'.",
            "O lançamento não foi encontrado. Atualize a página.");
        PaymentId[]? assigned = request.Action switch
        {
            "ACCEPT" => Check(session, entry, request.References ?? []),
            "DISMISS" => [],
            _ => null,
        };
        session.Journal.Decide(entry.Id, assigned, session.Ledger.Now);
        return string.Join(' ', [entry.Id, .. (assigned ?? []).Select(each => each.ToString())]);
    }

    private static PaymentId[] Check(BankSession session, JournalEntry entry, string[] references)
    {
        if (references.Length is 0 or > BankJournalLimits.EntryPaymentsMax)
        {
            throw ControlProblem.Invalid(
                "references", string.Join(' ', references),
                $"1 to {BankJournalLimits.EntryPaymentsMax} payment references",
                $"de 1 a {BankJournalLimits.EntryPaymentsMax} pagamentos");
        }

        OwnPayment[] payments = [.. references.Select(session.Require).Distinct()];
        return PaymentMatching.CheckAssignment(entry, payments) switch
        {
            null => [.. payments.Select(each => each.Id)],
            EntryProblem.OtherCurrency => throw ControlProblem.Unprocessable(
                $"Entry {entry.Id} states no amount in {payments[0].Payment.Amount.Currency}. If "
                + "it pays the payment in full, dismiss it and use 'tomada company report-payment' "
                + "or 'confirm-payment'.",
                $"O lançamento não informa um valor em {payments[0].Payment.Amount.Currency}. Se "
                + "ele quita o pagamento, ignore-o e registre o pagamento na aba Pagamentos."),
            _ => throw ControlProblem.Unprocessable(
                $"Entry {entry.Id} cannot pay payments in both directions or in several "
                + "currencies. Choose payments of one direction and currency.",
                "Escolha pagamentos da mesma moeda, todos a pagar ou todos a receber."),
        };
    }

    private static string OnPayment(BankSession session, BankDecisionRequest request)
    {
        OwnPayment own = session.Require(request.Subject);
        PaymentNotes notes = session.Journal.NotesOf(own.Id);
        session.Journal.SetNotes(own.Id, request.Action switch
        {
            "RELEASE" => notes with { Released = Release(session, request).Situation },
            "DISMISS" => notes with
            {
                Dismissed = session.Match().Payments
                    .FirstOrDefault(each => each.Own.Id == own.Id)?.Evidence,
            },
            _ => notes with { Dismissed = null, Released = null },
        });
        return own.Reference.ToString();
    }

    /// <summary>If only a part came back, the amount of another transfer depends on who kept the
    /// rest. Where a bank did, the transfer and its return are dismissed.</summary>
    private static PaymentMatch Release(BankSession session, BankDecisionRequest request)
    {
        PaymentMatch match = session.RequireOwed(request.Subject);
        if (match is not { Result: MatchResult.Returned, Booked.Amount: > 0 }
            || request.KeptBy == "PAYEE")
        {
            return match;
        }

        if (request.KeptBy is null)
        {
            throw ControlProblem.Unprocessable(
                $"{match.Booked} of this payment did not come back. Ask your bank who kept it. "
                + "Then add --kept-by bank to pay all again, or --kept-by payee to pay the rest.",
                $"{match.Booked} deste pagamento não voltaram. Informe quem ficou com esse valor.");
        }

        // Another download can list the same entries again, and they count once these are gone.
        while (!match.Shares.IsEmpty)
        {
            Dismiss(session, match);
            match = session.RequireOwed(request.Subject);
        }

        return match;
    }

    private static void Dismiss(BankSession session, PaymentMatch match)
    {
        HashSet<string> entries = [.. match.Shares.Select(each => each.Entry.Id)];
        if (match.HasPending || session.Match().Payments.Any(other => other.Own.Id != match.Own.Id
            && other.Shares.Any(each => entries.Contains(each.Entry.Id))))
        {
            throw ControlProblem.Unprocessable(
                "An entry of this payment is pending, or also belongs to another payment. Decide "
                + "on that entry first.",
                "Um lançamento deste pagamento está pendente ou pertence também a outro.");
        }

        foreach (string entry in entries)
        {
            session.Journal.Decide(entry, [], session.Ledger.Now);
        }
    }
}
