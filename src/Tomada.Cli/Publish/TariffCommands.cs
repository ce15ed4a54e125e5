using System.CommandLine;
using System.Text.Json;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Cli.Publish;

/// <summary>
/// <c>tomada company put-tariff</c> and <c>put-ocpi-tariff</c>: what a company asks for its energy.
/// </summary>
internal static class TariffCommands
{
    public static Command Simple() => Create("put-tariff", $"""
        Publishes or changes a price list, and says it as people read it. One that is ten times off
        what is usual in the network is asked about first. The file is a Tariff as OCPI writes it,
        or {PutTariff.Codec.Allowed}.

        Example:
          tomada company sample tariff --data aratu > tariff.json
          tomada company put-tariff --data aratu tariff.json
        """, ReadSimple);

    public static Command Ocpi() => Create(
        "put-ocpi-tariff",
        "Publishes or changes a price list with all that OCPI knows. It may be a Tariff of OCPI. "
            + $"The content is {PutOcpiTariff.Codec.Allowed}.",
        ReadOcpi);

    private static Command Create(
        string name, string help, Func<byte[], string, Func<CompanyId>, Body> read)
    {
        Option<DirectoryInfo> data = Options.Data();
        Argument<string> file = Content.Argument();
        Option<bool> yes = new("--yes") { Description = "Asks nothing about the price." };
        Command command = new(name, help) { data, file, yes };
        command.SetAction(async (parsed, stop) =>
        {
            string folder = parsed.GetRequiredValue(data).FullName;
            string named = parsed.GetRequiredValue(file);
            (Body body, bool isOcpiFile) = Content.Read(named, content => (
                read(content, named, () => Content.CompanyOf(folder)),
                OcpiTariffContent.IsOcpi(content)));
            Content.RequireKnownNames(body, named);
            using ControlClient control = ControlClient.Open(folder);
            if (isOcpiFile && body is PutOcpiTariff put)
            {
                // OCPI's format names no version of the time zones.
                Edition edition = await Content.EditionAsync(control, stop);
                body = put with { Tariff = put.Tariff.WithZonesOf(edition) };
            }

            if (!await PriceDoubt.IsSettledAsync([body], control, parsed.GetValue(yes), stop))
            {
                throw UserException.Failed("nothing was published");
            }

            int ended = Content.Tell(await control.SubmitAsync(body, stop));
            if (ended == ExitCodes.Passed)
            {
                Console.WriteLine(PriceWords.Of(body));
            }

            return ended;
        });
        return command;
    }

    private static Body ReadSimple(byte[] content, string name, Func<CompanyId> company)
    {
        using JsonDocument json = SavedJson.Parse(content);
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
            throw new UserException(ExitCodes.Usage, wrong.Message);
        }
    }

    private static Body ReadOcpi(byte[] content, string name, Func<CompanyId> company) =>
        OcpiTariffContent.IsOcpi(content)
            ? OcpiTariffContent.Read(content, name, company())
            : Content.Read(content, name, PutOcpiTariff.Codec);
}
