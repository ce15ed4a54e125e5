using System.CommandLine;
using System.Globalization;
using System.Text.Json;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Cli.Clearing;

/// <summary>
/// <c>tomada company money</c>: who owes whom, before and after a period is closed.
/// </summary>
internal static class MoneyCommand
{
    public static Command Create()
    {
        Option<DirectoryInfo> data = Options.Data();
        Option<FileInfo?> json =
            new("--json") { Description = "Also write it to this file as JSON." };
        Command command = new("money", """
            Shows what the open settlement period would come to if it were closed now, what home
            companies have not accepted yet, what it comes to with that and with the cars that
            charge now, and payments of closed periods that are open or overdue. Then come
            disputes that wait for a word, the most urgent first, and limits of credit.
            Example: tomada company money --data aratu
            """)
        {
            data, json,
        };
        command.SetAction(async (parsed, stop) =>
        {
            using ControlClient control =
                ControlClient.Open(parsed.GetRequiredValue(data).FullName);
            JsonElement money = await control.MoneyAsync(stop);
            foreach (string line in Lines(money))
            {
                Console.WriteLine(line);
            }

            if (parsed.GetValue(json) is { } file)
            {
                await JsonFile.WriteAsync(
                    file, money, ControlJson.Default.JsonElement, stop);
            }

            return ExitCodes.Passed;
        });
        return command;
    }

    /// <summary>The answer in words.</summary>
    internal static IEnumerable<string> Lines(JsonElement money)
    {
        int period = money.GetProperty("period").GetInt32();
        yield return string.Create(
            CultureInfo.InvariantCulture,
            $"period {period}, open since {money.GetProperty("from").GetString()}; closed now:");
        foreach (string each in Positions(money.GetProperty("positions")))
        {
            yield return each;
        }

        foreach (Payment each in Read(money.GetProperty("payments"), Payment.Codec))
        {
            yield return $"  {each.From} would pay {each.To} {each.Amount}";
        }

        Position[] unaccepted = Read(money.GetProperty("unaccepted"), Position.Codec);
        if (unaccepted.Length > 0)
        {
            yield return "not accepted yet, and left out:";
            foreach (string each in Positions(money.GetProperty("unaccepted")))
            {
                yield return each;
            }
        }

        // A node of an earlier release foresees nothing.
        if (money.TryGetProperty("forecast", out JsonElement forecast)
            && (unaccepted.Length > 0 || money.GetProperty("running").GetArrayLength() > 0))
        {
            yield return "forecast"
                + (money.TryGetProperty("cutOff", out JsonElement end)
                    ? $" for the period's end at {end.GetString()}"
                    : "")
                + ", with that and with the cars that charge now:";
            foreach (string each in Positions(forecast))
            {
                yield return each;
            }
        }

        foreach (Period each in Read(money.GetProperty("unpaid"), Period.Codec))
        {
            foreach (Payment open in each.Payments.Where(payment => payment.IsOpen))
            {
                yield return string.Create(
                    CultureInfo.InvariantCulture,
                    $"period {each.Number}, payment {open.Number}: {open.From} pays {open.To} "
                    + $"{open.Amount}; {Stands(open)}{Late(money, each.Number, open.Number)}")
                    + Contest(Find(money, "open", each.Number, open.Number))
                    + WriteOffVotes(money, each.Number, open.Number);
            }
        }

        foreach (string each in Disputes(money).Concat(Limits(money)))
        {
            yield return each;
        }
    }

    private static IEnumerable<string> Disputes(JsonElement money) =>
        from open in Optional(money, "disputes")
        let dispute = ReadOne(open.GetProperty("dispute"), Dispute.Codec)
        let until = open.GetProperty("until").GetString()
        let why = EnergyCheck.IsReasonOf(dispute)
            ? " because the EVSE cannot deliver that energy in that time"
            : ""
        select $"dispute about {dispute.Session}: {dispute.Debtor} admits {dispute.Admitted} of "
            + $"{dispute.Total}{why}; " + (dispute.State == DisputeState.AwaitsOwner
                ? $"{dispute.Creditor} answers until {until}, or credits it by its silence"
                : $"the other members vote until {until}, or the charge stands");

    private static IEnumerable<string> Limits(JsonElement money) =>
        from limit in Optional(money, "limits")
        select $"{limit.GetProperty("debtor")} owes {limit.GetProperty("creditor")} "
            + $"{ReadOne(limit.GetProperty("owed"), Money.Codec)}, holds included; it may owe "
            + $"{ReadOne(limit.GetProperty("limit"), Money.Codec)}";

    /// <summary>Nothing where the node is of an earlier release.</summary>
    private static JsonElement[] Optional(JsonElement money, string name) =>
        money.TryGetProperty(name, out JsonElement list) ? [.. list.EnumerateArray()] : [];

    private static string Late(JsonElement money, int period, int payment)
    {
        JsonElement late = Find(money, "overdue", period, payment);
        return late.ValueKind == JsonValueKind.Object
            ? $"; OVERDUE since {late.GetProperty("due").GetString()}"
            : "";
    }

    private static string Contest(JsonElement open)
    {
        if (open.ValueKind != JsonValueKind.Object || !open.TryGetProperty("contest", out var json))
        {
            return "";
        }

        PaymentContest contest = ReadOne(json, PaymentContest.Codec);
        string denied = contest.Denial is null ? "" : "; the creditor denies that it was paid";
        return denied + string.Concat(contest.Votes.Select(
            each => $"; {each.Company} voted {(each.IsPaid ? "paid" : "not paid")}"));
    }

    private static string WriteOffVotes(JsonElement money, int period, int payment)
    {
        JsonElement open = Find(money, "open", period, payment);
        JsonElement[] votes =
            open.ValueKind == JsonValueKind.Object ? Optional(open, "writeOffVotes") : [];
        return votes.Length > 0 ? $"; votes to write it off: {string.Join(", ", votes)}" : "";
    }

    private static JsonElement Find(JsonElement money, string list, int period, int payment) =>
        Optional(money, list).FirstOrDefault(each =>
            each.GetProperty("period").GetInt32() == period
            && each.GetProperty("payment").GetProperty("number").GetInt32() == payment);

    internal static string Stands(Payment payment) => payment switch
    {
        { ReferenceHash: null } => "not paid yet",
        { State: PaymentState.Overdue } =>
            $"{payment.From} reported it, but it was found unpaid and counts as overdue",
        _ => $"{payment.From} says that it is paid, {payment.To} has not confirmed it",
    };

    private static IEnumerable<string> Positions(JsonElement positions)
    {
        Position[] all = Read(positions, Position.Codec);
        return all.Length == 0
            ? ["  nobody owes anything"]
            : all.Select(each => each.Net.Amount < 0
                ? $"  {each.Company} owes {-each.Net}"
                : $"  {each.Company} is owed {each.Net}");
    }

    private static T[] Read<T>(JsonElement list, Codec<T> codec) =>
        [.. list.EnumerateArray().Select(each => ReadOne(each, codec))];

    private static T ReadOne<T>(JsonElement json, Codec<T> codec) =>
        codec.TryReadJson(json, out T? value, out string? why)
            ? value
            : throw UserException.Failed($"the node is of another version: {why}");
}
