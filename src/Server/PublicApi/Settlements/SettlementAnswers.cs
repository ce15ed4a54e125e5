using System.Globalization;
using Tomada.Api.Public;
using Tomada.Ledger;
using Tomada.Node.PublicApi.Privacy;
using Tomada.Node.Statements;
using Tomada.Node.Storage.History;
using Tomada.Primitives.Encoding;
using Tomada.Settlement.Statements;

namespace Tomada.Node.PublicApi.Settlements;

/// <summary>Answers about settlement periods.</summary>
internal static class SettlementAnswers
{
    /// <summary>What a period is called outside.</summary>
    public static string Name(int period) => period.ToString(CultureInfo.InvariantCulture);

    /// <summary>With who owed whom, which is too much for each of a list.</summary>
    public static SettlementAnswer Whole(HistoryView history, Period period) =>
        Of(history, period) with
        {
            Debts = history.Index.Read(connection => PairDebtRows.Of(connection, period))
                ?.Select(each => new DebtAnswer(each.Debtor, each.Creditor, each.Amount)),
        };

    /// <summary>Returns the lines that the companies' statements have for a period.</summary>
    public static SettlementItemAnswer[] Items(
        HistoryView history, int period, ChargePage page, Visitor? visitor = null) =>
    [
        .. from source in page.Sources
           from claim in StatementPages.Claims(
               history, source, null, null, (settledIn, _) => settledIn == period)
           let line = StatementLine.Of(claim)
           where line.Debtor != line.Creditor
           // The ID would lead from the end of a session to its trip.
           let id = source.Trip is { } trip && visitor?.Withholds(trip.Trip.Id) == true
               ? ""
               : line.Id
           select new SettlementItemAnswer(
               EnumNames.UpperSnake($"{line.ChargeKind}"), id, line.Debtor, line.Creditor,
               line.Total, line.Time, line.Corrects?.Total,
               line.Corrects?.Period is { } earlier ? Name(earlier) : null),
    ];

    public static SettlementAnswer Of(HistoryView history, Period period)
    {
        string[] currencies = [.. period.Positions
            .Select(each => each.Net.Currency.Code).Distinct(StringComparer.Ordinal)];
        return new(
            Name(period.Number),
            period.State,
            currencies.FirstOrDefault(string.Empty),
            currencies,
            period.From,
            period.Until,
            period.Positions.Select(each => LedgerRecord.Of(Position.Codec, each)),
            period.Payments.Select(each => new PaymentAnswer(
                each.Number, each.From, each.To, each.Amount, each.State, each.ReferenceHash,
                each.Kind)),
            history.Closing(period.Number),
            Debts: null,
            period.Month,
            period.TimeZone);
    }
}
