using System.CommandLine;
using Tomada.Api.Control;
using Tomada.Cli.Publish;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Node.Roaming.SignedValues;
using Tomada.Primitives;
using Tomada.Settlement.Banks;

namespace Tomada.Cli.Clearing;

/// <summary><c>tomada company money</c>: positions, payments, disputes and credit limits.</summary>
internal static class MoneyCommand
{
    public static Command Create()
    {
        Option<DirectoryInfo> data = Options.Data();
        Option<FileInfo?> json =
            new("--json") { Description = "Also write the result to this file as JSON." };
        Command command = new("money", """
            Show balances, open payments, disputes and credit limits.

            It starts with the result of the open settlement period if it were closed now. A
            forecast adds the CDRs that are not accepted yet and the sessions in progress. Payments
            and disputes are listed with the reference or ID that the other commands take.

            Example: tomada company money --data aratu
            """)
        {
            data, json,
        };
        command.SetAction(async (parsed, stop) =>
        {
            using ControlClient control = parsed.OpenControl(data);
            MoneyOverviewAnswer money = await control.MoneyAsync(stop);
            CompanyNode node = await CompanyNode.ReadAsync(control, stop);
            Screen.Write(
                string.Join('\n', Lines(new MoneyView(money), node.Status.Network, node.Names))
                + await OutsideNote.ReadDebtsAsync(control, stop)
                + await UnbilledNote.ReadAsync(control, stop));
            if (parsed.GetValue(json) is { } file)
            {
                await JsonFile.WriteAsync(
                    file, money, ControlJson.Default.MoneyOverviewAnswer, stop);
            }

            return ExitCodes.Passed;
        });
        return command;
    }

    internal static IEnumerable<string> Lines(MoneyView money, string network, CompanyNames names)
    {
        MoneyOverviewAnswer overview = money.Overview;
        Position[] unaccepted = overview.Unaccepted;
        bool willChange = unaccepted.Length > 0 || overview.Running.Length > 0;
        string end = overview.CutOff is { } cutOff
            ? $" and ends at {Display.Time(cutOff)}"
            : "";
        Position[] positions = overview.Positions;
        return
        [
            $"Period {money.OpenPeriod} opened at {Display.Time(overview.From)}{end}. "
                + "If it closed now:",
            .. positions.Length == 0 ? ["  Nobody owes anything."] : Positions(positions, names),
            .. from each in overview.Payments
               select $"  {names[each.From]} would pay {names[each.To]} {each.Amount}",
            .. Section("Not accepted yet, and not included above", Positions(unaccepted, names)),
            .. Section(
                "Forecast, including unaccepted CDRs and sessions in progress",
                Positions(willChange ? overview.Forecast : [], names)),
            .. Section(
                "Open payments",
                money.Unpaid.SelectMany(each => Lines(each, network, names))
                    .Select(line => $"  {line}")),
            .. Section(
                "Open disputes",
                money.Disputes.SelectMany(each => Lines(each.Dispute, each.Until, names))),
            .. Section(
                "Credit limits (amounts include reservations)",
                from each in money.Limits
                select $"  {names[each.Debtor]} owes {names[each.Creditor]} {each.Owed} of at "
                    + $"most {each.Limit}"),
        ];
    }

    /// <summary>Describes a payment in one line, and its state in indented lines.</summary>
    internal static IEnumerable<string> Lines(
        UnpaidPayment unpaid, string network, CompanyNames names)
    {
        Payment payment = unpaid.Payment;
        yield return Line(
            PaymentReference.Of(network, unpaid.Period, payment.Number), payment, names);
        yield return payment switch
        {
            { ReferenceHash: null } => "  Not reported as paid yet.",
            _ when unpaid.Contest?.ReportedAgainAt is not null =>
                "  Reported as paid again. It counts as overdue until it is confirmed.",
            { State: PaymentState.Overdue } =>
                "  Reported as paid, but found unpaid. It counts as overdue.",
            _ => "  Reported as paid, but not confirmed yet.",
        };
        if (payment.Kind == PaymentKind.Direct)
        {
            yield return "  Not netted, because the debtor is overdue or no longer a member.";
        }

        if (unpaid.OverdueSince is { } due)
        {
            yield return $"  OVERDUE since {Display.Time(due)}.";
        }

        if (unpaid.Contest?.Denial is not null && payment.ReferenceHash is not null)
        {
            yield return $"  {names[payment.To]} denies that it was paid.";
        }

        foreach (PaymentVote vote in unpaid.Contest?.Votes ?? [])
        {
            yield return $"  {names[vote.Company]} voted {(vote.IsPaid ? "paid" : "unpaid")}.";
        }

        if (unpaid.WriteOffVotes.Length > 0)
        {
            yield return $"  Votes to write it off: {names.List(unpaid.WriteOffVotes)}.";
        }
    }

    internal static string Line(PaymentReference reference, Payment payment, CompanyNames names) =>
        $"{reference}: {names[payment.From]} pays {names[payment.To]} {payment.Amount}"
        + (payment.State == PaymentState.SetOff ? " by set-off, so no money moves" : "");

    /// <summary>Describes who must act next in an open dispute, and by when.</summary>
    internal static string NextStep(Dispute dispute, Timestamp until, CompanyNames names) =>
        dispute.State == DisputeState.AwaitsOwner
            ? $"{names[dispute.Creditor]} must credit or uphold the charge by "
                + $"{Display.Time(until)}."
            : $"The other members can vote until {Display.Time(until)}. Without a decision, "
                + (dispute.Plausible is { } most
                    ? $"the charge drops to {(dispute.IsProven ? dispute.Admitted : most)}."
                    : "the charge stands.");

    private static IEnumerable<string> Lines(Dispute dispute, Timestamp until, CompanyNames names)
    {
        string reason = dispute switch
        {
            _ when EnergyCheck.IsReasonOf(dispute) =>
                "the EVSE cannot deliver that energy in that time",
            _ when SignedValueEvidence.IsReasonOf(dispute) =>
                "the signed meter values do not prove the energy (see 'tomada meter show')",
            _ => DisputeCommands.NameOf(dispute.Reason),
        };
        return
        [
            $"  {Charges.ShortId(dispute.Session)}: {names[dispute.Debtor]} admits "
                + $"{dispute.Admitted} of {dispute.Lowered ?? dispute.Total}",
            $"    Reason: {reason}.",
            .. dispute.Undisputed is { } netted
                ? [$"    {netted} is netted while the dispute is open."]
                : (string[])[],
            $"    {NextStep(dispute, until, names)}",
            .. from vote in dispute.Votes
               select $"    {names[vote.Company]} voted to {(vote.Upholds ? "uphold" : "credit")}.",
        ];
    }

    private static string[] Section(string title, IEnumerable<string> lines) =>
        lines.ToArray() is { Length: > 0 } all ? ["", $"{title}:", .. all] : [];

    private static IEnumerable<string> Positions(Position[] positions, CompanyNames names) =>
        positions.Select(each => each.Net.Amount < 0
            ? $"  {names[each.Company]} owes {-each.Net}"
            : $"  {names[each.Company]} is owed {each.Net}");
}
