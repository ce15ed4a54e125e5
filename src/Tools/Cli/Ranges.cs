using System.CommandLine;
using System.Globalization;

namespace Tomada.Cli;

/// <summary>Checks the range of whole-number options.</summary>
internal static class Ranges
{
    /// <summary>Makes a value outside the range a usage error, and returns the option.</summary>
    public static Option<T> Between<T>(int min, int max, Option<T> option)
    {
        option.Validators.Add(result =>
        {
            // The parser itself rejects a value that is not a number.
            if (result.Tokens is [{ } token]
                && int.TryParse(token.Value, CultureInfo.InvariantCulture, out int given)
                && (given < min || given > max))
            {
                result.AddError(string.Create(
                    CultureInfo.InvariantCulture,
                    $"{option.Name}: {given} is out of range. Use {min:N0} to {max:N0}."));
            }
        });
        return option;
    }
}
