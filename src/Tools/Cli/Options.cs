using System.CommandLine;
using System.CommandLine.Parsing;
using Tomada.Api.Control;
using Tomada.Demo.Cars;
using Tomada.Primitives;

namespace Tomada.Cli;

/// <summary>Options that several commands share.</summary>
internal static class Options
{
    public static Option<DirectoryInfo> Data() => new("--data")
    {
        Description = "The company's data directory.",
        Required = true,
    };

    /// <summary>Connects to the node of the directory that a <see cref="Data"/> option names.
    /// </summary>
    public static ControlClient OpenControl(this ParseResult parsed, Option<DirectoryInfo> data) =>
        ControlClient.Open(parsed.GetRequiredValue(data).FullName);

    public static Option<CompanyId> Company() => new("--company")
    {
        Description = $"The company's id: {CompanyId.Allowed}.",
        Required = true,
        CustomParser = result => OptionValue.Parse(result, CompanyId.Parse),
    };

    /// <summary>A node's public address.</summary>
    public static Uri? Address(ArgumentResult result) => OptionValue.Parse(
        result,
        text => Uri.TryCreate(text, UriKind.Absolute, out Uri? parsed)
            && parsed.Scheme is "http" or "https"
                ? parsed
                : throw new FormatException($"'{text}' is not an http or https address."));
}
