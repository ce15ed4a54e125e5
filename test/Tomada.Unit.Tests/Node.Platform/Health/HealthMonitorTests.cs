using System.Reflection;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;
using Tomada.Node.Common;

namespace Tomada.Node.Platform.Tests.Health;

public sealed class HealthMonitorTests
{
    private readonly FakeTimeProvider _wall = new();
    private readonly HealthSources _sources = new();
    private readonly List<HealthFinding> _found = [];
    private readonly HealthMonitor _monitor;

    public HealthMonitorTests()
    {
        _sources.Add(() => _found);
        _monitor = new HealthMonitor(_sources, _wall, NullLogger<HealthMonitor>.Instance);
    }

    [Fact]
    public void Every_code_is_in_the_list_of_checks() => Assert.Equal(
        typeof(HealthCodes).GetFields(BindingFlags.Public | BindingFlags.Static)
            .Select(each => (string)each.GetRawConstantValue()!).Order(StringComparer.Ordinal),
        HealthCodes.All.Select(each => each.Code).Order(StringComparer.Ordinal));

    [Fact]
    public void A_problem_begins_and_ends_once_while_its_message_changes()
    {
        DateTimeOffset began = _wall.GetUtcNow();
        _found.Add(new(HealthCodes.DiskSlow, "", "1 s"));
        _monitor.Evaluate();
        _wall.Advance(HealthLimits.Period);
        _found[0] = new(HealthCodes.DiskSlow, "", "2 s");
        _monitor.Evaluate();
        Assert.Equal(
            new HealthProblem(HealthCodes.DiskSlow, "", "2 s", HealthSeverity.Warning, began),
            Assert.Single(_monitor.Problems));
        Assert.Empty(_monitor.ListOutages());

        _found.Clear();
        _monitor.Evaluate();
        Assert.Empty(_monitor.Problems);
        Assert.Equal([false, true], _monitor.Changes.Select(each => each.HasEnded));
    }

    [Fact]
    public void A_check_that_throws_is_reported_without_its_text_and_hides_no_other()
    {
        _sources.Add(() => throw new InvalidOperationException("a secret"));
        _sources.Add(() => [new(HealthCodes.NoQuorum, "", "None.")]);
        _monitor.Evaluate();

        Assert.Equal(["no-quorum", "check-failed"], _monitor.Problems.Select(each => each.Code));
        Assert.DoesNotContain("secret", _monitor.Problems[1].Message, StringComparison.Ordinal);
        Assert.Equal(["no-quorum"], _monitor.ListOutages());
    }

    [Fact]
    public void Old_results_are_not_taken_for_health()
    {
        _monitor.Evaluate();
        _wall.Advance(HealthLimits.StaleAfter);

        Assert.Equal(HealthCodes.CheckFailed, Assert.Single(_monitor.Problems).Code);
    }

    [Fact]
    public void The_list_and_its_history_are_bounded()
    {
        for (int round = 0; round < 10; round++)
        {
            _found.Clear();
            _found.AddRange(Enumerable.Range(round * 100, 100).Select(
                each => new HealthFinding(HealthCodes.PaymentOverdue, $"{each}", "Late.")));
            _monitor.Evaluate();
        }

        Assert.Equal(HealthLimits.ProblemsPerCodeMax + 1, _monitor.Problems.Length);
        Assert.Equal("80 more are not listed.", _monitor.Problems[^1].Message);
        Assert.Equal(HealthLimits.ChangesMax, _monitor.Changes.Length);
    }
}
