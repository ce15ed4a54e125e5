namespace Tomada.Testing.Nodes.Outside;

/// <summary>
/// The programs of earlier releases, built from the history of this checkout. Companies still run
/// them, and their cars and stations were made for them.
/// </summary>
internal static class ReleasedProgram
{
    public const string Latest = "cc8722e3";

    /// <summary>The release that froze the newest edition. Later ones store only one chain.
    /// </summary>
    public const string LatestEdition = "2618b27a";

    /// <summary>The revisions of all releases.</summary>
    public static TheoryData<string> All =>
        ["1f07707", "80d72838", "96e8ce3a", "2618b27a", "1e013219", Latest];

    /// <summary>Leaves all releases but the latest to <c>./check recovery</c>.</summary>
    public static TheoryData<string> Checked =>
    [
        .. All.Select(row => new TheoryDataRow<string>(row.Data) { Explicit = row.Data != Latest }),
    ];

    /// <summary>
    /// Builds a release, or reuses its build, and returns the path of its program. Skips the test
    /// if the history lacks that release.
    /// </summary>
    public static async Task<string> BuildAsync(string release, CancellationToken stop)
    {
        Ended top = await GitAsync(stop, "rev-parse", "--show-toplevel");
        Ended known = await GitAsync(stop, "cat-file", "-e", $"{release}^{{tree}}");
        CheckLevel.Require(
            top.ExitCode == 0 && known.ExitCode == 0,
            "Earlier releases are built from the git history. Run 'git fetch --unshallow'.");
        await using OutsideProcess build = OutsideProcess.Start(
            Path.Combine(top.Output.Trim(), "test", "golden", "build-release.sh"), [release]);
        Ended built = await build.EndAsync(stop);
        Assert.True(built.ExitCode == 0, built.Errors);
        return Path.Combine(
            built.Output.Trim(), "artifacts", "bin", "Tomada.Cli", "release", "tomada.dll");
    }

    private static async Task<Ended> GitAsync(CancellationToken stop, params string[] arguments)
    {
        await using OutsideProcess git = OutsideProcess.Start(
            "git", ["-C", AppContext.BaseDirectory, .. arguments]);
        return await git.EndAsync(stop);
    }
}
