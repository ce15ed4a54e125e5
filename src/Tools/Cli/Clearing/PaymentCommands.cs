using System.CommandLine;
using Tomada.Cli.Publish;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Settlement.Banks;

namespace Tomada.Cli.Clearing;

/// <summary>The commands that report, confirm, deny and vote on a settlement payment.</summary>
internal static class PaymentCommands
{
    private static readonly Subject s_reference = new(
        "reference",
        "The payment reference that 'company money' shows, such as TOMADA-1a2b3c4d-3-1, or its "
            + "short form that starts with RF.",
        "a payment reference (see 'tomada company money')",
        word => ParseReference(word) is not null);

    public static Command[] All() => [Report(), Withdraw(), Confirm(), Deny(), Vote(), WriteOff()];

    /// <summary>Reads a whole reference in either form. Banks print the short one with spaces.
    /// </summary>
    internal static PaymentReference? ParseReference(string word)
    {
        string compact = word.Replace(" ", "", StringComparison.Ordinal);
        return PaymentReference.FindAll([word]).SelectMany(each => each.Readings).FirstOrDefault(
            each => word.Equals(each.ToString(), StringComparison.OrdinalIgnoreCase)
                || compact.Equals(each.Short, StringComparison.OrdinalIgnoreCase));
    }

    private static Command Report() => new ActionCommand<ReportPayment>("report-payment", """
        Report that you have made a settlement payment.

        Make the bank transfer first, with the reference as its message. If the bank returns the
        transfer, use withdraw-payment-report.

        Example: tomada company report-payment TOMADA-1a2b3c4d-3-1 --data aratu
        """, ReportPayment.Codec)
    {
        Subject = s_reference,
        Build = async (word, _, node) =>
        {
            PaymentReference reference = (await FindAsync(word, node)).Reference;
            return new ReportPayment(reference.Period, reference.Number, reference.Hash);
        },
        Describe = async (body, node) =>
        {
            (PaymentReference reference, Payment payment) =
                await ReadAsync(body.Period, body.Number, node);
            return $"You reported payment {reference} of {payment.Amount}.\n"
                + (payment.State == PaymentState.Overdue ? "It stays overdue" : "It stays open")
                + $" until {node.Names[payment.To]} confirms it.";
        },
    }.Create();

    private static Command Withdraw() => new ActionCommand<WithdrawPaymentReport>(
        "withdraw-payment-report", """
        Withdraw your report of a payment that did not go through.

        You can then pay and report again. If the payment is late or was denied, it becomes overdue,
        and stays so until the creditor confirms it or the other members vote that it was paid.

        Example: tomada company withdraw-payment-report TOMADA-1a2b3c4d-3-1 --data aratu
        """, WithdrawPaymentReport.Codec)
    {
        Subject = s_reference,
        Build = async (word, _, node) =>
        {
            PaymentReference reference = (await FindAsync(word, node)).Reference;
            return new WithdrawPaymentReport(reference.Period, reference.Number);
        },
        Describe = async (body, node) =>
        {
            (PaymentReference reference, Payment payment) =
                await ReadAsync(body.Period, body.Number, node);
            return $"You withdrew your report of payment {reference} of {payment.Amount}.\n"
                + (payment.State == PaymentState.Overdue ? "It is overdue. " : "")
                + "Pay it again, and then report it with 'tomada company report-payment'.";
        },
    }.Create();

    private static Command Confirm() => new ActionCommand<ConfirmPayment>("confirm-payment", """
        Confirm that you have received a settlement payment.

        Check your bank account first, because you cannot undo a confirmation. You do not have to
        wait for the debtor's report.

        Example: tomada company confirm-payment TOMADA-1a2b3c4d-3-1 --data baoba
        """, ConfirmPayment.Codec)
    {
        Subject = s_reference,
        Build = async (word, _, node) =>
        {
            (PaymentReference reference, Payment payment) = await FindAsync(word, node);
            return new ConfirmPayment(
                reference.Period, reference.Number, payment.ReferenceHash ?? reference.Hash);
        },
        Describe = async (body, node) =>
        {
            (PaymentReference reference, Payment payment) =
                await ReadAsync(body.Period, body.Number, node);
            Period period = await node.Control.PeriodAsync(body.Period, node.Stop);
            return $"You confirmed payment {reference} of {payment.Amount} from "
                + $"{node.Names[payment.From]}."
                + (period.State == PeriodState.Final ? $"\nPeriod {body.Period} is final." : "");
        },
    }.Create();

    private static Command Deny()
    {
        EvidenceOptions evidence = new();
        return new ActionCommand<DenyPayment>("deny-payment", """
            Deny that a reported payment has arrived.

            The members that are not a party to the payment decide it with vote-payment.

            Example:
              tomada company deny-payment TOMADA-1a2b3c4d-3-1 --evidence bank.pdf --data baoba
            """, DenyPayment.Codec)
        {
            Subject = s_reference,
            Values = [.. evidence.All],
            Build = async (word, parsed, node) =>
            {
                Digest hash = evidence.Read(parsed);
                PaymentReference reference = (await FindAsync(word, node)).Reference;
                return new DenyPayment(reference.Period, reference.Number, hash);
            },
            Describe = async (body, node) =>
            {
                (PaymentReference reference, Payment payment) =
                    await ReadAsync(body.Period, body.Number, node);
                return $"You denied receiving payment {reference} of {payment.Amount}.\n"
                    + (payment.State == PaymentState.Overdue
                        ? "It counts as unpaid and overdue."
                        : "The other members now decide with 'tomada company vote-payment'.");
            },
        }.Create();
    }

    private static Command Vote()
    {
        VoteOptions vote = new(
            "--paid", "Vote that the creditor has received the money.",
            "--unpaid", "Vote that the creditor has not received the money.");
        return new ActionCommand<VotePayment>("vote-payment", """
            Vote on a contested payment between two other members.

            A payment is contested if the creditor denied it or did not confirm it in time. You can
            change your vote until the payment is decided.

            Example: tomada company vote-payment TOMADA-1a2b3c4d-3-1 --paid --data caju
            """, VotePayment.Codec)
        {
            Subject = s_reference,
            Values = [.. vote.All],
            Build = async (word, parsed, node) =>
            {
                bool isPaid = vote.Read(parsed);
                PaymentReference reference = (await FindAsync(word, node)).Reference;
                return new VotePayment(reference.Period, reference.Number, isPaid);
            },
            Describe = async (body, node) =>
                $"You voted that payment {ReferenceOf(body.Period, body.Number, node)} "
                + $"{(body.IsPaid ? "was" : "was not")} made.\n"
                + VoteResult(await UnpaidAsync(body.Period, body.Number, node), body.IsPaid, node),
        }.Create();
    }

    private static string VoteResult(UnpaidPayment? unpaid, bool isPaid, CompanyNode node)
    {
        if (unpaid is not { Contest: { } contest, Payment: var payment })
        {
            return "The vote is decided: the payment counts as confirmed.";
        }

        if (contest.Denial is null)
        {
            return "The creditor has not denied it, so the votes are counted at the deadline.";
        }

        if (contest.EndedAt is not null && !isPaid)
        {
            return "The payment counts as unpaid and overdue.";
        }

        return VoteOptions.MoreNeeded(node.MajorityWithout(payment.From, payment.To)
            - contest.Votes.Count(each => each.IsPaid == isPaid));
    }

    private static Command WriteOff()
    {
        Option<bool> withdraw = new("--withdraw") { Description = "Withdraw your earlier vote." };
        return new ActionCommand<VoteWriteOff>("vote-write-off", """
            Vote to write off a payment that will never be made.

            Every member except the debtor can vote. When a quorum has voted, the payment is closed
            and the creditor bears the loss. You cannot undo a write-off.

            If the debtor owed the money to other companies before netting, the quorum shares the
            loss among them instead. You can then vote on each share.

            Example: tomada company vote-write-off TOMADA-1a2b3c4d-3-1 --data baoba
            """, VoteWriteOff.Codec)
        {
            Subject = s_reference,
            Values = [withdraw],
            Build = async (word, parsed, node) =>
            {
                PaymentReference reference = (await FindAsync(word, node)).Reference;
                return new(reference.Period, reference.Number, !parsed.GetValue(withdraw));
            },
            Describe = DescribeWriteOffAsync,
        }.Create();
    }

    private static async Task<string> DescribeWriteOffAsync(VoteWriteOff body, CompanyNode node)
    {
        (PaymentReference reference, Payment payment) =
            await ReadAsync(body.Period, body.Number, node);
        if (!body.Approves)
        {
            return $"You withdrew your vote to write off payment {reference}.";
        }

        string voted = $"You voted to write off payment {reference} of {payment.Amount}.\n";
        if (payment.State == PaymentState.Returned)
        {
            return $"{voted}The loss is now shared among the companies that "
                + $"{node.Names[payment.From]} owed. 'tomada company money' lists the payments "
                + "that replace this one.";
        }

        if (await UnpaidAsync(body.Period, body.Number, node) is not { } unpaid)
        {
            return $"{voted}The payment is written off. {node.Names[payment.To]} bears the loss.";
        }

        int needed = Math.Min(
            Governance.QuorumOf(node.Status.Members.Length), node.MembersExcept(payment.From));
        return voted + VoteOptions.MoreNeeded(needed - unpaid.WriteOffVotes.Length);
    }

    private static async Task<(PaymentReference Reference, Payment Payment)> FindAsync(
        string word, CompanyNode node)
    {
        PaymentReference typed = ParseReference(word)!;
        int open = (await MoneyView.ReadAsync(node)).OpenPeriod;
        if (typed != ReferenceOf(typed.Period, typed.Number, node))
        {
            throw Unknown("belongs to another network");
        }

        if (typed.IsRebate && typed.Period > open)
        {
            throw Typed.Error(
                $"the reference '{word}' belongs to a roaming partner; import your bank statement, "
                + "or record it in the staff app under Finance > Roaming partners");
        }

        if (typed.IsRebate)
        {
            throw Typed.Error(
                $"the reference '{word}' belongs to a rebate or a credit; import your bank "
                + "statement, or record it in the staff app under Finance > Month end");
        }

        return typed.Period < open
            ? await ReadAsync(typed.Period, typed.Number, node)
            : throw Unknown($"names period {typed.Period}, which is not closed yet");

        Exception Unknown(string why) => Typed.Error(
            $"the reference '{word}' {why}; list the open payments with 'tomada company money'");
    }

    private static async Task<(PaymentReference Reference, Payment Payment)> ReadAsync(
        int period, int number, CompanyNode node)
    {
        PaymentReference reference = ReferenceOf(period, number, node);
        Period closed = await node.Control.PeriodAsync(period, node.Stop);
        return (reference, closed.Payments.ElementAtOrDefault(number - 1) ?? throw Typed.Error(
            $"there is no payment {reference}; list the open ones with 'tomada company money'"));
    }

    private static async Task<UnpaidPayment?> UnpaidAsync(
        int period, int number, CompanyNode node) =>
        (await MoneyView.ReadAsync(node)).Unpaid
            .FirstOrDefault(each => (each.Period, each.Payment.Number) == (period, number));

    private static PaymentReference ReferenceOf(int period, int number, CompanyNode node) =>
        PaymentReference.Of(node.Status.Network, period, number);
}
