using System.CommandLine;
using System.Globalization;
using System.Text;
using Tomada.Api.Control;
using Tomada.Cli.Publish;
using Tomada.Common;
using Tomada.Demo.Cars;
using Tomada.Settlement.Banks;
using Tomada.Settlement.Banks.Writing;

namespace Tomada.Cli.Clearing;

/// <summary>
/// <c>tomada company payments</c>: lists open payments, and writes and reads bank files.
/// </summary>
internal static class PaymentsCommand
{
    private const string Help =
        """
        List your open payments, or exchange them with your bank.

        With --pain001, it writes the payments that you owe as ISO 20022 credit transfers. Your node
        remembers the file. A payment goes into another file only after the bank has returned it, or
        after 'tomada company bank release'. The exit code is 1 if a payment that is left out needs
        your attention.

        --camt054 does the same as 'tomada company bank import'.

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
        Description = "The file with the bank accounts for --pain001. "
            + $"Default: {PaymentAccounts.FileName} in the data directory.",
    };

    private static readonly Option<FileInfo[]> s_camt = new("--camt054")
    {
        Description = "Import these bank statements: camt.052, camt.053, camt.054, OFX or zip.",
        AllowMultipleArgumentsPerToken = true,
    };

    private static readonly Option<string?> s_date = new("--execution-date")
    {
        HelpName = "date",
        Description = "The day on which the bank pays, as YYYY-MM-DD. Default: today, or "
            + "Monday after a weekend.",
        CustomParser = result => OptionValue.Parse(result, CheckDate),
    };

    private static readonly Option<bool> s_dryRun = new("--dry-run")
    {
        Description = "With --pain001 or --camt054, show the result but change nothing.",
    };

    public static Command Create()
    {
        Command command = new("payments", Help)
        {
            s_period, s_data, s_pain, s_version, s_date, s_accounts, s_camt, s_dryRun,
        };
        command.SetAction(RunAsync);
        return command;
    }

    private static async Task<int> RunAsync(ParseResult parsed, CancellationToken stop)
    {
        FileInfo[] notifications = parsed.GetValue(s_camt) ?? [];
        if (parsed.GetValue(s_pain) is not null && notifications.Length > 0)
        {
            throw UserException.Usage(
                "--pain001 and --camt054 cannot be combined; run one at a time");
        }

        if (parsed.GetValue(s_period) is not null && notifications.Length > 0)
        {
            throw UserException.Usage(
                "--camt054 covers all periods; omit the period number");
        }

        string folder = parsed.GetRequiredValue(s_data).FullName;
        using ControlClient control = ControlClient.Open(folder);
        CompanyNode node = await CompanyNode.ReadAsync(control, stop);
        bool isDryRun = parsed.GetValue(s_dryRun);
        if (notifications.Length > 0)
        {
            return await new BankExchange(node).ImportAsync(notifications, isDryRun);
        }

        int? only = parsed.GetValue(s_period);
        if (parsed.GetValue(s_pain) is not { } file)
        {
            return await ListAsync(node, only);
        }

        PaymentAccounts accounts = PaymentAccounts.Load(
            parsed.GetValue(s_accounts)
            ?? new FileInfo(Path.Combine(folder, PaymentAccounts.FileName)));
        return await new BankExchange(node).WriteAsync(file, new PaymentFileRequest(
            only,
            (int)parsed.GetValue(s_version),
            parsed.GetValue(s_date),
            parsed.GetValue(s_accounts) is null
                ? null
                : Encoding.UTF8.GetString(PaymentAccounts.Codec.EncodeJson(accounts)),
            isDryRun));
    }

    private static string CheckDate(string text)
    {
        string? obstacle = DateOnly.TryParseExact(
            text, "O", CultureInfo.InvariantCulture, DateTimeStyles.None, out DateOnly day)
            ? CreditTransfers.ObstacleTo(day, TimeProvider.System.GetUtcNow())
            : $"'{text}' is not a date; write it as YYYY-MM-DD.";
        return obstacle is null ? text : throw new FormatException(obstacle);
    }

    private static async Task<int> ListAsync(CompanyNode node, int? only)
    {
        UnpaidPayment[] open =
        [
            .. from each in (await MoneyView.ReadAsync(node)).Unpaid
               where only is null || each.Period == only
               where each.Payment.From == node.Self || each.Payment.To == node.Self
               select each,
        ];
        BankPaymentAnswer[] matches =
            (await new BankClient(node.Control).ReviewAsync(node.Stop)).Payments;
        foreach (UnpaidPayment each in open)
        {
            Screen.Write(
                string.Join('\n', MoneyCommand.Lines(each, node.Status.Network, node.Names)));
            if (matches.FirstOrDefault(match => match.Period == each.Period
                && match.Payment.Number == each.Payment.Number) is
                { Hold: not (null or "REPORTED") } held)
            {
                Screen.Write($"  {MatchText.Hold(held)}");
            }
        }

        BankPaymentAnswer[] rebates = Array.FindAll(matches, each =>
            each is { Rebate: true, Payment.IsOpen: true } && (only ?? each.Period) == each.Period);
        foreach (BankPaymentAnswer each in rebates)
        {
            MatchText text = new(node.Names);
            string title = each.Expected is { } expected
                ? $"{text.Title(each, expected - each.Booked)}, unpaid for month {each.Period}"
                : $"{text.Title(each)}, refund of period {each.Period}";
            Screen.Write(title
                + (each.Hold is null ? "" : $"\n  {MatchText.Hold(each)}"));
        }

        int count = open.Length + rebates.Length;
        Console.WriteLine($"You have {Display.Count(count, "open payment")}.");
        return ExitCodes.Passed;
    }
}
