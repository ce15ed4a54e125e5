using System.Text.RegularExpressions;

namespace Tomada.Scenario.Tests.Outside;

/// <summary>A command in the manual, with the output that the manual shows for it.</summary>
internal sealed record ShownCommand(string Text, string Output);

/// <summary>A <c>console</c> block in the manual.</summary>
/// <param name="Mark">The text of the HTML comment on the line above; empty without one.</param>
/// <param name="Commands">The block's commands, in order.</param>
internal sealed record ConsoleBlock(string Mark, ShownCommand[] Commands);

/// <summary>Reads the commands on a page of the manual.</summary>
internal static partial class ManualPage
{
    /// <summary>Returns the <c>console</c> blocks of a page, given its path under docs.</summary>
    public static ConsoleBlock[] Read(string path)
    {
        string? root = AppContext.BaseDirectory;
        while (root is not null && !File.Exists(Path.Combine(root, "Tomada.slnx")))
        {
            root = Path.GetDirectoryName(root);
        }

        Assert.True(root is not null, "Tomada.slnx is in no folder above the tests.");
        string page = File.ReadAllText(Path.Combine(root, "docs", path));
        ConsoleBlock[] blocks = [.. Block().Matches(page).Select(ToBlock)];
        Assert.Equal(page.AsSpan().Count("```console"), blocks.Length);
        Assert.All(blocks, block => Assert.NotEmpty(block.Commands));
        return blocks;
    }

    private static ConsoleBlock ToBlock(Match block) => new(
        block.Groups["mark"].Value,
        [
            .. Command().Matches(block.Groups["body"].Value).Select(
                each => new ShownCommand(each.Groups["text"].Value, each.Groups["output"].Value)),
        ]);

    [GeneratedRegex(
        @"^(<!-- (?<mark>.*) -->\n)?```console\n(?<body>(.*\n)*?)```$", RegexOptions.Multiline)]
    private static partial Regex Block();

    // A command continues to the end of its here-document, or while its lines end with a backslash.
    [GeneratedRegex(
        @"^\$ (?<text>.*<<'EOF'\n(.*\n)*?EOF|(.*\\\n)*.*)\n(?<output>((?!\$ ).*\n)*)",
        RegexOptions.Multiline)]
    private static partial Regex Command();
}
