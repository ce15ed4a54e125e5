using System.Globalization;
using System.Runtime.CompilerServices;

/// <summary>
/// Shifts the wall clock of a child process, so that stored sessions are still open on any date.
/// .NET calls this class before Main if DOTNET_STARTUP_HOOKS names its assembly. The runtime
/// requires this name, without a namespace.
/// </summary>
internal static class StartupHook
{
    private const string ShiftVariable = "GOLDEN_CLOCK_SHIFT_SECONDS";

    public static void Initialize() => SystemClock(null) = new ShiftedClock(long.Parse(
        Environment.GetEnvironmentVariable(ShiftVariable)!, CultureInfo.InvariantCulture));

    [UnsafeAccessor(UnsafeAccessorKind.StaticField, Name = "<System>k__BackingField")]
    private static extern ref TimeProvider SystemClock(TimeProvider? type);

    /// <summary>The real clock plus a number of seconds.</summary>
    internal sealed class ShiftedClock(long seconds) : TimeProvider
    {
        /// <summary>The maker adds to it while its nodes are stopped.</summary>
        public long Seconds { get; set; } = seconds;

        /// <summary>The environment variables that give a child process this clock.</summary>
        public (string Name, string Value)[] Variables =>
        [
            ("DOTNET_STARTUP_HOOKS", typeof(StartupHook).Assembly.Location),
            (ShiftVariable, Seconds.ToString(CultureInfo.InvariantCulture)),
        ];

        /// <summary>Returns a clock that shows this time now.</summary>
        public static ShiftedClock StartAt(DateTimeOffset time) =>
            new((long)(time - DateTimeOffset.UtcNow).TotalSeconds);

        public override DateTimeOffset GetUtcNow() => base.GetUtcNow().AddSeconds(Seconds);
    }
}
