using System.CommandLine;
using Tomada.Audit;
using Tomada.Common;
using Tomada.Primitives;

namespace Tomada.Cli.Audit;

/// <summary>Commands about exported files.</summary>
internal static class ExportCommands
{
    public static Command VerifyExport()
    {
        Argument<FileInfo> file = AuditOptions.File(
            "An unmodified transaction export: CSV, JSON Lines or Parquet.");
        Option<DirectoryInfo?> mirror = AuditOptions.Mirror(
            "The mirror to compare the export with.", true);
        Option<FileInfo?> manifest = new("--manifest")
        {
            Description = "The manifest for the same range, from /v1/export/transactions/manifest.",
        };
        Option<FileInfo?> json = AuditOptions.Json();
        Option<Digest[]> breaks = AuditOptions.AcceptBreak();
        Command command = new("verify-export", """
            Verify a transaction export against a mirror.

            Without --manifest, the export must start at entry 0, and rows that are missing at
            its end are not detected.

            Example: tomada audit verify-export transactions.csv --mirror mirror
            """)
        {
            file, mirror, manifest, breaks, json,
        };
        command.SetAction(parsed =>
        {
            try
            {
                using FileStream rows = parsed.GetRequiredValue(file).OpenRead();
                byte[]? said =
                    parsed.GetValue(manifest) is { } given ? AuditOptions.Read(given) : null;
                AuditReport report = AuditOutput.WithBar(progress => ExportCheck.Run(
                    rows,
                    AuditOptions.Open(parsed.GetRequiredValue(mirror)!, parsed.GetValue(breaks)),
                    said,
                    null,
                    progress));
                return AuditOutput.End(
                    "audit verify-export", report, parsed.GetValue(json),
                    "the export matches the log");
            }
            catch (Exception wrong) when (wrong is IOException or UnauthorizedAccessException)
            {
                throw UserException.Configuration($"Cannot read the export: {wrong.Message}");
            }
        });
        return command;
    }
}
