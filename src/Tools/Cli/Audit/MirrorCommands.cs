using System.CommandLine;
using Tomada.Api.Public;
using Tomada.Audit;
using Tomada.Common;
using Tomada.Primitives;
using Tomada.Transparency;

namespace Tomada.Cli.Audit;

/// <summary>Commands about a whole mirror.</summary>
internal static class MirrorCommands
{
    private static readonly TimeSpan s_timeout = TimeSpan.FromSeconds(30);

    private delegate AuditReport Check(
        MirrorFolder mirror,
        Digest? network,
        TlogPolicy? policy,
        VerifySignature? verify,
        IProgress<AuditProgress>? progress);

    public static Command Mirror()
    {
        Argument<Uri> url = new("url")
        {
            Description = "The address of a node's public API, such as http://127.0.0.1:8080.",
            CustomParser = Options.Address,
        };
        Option<DirectoryInfo> to = new("--out")
        {
            Description = "The mirror folder. It is created or updated.",
            Required = true,
        };
        Option<Digest?> network = AuditOptions.Network();
        Option<long?> votes = new("--votes")
        {
            Description =
                "Also fetch the votes for this block height, if 'compare' asks for them. Nodes "
                    + "keep votes for one day.",
        };
        Option<FileInfo?> json = AuditOptions.Json();
        Option<FileInfo?> token = ReaderCommands.TokenFile();
        Command command = new("mirror", """
            Copy a node's public log, or update an earlier copy.

            You can interrupt the command, and the next run resumes. If the node's log conflicts
            with the copy, the command reports a finding and leaves the copied log unchanged.

            Without a token, the entries end before the oldest trip that is still withheld.

            Example: tomada audit mirror http://127.0.0.1:8080 --out mirror
            """)
        {
            url, to, network, votes, token, json,
        };
        command.SetAction((parsed, stop) => Task.Run(
            () => MirrorAsync(
                parsed.GetRequiredValue(url),
                parsed.GetRequiredValue(to),
                parsed.GetValue(network),
                parsed.GetValue(votes),
                parsed.GetValue(token) is { } file ? ReaderToken.ReadFile(file) : null,
                parsed.GetValue(json),
                stop),
            CancellationToken.None));
        return command;
    }

    public static Command Fsck() => OfMirror(
        "fsck",
        """
        Check a mirror's structure, certificates and signatures.

        This checks that the log is complete and that a quorum decided every block. It does not
        execute transactions; use 'replay' for that.

        Example: tomada audit fsck mirror
        """,
        ChainFsck.Run,
        "the log is complete and signed by its members");

    public static Command Replay() => OfMirror(
        "replay",
        """
        Execute every block of a mirror and compare the results.

        This runs all checks of 'fsck', then verifies every outcome, effect, state root and
        invariant. It stops at the first block that differs.

        Example: tomada audit replay mirror
        """,
        LogReplay.Run,
        "every block replays correctly");

    private static Command OfMirror(string name, string what, Check check, string passed)
    {
        Argument<DirectoryInfo> folder = AuditOptions.Folder();
        Option<Digest?> network = AuditOptions.Network();
        Option<FileInfo?> policy = AuditOptions.Policy();
        Option<FileInfo?> json = AuditOptions.Json();
        Option<Digest[]> breaks = AuditOptions.AcceptBreak();
        Command command = new(name, what) { folder, network, policy, breaks, json };
        command.SetAction(parsed =>
        {
            MirrorFolder mirror =
                AuditOptions.Open(parsed.GetRequiredValue(folder), parsed.GetValue(breaks));
            TlogPolicy? wanted = parsed.GetValue(policy) is { } file
                ? AuditOptions.ReadPolicy(file) : null;
            AuditReport report = AuditOutput.WithBar(progress =>
                check(mirror, parsed.GetValue(network), wanted, null, progress));
            return AuditOutput.End($"audit {name}", report, parsed.GetValue(json), passed);
        });
        return command;
    }

    private static async Task<int> MirrorAsync(
        Uri url,
        DirectoryInfo to,
        Digest? network,
        long? votes,
        string? token,
        FileInfo? json,
        CancellationToken stop)
    {
        string text = url.AbsoluteUri;
        using SocketErrorHandler handler = new(new SocketsHttpHandler
        {
            AutomaticDecompression = System.Net.DecompressionMethods.GZip,
        });
        using HttpClient http = new(handler, disposeHandler: false)
        {
            BaseAddress = new Uri(text.EndsWith('/') ? text : text + "/"),
            Timeout = s_timeout,
            MaxResponseContentBufferSize = TileId.WidthMax * (2 + TreeLimits.EntryBytesMax),
        };
        http.DefaultRequestHeaders.Authorization = token is null ? null : new("Bearer", token);
        HttpLog log = new(http, TimeProvider.System);
        try
        {
            to.Create();
            AuditReport report = await AuditOutput.WithBarAsync(progress =>
                new MirrorUpdate(
                    new MirrorFolder(to.FullName), log.FetchAsync, Ed25519.Verify, progress)
                    .RunAsync(network, stop, votes));
            return AuditOutput.End("audit mirror", report, json, $"{to} is up to date");
        }
        catch (LogUnreachableException silent)
        {
            throw UserException.Unreachable(silent.Message);
        }
        catch (TaskCanceledException) when (!stop.IsCancellationRequested)
        {
            throw UserException.Unreachable(
                $"{url} did not respond within {s_timeout.TotalSeconds} seconds. Retry, or use "
                    + "another member's node.");
        }
        catch (Exception refused) when (refused is IOException or UnauthorizedAccessException)
        {
            throw UserException.Configuration($"Cannot write to {to}: {refused.Message}");
        }
    }
}
