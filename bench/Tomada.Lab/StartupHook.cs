using Tomada.Lab.Bench;

/// <summary>
/// Runs inside each node that a benchmark starts. The runtime requires this name, outside of any
/// namespace.
/// </summary>
internal static class StartupHook
{
    public static void Initialize() => AllocationProbe.StartResponding();
}
