using Tomada.Api.Control;

namespace Tomada.Cli.Clearing;

/// <summary>Points from the ledger's figures to the sales to roaming partners.</summary>
internal static class OutsideNote
{
    /// <summary>Returns a paragraph with what the partners owe, or an empty text.</summary>
    public static async Task<string> ReadDebtsAsync(ControlClient control, CancellationToken stop)
    {
        OutsideAnswer outside = await control.OutsideAsync(stop);

        // A party whose connection was removed has only its payments.
        string lines = string.Concat(outside.Parties.DistinctBy(each => each.Party)
            .SelectMany(each => each.Unpaid.Select(sum => (each.Party, Sum: sum)))
            .Concat(
                from each in outside.Payments
                where each.Paid != each.Total && outside.Parties.All(x => x.Party != each.Party)
                select (each.Party, Sum: each.Total - each.Paid))
            .Select(each => each.Sum.Amount < 0
                ? $"\n  {each.Party} is owed {-each.Sum}"
                : $"\n  {each.Party} owes {each.Sum}"));
        return lines.Length == 0 ? "" : $"\n\nRoaming partners, not included above:{lines}";
    }

    /// <summary>Writes to standard error, because standard output can be a file's content.
    /// </summary>
    public static async Task WarnAsync(ControlClient control, CancellationToken stop)
    {
        OutsideAnswer outside = await control.OutsideAsync(stop);
        if (outside.Parties.Length + outside.Months.Length > 0)
        {
            Console.Error.WriteLine(
                "warning: sales to roaming partners are not included; export each closed month "
                + "with 'tomada company statement YYYYMM'");
        }
    }
}
