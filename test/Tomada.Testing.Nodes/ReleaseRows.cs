using Tomada.Testing.Nodes.Outside;

namespace Tomada.Testing.Nodes;

/// <summary>Theory rows that leave all releases but the latest to the full check.</summary>
internal static class ReleaseRows
{
    public static TheoryData<string> All => With("network.tar.br");

    /// <summary>Returns the names of the releases that stored a file.</summary>
    public static TheoryData<string> With(string file) =>
    [
        .. Release.All.Where(each => each.Has(file))
            .Select(each => new TheoryDataRow<string>(each.Name)
                .InFullCheck(unless: each.Name == ReleasedProgram.Latest)),
    ];

    /// <summary>Leaves a row about chains to the full check, unless they have the newest edition.
    /// </summary>
    public static T AtLevelOfChains<T>(Release release, T row)
        where T : TheoryDataRowBase =>
        row.InFullCheck(
            unless: release.Name is ReleasedProgram.LatestEdition or ReleasedProgram.Latest);
}
