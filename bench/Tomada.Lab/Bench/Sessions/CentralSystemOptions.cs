using System.CommandLine;
using System.CommandLine.Parsing;
using System.Globalization;
using Tomada.Ocpp;

namespace Tomada.Lab.Bench.Sessions;

/// <summary>An OCPP 1.6 central system that already runs on this machine.</summary>
internal sealed record CentralSystem(Uri Url, int[] Processes, TimeSpan Heartbeat);

/// <summary>The options of <c>tomada bench sessions</c> for another central system.</summary>
internal sealed class CentralSystemOptions
{
    public const string Help =
        "With --central-system, another OCPP 1.6 central system gets all sessions, as card "
        + "sessions. No nodes start, no data is aged, and no CDRs are checked. The command "
        + "exits with code 1 if a session fails or a station is disconnected.\n\n"
        + "Register these there first, where N is --stations: the stations station-0 to "
        + "station-<N-1> with one connector each, and the cards CARD0 to CARD<N+999>. Each "
        + "station connects to URL/<identity>. Its identity is also its password.\n\n"
        + "Example: tomada bench sessions --central-system ws://127.0.0.1:8010/ocpp --pids 12,34 "
        + "--rate 2";

    public Option<Uri?> Url { get; } = new("--central-system")
    {
        Description = "The loopback URL of a running central system to measure instead.",
        CustomParser = ParseUrl,
    };

    public Option<int[]> Processes { get; } = new("--pids")
    {
        Description = "The IDs of its processes, including its database, separated by commas.",
        HelpName = "ids",
        CustomParser = ParseProcesses,
    };

    public Option<int> Heartbeat { get; } = BenchCommand.Number(
        "--heartbeat", (int)OcppLimits.HeartbeatInterval.TotalSeconds, 1, 86_400,
        "Seconds between a station's heartbeats to that central system");

    public static bool IsRunning(int process) => ProcessUse.ResidentMb(process) > 0;

    public void Validate(CommandResult result, Option<int> ocpp, Option program, Option baseline)
    {
        bool isOther = Has(Url);
        Reject(isOther != Has(Processes), "Use --central-system and --pids together.");
        Reject(!isOther && Has(Heartbeat), "--heartbeat needs --central-system.");
        Reject(
            isOther && (Has(program) || Has(baseline)),
            "--central-system starts no nodes. Omit --program and --baseline.");
        Reject(
            isOther && result.GetResult(ocpp) is { Tokens: [{ Value: not "100" }] },
            "--central-system runs only OCPP card sessions. Omit --ocpp, or set it to 100.");

        bool Has(Option option) => result.GetResult(option) is { Implicit: false };

        void Reject(bool isWrong, string message)
        {
            if (isWrong)
            {
                result.AddError(message);
            }
        }
    }

    public CentralSystem? Read(ParseResult parsed) => parsed.GetValue(Url) is { } url
        ? new(
            url, parsed.GetRequiredValue(Processes),
            TimeSpan.FromSeconds(parsed.GetValue(Heartbeat)))
        : null;

    private static Uri? ParseUrl(ArgumentResult result)
    {
        string text = result.Tokens[0].Value;
        if (Uri.TryCreate(text, UriKind.Absolute, out Uri? url)
            && url is { Scheme: "ws", IsLoopback: true, Query: "", UserInfo: "" })
        {
            return url;
        }

        result.AddError(
            $"--central-system: '{text}' is not a plain ws:// URL on loopback. Run the central "
            + "system on this machine, and use a URL such as ws://127.0.0.1:8010/ocpp.");
        return null;
    }

    private static int[]? ParseProcesses(ArgumentResult result)
    {
        // A repeated ID would count twice.
        HashSet<int> processes = [];
        foreach (string each in result.Tokens.SelectMany(token => token.Value.Split(',')))
        {
            if (!int.TryParse(each, CultureInfo.InvariantCulture, out int id) || !IsRunning(id))
            {
                result.AddError(
                    $"--pids: /proc lists no running process with the ID '{each}'. "
                    + "Look up the central system's IDs with ps.");
                return null;
            }

            processes.Add(id);
        }

        return [.. processes];
    }
}
