using Tomada.Faults.Lan;

namespace Tomada.Network.Tests;

/// <summary>Runs a test in a <see cref="Sandbox"/>, by starting this assembly again.</summary>
internal static class Sandboxed
{
    private const string Finished = "The sandboxed test has finished.";

    /// <summary>Call this as the whole body of a <c>[Fact]</c>.</summary>
    public static async Task RunAsync(Func<CancellationToken, Task> test)
    {
        CheckLevel.Require(Sandbox.Missing is null, Sandbox.Missing ?? "");
        ITestContext context = TestContext.Current;
        if (Sandbox.IsInside)
        {
            await test(Sandbox.WatchParent());
            Log(Finished);
            return;
        }

        List<string> output = [];
        int exitCode = await Sandbox.RunAsync(
            [
                typeof(Sandboxed).Assembly.Location, "-noLogo", "-noColor", "-showLiveOutput",
                "-explicit", "on",
                "-method", $"{context.TestClass!.TestClassName}.{context.TestMethod!.MethodName}",
            ],
            line =>
            {
                output.Add(line);
                context.TestOutputHelper!.WriteLine(line.Split("[OUTPUT] ")[^1]);
            },
            context.CancellationToken);
        Assert.True(exitCode == 0, string.Join('\n', output.TakeLast(60)));
        Assert.Contains(output, line => line.EndsWith(Finished, StringComparison.Ordinal));
    }

    public static void Log(string line) => TestContext.Current.TestOutputHelper?.WriteLine(line);
}
