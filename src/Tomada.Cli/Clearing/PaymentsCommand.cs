using System.Collections.Immutable;
using System.CommandLine;
using System.Text.Json;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Demo.Cars;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;
using Tomada.Settlement.Banks;

namespace Tomada.Cli.Clearing;

/// <summary>
/// <c>tomada company payments</c>: settlement payments go to the bank as a file, and what the bank
/// booked comes back as one.
/// </summary>
internal static class PaymentsCommand
{
    private const string Help =
        """
        Shows the payments of closed periods that are open, and moves them through the bank. With
        --pain001 it writes what the company owes as credit transfers (ISO 20022 pain.001), with
        accounts from accounts.json in the data directory. With --camt054 it reads what the bank
        booked, and reports or confirms on the ledger what was paid in full, each payment once.
        Give it all notifications of a payment together: parts are added up. It ends with 1 when
        something was paid too little, twice, in another currency, or under an unknown reference.

        Examples:
          tomada company payments --data aratu
          tomada company payments 3 --data aratu --pain001 pay.xml
          tomada company payments --data aratu --camt054 monday.xml tuesday.xml
        """;

    private static readonly Argument<int?> s_period = new("period")
    {
        Arity = ArgumentArity.ZeroOrOne,
        Description = "Only those of this settlement period.",
        CustomParser = result => OptionValue.Parse<int?>(
            result, text => StatementCommand.ParsePeriod(text)),
    };

    private static readonly Option<DirectoryInfo> s_data = Options.Data();

    private static readonly Option<FileInfo?> s_pain = new("--pain001")
    {
        Description = "Writes the company's own payments to this file, for its bank.",
    };

    private static readonly Option<PainVersion> s_version = new("--pain001-version")
    {
        Description = "3 or 9: the version that the bank takes; 9 by default.",
        CustomParser = result => OptionValue.Parse(result, text => text switch
        {
            "3" => PainVersion.V3,
            "9" => PainVersion.V9,
            _ => throw new FormatException($"'{text}' is neither 3 nor 9."),
        }),
        DefaultValueFactory = _ => PainVersion.V9,
    };

    private static readonly Option<FileInfo?> s_accounts = new("--accounts")
    {
        Description = $"The accounts; {PaymentAccounts.FileName} in the data directory by default.",
    };

    private static readonly Option<FileInfo[]> s_camt = new("--camt054")
    {
        Description = "Reads the bank's notifications from these files.",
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
                ExitCodes.Usage, "--pain001 and --camt054 are two steps; take one after the other");
        }

        if (parsed.GetValue(s_period) is not null && notifications.Length > 0)
        {
            throw new UserException(
                ExitCodes.Usage,
                "--camt054 takes the payments of all periods; leave the number out");
        }

        string folder = parsed.GetRequiredValue(s_data).FullName;
        using ControlClient control = ControlClient.Open(folder);
        StatusAnswer status = await control.StatusAsync(stop);
        CompanyId company = CompanyId.Parse(status.Company);
        if (notifications.Length > 0)
        {
            BankNotifications bank = Read(notifications);
            return await TakeAsync(control, company, status.Network, bank, stop);
        }

        int? only = parsed.GetValue(s_period);
        ImmutableArray<CreditTransfer> open =
        [
            .. from period in await UnpaidAsync(control, stop)
               where only is null || period.Number == only
               from payment in period.Payments
               where payment.IsOpen
                   && (payment.From == company || payment.To == company)
               select new CreditTransfer(
                   PaymentReference.Of(status.Network, period.Number, payment.Number), payment),
        ];
        if (parsed.GetValue(s_pain) is { } file)
        {
            PaymentAccounts accounts = PaymentAccounts.Load(
                parsed.GetValue(s_accounts)
                ?? new FileInfo(Path.Combine(folder, PaymentAccounts.FileName)));
            return await OrderAsync(
                file, new CreditTransfers(accounts, parsed.GetValue(s_version)),
                [.. open.Where(each => each.Payment.From == company
                    && each.Payment.ReferenceHash is null)]);
        }

        foreach (CreditTransfer each in open)
        {
            Console.WriteLine($"{Words(each)}; {MoneyCommand.Stands(each.Payment)}");
        }

        Console.WriteLine($"open payments: {open.Length}");
        return ExitCodes.Passed;
    }

    /// <summary>Closed periods with open payments.</summary>
    internal static async Task<IEnumerable<Period>> UnpaidAsync(
        ControlClient control, CancellationToken stop) =>
        (await control.MoneyAsync(stop)).GetProperty("unpaid").EnumerateArray()
            .Select(each => Read(each, Period.Codec)).ToArray();

    private static async Task<int> OrderAsync(
        FileInfo file, CreditTransfers writer, ImmutableArray<CreditTransfer> transfers)
    {
        if (transfers.IsEmpty)
        {
            Console.WriteLine("the company has nothing to pay; no file was written");
            return ExitCodes.Passed;
        }

        byte[] content = writer.Write(transfers, TimeProvider.System.GetUtcNow());
        await AtomicFile.WriteAsync(file, to => to.WriteAsync(content).AsTask());
        foreach (CreditTransfer each in transfers)
        {
            Console.WriteLine(Words(each));
        }

        Console.WriteLine(
            $"payments written to {file}: {transfers.Length}; give it to the bank once: until its "
            + "answer was read with --camt054, the next file has them again");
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
            Console.WriteLine(BankFindings.Words(each));
            if (BankFindings.BodyOf(each) is { } body)
            {
                SubmitAnswer end = await control.SubmitAsync(body, stop);
                bool isApplied = end.Outcome == nameof(OutcomeCode.Applied);
                isWhole &= isApplied;
                Console.WriteLine(isApplied ? "  said so on the ledger" : $"  {end.Explanation}");
            }
        }

        int others = bank.Entries.Count(each =>
            each.Reference?.Network != network[..PaymentReference.NetworkDigits]);
        Console.WriteLine(
            $"bookings read: {bank.Entries.Count}"
            + (others > 0 ? $", of which name no payment of this network: {others}" : ""));
        return isWhole ? ExitCodes.Passed : ExitCodes.Failed;
    }

    private static string Words(CreditTransfer each) =>
        $"{each.Reference}: {each.Payment.From} pays {each.Payment.To} {each.Payment.Amount}";

    private static T Read<T>(JsonElement json, Codec<T> codec) =>
        codec.TryReadJson(json, out T? value, out string? why)
            ? value
            : throw UserException.Failed($"the node is of another version: {why}");
}
