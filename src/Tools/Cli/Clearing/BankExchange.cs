using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using Tomada.Api.Control;
using Tomada.Cli.Publish;
using Tomada.Common;
using Tomada.Settlement.Banks;
using Tomada.Settlement.Banks.Matching;

namespace Tomada.Cli.Clearing;

/// <summary>Moves bank files to and from the node. Each method returns an exit code.</summary>
internal sealed class BankExchange(CompanyNode node)
{
    /// <summary>An import of this many bytes takes long enough to be announced.</summary>
    private const long AnnouncedBytes = 8 * 1_024 * 1_024;

    private readonly BankClient _bank = new(node.Control);

    public static void PrintJson<T>(T answer, JsonTypeInfo<T> type) =>
        Console.WriteLine(JsonSerializer.Serialize(answer, type));

    /// <summary>Imports files, and submits what they prove unless this is a dry run.</summary>
    public async Task<int> ImportAsync(FileInfo[] files, bool isDryRun)
    {
        (FileInfo File, string? Obstacle)[] all = [.. files.Select(x => (x, ObstacleTo(x)))];
        FileInfo[] sent = [.. all.Where(each => each.Obstacle is null).Select(each => each.File)];
        RequireWithinLimits(sent);
        foreach ((FileInfo file, string? obstacle) in all.Where(each => each.Obstacle is not null))
        {
            Reject($"{file}", obstacle!);
        }

        if (sent.Length == 0)
        {
            return ExitCodes.Usage;
        }

        if (sent.Sum(SizeOf) is >= AnnouncedBytes and var bytes)
        {
            await Console.Error.WriteLineAsync($"Importing {bytes >> 20} MiB…");
        }

        BankImportAnswer import = await _bank.ImportAsync(
            [.. sent.Select(each => (SizeOf(each), (Func<Stream>)each.OpenRead))],
            isDryRun, node.Stop);
        foreach (BankImportFileAnswer each in import.Files)
        {
            string name = $"{sent[each.Index]}{(each.Member is null ? "" : "/")}{each.Member}";
            if (each.Rejection is { } cause)
            {
                Reject(name, cause);
                continue;
            }

            Screen.Write(
                $"{name}: {Display.Count(each.Entries, "entry", "entries")}, {each.Added:N0} new");
        }

        foreach (BankPaymentAnswer paid in import.Review.Payments
            .Where(each => !isDryRun && each is { Outside: true, Result: "PAID" }))
        {
            Screen.Write($"{new MatchText(node.Names).Title(paid)}\n  Confirmed in your node.");
        }

        int code = isDryRun ? Print(import.Review, isDryRun) : await SubmitAsync(null);
        bool isAllRead = sent.Length == files.Length && import.Files.All(x => x.Rejection is null);
        return isAllRead ? code : ExitCodes.Usage;
    }

    public async Task<int> SubmitAsync(string[]? references)
    {
        BankSubmitAnswer answer = await _bank.SubmitAsync(new(references), node.Stop);
        MatchText text = new(node.Names);
        foreach ((BankPaymentAnswer match, string? failure) in answer.Submitted)
        {
            string done = match.IsIncoming ? "Confirmed" : "Reported";
            Screen.Write($"{text.Title(match)}\n" + (failure is null
                ? $"  {done} {(match.Rebate ? "to the partner" : "on the ledger")}."
                : $"  Not {done.ToLowerInvariant()}: {failure}"));
        }

        BankReviewAnswer review = answer.Review with
        {
            Payments =
            [
                .. answer.Review.Payments.Where(each => each.NeedsReview
                    || !answer.Submitted.Any(done => done.Payment.Reference == each.Reference)),
            ],
        };
        int code = Print(review);
        return answer.Submitted.All(each => each.Failure is null) ? code : ExitCodes.Failed;
    }

    public int Print(BankReviewAnswer review, bool isDryRun = false)
    {
        Screen.Write(string.Join('\n', new MatchText(node.Names, isDryRun).Review(review)));
        if (isDryRun)
        {
            Console.WriteLine("This was a dry run. Nothing was stored or submitted.");
        }

        return MatchText.NeedsReview(review) ? ExitCodes.Failed : ExitCodes.Passed;
    }

    /// <summary>Has the node create a payment file, and saves it.</summary>
    public async Task<int> WriteAsync(FileInfo file, PaymentFileRequest request)
    {
        // Once the node has created the file, its payments count as ordered.
        if (file.Directory is not { Exists: true } || Directory.Exists(file.FullName))
        {
            throw Files.CannotWrite(file, new IOException("It is not a file in a folder."));
        }

        NewPaymentFileAnswer answer = await _bank.CreateFileAsync(request, node.Stop);
        MatchText text = new(node.Names);
        LeftOutPaymentAnswer[] left = [.. answer.LeftOut.Where(each =>
            each.Payment.Hold != "REPORTED" || each.Payment.NeedsReview)];
        Screen.Write(string.Join('\n', (string[])
        [
            .. answer.Included.Select(each => text.Title(each, each.ToPay)),
            .. left.Select(each => $"Left out {text.Title(each.Payment)}"
                + (each.Payment.Hold is null ? "" : $"\n  {MatchText.Hold(each.Payment)}")
                + (each.Obstacle is null ? "" : $"\n  Cannot be paid by file: {each.Obstacle}")),
            .. answer.Warnings.Select(each => $"Warning: {each}"),
            await SaveAsync(file, answer, request.DryRun),
            .. Advice(left),
        ]));
        if (left.Any(each => each.Payment.Hold is null))
        {
            return answer.Included.Length == 0 ? ExitCodes.Configuration : ExitCodes.Failed;
        }

        return left.All(each => each.Payment.Hold is "IN_FILE" or "IN_PIX_CODE" or "PAID")
            ? ExitCodes.Passed
            : ExitCodes.Failed;
    }

    public async Task DownloadAsync(string id, FileInfo file)
    {
        byte[] content = await _bank.DownloadAsync(id, node.Stop);
        await AtomicFile.WriteAsync(file, to => to.WriteAsync(content).AsTask());
    }

    private async Task<string> SaveAsync(FileInfo file, NewPaymentFileAnswer answer, bool isDryRun)
    {
        string count = Display.Count(answer.Included.Length, "payment");
        if (answer.File is not { } created)
        {
            if (isDryRun && answer.Included.Length > 0)
            {
                return $"This was a dry run. {file} would have {count}.";
            }

            return answer.LeftOut.Any(each => each.Payment.Hold is null || each.Payment.NeedsReview)
                ? "No payment can go into a file now, so none was written."
                : "You have nothing to pay now, so no file was written.";
        }

        try
        {
            await DownloadAsync(created.Id, file);
        }
        catch (UserException failure)
        {
            throw new UserException(
                failure.ExitCode,
                $"{failure.Message} The node has kept the file. Get it with 'tomada company bank "
                + $"download {created.Id} --out FILE'.");
        }

        return $"Wrote {count} to {file}, to be paid on {created.ExecutionDate}.\n"
            + $"Send this file ({created.Id}) to your bank once.";
    }

    private static IEnumerable<string> Advice(LeftOutPaymentAnswer[] left)
    {
        if (left.Any(each => each.Payment.Hold == "IN_FILE"))
        {
            yield return "To get an earlier file again, run 'tomada company bank download'.";
        }

        if (left.Any(each => each.Payment.Hold is "NEEDS_REVIEW" or "REPORTED"))
        {
            yield return "To see the bank's entries, run 'tomada company bank review'.";
        }

        if (left.Any(each => each.Payment.Hold is not (null or "PAID" or "REPORTED")))
        {
            yield return "If your bank has not paid a payment and never will, run 'tomada company "
                + "bank release'.";
        }
    }

    private static void Reject(string name, string cause) => Console.Error.WriteLine(
        string.Join('\n', Screen.Wrap($"Rejected {name}: {cause.TrimEnd('.')}.")));

    /// <summary>Opens the file, because FileInfo does not follow a symbolic link.</summary>
    private static long SizeOf(FileInfo file)
    {
        using FileStream content = file.OpenRead();
        return content.Length;
    }

    private static string? ObstacleTo(FileInfo file)
    {
        try
        {
            using FileStream content = file.OpenRead();
            if (!content.CanSeek)
            {
                return "it is not a regular file; save the statement to a file first";
            }

            return content.Length > BankFileLimits.FileBytesMax
                ? $"the file has {content.Length:N0} bytes, and the limit is "
                    + $"{BankFileLimits.FileBytesMax >> 20} MiB; download a shorter range of days"
                : null;
        }
        catch (Exception failure) when (Files.IsFailure(failure))
        {
            return failure.Message;
        }
    }

    private static void RequireWithinLimits(FileInfo[] files)
    {
        long bytes = files.Sum(SizeOf);
        if (files.Length > BankJournalLimits.ImportFilesMax
            || bytes > BankJournalLimits.ImportBytesMax)
        {
            throw Typed.Error(
                $"cannot import {files.Length} files with {bytes >> 20} MiB at once; the limits "
                + $"are {BankJournalLimits.ImportFilesMax} files and "
                + $"{BankJournalLimits.ImportBytesMax >> 20} MiB, so import the newest ones first");
        }
    }
}
