using System.Text.RegularExpressions;

namespace Tomada.Tidy.Tests.Reference;

/// <summary>Finds the limits to which a page of the manual or a message refers.</summary>
internal static partial class NamedLimits
{
    public const string Page = "docs/reference/limits.md";

    private static readonly string[] s_otherPages = [.. Manual.Pages.Where(each => each != Page)];

    private static readonly HashSet<string> s_codes = [.. s_otherPages.SelectMany(Manual.Codes)];

    private static readonly HashSet<string> s_anchors = Manual.HeadingsLinkedFromOthers(Page);

    private static readonly HashSet<string> s_inMessages =
    [
        .. from line in Repository.Files("src", ".cs").SelectMany(Repository.Lines)
           where line.Contains("$\"", StringComparison.Ordinal)
           from Match limit in Interpolated().Matches(line)
           select limit.Groups[1].Value,
    ];

    /// <summary>The limits that a link to a section means, by the section's class.</summary>
    public static ILookup<string, string> Linked { get; } = (
        from line in Repository.Lines("test/Tomada.Unit.Tests/Tidy/Reference/linked-limits.txt")
        where !line.StartsWith('#')
        let words = line.Split(' ')
        from name in words.Skip(1)
        select (Class: words[0], Name: name)).ToLookup(each => each.Class, each => each.Name);

    public static bool IsLinked(string heading) => s_anchors.Contains(Manual.AnchorOf(heading));

    /// <summary>A name of one word, such as Period, counts only with its class.</summary>
    public static bool IsNamed(string heading, string type, string name) =>
        s_inMessages.Contains($"{type}.{name}")
        || s_codes.Contains($"{type}.{name}")
        || (s_codes.Contains(name) && name.Count(char.IsUpper) > 1)
        || (IsLinked(heading) && Linked[type].Contains(name));

    [GeneratedRegex("""\{[^{}"]*?\b(\w*Limits\.\w+)""")]
    private static partial Regex Interpolated();
}
