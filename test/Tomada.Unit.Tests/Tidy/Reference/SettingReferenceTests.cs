using System.Globalization;
using System.Reflection;
using System.Text;
using System.Text.RegularExpressions;
using Tomada.Cli.Clearing;
using Tomada.Ledger;
using Tomada.Node.Configuration;
using Tomada.Primitives.Encoding;

namespace Tomada.Tidy.Tests.Reference;

/// <summary>Generates the pages on tomada.json and the network rules from their codecs.</summary>
public partial class SettingReferenceTests
{
    private const string ConfigurationPage = "docs/reference/configuration.md";

    [Fact]
    public void The_page_on_the_configuration_is_current() => GeneratedPage.AssertCurrent(
        ConfigurationPage, Section(typeof(NodeConfig), path: null));

    [Fact]
    public void The_examples_of_a_configuration_are_valid()
    {
        MatchCollection examples =
            JsonBlock().Matches(string.Join('\n', Repository.Lines(ConfigurationPage)));
        Assert.NotEmpty(examples);
        foreach (Match example in examples)
        {
            byte[] json = Encoding.UTF8.GetBytes(example.Groups[1].Value);
            Assert.True(NodeConfig.TryParse(json, out _, out string? why), why);
        }
    }

    [Fact]
    public void The_page_on_the_rules_is_current() => GeneratedPage.AssertCurrent(
        "docs/reference/rules.md",
        Markdown.Table(
            ["JSON field", "Option", "Default", "Range", "Description"],
            FieldsOf(typeof(Rules)).Select(RuleRow)));

    private static string[] RuleRow(RecordField field)
    {
        PropertyInfo property = PropertyOf(typeof(Rules), field);
        object? usual = property.GetValue(Rules.Default);
        RuleOption? option = RuleOption.All.SingleOrDefault(each => each.Field == field.Name);
        IEnumerable<string> bounds =
            from bound in Number().Matches(field.Allowed)
            select Units.Show(field.Name, long.Parse(bound.Value, CultureInfo.InvariantCulture));
        string range = field.Name switch
        {
            "periodTimeZone" => "a time zone",
            "reverseCharge" or "restrictedAudit" or "monthEnd" => "`true`",
            "auditors" => $"1 to {LedgerLimits.AuditorsMax} auditors, ordered by key",
            _ => string.Join(" to ", bounds),
        };
        return
        [
            $"`{field.Name}`",
            option is null ? "none" : $"`{option.Name}`",
            usual is null ? "absent" : Units.Show(field.Name, usual),
            range + (field.IsRequired ? "" : ", or absent"),
            DescriptionOf(property),
        ];
    }

    /// <summary>Returns the table of one JSON object, then those of the objects in it.</summary>
    private static string Section(Type type, string? path)
    {
        string prefix = path is null ? "" : $"{path}.";
        RecordField[] fields = [.. FieldsOf(type)];
        string table = Markdown.Table(
            ["Setting", "Required", "Allowed values", "Description"],
            from field in fields
            let shown = ListenerOf(field) ?? field
            let name = prefix + field.Name + (ListenerOf(field) is null ? "" : ".listen")
            select new[]
            {
                $"`{name}`",
                field.IsRequired ? "yes" : "no",
                IsObject(shown) ? LinkTo(name) : CommonForm().Replace(shown.Allowed, ""),
                DescriptionOf(PropertyOf(type, field)),
            });
        IEnumerable<string> inner =
            from field in fields
            where IsObject(field) && ListenerOf(field) is null
            select Section(field.Type, prefix + field.Name);
        return $"## {(path is null ? "Top level" : $"`{path}`")}\n\n{table}{string.Concat(inner)}";
    }

    /// <summary>Returns the address of an object that has nothing else, and so needs no table.
    /// </summary>
    private static RecordField? ListenerOf(RecordField field) =>
        IsObject(field) && FieldsOf(field.Type).ToArray() is [{ Name: "listen" } only]
            ? only
            : null;

    private static bool IsObject(RecordField field) =>
        field.Type.Name.EndsWith("Config", StringComparison.Ordinal);

    private static string LinkTo(string path) =>
        $"[an object](#{path.Replace(".", "", StringComparison.Ordinal).ToLowerInvariant()})";

    private static IEnumerable<RecordField> FieldsOf(Type type) =>
        (IEnumerable<RecordField>)Read(
            Read(type.GetProperty("Codec")!.GetValue(null)!, "Declaration"), "Fields");

    // Codecs are generic, and a nested object's type is known only at run time.
    private static object Read(object codec, string property) =>
        codec.GetType().GetProperty(property)!.GetValue(codec)!;

    private static PropertyInfo PropertyOf(Type type, RecordField field) => type.GetProperty(
        field.Name, BindingFlags.Public | BindingFlags.Instance | BindingFlags.IgnoreCase)!;

    private static string DescriptionOf(PropertyInfo property) => Comments.Of(property)
        ?? throw new InvalidOperationException(
            $"{property.DeclaringType}.{property.Name} has no comment.");

    [GeneratedRegex(@"```json\n(.*?)```", RegexOptions.Singleline)]
    private static partial Regex JsonBlock();

    /// <summary>The details of the forms that the page explains once, above its tables.</summary>
    [GeneratedRegex("(?<=^(IP|host):port).*| UTF-8| without control characters")]
    private static partial Regex CommonForm();

    [GeneratedRegex("[0-9]+")]
    private static partial Regex Number();
}
