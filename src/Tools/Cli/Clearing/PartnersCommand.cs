using System.CommandLine;
using System.Text.Json;
using Tomada.Api.Control;
using Tomada.Cli.Publish;
using Tomada.Common;

namespace Tomada.Cli.Clearing;

/// <summary><c>tomada company bank partners</c>: the details that partners have sent.</summary>
internal static class PartnersCommand
{
    private const string Help =
        """
        Show, confirm or dismiss the details that partners have sent.

        No payment uses a partner's bank account until you confirm it. Check it first by calling a
        number that you already know. A confirmation replaces your records of that partner.

        Example: tomada company bank partners --data aratu
        """;

    private static readonly Option<DirectoryInfo> s_data = Options.Data();

    private static readonly Option<string?> s_confirm = new("--confirm")
    {
        HelpName = "id",
        Description = "Use the details with this ID. Default: none.",
    };

    private static readonly Option<string?> s_dismiss = new("--dismiss")
    {
        HelpName = "id",
        Description = "Keep your own records instead of the details with this ID. Default: none.",
    };

    public static Command Create()
    {
        Command command = new("partners", Help) { s_confirm, s_dismiss, s_data };
        command.SetAction(RunAsync);
        return command;
    }

    private static async Task<int> RunAsync(ParseResult parsed, CancellationToken stop)
    {
        string? confirmed = parsed.GetValue(s_confirm);
        string? dismissed = parsed.GetValue(s_dismiss);
        if (confirmed is not null && dismissed is not null)
        {
            throw UserException.Usage("use either --confirm or --dismiss");
        }

        using ControlClient control = parsed.OpenControl(s_data);
        CompanyDetailsClient client = new(control);
        CompanyDetailsAnswer all = await client.ReadAsync(stop);
        if ((confirmed ?? dismissed) is { } id)
        {
            all = await client.DecideAsync(new(all.Version, id, confirmed is not null), stop);
        }

        Screen.Write(string.Join('\n', all.Received.SelectMany(Describe)
            .Append($"Received the details of {Display.Count(all.Received.Length, "partner")}.")));
        return ExitCodes.Passed;
    }

    private static IEnumerable<string> Describe(ReceivedDetailsAnswer details) =>
    [
        $"{details.Company}: " + details switch
        {
            { Differs: false } => "in use",
            { Decided: true } => "you use your own records",
            { ChangesAccount: true } => "a new bank account waits for your confirmation",
            _ => "the legal details differ from yours",
        },
        $"  ID: {details.Id}",
        .. from each in details.Records
           from field in JsonSerializer.SerializeToElement(each, ControlJson.Default.CompanyRecord)
               .EnumerateObject()
           where field.Value.ValueKind == JsonValueKind.String && field.Name != "company"
           select $"  {field.Name}: {field.Value.GetString()!.ReplaceLineEndings(" ")}",
    ];
}
