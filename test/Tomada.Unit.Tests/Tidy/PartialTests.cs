using System.Text.RegularExpressions;

namespace Tomada.Tidy.Tests;

/// <summary>
/// <c>partial</c> is for what generators add to a class, never for one that is too long for a file:
/// that one has several jobs, and each of its parts can write the state of the others.
/// </summary>
public partial class PartialTests
{
    [Fact]
    public void A_type_lies_in_one_file() => Faults.AssertNone(Torn(
        from file in Repository.Sources().Concat(Repository.Files("bench", ".cs"))
        select (file, Repository.Lines(file))));

    [Fact]
    public void A_type_in_two_files_is_found() => Assert.Equal(
        ["A.Store lies in a/Store.cs and a/StoreReads.cs: give each part a job and a name"],
        Torn(
        [
            ("a/Store.cs", ["namespace A;", "public sealed partial class Store : IDisposable"]),
            ("a/StoreReads.cs", ["namespace A;", "public sealed partial class Store"]),
            ("b/Store.cs", ["namespace B;", "internal partial record Store(int Id)"]),
            ("b/Log.cs", ["namespace B;", "partial class Log", "static partial class Log"]),
        ]));

    private static IEnumerable<string> Torn(IEnumerable<(string File, string[] Lines)> sources) =>
        from source in sources
        let room = source.Lines.Select(line => Namespace().Match(line))
            .FirstOrDefault(match => match.Success)?.Groups[1].Value
        from line in source.Lines
        let declared = PartialType().Match(line)
        where declared.Success
        group source.File by $"{room}.{declared.Groups[1].Value}" into type
        let files = type.Distinct().ToList()
        where files.Count > 1
        select $"{type.Key} lies in {string.Join(" and ", files)}: give each part a job and a name";

    [GeneratedRegex(@"^namespace ([\w.]+);")]
    private static partial Regex Namespace();

    // At the margin: what is inside another type goes with it.
    [GeneratedRegex(@"^(?:\w+ )*partial (?:(?:record )?(?:class|struct)|record|interface) (\w+)")]
    private static partial Regex PartialType();
}
