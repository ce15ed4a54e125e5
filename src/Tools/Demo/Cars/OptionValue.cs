using System.CommandLine.Parsing;

namespace Tomada.Demo.Cars;

/// <summary>Parses option values for the command line and the car shell.</summary>
public static class OptionValue
{
    /// <summary>Turns a format error into a usage error that names the option.</summary>
    public static T? Parse<T>(ArgumentResult result, Func<string, T> parse) =>
        Parse(result, parse, result.Tokens[0].Value);

    /// <summary>The same for one of several values.</summary>
    public static T? Parse<T>(ArgumentResult result, Func<string, T> parse, string value)
    {
        try
        {
            return parse(value);
        }
        catch (FormatException refused)
        {
            result.AddError(
                $"{(result.Parent as OptionResult)?.IdentifierToken?.Value ?? result.Argument.Name}"
                + $": {refused.Message}");
            return default;
        }
    }
}
