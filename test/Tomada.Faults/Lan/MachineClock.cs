using System.Globalization;

namespace Tomada.Faults.Lan;

/// <summary>
/// The wall clock of one machine, shifted by libfaketime. The monotonic clock stays correct, as
/// it does when NTP steps a real clock.
/// </summary>
public sealed class MachineClock
{
    /// <summary>libfaketime reads the offset again after this time at most.</summary>
    private static readonly TimeSpan s_cached = TimeSpan.FromSeconds(2);

    private readonly string _file;

    public MachineClock(string file)
    {
        _file = file;
        Shift(0);
    }

    public static string? Library { get; } =
        ((string[])["lib/x86_64-linux-gnu", "lib/aarch64-linux-gnu", "lib64", "lib"])
            .Select(folder => $"/usr/{folder}/faketime/libfaketimeMT.so.1")
            .FirstOrDefault(File.Exists);

    /// <summary>The environment variables that make a process use this clock.</summary>
    public string[] Variables =>
    [
        $"LD_PRELOAD={Library}", $"FAKETIME_TIMESTAMP_FILE={_file}", "FAKETIME_CACHE_DURATION=1",
        "FAKETIME_DONT_FAKE_MONOTONIC=1", "FAKETIME_FORCE_MONOTONIC_FIX=0", "NO_FAKE_STAT=1",
    ];

    /// <summary>Sets the offset from the real time, and waits until processes use it.</summary>
    public Task JumpAsync(int seconds, CancellationToken stop)
    {
        Shift(seconds);
        return Pacing.HoldAsync(s_cached, stop);
    }

    private void Shift(int seconds)
    {
        File.WriteAllText($"{_file}.new", seconds.ToString("+0;-0", CultureInfo.InvariantCulture));
        File.Move($"{_file}.new", _file, overwrite: true);
    }
}
