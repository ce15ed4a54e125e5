using System.CommandLine;
using System.Text.Json;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Cli.Publish;

/// <summary>
/// <c>tomada company put-tariff</c> and <c>put-ocpi-tariff</c>: publish a tariff.
/// </summary>
internal static class TariffCommands
{
    public static Command Simple() => Create("put-tariff", """
        Publish or update a tariff.

        The file is an OCPI 2.2.1 Tariff object, a simple tariff, or the output of 'company show'.
        The command corrects some mistakes, such as a price in quotes, and prints a note for each.

        If a price is at least ten times higher or lower than is usual in the network, the command
        publishes it only if you answer yes, or give --yes. It warns if the tariff has no price for
        some time, because that time is not sold.

        Example:
          tomada company sample tariff --data aratu > tariff.json
          tomada company put-tariff tariff.json --tax 20 --data aratu
        """, ReadSimple);

    public static Command Ocpi() => Create("put-ocpi-tariff", """
        Publish or update a tariff in the ledger's full format.

        The file is what 'tomada company show tariff' prints for an OCPI tariff, or an OCPI 2.2.1
        Tariff object. Unusual prices are handled as in put-tariff.

        Example: tomada company put-ocpi-tariff dc.json --data aratu
        """, ReadOcpi);

    private static Command Create(
        string name, string help, Func<byte[], string, Func<CompanyId>, Body> read)
    {
        Option<string> tax = TariffTax.CreateOption();
        Option<DirectoryInfo> data = Options.Data();
        Argument<string> file = Content.Argument();
        Option<bool> yes = new("--yes") { Description = "Publish even an unusual price or tax." };
        Command command = new(name, help) { data, file, tax, yes };
        command.SetAction(async (parsed, stop) =>
        {
            string folder = parsed.GetRequiredValue(data).FullName;
            string named = parsed.GetRequiredValue(file);
            Body body = Content.Read(
                named, content => read(content, named, () => Content.CompanyOf(folder)));
            Content.RequireKnownNames(body, named);
            body = TariffTax.Settle(body, parsed.GetValue(tax), isSure: parsed.GetValue(yes));
            using ControlClient control = ControlClient.Open(folder);
            await PriceDoubt.CheckAsync([body], control, parsed.GetValue(yes), stop);
            return Content.Report(await control.SubmitAsync(body, stop), Published.Describe(body));
        });
        return command;
    }

    private static Body ReadSimple(byte[] content, string name, Func<CompanyId> company)
    {
        using JsonDocument json = SavedJson.Parse(content);
        if (SavedJson.TryRead(content, PutOcpiTariff.Codec, out PutOcpiTariff? shown, out _))
        {
            return shown;
        }

        if (json.RootElement.ValueKind != JsonValueKind.Object
            || !json.RootElement.TryGetProperty("elements", out _))
        {
            return Content.Read(content, name, PutTariff.Codec);
        }

        try
        {
            return OcpiTariffContent.Read(content, name, company());
        }
        catch (UserException wrong)
        {
            throw UserException.Usage(wrong.Message);
        }
    }

    private static Body ReadOcpi(byte[] content, string name, Func<CompanyId> company) =>
        OcpiTariffContent.IsOcpi(content)
            ? OcpiTariffContent.Read(content, name, company())
            : Content.Read(content, name, PutOcpiTariff.Codec);
}
