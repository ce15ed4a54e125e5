using System.Globalization;
using Tomada.Api.Control;
using Tomada.Common;

namespace Tomada.Node.Control.Notifications;

/// <summary>
/// Writes a notification for people. Users and other companies can influence only the message of a
/// problem.
/// </summary>
internal static class NotificationText
{
    public static string ForEmail(NotificationData data) => Write(data, ToLine);

    public static string ForChat(NotificationData data) => Write(data, ToCode);

    /// <summary>Keeps a message on one line, so that it cannot pose as a second problem.</summary>
    public static string ToLine(string text) =>
        string.Concat(text.ReplaceLineEndings(" ").Where(each => !char.IsControl(each)));

    /// <summary>
    /// Slack and Mattermost share no escape syntax, but neither formats a code span. Mentions and
    /// links can work even there, so their characters are replaced or split by an invisible space.
    /// </summary>
    private static string ToCode(string text) => "`" + ToLine(text)
        .Replace('`', '\'').Replace('<', '‹').Replace('>', '›')
        .Replace("@", "@\u200B", StringComparison.Ordinal)
        .Replace("://", ":\u200B//", StringComparison.Ordinal) + "`";

    private static string Write(NotificationData data, Func<string, string> quote)
    {
        int count = data.Problems.Length + data.Resolved.Length;
        string[] paragraphs =
        [
            count == 0
                ? $"This is a test from the node of {data.Company}. Notifications work."
                : $"The node of {data.Company} reports {Display.Count(count, "change")}.",
            .. data.Problems.Select(each => Describe(each, each.Severity) + ListFacts(each)),
            .. data.Resolved.Select(each => Describe(each, "resolved, was critical")),
            "The staff app lists all open problems. The runbook explains each code.",
        ];
        return string.Join("\n\n", paragraphs);

        string Describe(HealthProblemAnswer problem, string state) =>
            $"{problem.Code} ({state}, since {problem.Since})\n  {quote(problem.Message)}";
    }

    private static string ListFacts(HealthProblemAnswer problem)
    {
        (string Name, string? Value)[] facts =
        [
            ("Amount", problem.Amount?.ToString()),
            ("Deadline", problem.Deadline?.ToDateTimeOffset()
                .ToString("ddd yyyy-MM-dd HH:mm 'UTC'", CultureInfo.InvariantCulture)),
            ("Open", problem.Link),
        ];
        return string.Concat(
            facts.Where(each => each.Value is not null).Select(x => $"\n  {x.Name}: {x.Value}"));
    }
}
