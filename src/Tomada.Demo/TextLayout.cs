using System.Text;
using Spectre.Console;

namespace Tomada.Demo;

/// <summary>Fits text for people into a fixed width.</summary>
public static class TextLayout
{
    /// <summary>The width of output that goes to a file or a pipe.</summary>
    public const int Columns = 100;

    /// <summary>Returns the console. Redirected output has no width, so it gets one.</summary>
    public static IAnsiConsole OpenConsole()
    {
        if (Console.IsOutputRedirected)
        {
            AnsiConsole.Profile.Width = Columns;
        }

        return AnsiConsole.Console;
    }

    /// <summary>Prints a wrapped text, and keeps the indentation of its first line.</summary>
    /// <param name="text">The text.</param>
    /// <param name="hanging">The indentation of the following lines, in columns.</param>
    public static void WriteLine(string text, int hanging = 0)
    {
        int indent = text.Length - text.TrimStart().Length;
        foreach (string line in Wrap(text.TrimStart(), Columns - Math.Max(indent, hanging)))
        {
            Console.Out.WriteLine(new string(' ', indent) + line);
            indent = hanging;
        }
    }

    /// <summary>Breaks a text at spaces. A longer word, such as a path, stays whole.</summary>
    public static IEnumerable<string> Wrap(string text, int columns = Columns)
    {
        StringBuilder line = new();
        foreach (string word in text.Split(' '))
        {
            if (line.Length > 0 && line.Length + 1 + word.Length > columns)
            {
                yield return line.ToString();
                line.Clear();
            }

            line.Append(line.Length > 0 ? " " : "").Append(word);
        }

        yield return line.ToString();
    }
}
