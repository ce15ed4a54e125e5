using System.Collections.Immutable;
using System.CommandLine;
using Tomada.Audit;
using Tomada.Primitives;

namespace Tomada.Cli.Audit;

/// <summary>Commands that detect forks and verify evidence.</summary>
internal static class SplitCommands
{
    public static Command Compare()
    {
        Argument<DirectoryInfo[]> folders = new("dirs")
        {
            Description = "Two or more mirrors of one network, copied from different members.",
            Arity = new ArgumentArity(2, 100),
        };
        Option<FileInfo?> to = new("--out")
        {
            Description =
                "The file for any evidence. Default: evidence/evidence.json in the first mirror.",
        };
        Option<FileInfo?> json = AuditOptions.Json();
        Command command = new("compare", """
            Compare mirrors to detect a fork and identify its signers.

            If the mirrors conflict, the command writes evidence against the members that signed
            both sides. Compare within a day of a fork, while nodes still keep their votes.

            Example: tomada audit compare mirror another-mirror
            """)
        {
            folders, to, json,
        };
        command.SetAction(parsed =>
        {
            MirrorFolder[] mirrors =
                [.. parsed.GetRequiredValue(folders).Select(each => AuditOptions.Open(each))];
            SplitReport split = AuditOutput.WithBar(
                progress => SplitView.Compare(mirrors, null, progress));
            if (!split.Evidence.IsEmpty)
            {
                string file = parsed.GetValue(to)?.FullName ?? mirrors[0].FileOf(
                    Path.Combine(MirrorFolder.EvidenceName, "evidence.json"));
                MirrorFolder.Write(file, EvidenceFile.Encode(split.Evidence));
                Console.Out.WriteLine(
                    $"Wrote evidence against {string.Join(", ", split.Guilty)} to {file}");
            }

            return AuditOutput.End(
                "audit compare", split.Report, parsed.GetValue(json),
                "the mirrors contain the same log");
        });
        return command;
    }

    public static Command Evidence()
    {
        Argument<FileInfo> file = AuditOptions.File(
            "Evidence from 'compare' or from a node's /v1/evidence.");
        Option<DirectoryInfo?> mirror = AuditOptions.Mirror(
            "Check in this mirror that the key belonged to the company. Default: trust the key in "
                + "the file.",
            false);
        Option<FileInfo?> json = AuditOptions.Json();
        Command command = new("evidence", """
            Verify evidence that a member signed conflicting messages.

            Example: tomada audit evidence evidence.json
            """)
        {
            file, mirror, json,
        };
        command.SetAction(parsed =>
        {
            byte[] bytes = AuditOptions.Read(parsed.GetRequiredValue(file));
            MirrorFolder? log =
                parsed.GetValue(mirror) is { } folder ? AuditOptions.Open(folder) : null;
            ImmutableSortedSet<CompanyId> guilty = [];
            AuditReport report = AuditOutput.WithBar(
                progress => EvidenceCheck.Run(bytes, out guilty, log, null, progress));
            return AuditOutput.End(
                "audit evidence",
                report,
                parsed.GetValue(json),
                $"proven faulty: {string.Join(", ", guilty)}"
                    + (parsed.GetValue(mirror) is null
                        ? "; add --mirror to check who owns the keys" : ""));
        });
        return command;
    }
}
