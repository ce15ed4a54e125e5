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
            .Select(each => AtLevelOf(each, new TheoryDataRow<string>(each.Name))),
    ];

    public static T AtLevelOf<T>(Release release, T row)
        where T : TheoryDataRowBase =>
        row.InFullCheck(unless: release.Name == ReleasedProgram.Latest);
}
