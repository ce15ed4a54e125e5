using System.Text.RegularExpressions;

namespace Tomada.Tidy.Tests;

/// <summary>What strangers need to know of a library that follows others' specifications.</summary>
public partial class DocumentationTests
{
    [Fact]
    public void Every_public_type_of_the_log_names_the_section_that_it_follows()
    {
        string[] types =
        [
            .. from file in Repository.Files("src/Core/Transparency", ".cs")
               from type in Types(Repository.Lines(file))
               select $"{file}: {type}",
        ];
        Assert.InRange(types.Length, 30, 300);
        Faults.AssertNone(types.Where(type => !Section().IsMatch(type)));
    }

    /// <summary>A type's own documentation, then its declaration.</summary>
    private static IEnumerable<string> Types(string[] lines)
    {
        for (int at = 0; at < lines.Length; at++)
        {
            if (!PublicType().IsMatch(lines[at]))
            {
                continue;
            }

            int first = at;
            while (first > 0 && lines[first - 1] is ['/' or '[', ..])
            {
                first--;
            }

            yield return string.Join(' ', lines[first..(at + 1)])
                .Replace(" /// ", " ", StringComparison.Ordinal);
        }
    }

    [GeneratedRegex(@"^public [a-z ]*\b(class|record|struct|enum|delegate|interface) ")]
    private static partial Regex PublicType();

    [GeneratedRegex(@"RFC 9162 section \d|C2SP [a-z-]+[,)]|C2SP [a-z-]+ \(|spec/encoding\.md, \w")]
    private static partial Regex Section();
}
