using System.CommandLine;
using Tomada.Api.Control;
using Tomada.Cli.Clearing;
using Tomada.Cli.Publish;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Primitives.Encoding;

namespace Tomada.Cli.Commands;

/// <summary><c>tomada company</c>: what a company's operator asks of its own node.</summary>
internal static class CompanyCommand
{
    private const string Help =
        """
        Publishes and settles in the company's name, through its own node. What is published under
        an id that is there already changes it.

        Example:
          tomada company sample tariff --data aratu > tariff.json
          tomada company put-tariff --data aratu tariff.json
          tomada company list --data aratu
        """;

    public static Command Create()
    {
        Command command = new("company", Help)
        {
            OpenCommand.Create(),
            SampleCommand.Create(),
            Submit("put-location", PutLocation.Codec, "Publishes or changes a site."),
            TariffCommands.Simple(),
            TariffCommands.Ocpi(),
            Submit("put-evse", PutEvse.Codec, "Publishes or changes an EVSE."),
            PublishedCommands.List(),
            PublishedCommands.Show(),
            PublishedCommands.Retire(),
            Submit(
                "set-availability",
                SetEvseAvailability.Codec,
                "Offers an EVSE to the network, or takes it back."),
            Submit(
                "withdraw-evse",
                WithdrawEvse.Codec,
                "Takes an EVSE off the ledger; its bookings stand. put-evse brings it back."),
            FreeEvse(),
            Submit(
                "set-rules",
                SetRules.Codec,
                "Votes for new network rules; a quorum puts them in force."),
            MoneyCommand.Create(),
            CdrsCommand.Create(),
            StatementCommand.Create(),
            ReconcileCommand.Create(),
            PaymentsCommand.Create(),
            Submit("close-period", ClosePeriod.Codec, "Closes the open settlement period."),
            Submit(
                "set-credit-limit",
                SetCreditLimit.Codec,
                "Limits what another company may owe this one, in place of the rules' limit."),
            PublishCommand.Create(),
            AddDevice(),
        };
        foreach (Command said in AboutDisputes().Concat(AboutPayments()))
        {
            command.Add(said);
        }

        return command;
    }

    private static Command[] AboutDisputes() =>
    [
        Submit(
            "dispute-cdr",
            DisputeCdr.Codec,
            "Says that this company does not owe a charge or penalty, or not all of it."),
        Submit("withdraw-dispute", WithdrawDispute.Codec, "Takes a dispute back."),
        Submit(
            "credit-cdr",
            CreditCdr.Codec,
            "Takes a disputed charge back; the admitted part is owed instead."),
        Submit(
            "uphold-cdr",
            UpholdCdr.Codec,
            "Stands by a disputed charge; members that are no party decide."),
        Submit("vote-dispute", VoteDispute.Codec, "Decides a dispute of two others."),
        EvidenceCommands.Seal(),
        EvidenceCommands.Open(),
    ];

    private static Command[] AboutPayments() =>
    [
        Submit("report-payment", ReportPayment.Codec, "Says that a settlement payment was made."),
        Submit("confirm-payment", ConfirmPayment.Codec, "Says that a settlement payment has come."),
        Submit(
            "deny-payment",
            DenyPayment.Codec,
            "Says that a reported payment has not come; members that are no party decide."),
        Submit("vote-payment", VotePayment.Codec, "Decides about a payment of two others."),
        Submit(
            "vote-write-off",
            VoteWriteOff.Codec,
            "Votes to write off an unpaid payment of another company; a quorum decides."),
    ];

    private static Command Submit<T>(string name, Codec<T> codec, string what)
        where T : Body
    {
        Option<DirectoryInfo> data = Options.Data();
        Argument<string> file = Content.Argument();
        Command command = new(name, $"{what} The content is {codec.Allowed}.") { data, file };
        command.SetAction(async (parsed, stop) =>
        {
            string named = parsed.GetRequiredValue(file);
            T body = Content.Read(named, content => Content.Read(content, named, codec));
            Content.RequireKnownNames(body, named);
            using ControlClient control =
                ControlClient.Open(parsed.GetRequiredValue(data).FullName);
            return Content.Tell(await control.SubmitAsync(body, stop));
        });
        return command;
    }

    private static Command FreeEvse()
    {
        Option<DirectoryInfo> data = Options.Data();
        Argument<string> evse = new("evse") { Description = "The ID of one of your EVSEs." };
        Command command = new("free-evse", """
            Ends the current reservation of an EVSE when the driver is more than 15 minutes late.
            You pay no penalty, and the eMSP owes your tariff's no-show fee until now.
            Example: tomada company free-evse dc-1 --data aratu
            """)
        {
            evse, data,
        };
        command.SetAction(async (parsed, stop) =>
        {
            using ControlClient control =
                ControlClient.Open(parsed.GetRequiredValue(data).FullName);
            return Content.Tell(await control.FreeAsync(parsed.GetRequiredValue(evse), stop));
        });
        return command;
    }

    private static Command AddDevice()
    {
        Option<DirectoryInfo> data = Options.Data();
        Argument<string> kind = new("kind") { Description = "car or station." };
        Argument<string> id = new("id") { Description = "1 to 40 characters of a-z, 0-9 and '-'." };
        Command command =
            new("add-device", "Enrols a device and prints its secret, once.") { data, kind, id };
        command.SetAction(async (parsed, stop) =>
        {
            using ControlClient control =
                ControlClient.Open(parsed.GetRequiredValue(data).FullName);
            EnrolAnswer answer = await control.EnrolAsync(
                parsed.GetRequiredValue(kind), parsed.GetRequiredValue(id), stop);
            Console.WriteLine(answer.Secret);
            return ExitCodes.Passed;
        });
        return command;
    }
}
