using System.CommandLine;
using Tomada.Cli.Publish;
using Tomada.Common;
using Tomada.Import.Ocpi;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Settlement.Banks;

namespace Tomada.Cli.Clearing;

/// <summary>The commands that close a settlement period and limit a debtor's credit.</summary>
internal static class PeriodCommands
{
    private const string NoLimit = "none";

    public static Command Close() => new ActionCommand<ClosePeriod>("close-period", """
        Close the open settlement period.

        The ledger nets the accepted CDRs into payments, and the next period opens. In a script,
        give the period number, so that a retry cannot close the next period too. If the network
        settles by calendar month, periods close automatically and this command is rejected.

        Examples:
          tomada company close-period --data aratu
          tomada company close-period 3 --data aratu
        """, ClosePeriod.Codec)
    {
        Subject = new(
            "period",
            "The number of the period. Default: the open period.",
            "a period number",
            word => word.Length > 0 && word.All(char.IsAsciiDigit))
        {
            IsOptional = true,
        },
        Build = async (word, _, node) => new ClosePeriod(
            word.Length == 0 ? (await MoneyView.ReadAsync(node)).OpenPeriod : ParsePeriod(word)),
        Describe = async (body, node) => await DescribeClosingAsync(body, node)
            + await UnbilledNote.ReadAsync(node.Control, node.Stop),
    }.Create();

    public static Command SetCreditLimit()
    {
        Argument<string?> amount = new("amount")
        {
            Description = $"The limit, such as 5000.00, or '{NoLimit}' to remove it. Required "
                + "unless you use a file.",
            Arity = ArgumentArity.ZeroOrOne,
        };
        Argument<string?> currency = new("currency")
        {
            Description = "An ISO 4217 code, such as BRL. Required unless you use a file.",
            Arity = ArgumentArity.ZeroOrOne,
        };
        return new ActionCommand<SetCreditLimit>("set-credit-limit", """
            Limit how much another company can owe you.

            Open reservations count toward the limit. Above it, that company's drivers cannot
            reserve your EVSEs. Without a limit of your own, the network's credit limit applies.

            Examples:
              tomada company set-credit-limit br-bbb 5000.00 BRL --data aratu
              tomada company set-credit-limit br-bbb none BRL --data aratu
            """, Ledger.SetCreditLimit.Codec)
        {
            Subject = new(
                "company",
                "The ID of the debtor, such as br-bbb.",
                "a company ID such as br-bbb",
                word => CompanyId.TryParse(word, out _)),
            Values = [amount, currency],
            Build = (word, parsed, _) => Task.FromResult(
                Limit(CompanyId.Parse(word), parsed.GetValue(amount), parsed.GetValue(currency))),
            Describe = (body, node) => Task.FromResult(body.Limit is { } limit
                ? $"{node.Names[body.Debtor]} can now owe you at most "
                    + $"{new Money(limit, body.Currency)}, including reservations."
                : $"You removed your {body.Currency} credit limit for {node.Names[body.Debtor]}. "
                    + "The network's limit applies."),
        }.Create();
    }

    private static SetCreditLimit Limit(CompanyId debtor, string? amount, string? code)
    {
        if (amount is null || code is null)
        {
            throw Typed.Error(
                $"the amount or the currency is missing; write them like '{debtor} 5000.00 BRL'");
        }

        // A limit in a mistyped currency would protect nothing.
        if (!Currencies.Has(code))
        {
            throw Typed.Error($"currency: {Currencies.WhyNot(code)}");
        }

        Money most = new(LedgerLimits.CreditorLimitMax, Currency.Parse(code));
        long? limit =
            amount == NoLimit ? null : Typed.Amount("amount", amount, most.Currency).Amount;
        return limit > most.Amount
            ? throw Typed.Error($"amount: '{amount}' is too high; use at most {most}")
            : new SetCreditLimit(debtor, most.Currency, limit);
    }

    private static int ParsePeriod(string word)
    {
        try
        {
            return StatementCommand.ParsePeriod(word);
        }
        catch (FormatException wrong)
        {
            throw Typed.Error(wrong.Message);
        }
    }

    private static async Task<string> DescribeClosingAsync(ClosePeriod body, CompanyNode node)
    {
        Period period = await node.Control.PeriodAsync(body.Period, node.Stop);
        if (period.State == PeriodState.CutOff)
        {
            return $"Closed period {period.Number}. It is still being netted; see its payments "
                + "with 'tomada company money'.";
        }

        if (period.Payments.IsEmpty)
        {
            return $"Closed period {period.Number}. Nobody owes anything.";
        }

        return $"Closed period {period.Number} with "
            + $"{Display.Count(period.Payments.Length, "payment")}:"
            + string.Concat(period.Payments.Select(each => "\n  " + MoneyCommand.Line(
                PaymentReference.Of(node.Status.Network, period.Number, each.Number),
                each,
                node.Names)));
    }
}
