using System.Text;
using Spectre.Console;

namespace Tomada.Demo;

/// <summary>Fits text for people into a fixed width.</summary>
public static class TextLayout
{
    /// <summary>The width of output that goes to a file or a pipe.</summary>
    public const int Columns = 100;

    /// <summary>The width to wrap at, which is less on a narrow terminal.</summary>
    public static int Width => Math.Min(Columns, OpenConsole().Profile.Width);

    /// <summary>Returns the console. Redirected output has no width, so it gets one.</summary>
    public static IAnsiConsole OpenConsole()
    {
        if (Console.IsOutputRedirected)
        {
            AnsiConsole.Profile.Width = Columns;
        }

        return AnsiConsole.Console;
    }

    /// <summary>Prints a wrapped text after a label, and aligns all its lines.</summary>
    /// <param name="text">The text. Leading spaces indent all its lines.</param>
    /// <param name="label">Printed before the first line.</param>
    /// <param name="hanging">The least indentation of the following lines, in columns.</param>
    public static void WriteLine(string text, string label = "", int hanging = 0)
    {
        label += text[..^text.TrimStart().Length];
        int indent = Math.Max(label.Length, hanging);
        foreach (string line in Wrap(text.TrimStart(), Columns - indent))
        {
            Console.Out.WriteLine(label + line);
            label = new string(' ', indent);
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
