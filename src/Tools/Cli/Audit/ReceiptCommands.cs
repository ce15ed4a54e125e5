using System.CommandLine;
using Tomada.Audit;
using Tomada.Common;
using Tomada.Demo;
using Tomada.Demo.Cars;
using Tomada.Primitives;
using Tomada.Transparency;

namespace Tomada.Cli.Audit;

/// <summary>Commands about one receipt or one checkpoint.</summary>
internal static class ReceiptCommands
{
    public static Command VerifyReceipt()
    {
        Argument<FileInfo> file = AuditOptions.File("A receipt (c2sp.org/tlog-proof@v1).");
        Option<FileInfo?> policy = AuditOptions.Policy();
        Option<DirectoryInfo?> mirror = AuditOptions.Mirror(
            "Verify this mirror and use its members as the policy.", false);
        Option<FileInfo?> entry = EntryOption();
        Option<TripId?> trip = TripOption();
        Option<Language> language = AuditOptions.Lang();
        Option<FileInfo?> json = AuditOptions.Json();
        Option<Digest[]> breaks = AuditOptions.AcceptBreak();
        Command command = new("verify-receipt", """
            Verify a receipt and describe the entry that it proves.

            The trusted keys come from --mirror, from --policy, or from a file named 'policy' next
            to the receipt, in that order.

            Example: tomada audit verify-receipt TRIP.tlog-proof --policy mirror/policy
            """)
        {
            file, policy, mirror, breaks, entry, trip, language, json,
        };
        command.SetAction(parsed =>
        {
            FileInfo receipt = parsed.GetRequiredValue(file);
            TlogPolicy? wanted = PolicyFor(
                receipt,
                parsed.GetValue(policy),
                parsed.GetValue(mirror) is { } folder
                    ? AuditOptions.Open(folder, parsed.GetValue(breaks))
                    : null,
                out AuditReport? unsound);
            if (wanted is null)
            {
                return AuditOutput.End(
                    "audit verify-receipt", unsound!, parsed.GetValue(json), string.Empty);
            }

            AuditReport report = ReceiptCheck.Run(
                AuditOptions.Read(receipt),
                wanted,
                out ProvenReceipt? proven,
                parsed.GetValue(entry) is { } bytes ? AuditOptions.Read(bytes) : null);
            report = RequireTrip(report, proven, parsed.GetValue(trip));
            if (proven is { Entry: { } content })
            {
                TextLayout.WriteLine(Explainer.Explain(
                    content,
                    proven.Transaction,
                    parsed.GetRequiredValue(language)));
                Console.Out.WriteLine(
                    $"Entry {proven.Index} of {proven.Head.Size}, cosigned by "
                        + AuditOutput.NamesOf(proven.Cosigners, proven.Head));
            }

            return AuditOutput.End(
                "audit verify-receipt", report, parsed.GetValue(json), "the entry is in the log");
        });
        return command;
    }

    private static Option<FileInfo?> EntryOption() => new("--entry")
    {
        Description = "A file with the entry's bytes, if the receipt does not contain them.",
    };

    private static Option<TripId?> TripOption() => new("--trip")
    {
        HelpName = "id",
        Description = "Fail unless the entry requested this trip's stops, or confirmed the trip.",
        CustomParser = result =>
            OptionValue.Parse<TripId?>(result, text => new TripId(Digest.Parse(text))),
    };

    private static AuditReport RequireTrip(AuditReport report, ProvenReceipt? proven, TripId? id) =>
        proven is null || id is not { } trip || proven.Requests(trip) || proven.Confirms(trip)
            ? report
            : report with
            {
                Findings = report.Findings.Add(new(
                    FindingClass.Missing, $"the entry neither requests nor confirms trip {trip}")),
            };

    /// <summary>The policy; null when the mirror that should say it is not sound.</summary>
    private static TlogPolicy? PolicyFor(
        FileInfo receipt, FileInfo? policy, MirrorFolder? mirror, out AuditReport? unsound)
    {
        unsound = null;
        if (mirror is not null)
        {
            TlogPolicy? members = null;
            unsound = AuditOutput.WithBar(progress =>
                MembersPolicy.Read(mirror, out members, null, progress));
            return members;
        }

        FileInfo beside = new(Path.Combine(
            receipt.DirectoryName ?? ".", MirrorFolder.PolicyName));
        FileInfo given = policy ?? (beside.Exists ? beside : throw UserException.Usage(
            $"No policy was found for {receipt}. Pass --policy or --mirror, or put a file named "
                + "'policy' next to the receipt."));
        return AuditOptions.ReadPolicy(given);
    }

    public static Command VerifyCheckpoint()
    {
        Argument<FileInfo> file = AuditOptions.File("A signed checkpoint (C2SP tlog-checkpoint).");
        Option<FileInfo> policy = new("--policy")
        {
            Description = "A file with the trusted keys and the quorum (C2SP tlog-policy).",
            Required = true,
        };
        Option<FileInfo?> json = AuditOptions.Json();
        Command command = new("verify-checkpoint", """
            Verify a checkpoint's signatures against a policy.

            Example: tomada audit verify-checkpoint mirror/checkpoint --policy mirror/policy
            """)
        {
            file, policy, json,
        };
        command.SetAction(parsed =>
        {
            AuditReport report = CheckpointCheck.Run(
                AuditOptions.Read(parsed.GetRequiredValue(file)),
                AuditOptions.ReadPolicy(parsed.GetRequiredValue(policy)),
                out AcceptedCheckpoint? accepted);
            return AuditOutput.End(
                "audit verify-checkpoint",
                report,
                parsed.GetValue(json),
                $"the root is {accepted?.Checkpoint.Root}");
        });
        return command;
    }
}
