using System.Runtime.InteropServices;

namespace Tomada.Scenario.Tests.Outside;

/// <summary>What <c>./package</c> makes, for this machine's processor.</summary>
internal static class Packages
{
    /// <summary>The folder of the checkout.</summary>
    public static string Checkout { get; } = FindCheckout();

    /// <summary>Makes one form in an empty folder and returns its file.</summary>
    public static Task<string> MakeAsync(string form, string folder, CancellationToken stop) =>
        MakeAsync(form, folder, TestedProgram.Chosen, stop);

    /// <summary>Makes one form with a given executable, or compiles one.</summary>
    public static async Task<string> MakeAsync(
        string form, string folder, string? program, CancellationToken stop)
    {
        string arch = RuntimeInformation.OSArchitecture == Architecture.Arm64 ? "arm64" : "x64";
        string[] native = program is null ? [] : ["--program", program];
        Ended made = await RunAsync(
            stop,
            [Path.Combine(Checkout, "package"), "--out", folder, "--arch", arch, .. native, form]);
        Assert.True(made.ExitCode == 0, made.Errors);
        string file = Assert.Single(Directory.GetFiles(folder));
        Assert.Contains(file, made.Output, StringComparison.Ordinal);
        return file;
    }

    /// <summary>Skips a test without the native executable, or without these programs.</summary>
    public static void OnlyWithNative(params ReadOnlySpan<string> programs)
    {
        CheckLevel.RequireLong(unless: TestedProgram.Chosen is not null);
        Assert.SkipWhen(
            TestedProgram.Chosen is null, "./check native runs it with the native executable.");
        foreach (string program in programs)
        {
            Assert.SkipUnless(File.Exists($"/usr/bin/{program}"), $"{program} is not installed.");
        }

        Assert.SkipUnless(
            programs.IsEmpty || Environment.IsPrivilegedProcess, "only root can install it");
    }

    /// <summary>Runs a program to its end, which must be a good one.</summary>
    public static async Task<string> PassAsync(CancellationToken stop, params string[] command)
    {
        Ended ended = await RunAsync(stop, command);
        Assert.True(ended.ExitCode == 0, $"{string.Join(' ', command)}: {ended}");
        return ended.Output;
    }

    /// <summary>Runs a program to its end.</summary>
    public static async Task<Ended> RunAsync(CancellationToken stop, params string[] command)
    {
        await using OutsideProcess process = OutsideProcess.Start(command[0], command[1..]);
        return await process.EndAsync(stop);
    }

    private static string FindCheckout()
    {
        string? folder = AppContext.BaseDirectory;
        while (folder is not null && !File.Exists(Path.Combine(folder, "Tomada.slnx")))
        {
            folder = Path.GetDirectoryName(folder);
        }

        return folder ?? throw new InvalidOperationException("Tomada.slnx is in no folder above.");
    }
}
