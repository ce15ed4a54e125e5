namespace Tomada.Cli;

/// <summary>Asks for a confirmation on the console.</summary>
internal static class Question
{
    /// <summary>Whether a person can see a question and answer it.</summary>
    public static bool HasTerminal => !Console.IsInputRedirected && !Console.IsOutputRedirected;

    public static async Task<bool> AskAsync(string question, CancellationToken stop)
    {
        Console.Write($"{question} [y/N] ");
        return IsYes(await Task.Run(Console.ReadLine, stop).WaitAsync(stop));
    }

    public static bool IsYes(string? typed) => typed?.Trim() is "y" or "Y" or "yes";
}
