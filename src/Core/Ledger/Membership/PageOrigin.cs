using System.Globalization;
using System.Text.RegularExpressions;
using Tomada.Primitives.Encoding;

namespace Tomada.Ledger;

/// <summary>
/// Where people open a company's pages: scheme, host and port, spelled as browsers spell an origin.
/// Other companies' pages allow their readers to read there, so no character of it may mean
/// anything in a header.
/// </summary>
public sealed partial record PageOrigin
{
    /// <summary>Longest text, in characters.</summary>
    public const int TextMax = 100;

    /// <summary>What one looks like.</summary>
    public const string Allowed =
        "a lower-case http:// or https:// URL of at most 100 characters, without a path, IPv6 "
        + "address or default port, such as https://aratu.example";

    private const string Https = "https";

    private readonly string _text;

    private PageOrigin(string text) => _text = text;

    public static Codec<PageOrigin> Codec { get; } =
        Codecs.Text(1, TextMax).Convert(Parse, each => each.ToString(), Allowed);

    /// <exception cref="FormatException">It is more than an origin, or spelled otherwise.
    /// </exception>
    public static PageOrigin Parse(string text) =>
        text.Length <= TextMax && Parts().Match(text) is { Success: true } parts
            && IsHost(parts.Groups["host"].Value)
            && IsPort(parts.Groups["port"].Value, parts.Groups["scheme"].Value == Https ? 443 : 80)
            ? new PageOrigin(text)
            : throw new FormatException($"'{text}' is not a web origin. Use {Allowed}.");

    public override string ToString() => _text;

    /// <summary>Browsers read any host whose last part begins with a digit as an address.</summary>
    private static bool IsHost(string host) =>
        !char.IsAsciiDigit(host[(host.LastIndexOf('.') + 1)..][0])
        || (host.Split('.') is { Length: 4 } parts && parts.All(
            part => byte.TryParse(
                    part, NumberStyles.None, CultureInfo.InvariantCulture, out byte number)
                && number.ToString(CultureInfo.InvariantCulture) == part));

    private static bool IsPort(string port, int usual) => port.Length == 0
        || (int.TryParse(port, NumberStyles.None, CultureInfo.InvariantCulture, out int number)
            && number <= ushort.MaxValue && number != usual);

    [GeneratedRegex(
        @"^(?<scheme>https?)://(?<host>(?!-)[a-z0-9-]{1,63}(?<!-)(\.(?!-)[a-z0-9-]{1,63}(?<!-))*)"
            + @"(:(?<port>[1-9][0-9]{0,4}))?\z",
        RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture)]
    private static partial Regex Parts();
}
