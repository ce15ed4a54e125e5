using Tomada.Common;

namespace Tomada.Faults.Injection;

/// <summary>SIGKILL, and a restart when the round ends.</summary>
public sealed record Kill(int Company) : Fault(Company)
{
    public override FaultKind Kind => FaultKind.Kill;

    public override string Describe(Machine machine) => $"kill {machine}";

    internal override async Task<Healing> InjectAsync(Target target, CancellationToken stop)
    {
        await target.Machine.KillAsync();
        return await HealedBy(target.Machine.Start);
    }
}

/// <summary>SIGSTOP. The node's connections stay open, but it responds to nothing.</summary>
public sealed record Pause(int Company) : Fault(Company)
{
    public override FaultKind Kind => FaultKind.Pause;

    public override string Describe(Machine machine) => $"pause {machine}";

    internal override Task<Healing> InjectAsync(Target target, CancellationToken stop)
    {
        target.Machine.Pause();
        return HealedBy(target.Machine.Resume);
    }
}

/// <summary>The disk has no free byte. The node may exit with code 5, and is restarted.</summary>
public sealed record FullDisk(int Company) : Fault(Company)
{
    /// <summary>SQLite reuses its files, so a node can work for a while on a full disk.</summary>
    private static readonly TimeSpan s_untilExitMax = TimeSpan.FromSeconds(10);

    public override FaultKind Kind => FaultKind.FullDisk;

    public override string Describe(Machine machine) => $"fill the disk of {machine}";

    internal override async Task<Healing> InjectAsync(Target target, CancellationToken stop)
    {
        Task exited = target.Machine.WaitForExitAsync(stop);
        target.Machine.ExpectedExitCode = ExitCodes.Disk;
        target.Machine.Disk.Fill();
        await Task.WhenAny(exited, Pacing.HoldAsync(s_untilExitMax, stop));
        return await HealedBy(target.Machine.Disk.Free);
    }
}

/// <summary>The wall clock jumps, and jumps back when the round ends.</summary>
public sealed record ClockJump(int Company, int Seconds) : Fault(Company)
{
    public override FaultKind Kind => FaultKind.ClockJump;

    public override string Describe(Machine machine) =>
        $"set the clock of {machine} {Math.Abs(Seconds)} s {(Seconds < 0 ? "back" : "ahead")}";

    internal override async Task<Healing> InjectAsync(Target target, CancellationToken stop)
    {
        await target.Machine.Clock.JumpAsync(Seconds, stop);
        return healing => target.Machine.Clock.JumpAsync(0, healing);
    }
}
