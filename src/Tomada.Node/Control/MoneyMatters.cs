using System.Text.Json;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Node.Control;

/// <summary>What staff has an eye on beside the periods: disputes that run, and limits.</summary>
internal static class MoneyMatters
{
    /// <summary>Disputes that have not ended, with their deadlines; the soonest first.</summary>
    public static IEnumerable<(Dispute Dispute, Timestamp Until)> Disputes(LedgerState state) =>
        from dispute in state.Of(Tables.Disputes).Values
        where dispute.IsOpen
        let until = state.Of(Tables.DeadlineTimes)[
            new DeadlineSubject(DeadlineKind.Dispute, dispute.Session.ToString())]
        orderby until
        select (dispute, until);

    /// <summary>What each debtor owes a creditor that has set it a limit.</summary>
    public static IEnumerable<(DebtId Debt, Money Limit, Money Owed)> Limits(LedgerState state) =>
        from row in state.Of(Tables.CreditLimits)
        from limit in row.Value.Limits
        let debt = new DebtId(row.Key, limit.Currency)
        select (debt, limit, limit with { Amount = CreditRules.OwedIn(state, debt) });

    public static void Write(
        Utf8JsonWriter json, LedgerState state, (Dispute Dispute, Timestamp Until) each)
    {
        json.WriteStartObject();
        json.WriteString("until", each.Until.ToString());
        json.WritePropertyName("dispute");
        Dispute.Codec.WriteJson(json, each.Dispute);
        json.WriteBoolean("impossibleEnergy", EnergyCheck.IsReasonOf(each.Dispute));
        if (each.Dispute.Session.Session is { } session
            && state.Cdrs.TryGetValue(session, out Cdr? cdr))
        {
            json.WritePropertyName("cdr");
            Cdr.Codec.WriteJson(json, state.Standing(cdr));
        }

        json.WriteEndObject();
    }

    public static void Write(Utf8JsonWriter json, (DebtId Debt, Money Limit, Money Owed) each)
    {
        json.WriteStartObject();
        json.WriteString("creditor", each.Debt.Between.Creditor.Value);
        json.WriteString("debtor", each.Debt.Between.Debtor.Value);
        json.WritePropertyName("limit");
        Money.Codec.WriteJson(json, each.Limit);
        json.WritePropertyName("owed");
        Money.Codec.WriteJson(json, each.Owed);
        json.WriteBoolean("near", CreditRules.IsNear(each.Owed.Amount, each.Limit));
        json.WriteEndObject();
    }
}
