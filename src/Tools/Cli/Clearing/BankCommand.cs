using System.CommandLine;
using System.Text;
using Tomada.Api.Control;
using Tomada.Cli.Publish;
using Tomada.Common;
using Tomada.Settlement.Banks.Writing;

namespace Tomada.Cli.Clearing;

/// <summary><c>tomada company bank</c>: the bank journal and payment files.</summary>
internal static class BankCommand
{
    private const string ReferenceHelp = "A payment reference, such as TOMADA-1a2b3c4d-3-1.";

    public static Command Create() => new("bank", """
        Match bank statements with your payments.

        Your node keeps a journal of the entries that you import. It reports or confirms a payment
        only if the entries prove it, and lists everything else for review. To write a payment file,
        use 'tomada company payments --pain001'.

        Example: tomada company bank import statement.ofx --data aratu
        """)
    {
        Import(), Review(), Accept(), Dismiss(), Undo(), Submit(), Release(), ListFiles(),
        Download(), Pix(), PartnersCommand.Create(),
    };

    private static Command Import()
    {
        Argument<FileInfo[]> files = new("files")
        {
            Arity = ArgumentArity.OneOrMore,
            Description = "camt.052, camt.053, camt.054 or OFX files, or zip archives of them.",
        };
        Option<bool> dryRun =
            new("--dry-run") { Description = "Show the result, but store and submit nothing." };
        return OnNode(
            new("import", """
                Import bank statements, and report or confirm what they prove.

                Files can overlap and come in any order. You cannot undo a confirmation, so import
                all the files that you have together. The command exits with code 1 if something
                needs review, and with code 2 if it rejects a file.

                Example: tomada company bank import monday.xml week.zip --data aratu
                """) { files, dryRun },
            (parsed, node) => new BankExchange(node)
                .ImportAsync(parsed.GetRequiredValue(files), parsed.GetValue(dryRun)));
    }

    private static Command Review()
    {
        Option<bool> json = Json();
        Option<bool> decided = new("--decided")
        {
            Description = "List the entries that were accepted or dismissed instead.",
        };
        return OnNode(
            new("review", """
                List what the imported statements show, and what needs review.

                It changes nothing, and exits with code 1 if something needs review.

                Example: tomada company bank review --data aratu
                """) { decided, json },
            async (parsed, node) =>
            {
                BankReviewAnswer review = await new BankClient(node.Control).ReviewAsync(node.Stop);
                if (parsed.GetValue(json))
                {
                    BankExchange.PrintJson(review, ControlJson.Default.BankReviewAnswer);
                    return MatchText.NeedsReview(review) ? ExitCodes.Failed : ExitCodes.Passed;
                }

                return parsed.GetValue(decided)
                    ? PrintDecided(review.Decided)
                    : new BankExchange(node).Print(review);
            });
    }

    private static int PrintDecided(BankEntryAnswer[] entries)
    {
        foreach (BankEntryAnswer entry in entries)
        {
            Screen.Write(string.Join('\n', MatchText.Entry(entry, "")) + (entry.Assigned is [_, ..]
                ? $"\n  Accepted for {string.Join(' ', entry.Assigned)}."
                : "\n  Dismissed."));
        }

        Console.WriteLine($"{Display.Count(entries.Length, "decision")}.");
        return ExitCodes.Passed;
    }

    private static Command Accept() => Decision(
        new("accept", """
            Assign a bank entry to one or more payments.

            The entry pays the payments in the order that you give, and the last one gets what
            remains. Nothing goes on the ledger until you run 'tomada company bank submit'.

            Example: tomada company bank accept 5f0c2a9be1d47a36 TOMADA-1a2b3c4d-3-1 --data baoba
            """),
        new("entry") { Description = "The entry's ID from 'tomada company bank review'." },
        subject => $"Accepted entry {subject}.",
        new("references") { Arity = ArgumentArity.OneOrMore, Description = ReferenceHelp });

    private static Command Dismiss() => Decision(
        new("dismiss", """
            Ignore a bank entry, or mark a payment as reviewed.

            A dismissed entry counts for no payment. A dismissed payment needs review again when its
            entries change.

            Example: tomada company bank dismiss 5f0c2a9be1d47a36 --data baoba
            """),
        EntryOrPayment(),
        subject => $"Dismissed {subject}.");

    private static Command Undo() => Decision(
        new("undo", """
            Undo an acceptance, a dismissal or a release.

            Reports and confirmations that are already on the ledger do not change.

            Example: tomada company bank undo 5f0c2a9be1d47a36 --data baoba
            """),
        EntryOrPayment(),
        subject => $"Removed the decision on {subject}.");

    private static Command Release() => Decision(
        new("release", """
            Allow a payment to go into a new payment file or Pix code.

            Use it only if your bank has not paid the payment and never will, for example because
            it rejected the file. Otherwise you pay twice. After a partial payment, the new file has
            the missing amount.

            It also ends the hold on a payment to a company that has not paid you.

            Example: tomada company bank release TOMADA-1a2b3c4d-3-1 --data aratu
            """),
        new("reference") { Description = ReferenceHelp },
        subject => $"Released {subject}. Your next payment file has it again.",
        keptBy: new Option<string?>("--kept-by")
        {
            Description = "If only a part came back: who kept the rest. It is then required.",
        }.AcceptOnlyFromAmong("bank", "payee"));

    private static Command Submit()
    {
        Argument<string[]> references = new("references")
        {
            Arity = ArgumentArity.ZeroOrMore,
            Description = "The payments to submit. Default: all that are ready.",
        };
        return OnNode(
            new("submit", """
                Report or confirm the payments that the statements prove.

                You cannot undo a confirmation. It exits with code 1 if something needs review.

                Example: tomada company bank submit --data baoba
                """) { references },
            (parsed, node) => new BankExchange(node)
                .SubmitAsync(parsed.GetValue(references) is [_, ..] some ? some : null));
    }

    private static Command ListFiles()
    {
        Option<bool> json = Json();
        return OnNode(
            new("files", """
                List the payment files that your node has created.

                Example: tomada company bank files --data aratu
                """) { json },
            async (parsed, node) =>
            {
                PaymentFileAnswer[] files =
                    await new BankClient(node.Control).FilesAsync(node.Stop);
                if (parsed.GetValue(json))
                {
                    BankExchange.PrintJson(files, ControlJson.Default.PaymentFileAnswerArray);
                    return ExitCodes.Passed;
                }

                foreach (PaymentFileAnswer file in files)
                {
                    Screen.Write(
                        $"{file.Id}: {string.Join(", ", file.Totals)}, created "
                        + $"{Display.Time(file.CreatedAt)}, to be paid on {file.ExecutionDate}\n"
                        + $"  {string.Join(' ', file.References)}"
                        + (file.IsOutdated ? "\n  Outdated: do not send it to your bank." : ""));
                }

                Console.WriteLine($"{Display.Count(files.Length, "payment file")}.");
                return ExitCodes.Passed;
            });
    }

    private static Command Download()
    {
        Argument<string> id =
            new("id") { Description = "The ID from 'tomada company bank files'." };
        Option<FileInfo> output =
            new("--out") { Description = "The file to write.", Required = true };
        return OnNode(
            new("download", """
                Save a payment file again, exactly as it was created.

                Example: tomada company bank download TOMADA-1a2b3c4d-0b5b833cbab3 --out pay.xml
                """) { id, output },
            async (parsed, node) =>
            {
                (string name, FileInfo file) =
                    (parsed.GetRequiredValue(id), parsed.GetRequiredValue(output));
                PaymentFileAnswer[] all = await new BankClient(node.Control).FilesAsync(node.Stop);
                await new BankExchange(node).DownloadAsync(name, file);
                Screen.Write($"Wrote {file}. " + (all.Any(x => x.Id == name && !x.IsOutdated)
                    ? "Send it only if your bank does not have it yet."
                    : "It is outdated: do not send it to your bank."));
                return ExitCodes.Passed;
            });
    }

    private static Command Pix()
    {
        Argument<string> reference = new("reference") { Description = ReferenceHelp };
        Option<FileInfo?> output = new("--out")
        {
            Description = "Save the QR code to this .png or .svg file. Default: show it.",
        };
        return OnNode(
            new("pix", """
                Show the Pix copy-and-paste code and QR code of a payment.

                The payee needs a pixKey in accounts.json. From now on, the payment stays out of
                payment files. You can show the same code again until the payment is paid.

                Example: tomada company bank pix TOMADA-1a2b3c4d-3-1 --data aratu
                """) { reference, output },
            (parsed, node) =>
                ShowPixAsync(node, parsed.GetRequiredValue(reference), parsed.GetValue(output)));
    }

    private static async Task<int> ShowPixAsync(CompanyNode node, string reference, FileInfo? file)
    {
        string? extension = file?.Extension.ToLowerInvariant();
        if (extension is not (null or ".png" or ".svg"))
        {
            throw Typed.Error($"--out: '{file}' is not an image; end its name with .png or .svg");
        }

        PixCodeAnswer answer =
            await new BankClient(node.Control).PixCodeAsync(reference, node.Stop);
        PixCode code = new(answer.Payload);
        if (file is not null)
        {
            byte[] image = extension == ".png" ? code.Png() : Encoding.UTF8.GetBytes(code.Svg());
            await AtomicFile.WriteAsync(file, to => to.WriteAsync(image).AsTask());
        }

        Console.WriteLine(file is null ? code.Terminal() : $"Wrote the QR code to {file}.");
        Console.WriteLine(answer.Payload);
        Screen.Write($"This code pays {answer.Amount}. " + (answer.IsRepeated
            ? "It was shown before, so check that nobody has paid it yet."
            : "Pay it once, and check the payee's name in your bank's app."));
        if (answer.Warning is { } warning)
        {
            Screen.Write($"Warning: {warning}");
        }

        return ExitCodes.Passed;
    }

    private static Command Decision(
        Command command, Argument<string> subject, Func<string, string> describe,
        Argument<string[]>? references = null, Option<string?>? keptBy = null)
    {
        command.Add(subject);
        if (keptBy is not null)
        {
            command.Add(keptBy);
        }

        if (references is not null)
        {
            command.Add(references);
        }

        return OnNode(command, async (parsed, node) =>
        {
            BankDecisionRequest decision = new(
                command.Name.ToUpperInvariant(), parsed.GetRequiredValue(subject),
                references is null ? null : parsed.GetValue(references),
                keptBy is null ? null : parsed.GetValue(keptBy)?.ToUpperInvariant());
            BankReviewAnswer review =
                await new BankClient(node.Control).DecideAsync(decision, node.Stop);
            Screen.Write(describe(decision.Subject));
            new BankExchange(node).Print(review);
            return ExitCodes.Passed;
        });
    }

    private static Argument<string> EntryOrPayment() =>
        new("subject") { Description = "An entry's ID or a payment reference." };

    private static Option<bool> Json() =>
        new("--json") { Description = "Print JSON instead of text." };

    private static Command OnNode(Command command, Func<ParseResult, CompanyNode, Task<int>> run)
    {
        Option<DirectoryInfo> data = Options.Data();
        command.Add(data);
        command.SetAction(async (parsed, stop) =>
        {
            using ControlClient control = parsed.OpenControl(data);
            return await run(parsed, await CompanyNode.ReadAsync(control, stop));
        });
        return command;
    }
}
