using System.Collections.Immutable;
using System.CommandLine;
using Tomada.Api.Control;
using Tomada.Cli.Publish;
using Tomada.Common;
using Tomada.Demo.Cars;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Settlement.Banks;

namespace Tomada.Cli.Clearing;

/// <summary>
/// <c>tomada company payments</c>: lists open payments, and writes and reads bank files.
/// </summary>
internal static class PaymentsCommand
{
    private const string Help =
        """
        List your open payments, or exchange them with your bank.

        With --pain001, it writes the payments that you owe as ISO 20022 credit transfers. With
        --camt054, it reads the bank's notifications, and reports or confirms each payment that was
        booked in full. Partial payments are added up, so give all their notifications together.

        It exits with code 1 if a booking needs your attention: a wrong amount or currency, a
        duplicate, or an unknown reference.

        Examples:
          tomada company payments --data aratu
          tomada company payments 3 --data aratu --pain001 pay.xml
          tomada company payments --data aratu --camt054 monday.xml tuesday.xml
        """;

    private static readonly Argument<int?> s_period = new("period")
    {
        Arity = ArgumentArity.ZeroOrOne,
        Description = "Only payments of this settlement period. Default: all periods.",
        CustomParser = result => OptionValue.Parse<int?>(
            result, text => StatementCommand.ParsePeriod(text)),
    };

    private static readonly Option<DirectoryInfo> s_data = Options.Data();

    private static readonly Option<FileInfo?> s_pain = new("--pain001")
    {
        Description = "Write the payments that you owe to this pain.001 file.",
    };

    private static readonly Option<PainVersion> s_version = new("--pain001-version")
    {
        Description = "The pain.001 version that your bank accepts: 3 or 9. Default: 9.",
        CustomParser = result => OptionValue.Parse(result, text => text switch
        {
            "3" => PainVersion.V3,
            "9" => PainVersion.V9,
            _ => throw new FormatException($"'{text}' is not a supported version; use 3 or 9."),
        }),
        DefaultValueFactory = _ => PainVersion.V9,
    };

    private static readonly Option<FileInfo?> s_accounts = new("--accounts")
    {
        Description = "The file with the bank accounts. "
            + $"Default: {PaymentAccounts.FileName} in the data directory.",
    };

    private static readonly Option<FileInfo[]> s_camt = new("--camt054")
    {
        Description = "Read the bank's notifications from these camt.054 files.",
        AllowMultipleArgumentsPerToken = true,
    };

    public static Command Create()
    {
        Command command = new("payments", Help)
        {
            s_period, s_data, s_pain, s_version, s_accounts, s_camt,
        };
        command.SetAction(RunAsync);
        return command;
    }

    private static async Task<int> RunAsync(ParseResult parsed, CancellationToken stop)
    {
        FileInfo[] notifications = parsed.GetValue(s_camt) ?? [];
        if (parsed.GetValue(s_pain) is not null && notifications.Length > 0)
        {
            throw new UserException(
                ExitCodes.Usage, "--pain001 and --camt054 cannot be combined; run one at a time");
        }

        if (parsed.GetValue(s_period) is not null && notifications.Length > 0)
        {
            throw new UserException(
                ExitCodes.Usage,
                "--camt054 covers all periods; omit the period number");
        }

        string folder = parsed.GetRequiredValue(s_data).FullName;
        using ControlClient control = ControlClient.Open(folder);
        CompanyNode node = await CompanyNode.ReadAsync(control, stop);
        if (notifications.Length > 0)
        {
            BankNotifications bank = Read(notifications);
            return await TakeAsync(control, node.Self, node.Status.Network, bank, stop);
        }

        int? only = parsed.GetValue(s_period);
        UnpaidPayment[] open =
        [
            .. from each in (await MoneyView.ReadAsync(node)).Unpaid
               where only is null || each.Period == only
               where each.Payment.From == node.Self || each.Payment.To == node.Self
               select each,
        ];
        if (parsed.GetValue(s_pain) is { } file)
        {
            PaymentAccounts accounts = PaymentAccounts.Load(
                parsed.GetValue(s_accounts)
                ?? new FileInfo(Path.Combine(folder, PaymentAccounts.FileName)));
            CreditTransfers writer = new(accounts, parsed.GetValue(s_version));
            return await OrderAsync(file, writer, [.. Owed(open, node)], node.Names);
        }

        foreach (UnpaidPayment each in open)
        {
            Screen.Write(
                string.Join('\n', MoneyCommand.Lines(each, node.Status.Network, node.Names)));
        }

        Console.WriteLine($"You have {Display.Count(open.Length, "open payment")}.");
        return ExitCodes.Passed;
    }

    private static IEnumerable<CreditTransfer> Owed(UnpaidPayment[] open, CompanyNode node) =>
        from each in open
        where each.Payment.From == node.Self && each.Payment.ReferenceHash is null
        select new CreditTransfer(
            PaymentReference.Of(node.Status.Network, each.Period, each.Payment.Number),
            each.Payment);

    private static async Task<int> OrderAsync(
        FileInfo file,
        CreditTransfers writer,
        ImmutableArray<CreditTransfer> transfers,
        CompanyNames names)
    {
        if (transfers.IsEmpty)
        {
            Console.WriteLine("You have nothing to pay, so no file was written.");
            return ExitCodes.Passed;
        }

        byte[] content = writer.Write(transfers, TimeProvider.System.GetUtcNow());
        await AtomicFile.WriteAsync(file, to => to.WriteAsync(content).AsTask());
        foreach (CreditTransfer each in transfers)
        {
            Screen.Write(MoneyCommand.Line(each.Reference, each.Payment, names));
        }

        Screen.Write(
            $"Wrote {Display.Count(transfers.Length, "payment")} to {file}.\n"
            + "Send this file to your bank once. Until a payment is reported, every new file "
            + "contains it again.");
        return ExitCodes.Passed;
    }

    private static BankNotifications Read(FileInfo[] files)
    {
        BankNotifications bank = new();
        foreach (FileInfo file in files)
        {
            try
            {
                bank.Add(Files.ReadAll(file, BankNotifications.BytesMax));
            }
            catch (FormatException wrong)
            {
                throw new UserException(ExitCodes.Usage, $"{file}: {wrong.Message}");
            }
        }

        return bank;
    }

    private static async Task<int> TakeAsync(
        ControlClient control,
        CompanyId company,
        string network,
        BankNotifications bank,
        CancellationToken stop)
    {
        ImmutableArray<BankFinding> found =
            await BankFindings.FindAsync(control, company, network, bank.Entries, stop);
        bool isWhole = found.All(each => !each.NeedsCare);
        foreach (BankFinding each in found)
        {
            Screen.Write(BankFindings.Words(each));
            if (BankFindings.BodyOf(each) is { } body)
            {
                SubmitAnswer end = await control.SubmitAsync(body, stop);
                isWhole &= end.IsApplied();
                string done = body is ReportPayment ? "Reported" : "Confirmed";
                Screen.Write(end.IsApplied()
                    ? $"  {done} on the ledger."
                    : $"  Not {done.ToLowerInvariant()}: {end.Message()}");
            }
        }

        int others = bank.Entries.Count(each =>
            each.Reference?.Network != network[..PaymentReference.NetworkDigits]);
        Console.WriteLine(
            $"Read {Display.Count(bank.Entries.Count, "booking")}."
            + (others > 0 ? $" Skipped {others} without a reference of this network." : ""));
        return isWhole ? ExitCodes.Passed : ExitCodes.Failed;
    }
}
