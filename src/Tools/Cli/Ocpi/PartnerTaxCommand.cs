using System.CommandLine;
using Tomada.Api.Control;
using Tomada.Common;

namespace Tomada.Cli.Ocpi;

/// <summary>Defines <c>tomada ocpi tax</c>.</summary>
internal static class PartnerTaxCommand
{
    private const string Help =
        """
        Set the tax treatment of a roaming partner's eMSP.

        It applies to the whole open month and to later sessions, and their CDRs are corrected.
        Until you set it, the node follows the law of the countries in the company details.

        Example: tomada ocpi tax hub NL-ABC --treatment reverse-charge --data aratu
        """;

    public static Command Create()
    {
        Option<DirectoryInfo> data = Options.Data();
        Argument<string> name = new("name") { Description = "The connection's name." };
        Argument<string> party = new("party") { Description = "The eMSP, such as NL-ABC." };
        Option<string> treatment = new Option<string>("--treatment")
        {
            Description = "Whether you charge the tariff's tax, or the eMSP accounts for it.",
            Required = true,
        }.AcceptOnlyFromAmong("charged", "reverse-charge");
        Option<int?> month = new("--correct")
        {
            Description = "Also correct the invoice of a closed month, such as 202701. The next "
                + "invoice credits its sessions and bills them again.",
        };
        Command command = new("tax", Help) { name, party, treatment, month, data };
        command.SetAction(async (parsed, stop) =>
        {
            using ControlClient control = parsed.OpenControl(data);
            string id = parsed.GetRequiredValue(party);
            string chosen = parsed.GetRequiredValue(treatment);
            await control.SetOutsideAsync(
                new(parsed.GetRequiredValue(name), [id], ReverseCharge: chosen != "charged",
                    CorrectMonth: parsed.GetValue(month)),
                stop);
            Console.WriteLine($"Set the tax treatment of {id} to '{chosen}'.");
            if (parsed.GetValue(month) is { } corrected)
            {
                Console.WriteLine($"The next invoice corrects its sessions of {corrected}.");
            }

            return ExitCodes.Passed;
        });
        return command;
    }
}
