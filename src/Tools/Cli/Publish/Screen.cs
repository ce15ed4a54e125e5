namespace Tomada.Cli.Publish;

/// <summary>Prints sentences so that they fit on the screen.</summary>
internal static class Screen
{
    public const int Columns = 100;

    /// <summary>Prints each line of a text, wrapped at spaces with its indentation kept.</summary>
    public static void Write(string text)
    {
        foreach (string line in text.Split('\n').SelectMany(Wrap))
        {
            Console.WriteLine(line);
        }
    }

    /// <summary>Wraps one line at spaces, keeping its indentation.</summary>
    public static IEnumerable<string> Wrap(string line)
    {
        string indent = line[..^line.TrimStart(' ').Length];
        while (line.Length > Columns && line.LastIndexOf(' ', Columns) is var end
            && end > indent.Length)
        {
            yield return line[..end];
            line = indent + line[(end + 1)..];
        }

        yield return line;
    }
}
