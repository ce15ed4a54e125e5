using System.Text.RegularExpressions;
using Tomada.Node.Common;

namespace Tomada.Tidy.Tests;

/// <summary>Alerts link to the runbook by code, so its entries must match the checks.</summary>
public partial class RunbookTests
{
    [Fact]
    public void Every_health_check_has_an_entry_with_its_severity() => Assert.Equal(
        HealthCodes.All.Select(each => $"{each.Code} {each.Severity}")
            .Order(StringComparer.Ordinal),
        Entry().Matches(string.Join('\n', Repository.Lines("docs/how-to/runbook.md")))
            .Select(entry => $"{entry.Groups[1]} {entry.Groups[2]}")
            .Order(StringComparer.Ordinal));

    [GeneratedRegex(@"^## (.+)\n\n(?:\*\*(\w+)\.\*\*)?", RegexOptions.Multiline)]
    private static partial Regex Entry();
}
