namespace Tomada.Testing.Nodes;

/// <summary>Folders for simulated nodes, which would wait for each sync on their only thread.
/// </summary>
internal static class MemoryFolder
{
    private const string Root = "/dev/shm";

    /// <summary>Creates a folder, in memory if the system allows it.</summary>
    public static string Create() => Directory.CreateDirectory(Path.Combine(
        Directory.Exists(Root) ? Root : Path.GetTempPath(),
        $"tomada-billing-{Guid.NewGuid():N}")).FullName;
}
