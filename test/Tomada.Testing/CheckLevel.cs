using System.Diagnostics.CodeAnalysis;
using Xunit;

namespace Tomada.Testing;

/// <summary>Skips the tests that the level of this check, or this machine, cannot run.</summary>
public static class CheckLevel
{
    /// <summary>Whether <c>./check --long</c> is running.</summary>
    public static bool IsLong { get; } =
        Environment.GetEnvironmentVariable("TOMADA_LONG") is { Length: > 0 };

    /// <summary>Skips the test outside <c>./check --long</c>.</summary>
    public static void RequireLong(bool unless = false) =>
        Assert.SkipUnless(IsLong || unless, "./check --long runs it.");

    /// <summary>Leaves a row of <c>MemberData</c> to <c>./check --full</c>.</summary>
    public static T InFullCheck<T>(this T row, bool unless = false)
        where T : TheoryDataRowBase
    {
        if (!unless)
        {
            row.Traits[FullCheckAttribute.Trait] = [FullCheckAttribute.Value];
        }

        return row;
    }

    /// <summary>Skips the test if a tool that <c>eng/setup</c> installs is missing.</summary>
    public static void RequireTool(string package, [DoesNotReturnIf(false)] bool isInstalled) =>
        Require(isInstalled, $"{package} is not installed. Run eng/setup.");

    /// <summary>
    /// Skips the test if the machine lacks something. Such a test fails on every machine unless it
    /// is marked for the full check, so that <c>./check</c> runs the same tests for everyone.
    /// </summary>
    public static void Require([DoesNotReturnIf(false)] bool isMet, string reason)
    {
        Assert.True(
            IsLong || TestContext.Current.Test!.Traits.ContainsKey(FullCheckAttribute.Trait),
            "This test needs more than .NET and Node. Mark it with [FullCheck].");
        Assert.SkipUnless(isMet, reason);
    }
}
