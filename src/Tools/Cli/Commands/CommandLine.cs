using System.CommandLine;
using System.CommandLine.Parsing;
using Tomada.Cli.Help;
using Tomada.Common;

namespace Tomada.Cli.Commands;

/// <summary>Runs a command, and turns each failure into one line and an exit code.</summary>
internal static class CommandLine
{
    public static async Task<int> RunAsync(ParseResult parsed)
    {
        if (parsed.Errors.Count > 0 || OptionAsArgument(parsed) is not null)
        {
            await Console.Error.WriteLineAsync($"tomada: {DescribeError(parsed)}");
            return ExitCodes.Usage;
        }

        // The version and the help send no request, and would only wait for the HTTP library.
        if (parsed.Action is not (VersionLines or HelpText))
        {
            LoopbackBypass.Install();
        }

        try
        {
            return await parsed.InvokeAsync(
                new InvocationConfiguration
                {
                    EnableDefaultExceptionHandler = false,
                    // After Ctrl-C, the command has this long to stop before the process exits.
                    ProcessTerminationTimeout = TimeSpan.FromSeconds(20),
                });
        }
        catch (Exception failure)
            when (CommandFailure.Explain(failure, CommandFailure.IsNode) is { } error)
        {
            return CommandFailure.Report(error, failure);
        }
        catch (OperationCanceledException)
        {
            return ExitCodes.Interrupted;
        }
    }

    /// <summary>Describes the most useful error of a command line, and what to do next.</summary>
    public static string DescribeError(ParseResult parsed)
    {
        if (OptionAsArgument(parsed) is { } option)
        {
            Command called = parsed.CommandResult.Command;
            return $"Unknown option '{option}'.{Suggestion.For(called, option)} "
                + HelpText.Pointer(called);
        }

        string? wrongValue = MissingValue(parsed) ?? WrongNumber(parsed);
        if (wrongValue is not null || parsed.UnmatchedTokens is not [var unknown, ..])
        {
            return $"{wrongValue ?? OneLine(parsed)} "
                + HelpText.Pointer(parsed.CommandResult.Command);
        }

        Command command = CommandBefore(parsed, unknown);
        return $"{OneLine(parsed)}{Suggestion.For(command, unknown)} {HelpText.Pointer(command)}";
    }

    /// <summary>The parser takes an unknown option for an argument, such as a card's ID.</summary>
    private static string? OptionAsArgument(ParseResult parsed) =>
        parsed.Tokens.Any(each => each.Type == TokenType.DoubleDash) || parsed.Action is HelpText
            ? null
            : parsed.CommandResult.Children.OfType<ArgumentResult>()
                .SelectMany(each => each.Tokens).Select(each => each.Value)
                .FirstOrDefault(each => each is ['-', '-', >= 'a' and <= 'z', ..]);

    /// <summary>The parser skips an unknown word, and can find a command after it.</summary>
    private static Command CommandBefore(ParseResult parsed, string unknown)
    {
        CommandResult result = parsed.CommandResult;
        int later = unknown.StartsWith('-') ? 0 : parsed.Tokens.Reverse()
            .TakeWhile(each => each.Type == TokenType.Command || each.Value != unknown)
            .Count(each => each.Type == TokenType.Command);
        for (; later > 0 && result.Parent is CommandResult above; later--)
        {
            result = above;
        }

        return result.Command;
    }

    // An unknown word is a more useful error than the errors that follow from it.
    private static string OneLine(ParseResult parsed)
    {
        string? unknown = parsed.UnmatchedTokens.Count > 0 ? parsed.UnmatchedTokens[0] : null;
        string message = parsed.Errors
            .Select(each => each.Message)
            .FirstOrDefault(each => unknown is not null
                && each.Contains($"'{unknown}'", StringComparison.Ordinal))
            ?? parsed.Errors[0].Message;
        return string.Join(
            ' ', message.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));
    }

    /// <summary>The parser's own message names a .NET type.</summary>
    private static string? WrongNumber(ParseResult parsed) => (
        from error in parsed.Errors
        where error.Message.Contains("System.", StringComparison.Ordinal)
        let given = (error.SymbolResult as OptionResult)
            ?? error.SymbolResult?.Parent as OptionResult
        where given is { Tokens.Count: 1 }
        let type = Nullable.GetUnderlyingType(given.Option.ValueType) ?? given.Option.ValueType
        where type == typeof(int) || type == typeof(long) || type == typeof(decimal)
            || type == typeof(double)
        let kind = type == typeof(int) || type == typeof(long) ? "a whole number" : "a number"
        select $"Option '{given.Option.Name}' needs {kind}, not '{given.Tokens[0].Value}'.")
        .FirstOrDefault();

    /// <summary>Finds an option that took the next option as its value.</summary>
    private static string? MissingValue(ParseResult parsed) => (
        from given in parsed.CommandResult.Children.OfType<OptionResult>()
        from value in given.Tokens
        where parsed.CommandResult.Command.Options.Any(each => each.Name == value.Value)
        select $"Option '{given.Option.Name}' needs a value before '{value.Value}'.")
        .FirstOrDefault();
}
