using System.CommandLine;
using Tomada.Audit;
using Tomada.Cli.Clearing;
using Tomada.Common;
using Tomada.Demo;
using Tomada.Demo.Cars;
using Tomada.Primitives;
using Tomada.Transparency;

namespace Tomada.Cli.Audit;

/// <summary>Commands that describe the log in sentences.</summary>
internal static class StoryCommands
{
    private const string MirrorHelp = "The mirror to search.";

    public static Command Explain()
    {
        Argument<string> id = new("id")
        {
            Description = "A transaction id or a log index.",
        };
        Option<DirectoryInfo?> mirror = AuditOptions.Mirror(MirrorHelp, true);
        Option<Language> language = AuditOptions.Lang();
        Option<FileInfo?> json = AuditOptions.Json();
        Command command = new("explain", """
            Describe a log entry in one sentence, with local times.

            Example: tomada audit explain 1234 --mirror mirror
            """)
        {
            id, mirror, language, json, Settlement(),
        };
        command.SetAction(parsed =>
        {
            try
            {
                FoundEntry? found = AuditOutput.WithBar(progress => EntryFinder.Find(
                    AuditOptions.Open(parsed.GetRequiredValue(mirror)!),
                    parsed.GetRequiredValue(id),
                    null,
                    progress));
                string? sentence = found is null ? null : Explainer.Explain(
                    found.Entry,
                    found.Transaction,
                    parsed.GetRequiredValue(language));
                if (parsed.GetValue(json) is { } file)
                {
                    AuditOutput.WriteStory(
                        file, parsed.GetRequiredValue(id), found, sentence,
                        parsed.GetRequiredValue(language));
                }

                if (found is null)
                {
                    Console.Error.WriteLine(
                        $"tomada: {parsed.GetRequiredValue(id)} is not in this log. If it is "
                            + "recent, update the mirror. Recent trips need --token-file.");
                    return (int)FindingClass.Missing;
                }

                Console.Out.WriteLine(sentence);
                return ExitCodes.Passed;
            }
            catch (FormatException wrong)
            {
                throw UserException.Usage(wrong.Message);
            }
            catch (MirrorException unreadable)
            {
                Console.Error.WriteLine($"tomada: {unreadable.Message}");
                return (int)unreadable.Class;
            }
        });
        return command;
    }

    private static Command Settlement()
    {
        Argument<int> period = StatementCommand.PeriodArgument();
        Option<DirectoryInfo?> mirror = AuditOptions.Mirror(MirrorHelp, true);
        Option<DirectoryInfo?> to = new("--out")
        {
            Description = "Write a receipt for each claim to this folder.",
        };
        Option<Language> language = AuditOptions.Lang();
        Option<FileInfo?> json = AuditOptions.Json();
        Option<Digest[]> breaks = AuditOptions.AcceptBreak();
        Command command = new("settlement", """
            Show the debts and payments of a settlement period.

            The command replays the log, lists each debt with its cause, and checks that the debts
            add up to the period's net positions.

            Example: tomada audit explain settlement 3 --mirror mirror
            """)
        {
            period, mirror, breaks, to, language, json,
        };
        command.SetAction(parsed =>
        {
            SettlementReport found = AuditOutput.WithBar(progress => SettlementTrail.Follow(
                AuditOptions.Open(parsed.GetRequiredValue(mirror)!, parsed.GetValue(breaks)),
                parsed.GetRequiredValue(period),
                null,
                progress));
            if (found.Period is not null)
            {
                foreach (string line in SettlementStory.Tell(
                    found, parsed.GetRequiredValue(language)))
                {
                    Console.Out.WriteLine(line);
                }
            }

            if (parsed.GetValue(to) is { } folder)
            {
                foreach (SettledClaim each in found.Claims)
                {
                    MirrorFolder.Write(
                        Path.Combine(
                            folder.FullName, $"{each.Index:d9}-claim{TlogProof.FileExtension}"),
                        each.Receipt!.Encode());
                }
            }

            return AuditOutput.End(
                "audit explain settlement", found.Report, parsed.GetValue(json),
                "every claim is in the log, and the totals match");
        });
        return command;
    }

    public static Command Follow()
    {
        Argument<TripId> trip = new("trip")
        {
            Description = "The trip id.",
            CustomParser = result => OptionValue.Parse(
                result, text => new TripId(Digest.Parse(text))),
        };
        Option<DirectoryInfo?> mirror = AuditOptions.Mirror(MirrorHelp, true);
        Option<DirectoryInfo?> to = new("--out")
        {
            Description = "Write a receipt for each step to this folder.",
        };
        Option<Language> language = AuditOptions.Lang();
        Option<FileInfo?> json = AuditOptions.Json();
        Option<Digest[]> breaks = AuditOptions.AcceptBreak();
        Command command = new("follow", """
            Follow a trip from reservation to payment and prove each step.

            Example: tomada audit follow TRIP --mirror mirror --out receipts
            """)
        {
            trip, mirror, breaks, to, language, json,
        };
        command.SetAction(parsed =>
        {
            TrailReport trail = AuditOutput.WithBar(progress => TripTrail.Follow(
                AuditOptions.Open(parsed.GetRequiredValue(mirror)!, parsed.GetValue(breaks)),
                parsed.GetRequiredValue(trip),
                parsed.GetRequiredValue(language),
                null,
                progress));
            if (!trail.Steps.IsEmpty)
            {
                Console.Out.WriteLine(AuditOutput.DescribeZone(parsed.GetRequiredValue(language)));
            }

            foreach (TrailStep step in trail.Steps)
            {
                Console.Out.WriteLine(
                    $"{Display.Time(step.Time)}  {step.Stage,-11}  entry {step.Index}, "
                        + $"block {step.Height}");
                TextLayout.WriteLine("  " + step.Sentence, hanging: 2);
                if (parsed.GetValue(to) is { } folder)
                {
                    MirrorFolder.Write(
                        Path.Combine(
                            folder.FullName,
                            $"{step.Index:d9}-{step.Stage}{TlogProof.FileExtension}"),
                        step.Receipt.Encode());
                }
            }

            return AuditOutput.End(
                "audit follow", trail.Report, parsed.GetValue(json),
                "every step is in the log");
        });
        return command;
    }
}
