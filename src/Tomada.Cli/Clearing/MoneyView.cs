using System.Text.Json;
using Tomada.Cli.Publish;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Cli.Clearing;

/// <summary>A payment of a closed period that is still owed.</summary>
/// <param name="Period">Its period.</param>
/// <param name="Payment">Its parties, amount and state.</param>
/// <param name="OverdueSince">Null while it is not overdue.</param>
/// <param name="Contest">The denial and the votes, if there are any.</param>
/// <param name="WriteOffVotes">The members that voted to write it off.</param>
internal sealed record UnpaidPayment(
    int Period,
    Payment Payment,
    Timestamp? OverdueSince,
    PaymentContest? Contest,
    CompanyId[] WriteOffVotes);

/// <summary>
/// Reads the control API's response about money. A node of an earlier release omits some lists,
/// which then count as empty.
/// </summary>
internal sealed class MoneyView(JsonElement money)
{
    public int OpenPeriod => money.GetProperty("period").GetInt32();

    public IEnumerable<UnpaidPayment> Unpaid =>
        from period in List("unpaid", Period.Codec)
        from payment in period.Payments
        where payment.IsOpen
        let open = Find("open", period.Number, payment.Number)
        select new UnpaidPayment(
            period.Number,
            payment,
            TimeOf(Find("overdue", period.Number, payment.Number), "due"),
            Field(open, "contest") is { } contest
                ? CompanyNode.Read(contest, PaymentContest.Codec)
                : null,
            [.. Items(open, "writeOffVotes").Select(each => CompanyId.Parse(each.GetString()!))]);

    /// <summary>The open disputes with their deadlines, the earliest first.</summary>
    public IEnumerable<(Dispute Dispute, Timestamp Until)> Disputes =>
        from open in Items(money, "disputes")
        select (CompanyNode.Read(open.GetProperty("dispute"), Dispute.Codec),
            TimeOf(open, "until")!.Value);

    public IEnumerable<(CompanyId Debtor, CompanyId Creditor, Money Owed, Money Limit)> Limits =>
        from limit in Items(money, "limits")
        select (
            CompanyNode.Read(limit.GetProperty("debtor"), CompanyId.Codec),
            CompanyNode.Read(limit.GetProperty("creditor"), CompanyId.Codec),
            CompanyNode.Read(limit.GetProperty("owed"), Money.Codec),
            CompanyNode.Read(limit.GetProperty("limit"), Money.Codec));

    public static async Task<MoneyView> ReadAsync(CompanyNode node) =>
        new(await node.Control.MoneyAsync(node.Stop));

    public T[] List<T>(string name, Codec<T> codec) =>
        [.. Items(money, name).Select(each => CompanyNode.Read(each, codec))];

    public Timestamp? Time(string name) => TimeOf(money, name);

    private static JsonElement? Field(JsonElement json, string name) =>
        json.ValueKind == JsonValueKind.Object && json.TryGetProperty(name, out JsonElement value)
            ? value
            : null;

    private static JsonElement[] Items(JsonElement json, string name) =>
        Field(json, name) is { } list ? [.. list.EnumerateArray()] : [];

    private static Timestamp? TimeOf(JsonElement json, string name) =>
        Field(json, name) is { } time ? CompanyNode.Read(time, Timestamp.Codec) : null;

    private JsonElement Find(string list, int period, int payment) =>
        Items(money, list).FirstOrDefault(each =>
            each.GetProperty("period").GetInt32() == period
            && each.GetProperty("payment").GetProperty("number").GetInt32() == payment);
}
