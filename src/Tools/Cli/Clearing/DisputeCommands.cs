using System.CommandLine;
using Tomada.Cli.Publish;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Cli.Clearing;

/// <summary>The commands that open, answer and decide a dispute about a charge.</summary>
internal static class DisputeCommands
{
    private const string DisputeHelp =
        """
        Dispute a CDR, penalty or no-show fee that you owe.

        The creditor then credits or upholds the charge. Until it does, you can run the command
        again to admit a higher amount. For a penalty or fee, use the ID in 'company statement'.

        Reasons:
          less-energy   The car received less energy.
          less-time     The car was there for a shorter time.
          cable-locked  The charging station did not release the car, and billed that time.
          other-driver  Someone else charged on the driver's reservation.
          paid-there    The driver paid at the charging station.
          other-side    The other company, its charging station or its driver was the cause.
          wrong-price   The tariff is not the one that applied, or its price is unacceptable.

        Example:
          tomada company dispute-cdr 5d41402a --reason less-time --evidence log.pdf --data aratu
        """;

    private static readonly Dictionary<string, DisputeReason> s_reasons =
        Enum.GetValues<DisputeReason>().ToDictionary(NameOf);

    public static Command[] All() =>
        [Accept(), Open(), Withdraw(), CreditCommand.Create(), Uphold(), Vote()];

    public static string NameOf(DisputeReason reason) =>
        System.Text.Json.JsonNamingPolicy.KebabCaseLower.ConvertName(reason.ToString());

    private static Command Accept() => new ActionCommand<AcceptCdr>("accept-cdr", """
        Accept a CDR that your node has left to you.

        Example: tomada company accept-cdr 5d41402a --data aratu
        """, AcceptCdr.Codec)
    {
        Subject = Charges.Subject,
        Build = async (word, _, node) => new((await Charges.FindAsync(word, node)).Id.Session
            ?? throw Typed.Error($"{word} is a penalty or fee, which needs no acceptance")),
        Describe = (body, _) =>
            Task.FromResult($"You accepted CDR {Charges.ShortId(body.Session)}."),
    }.Create();

    private static Command Open()
    {
        Option<string?> reason = new("--reason")
        {
            Description = "Why you dispute the charge. Required unless you use a JSON file.",
            HelpName = "reason",
        };
        reason.AcceptOnlyFromAmong([.. s_reasons.Keys]);
        Option<string?> admit = new("--admit")
        {
            HelpName = "amount",
            Description = "The amount that you agree to pay, in the charge's currency, such as "
                + "12.50. It must be less than the total. Default: 0.",
        };
        EvidenceOptions evidence = new();
        return new ActionCommand<DisputeCdr>("dispute-cdr", DisputeHelp, DisputeCdr.Codec)
        {
            Subject = Charges.Subject,
            Values = [reason, admit, .. evidence.All],
            Build = async (word, parsed, node) =>
            {
                string why = parsed.GetValue(reason) ?? throw Typed.Error(
                    $"--reason is missing; use one of {string.Join(", ", s_reasons.Keys)}");
                Digest hash = evidence.Read(parsed);
                (ChargeId id, Money total) = await Charges.FindAsync(word, node);
                Money admitted =
                    Typed.Amount("--admit", parsed.GetValue(admit) ?? "0", total.Currency);
                return new DisputeCdr(id, s_reasons[why], hash, admitted);
            },
            Describe = async (body, node) =>
                $"You disputed charge {Charges.ShortId(body.Session)} and admitted {body.Admitted}"
                + (await FindOpenAsync(body.Session, node) is var (dispute, until)
                    ? $" of {dispute.Lowered ?? dispute.Total}.\n"
                        + MoneyCommand.NextStep(dispute, until, node.Names)
                    : "."),
        }.Create();
    }

    private static Command Withdraw() => new ActionCommand<WithdrawDispute>("withdraw-dispute", """
        Withdraw your dispute and accept the full charge.

        A charge can be disputed only once, so you cannot undo this.

        Example: tomada company withdraw-dispute 5d41402a --data aratu
        """, WithdrawDispute.Codec)
    {
        Subject = Charges.Subject,
        Build = async (word, _, node) => new((await Charges.FindAsync(word, node)).Id),
        Describe = (body, _) => Task.FromResult(
            $"You withdrew your dispute of charge {Charges.ShortId(body.Session)}. You owe the "
            + "full amount."),
    }.Create();

    private static Command Uphold()
    {
        EvidenceOptions evidence = new();
        return new ActionCommand<UpholdCdr>("uphold-cdr", """
            Reject a dispute and put the charge to a vote.

            The members that are not a party to the dispute decide it with vote-dispute.

            Example: tomada company uphold-cdr 5d41402a --evidence meter.pdf --data baoba
            """, UpholdCdr.Codec)
        {
            Subject = Charges.Subject,
            Values = [.. evidence.All],
            Build = async (word, parsed, node) =>
            {
                Digest hash = evidence.Read(parsed);
                return new UpholdCdr((await Charges.FindAsync(word, node)).Id, hash);
            },
            Describe = async (body, node) => $"You upheld charge {Charges.ShortId(body.Session)}.\n"
                + (await FindOpenAsync(body.Session, node) is var (dispute, until)
                    ? MoneyCommand.NextStep(dispute, until, node.Names)
                    : "The dispute has ended. See the result with 'tomada company cdrs'."),
        }.Create();
    }

    private static Command Vote()
    {
        VoteOptions vote = new(
            "--uphold", "Vote that the debtor owes the full charge.",
            "--credit", "Vote that the debtor owes only the amount that it admitted.");
        return new ActionCommand<VoteDispute>("vote-dispute", """
            Vote on a dispute between two other members.

            More than half of the members that are not a party decide it at once. You can change
            your vote until the dispute is decided.

            Example: tomada company vote-dispute 5d41402a --uphold --data caju
            """, VoteDispute.Codec)
        {
            Subject = Charges.Subject,
            Values = [.. vote.All],
            Build = async (word, parsed, node) =>
            {
                bool upholds = vote.Read(parsed);
                return new VoteDispute((await Charges.FindAsync(word, node)).Id, upholds);
            },
            Describe = DescribeVoteAsync,
        }.Create();
    }

    private static async Task<string> DescribeVoteAsync(VoteDispute body, CompanyNode node)
    {
        string voted = $"You voted to {(body.Upholds ? "uphold" : "credit")} charge "
            + $"{Charges.ShortId(body.Session)}.";
        if (await FindOpenAsync(body.Session, node) is not var (dispute, until))
        {
            string result = body.Upholds ? "stands" : "is credited";
            return $"{voted} The dispute is decided: the charge {result}.";
        }

        int missing = node.MajorityWithout(dispute.Debtor, dispute.Creditor)
            - dispute.Votes.Count(each => each.Upholds == body.Upholds);
        return $"{voted} {VoteOptions.MoreNeeded(missing)} Voting ends at {Display.Time(until)}.";
    }

    private static async Task<(Dispute Dispute, Timestamp Until)?> FindOpenAsync(
        ChargeId id, CompanyNode node) =>
        (await MoneyView.ReadAsync(node)).Disputes
            .Where(each => each.Dispute.Session == id).ToArray() is [var found] ? found : null;
}
