using System.Reflection;
using System.Text.RegularExpressions;
using Tomada.Audit;
using Tomada.Common;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Primitives.Encoding;

namespace Tomada.Tidy.Tests.Reference;

/// <summary>Generates the page of error codes, and checks its hand-written tables.</summary>
public partial class ErrorReferenceTests
{
    private const string Page = "docs/reference/errors.md";

    [Fact]
    public void The_page_of_errors_is_current() => GeneratedPage.AssertCurrent(
        Page,
        Section("Exit codes", "Every command exits with one of these codes.")
        + Described(typeof(ExitCodes), ExitCodeOf)
        + Section(
            "Audit exit codes",
            "When `tomada audit` finds a problem, it exits with the code of the finding's class. "
            + "With several classes, it uses the lowest code. See [Audit the log]"
            + "(../how-to/audit.md) for what to do next.")
        + Described(typeof(FindingClass), ExitCodeOf)
        + Section(
            "Transaction outcomes",
            "Every transaction in a block has an outcome. A rejected transaction stays in the "
            + "block, has no effects, and includes a [reason](#rejection-reasons).")
        + Described(typeof(OutcomeCode), field => Wire(field.Name))
        + Section(
            "Rejection reasons",
            "The reason identifies the rule that rejected a transaction. The public API returns "
            + "it as `reasonCode`, and its message in English and Portuguese as `messages`. In the "
            + "message, each name in braces stands for a value. Exports and `reasons` use a "
            + "different, fixed wording, so match on the code and not on the text.")
        + Markdown.Table(
            ["Reason", "Outcome", "Message"], Enum.GetValues<ReasonCode>().Select(ReasonRow)));

    [Fact]
    public void The_page_lists_every_reply_code_of_the_MQTT_API() => Assert.Equal(
        Enum.GetNames<ReplyCode>().Select(EnumNames.UpperSnake),
        CodesUnder("## MQTT reply codes"));

    [Fact]
    public void The_page_lists_every_problem_type_of_the_public_API() => Assert.Equal(
        Repository.Files("src/Server/PublicApi", ".cs")
            .SelectMany(file => ProblemType().Matches(string.Join('\n', Repository.Lines(file))))
            .Select(match => match.Groups[1].Value)
            .Append("status-NNN")
            .Distinct()
            .Order(StringComparer.Ordinal),
        CodesUnder("## Public API problem types").Order(StringComparer.Ordinal));

    private static string Section(string heading, string introduction) =>
        $"## {heading}\n\n{Markdown.Paragraph(introduction)}";

    private static string Described(Type type, Func<FieldInfo, string> codeOf) => Markdown.Table(
        ["Code", "Meaning"],
        from field in type.GetFields(BindingFlags.Public | BindingFlags.Static)
        orderby field.MetadataToken
        let comment = Comments.Of(field)
            ?? throw new InvalidOperationException($"{type}.{field.Name} has no comment.")
        select new[] { codeOf(field), comment });

    private static string ExitCodeOf(FieldInfo field) => $"{field.GetRawConstantValue()}";

    private static string Wire(string name) => $"`{EnumNames.UpperSnake(name)}`";

    private static string[] ReasonRow(ReasonCode code) =>
    [
        Wire(code.ToString()),
        Wire(ReasonMessages.OutcomeOf(code).ToString()),
        ReasonMessages.Template(code),
    ];

    /// <summary>Returns the first column of the table under a heading.</summary>
    private static IEnumerable<string> CodesUnder(string heading) => Repository.Lines(Page)
        .SkipWhile(line => line != heading)
        .Skip(1)
        .TakeWhile(line => !line.StartsWith('#'))
        .Where(line => line.StartsWith("| `", StringComparison.Ordinal))
        .Select(line => line.Split('`')[1]);

    /// <summary>The name that follows a problem's status, or a constant for one.</summary>
    [GeneratedRegex("""(?:\b[sS]tatus\w*,|Reason =)\s+"([a-z-]+)"[,;]""")]
    private static partial Regex ProblemType();
}
