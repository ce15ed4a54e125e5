using System.Text.RegularExpressions;
using Tomada.Charging;

namespace Tomada.Tidy.Tests;

/// <summary>A session's state has one owner, and each cause of a hold is explained.</summary>
public class SessionStateTests
{
    /// <summary>Outside its project, the compiler already rejects the assignments.</summary>
    [Theory]
    [InlineData("src/Core/Charging", @"(?<!\w\? )\b(State|Hold|EmspWait|LegacyReview) =( |$)")]
    [InlineData("src", @"new CpoSession\(|CpoSession\?? \w+ = new\(")]
    public void Only_the_lifecycle_sets_the_state_of_a_session(string folder, string pattern) =>
        Faults.AssertNone(
            from file in Repository.Files(folder, ".cs")
            where Path.GetFileName(file) != "SessionLifecycle.cs"
            from line in Repository.Lines(file)
            where Regex.IsMatch(line, pattern)
            select $"{file} should apply a CpoEvent: {line.Trim()}");

    [Fact]
    public void Each_hold_code_is_in_the_manual_and_in_the_staff_app()
    {
        string guide = string.Concat(Repository.Lines("docs/how-to/review-sessions.md"));
        string texts = string.Concat(Repository.Lines("web/company/src/sessions/holds.texts.ts"));
        foreach (HoldCode code in Enum.GetValues<HoldCode>().Except([HoldCode.Other]))
        {
            string name = HoldCause.NameOf(code);
            Match entry = Regex.Match(texts, $@"'cause.{name}': \[.*?\]");

            Assert.Contains($"`{name}`", guide, StringComparison.Ordinal);
            Assert.True(entry.Success, $"The staff app has no text for {name}.");
            Assert.All(entry.Value.Split('{').Skip(1), rest => Assert.Contains(
                $"{{{rest.Split('}')[0]}}}", HoldSentences.TemplateOf(code),
                StringComparison.Ordinal));
        }
    }
}
