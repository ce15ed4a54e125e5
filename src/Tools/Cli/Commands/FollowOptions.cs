using System.CommandLine;
using System.CommandLine.Parsing;
using System.Net;
using Tomada.Common;
using Tomada.Node.Configuration;
using Tomada.Node.Following;
using Tomada.Primitives;

namespace Tomada.Cli.Commands;

/// <summary>The options of <c>tomada node --follow</c>.</summary>
internal sealed class FollowOptions
{
    private const int DefaultPort = 8480;

    private readonly Option<Uri[]> _follow = Many(
        "--follow", "url", ParseSource,
        "Run a follower of this member's or follower's public address. Repeat it to add "
            + "sources to switch to.");

    private readonly Option<IPEndPoint?> _listen = One(
        "--listen", "address", AddressCodec.ParseEndPoint,
        $"The follower's public API and explorer. Default: 127.0.0.1:{DefaultPort}.");

    private readonly Option<Digest?> _network = One<Digest?>(
        "--network", "id", text => ParseNetwork(text),
        "The ID of the network to follow. Default: the network of the sources at the first start.");

    private readonly Option<FileInfo?> _tokenFile = new("--token-file")
    {
        HelpName = "file",
        Description = "A reader token, for recent trips or a restricted audit. You can replace "
            + "the file while the follower runs.",
    };

    private readonly Option<IPEndPoint?> _metrics = One(
        "--metrics", "address", AddressCodec.ParseEndPoint,
        "Serve the follower's /metrics at this address. Default: off.");

    private readonly Option<IPNetwork[]> _proxies = Many(
        "--trusted-proxy", "address", AddressCodec.ParseRange,
        "An address or range of the follower's load balancers, whose X-Forwarded-For is trusted.");

    private readonly Option<TimeSpan?> _keep = One<TimeSpan?>(
        "--keep-blocks-for", "time", text => KeepTime.Parse(text),
        "Prune the follower's blocks after this time, such as 90d. Default: keep every block.");

    private readonly Option<Digest[]> _breaks = Many(
        "--accept-break", "digest", Digest.Parse,
        "Follow this recovery block, although fewer than a quorum signed it.");

    private readonly Option<string?> _postgres = One(
        "--postgres", "url", ParsePostgres,
        "Write the ledger's history to this database, such as "
            + "postgresql://tomada@db.example/reports. Default: none.");

    private readonly Option<FileInfo?> _postgresPassword = new("--postgres-password-file")
    {
        HelpName = "file",
        Description = "A file with the database's password. Default: PGPASSWORD or ~/.pgpass.",
    };

    private readonly Option<string?> _postgresSchema = new("--postgres-schema")
    {
        HelpName = "name",
        Description = "The schema for the tables in that database. Default: tomada.",
    };

    private readonly Option<LogFormat?> _logFormat = new("--log-format")
    {
        Description = "The format of the follower's log. Default: text.",
    };

    /// <summary>Adds the options to the command.</summary>
    public FollowOptions(Command command, Option<bool> takeOver)
    {
        Option[] others =
        [
            _listen, _network, _tokenFile, _metrics, _proxies, _keep, _breaks, _postgres,
            _postgresPassword, _postgresSchema, _logFormat,
        ];
        foreach (Option option in others.Prepend(_follow))
        {
            command.Add(option);
        }

        command.Validators.Add(result =>
        {
            int sources = result.GetResult(_follow)?.Tokens.Count ?? 0;
            if (sources == 0 && others.FirstOrDefault(IsGiven) is { } lone)
            {
                result.AddError(
                    $"{lone.Name} needs --follow. A company's node reads tomada.json instead.");
            }
            else if (sources > 0 && IsGiven(takeOver))
            {
                result.AddError("--take-over is for a company's node. Omit it or --follow.");
            }
            else if (!IsGiven(_postgres)
                && (IsGiven(_postgresPassword) || IsGiven(_postgresSchema)))
            {
                result.AddError("--postgres-password-file and --postgres-schema need --postgres.");
            }
            else if (sources > FollowLimits.SourcesMax)
            {
                result.AddError(
                    $"--follow is given {sources} times. The limit is {FollowLimits.SourcesMax}.");
            }

            bool IsGiven(Option option) => result.GetResult(option) is { Implicit: false };
        });
    }

    /// <summary>Returns the follower's settings; null without <c>--follow</c>.</summary>
    public FollowerOptions? Read(ParseResult parsed, string directory) =>
        parsed.GetValue(_follow) is not [_, ..] sources ? null : new(directory, [.. sources])
        {
            Listen = parsed.GetValue(_listen) ?? new IPEndPoint(IPAddress.Loopback, DefaultPort),
            Network = parsed.GetValue(_network),
            Token = parsed.GetValue(_tokenFile) is { } file ? Watch(file.FullName) : () => null,
            Metrics = parsed.GetValue(_metrics),
            TrustedProxies = [.. parsed.GetValue(_proxies) ?? []],
            KeepBlocksFor = parsed.GetValue(_keep),
            AcceptedBreaks = [.. parsed.GetValue(_breaks) ?? []],
            Postgres = parsed.GetValue(_postgres) is not { } url ? null : new(
                url, parsed.GetValue(_postgresPassword)?.FullName,
                parsed.GetValue(_postgresSchema)),
            Log = new LogConfig(Format: parsed.GetValue(_logFormat)),
        };

    /// <summary>Reads the token for each request. A file that is being replaced keeps the old one.
    /// </summary>
    private static Func<string?> Watch(string path)
    {
        string token = ReadToken(path) ?? throw UserException.Configuration(
            $"{path} cannot be read or does not hold one token. Check --token-file.");
        return () => token = ReadToken(path) ?? token;
    }

    private static string? ReadToken(string path)
    {
        try
        {
            string text = File.ReadAllText(path).Trim();
            return text.Length > 0 && text.All(each => each is > ' ' and <= '~') ? text : null;
        }
        catch (Exception unreadable) when (unreadable is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }

    private static Uri ParseSource(string text) =>
        Uri.TryCreate(text, UriKind.Absolute, out Uri? url)
        && url is { Scheme: "http" or "https", UserInfo: "", Query: "", Fragment: "" }
            ? url
            : throw new FormatException(
                "--follow needs an http or https address without a password or query, such as "
                + "https://aratu.example.");

    private static Digest ParseNetwork(string text) => Digest.TryParse(text, out Digest id)
        ? id
        : throw new FormatException(
            $"--network: '{text}' is not a network ID. Use the 64 hexadecimal digits in the field "
            + "'id' of a member's /v1/network.");

    private static string ParsePostgres(string text) =>
        Uri.TryCreate(text, UriKind.Absolute, out Uri? url) && url.UserInfo.Contains(':')
            ? throw new FormatException(
                "--postgres must not contain a password, because other users can see command "
                + "lines. Use --postgres-password-file.")
            : text;

    private static Option<T?> One<T>(
        string name, string value, Func<string, T> parse, string description) => new(name)
        {
            HelpName = value,
            Description = description,
            CustomParser = result => Parse(result, parse).FirstOrDefault(),
        };

    private static Option<T[]> Many<T>(
        string name, string value, Func<string, T> parse, string description) => new(name)
        {
            HelpName = value,
            Description = description,
            CustomParser = result => Parse(result, parse),
        };

    private static T[] Parse<T>(ArgumentResult result, Func<string, T> parse)
    {
        try
        {
            return [.. result.Tokens.Select(each => parse(each.Value))];
        }
        catch (FormatException invalid)
        {
            result.AddError(invalid.Message);
            return [];
        }
    }
}
