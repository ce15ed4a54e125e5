namespace Tomada.Scenario.Tests.Outside;

/// <summary>Changes the clock and the disk of one running node, through a preloaded library.
/// </summary>
internal sealed class MachineFaults(string file)
{
    private const string Compiler = "/usr/bin/gcc";

    /// <summary>Takes effect at the next start of the company's node.</summary>
    public static async Task<MachineFaults> InstallAsync(
        Company company, string folder, CancellationToken stop)
    {
        CheckLevel.RequireTool("gcc", File.Exists(Compiler));
        string source = Path.Combine(AppContext.BaseDirectory, "Outside", "machine-faults.c");
        string library = Path.Combine(folder, "machine-faults.so");
        await using OutsideProcess build =
            OutsideProcess.Start(Compiler, ["-shared", "-fPIC", "-o", library, source]);
        Ended built = await build.EndAsync(stop);
        Assert.True(built.ExitCode == 0, built.Errors);
        string file = Path.Combine(folder, "faults");
        await File.WriteAllBytesAsync(file, new byte[3 * sizeof(long)], stop);
        company.Variables = [("LD_PRELOAD", library), ("MACHINE_FAULTS", file)];
        return new MachineFaults(file);
    }

    public void SetClockAhead(TimeSpan ahead) => Set(0, (long)ahead.TotalSeconds);

    public void DelaySyncs(TimeSpan delay) => Set(1, (long)delay.TotalMilliseconds);

    public void SetDiskFull(bool isFull) => Set(2, isFull ? 1 : 0);

    private void Set(int field, long value)
    {
        using FileStream faults = File.OpenWrite(file);
        faults.Position = field * sizeof(long);
        faults.Write(BitConverter.GetBytes(value));
    }
}
