using System.Diagnostics.CodeAnalysis;
using System.Reflection;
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

    /// <summary>Skips the test if a tool that <c>eng/setup</c> installs is missing.</summary>
    public static void RequireTool(string package, [DoesNotReturnIf(false)] bool isInstalled) =>
        Require(isInstalled, $"{package} is not installed. Run eng/setup.");

    /// <summary>
    /// Skips the test if the machine lacks something. Such a test fails on every machine unless it
    /// is a system test, so that <c>./check</c> runs the same tests for everyone.
    /// </summary>
    public static void Require([DoesNotReturnIf(false)] bool isMet, string reason)
    {
        Assert.True(
            Assembly.GetEntryAssembly()!.GetName().Name == "Tomada.System.Tests",
            "This test needs more than .NET and Node. Move it to Tomada.System.Tests.");
        Assert.SkipUnless(isMet, reason);
    }
}
