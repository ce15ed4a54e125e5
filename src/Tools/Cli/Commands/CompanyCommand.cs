using System.CommandLine;
using Tomada.Api.Control;
using Tomada.Cli.Clearing;
using Tomada.Cli.Publish;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Primitives.Encoding;

namespace Tomada.Cli.Commands;

/// <summary><c>tomada company</c>: publishes and settles through the company's node.</summary>
internal static class CompanyCommand
{
    private const string Help =
        """
        Publish charging stations, settle payments and vote on rules.

        The commands act for your company through its running node. Publishing with an existing ID
        updates that record.

        Examples:
          tomada company sample tariff --data aratu > tariff.json
          tomada company put-tariff tariff.json --tax 20 --data aratu
          tomada company money --data aratu
        """;

    public static Command Create()
    {
        Command command = new("company", Help);
        Command[] all =
        [
            OpenCommand.Create(),
            .. Stations(),
            MoneyCommand.Create(),
            JournalCommand.Create(),
            CdrsCommand.Create(),
            PeriodCommands.Close(),
            StatementCommand.Create(),
            ReconcileCommand.Create(),
            InvoicesCommand.Create(),
            PaymentsCommand.Create(),
            BankCommand.Create(),
            .. PaymentCommands.All(),
            .. DisputeCommands.All(),
            EvidenceCommands.Seal(),
            EvidenceCommands.Open(),
            PeriodCommands.SetCreditLimit(),
            RulesCommand.Create(),
        ];
        Array.ForEach(all, command.Add);
        return command;
    }

    private static Command[] Stations() =>
    [
        SampleCommand.Create(),
        Put("put-location", PutLocation.Codec, """
            Publish or update a location.

            To get a file to start from, run 'tomada company sample location'.

            Example: tomada company put-location location.json --data aratu
            """),
        TariffCommands.Simple(),
        TariffCommands.Ocpi(),
        AddDevice(),
        Put("put-evse", PutEvse.Codec, """
            Publish or update an EVSE (a charging point).

            To get a file to start from, run 'tomada company sample evse'. Publish the location and
            the tariff first. Drivers can reserve the EVSE after you offer it with set-availability.

            Example: tomada company put-evse evse.json --data aratu
            """),
        EvseCommands.SetAvailability(),
        PublishCommand.Create(),
        PublishedCommands.List(),
        PublishedCommands.Show(),
        EvseCommands.Free(),
        EvseCommands.Withdraw(),
        PublishedCommands.Retire(),
    ];

    private static Command Put<T>(string name, Codec<T> codec, string help)
        where T : Body
    {
        Option<DirectoryInfo> data = Options.Data();
        Argument<string> file = Content.Argument();
        Command command = new(name, help) { data, file };
        command.SetAction(async (parsed, stop) =>
        {
            string named = parsed.GetRequiredValue(file);
            T body = Content.Read(named, content => Content.Read(content, named, codec));
            Content.RequireKnownNames(body, named);
            using ControlClient control = parsed.OpenControl(data);
            return Content.Report(await control.SubmitAsync(body, stop), Published.Describe(body));
        });
        return command;
    }

    private static Command AddDevice()
    {
        Option<DirectoryInfo> data = Options.Data();
        Argument<string> kind = new("kind") { Description = "car or station." };
        Argument<string> id = new("id") { Description = "1 to 40 characters of a-z, 0-9 and '-'." };
        Option<bool> sameDriver = DeviceCommand.SameDriver();
        Command command = new("add-device", """
            Enroll a car or charging station and print its secret.

            The secret is shown only once. For certificates and tokens, see 'tomada device --help'.

            Example: tomada company add-device station posto-1 --data aratu
            """)
        {
            data, kind, id, sameDriver,
        };
        command.SetAction(async (parsed, stop) =>
        {
            using ControlClient control = parsed.OpenControl(data);
            EnrollDeviceRequest device = new(
                parsed.GetRequiredValue(kind), parsed.GetRequiredValue(id),
                parsed.GetValue(sameDriver));
            EnrolAnswer answer = await control.EnrolAsync(device, stop);
            Console.WriteLine(answer.Secret);
            return ExitCodes.Passed;
        });
        return command;
    }
}
