using System.CommandLine;
using Tomada.Api.Control;
using Tomada.Cli.Publish;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Cli.Clearing;

/// <summary><c>tomada company credit-cdr</c>: lowers a charge, on the ledger or outside it.
/// </summary>
internal static class CreditCommand
{
    private const string Help =
        """
        Credit a CDR, penalty or no-show fee that you are owed.

        If the charge is disputed, the debtor then owes the amount that it admitted. Otherwise
        it owes nothing, or the amount in --to. You cannot undo this.

        If the charge has left the ledger, --to is required. You get a credit note at once, and
        refund the difference by a separate transfer.

        Examples:
          tomada company credit-cdr 5d41402a --data baoba
          tomada company credit-cdr 5d41402a --to 12.50 --data baoba
        """;

    public static Command Create()
    {
        Option<string?> to = new("--to")
        {
            HelpName = "amount",
            Description = "The amount that remains owed, in the charge's currency, such as 12.50.",
        };
        return new ActionCommand<CreditCdr>("credit-cdr", Help, CreditCdr.Codec)
        {
            Subject = Charges.Subject,
            Values = [to],
            Build = async (word, parsed, node) =>
            {
                (ChargeId id, Money total) = await FindAsync(word, node) is { } known
                    ? (ChargeId.Parse(word), known.Owed)
                    : await Charges.FindAsync(word, node);
                return parsed.GetValue(to) is { } amount
                    ? new(id, Typed.Amount("--to", amount, total.Currency))
                    : new(id);
            },
            RunOutsideLedger = AdjustAsync,
            Describe = DescribeAsync,
        }.Create();
    }

    /// <summary>Returns null for a short ID, and for another company's charge.</summary>
    private static async Task<ChargeBalanceAnswer?> FindAsync(string id, CompanyNode node)
    {
        try
        {
            return await node.Control.ChargeBalanceAsync(id, node.Stop);
        }
        catch (UserException)
        {
            return null;
        }
    }

    private static async Task<string> DescribeAsync(CreditCdr body, CompanyNode node)
    {
        Money? owed = body.Owed
            ?? (await node.Control.SessionDetailAsync($"{body.Session}", node.Stop))
                .Dispute?.Admitted;
        return $"You credited charge {Charges.ShortId(body.Session)}. The debtor owes "
            + (owed is { Amount: > 0 } ? $"{owed}." : "nothing.")
            + (await FindAsync($"{body.Session}", node) is { Period: { } period }
                ? $"\nThe payments of period {period} do not change. A later period nets the "
                    + "difference."
                : "");
    }

    private static async Task<string?> AdjustAsync(CreditCdr body, CompanyNode node)
    {
        string id = $"{body.Session}";
        if (await FindAsync(id, node) is not { IsOnLedger: false } charge)
        {
            return null;
        }

        // A repeated response to a dispute must not give away the admitted amount.
        Money owed = body.Owed ?? throw UserException.Failed(
            $"The ledger can no longer lower this charge, and {charge.Owed} of it remain. State "
            + "what the debtor still owes with --to, which can be 0.");
        (RebateAnswer refund, InvoiceAnswer[] notes, string? failure) =
            await node.Control.AdjustChargeAsync(new(id, owed), node.Stop);
        string invoices = $"tomada company invoices {refund.Period}";
        string[] lines =
        [
            $"You lowered charge {Charges.ShortId(body.Session)} to {owed}, outside the ledger.",
            refund.State is "WAITING" or "DUE" or "OVERDUE"
                ? $"The refund of {refund.Total} is due on {Display.Time(refund.Due!.Value)}, with "
                    + $"the reference {refund.Reference}. See 'tomada company payments'."
                : $"The refund of {refund.Total} needs no further transfer.",
            .. notes.Select(each => each.IssuedOn is null
                ? $"Credit note {each.Number} is a draft. Run '{invoices}' to see what it lacks."
                : $"Credit note {each.Number} is issued. Save it with '{invoices} --out DIR'."),
        ];
        return string.Join('\n', lines)
            + (failure is null ? "" : $"\nNo credit note was issued. {failure}");
    }
}
