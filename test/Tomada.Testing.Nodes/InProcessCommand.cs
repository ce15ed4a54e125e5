using System.Collections.Concurrent;
using System.CommandLine;
using System.Text;
using Tomada.Cli.Commands;
using Tomada.Testing.Nodes.Outside;

namespace Tomada.Testing.Nodes;

/// <summary>Runs a <c>tomada</c> command without the cost of starting another runtime.</summary>
internal static class InProcessCommand
{
    private static readonly AsyncLocal<StringBuilder?> s_output = new();
    private static readonly AsyncLocal<StringBuilder?> s_errors = new();
    private static readonly Lock s_parsing = new();
    private static RootCommand? s_commands;
    private static ConcurrentQueue<string?>? s_listener;

    /// <summary>
    /// Returns whether a command behaves here as in its own process. It must end by itself, and
    /// use neither standard input, nor the terminal's properties, nor the node's database.
    /// </summary>
    public static bool Supports(string[] arguments) => arguments
        is ["init" or "staff" or "token", ..]
        or ["card", "import", ..]
        or ["network", "invite" or "join" or "approve" or "remove" or "leave", ..]
        or [
            "company",
            "cdrs" or "money" or "set-rules" or "set-credit-limit" or "set-availability"
                or "withdraw-evse" or "close-period" or "dispute-cdr" or "credit-cdr"
                or "vote-dispute" or "withdraw-dispute" or "report-payment" or "confirm-payment"
                or "withdraw-payment-report" or "vote-payment" or "vote-write-off"
                or "uphold-cdr" or "deny-payment" or "payments",
            ..]
        && !arguments.Contains("-");

    public static async Task<Ended> RunAsync(string[] arguments, CancellationToken stop)
    {
        ParseResult parsed = Parse(arguments);
        (StringBuilder output, StringBuilder errors) = (new(), new());
        (s_output.Value, s_errors.Value) = (output, errors);
        int exitCode = await Task.Run(() => CommandLine.RunAsync(parsed), stop).WaitAsync(stop);
        return new Ended(exitCode, $"{output}".TrimEnd('\n'), $"{errors}".TrimEnd('\n'));
    }

    /// <summary>Returns what the process, such as a node in it, writes to standard output during
    /// some work. Replacing <see cref="Console.Out"/> instead would take the commands' output.
    /// </summary>
    public static async Task<string> ReadConsoleAsync(Func<Task> work)
    {
        ConcurrentQueue<string?> text = new();
        RouteConsole();
        Assert.Null(Interlocked.CompareExchange(ref s_listener, text, null));
        try
        {
            await work();
            return string.Concat(text);
        }
        finally
        {
            Volatile.Write(ref s_listener, null);
        }
    }

    public static ParseResult Parse(string[] arguments)
    {
        lock (s_parsing)
        {
            return RouteConsole().Parse(arguments);
        }
    }

    private static RootCommand RouteConsole()
    {
        lock (s_parsing)
        {
            if (s_commands is null)
            {
                // Not the earlier writers: their locks and the console's can deadlock.
                Console.SetOut(new RoutedWriter(s_output, new(Console.OpenStandardOutput())));
                Console.SetError(new RoutedWriter(s_errors, new(Console.OpenStandardError())));
                s_commands = CommandTree.Create();
            }

            return s_commands;
        }
    }

    /// <summary>Keeps the output of concurrent commands apart, and passes other text on.</summary>
    private sealed class RoutedWriter(AsyncLocal<StringBuilder?> command, StreamWriter console)
        : TextWriter
    {
        public override Encoding Encoding => console.Encoding;

        public override void Write(char value) => Write(value.ToString());

        public override void Write(string? value)
        {
            if (command.Value is { } text)
            {
                text.Append(value);
                return;
            }

            if (command == s_output && Volatile.Read(ref s_listener) is { } listener)
            {
                listener.Enqueue(value);
                return;
            }

            console.Write(value);
            console.Flush();
        }
    }
}
