using System.CommandLine;
using System.Globalization;
using System.Text;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Demo.Cars;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Settlement.Statements;

namespace Tomada.Cli.Clearing;

/// <summary>
/// <c>tomada company cdrs</c>: every charge that the company pays or is paid for.
/// </summary>
internal static class CdrsCommand
{
    private const string Help =
        """
        List the charge detail records (CDRs) that you owe or are owed.

        The newest come first. The ID in the first column is what dispute-cdr takes.

        Examples:
          tomada company cdrs --data aratu --period 3
          tomada company cdrs --data aratu --with br-bbb --from 2026-12-01 --until 2027-01-01
          tomada company cdrs --data aratu --csv cdrs.csv
        """;

    private static readonly Option<DirectoryInfo> s_data = Options.Data();

    private static readonly Option<CompanyId?> s_with = new("--with")
    {
        HelpName = "company",
        Description = "Only CDRs with this company, such as br-bbb.",
        CustomParser = result => OptionValue.Parse<CompanyId?>(result, x => CompanyId.Parse(x)),
    };

    private static readonly Option<int?> s_period =
        new("--period") { Description = "Only CDRs that this settlement period netted." };

    private static readonly Option<CdrState?> s_state =
        new("--state") { Description = "Only CDRs in this state." };

    private static readonly Option<Timestamp?> s_from =
        Day("--from", "Only sessions that ended at or after this date (UTC) or ISO 8601 time.");

    private static readonly Option<Timestamp?> s_until =
        Day("--until", "Only sessions that ended before this date (UTC) or ISO 8601 time.");

    private static readonly Option<bool> s_all =
        new("--all") { Description = "Include the CDRs between other companies." };

    private static readonly Option<string?> s_csv = new("--csv")
    {
        HelpName = "file",
        Description = "Write CSV to this file, or - for standard output.",
    };

    public static Command Create()
    {
        Command command = new("cdrs", Help)
        {
            s_data, s_with, s_period, s_state, s_from, s_until, s_all, s_csv,
        };
        command.SetAction(RunAsync);
        return command;
    }

    private static async Task<int> RunAsync(ParseResult parsed, CancellationToken stop)
    {
        using ControlClient control = parsed.OpenControl(s_data);
        CdrFilter filter = new(
            parsed.GetValue(s_all)
                ? null
                : CompanyId.Parse((await control.StatusAsync(stop)).Company),
            parsed.GetValue(s_with),
            parsed.GetValue(s_period),
            parsed.GetValue(s_state),
            parsed.GetValue(s_from),
            parsed.GetValue(s_until));
        Dictionary<ChargeId, Dispute> disputes = [];
        Dictionary<string, Money> adjusted = [];

        // A period also nets refunds of the CDRs of earlier periods.
        CdrFilter anyPeriod = filter with { Period = null };
        List<Cdr> read = await ReadAsync(
            (before, ct) => control.CdrsAsync(null, filter.Period, before, ct),
            each => (disputes.ContainsKey(each.Session) ? anyPeriod : filter).Takes(each),
            each => disputes[each.Session] = each, stop,
            each => adjusted[each.Id] = each.Remaining);
        List<Cdr> found =
            read.FindAll(each => filter.Takes(each, disputes.GetValueOrDefault(each.Session)));
        switch (parsed.GetValue(s_csv))
        {
            case "-":
                Console.Write(Csv(found, disputes, adjusted));
                break;
            case { } file:
                await WriteAsync(file, Csv(found, disputes, adjusted), stop);
                Console.WriteLine($"Wrote {Display.Count(found.Count, "CDR")} to {file}.");
                break;
            default:
                Show(found, disputes, adjusted);
                Console.Write(filter.Period is { } period ? Netted(read, disputes, period) : "");
                Console.WriteLine(Summary(found, disputes, adjusted));
                break;
        }

        await OutsideNote.WarnAsync(control, stop);
        return ExitCodes.Passed;
    }

    internal static async Task<List<Cdr>> ReadAsync(
        Func<long?, CancellationToken, Task<CdrPageAnswer>> readPage, Func<Cdr, bool> isWanted,
        Action<Dispute>? takeDispute, CancellationToken stop,
        Action<AdjustedCdrAnswer>? takeAdjusted = null)
    {
        List<Cdr> found = [];
        long? before = null;
        do
        {
            CdrPageAnswer page = await readPage(before, stop);
            Array.ForEach(page.Disputes ?? [], each => takeDispute?.Invoke(each));
            Array.ForEach(page.Adjusted ?? [], each => takeAdjusted?.Invoke(each));
            found.AddRange(page.Items.Where(isWanted));
            if (before is null && !page.Complete)
            {
                await Console.Error.WriteLineAsync(
                    "warning: this node has pruned its history, so old CDRs may be missing; ask a "
                    + "member that keeps all blocks");
            }

            before = page.Before;
        }
        while (before is not null);

        return found;
    }

    /// <summary>Ids and numbers alone: nothing in it needs a quote.</summary>
    internal static string Csv(
        IEnumerable<Cdr> cdrs, IReadOnlyDictionary<ChargeId, Dispute> disputes,
        Dictionary<string, Money>? adjusted = null)
    {
        StringBuilder text = new(
            "session,home,owner,evse,from,until,energyWh,total,currency,state,period,"
            + "remaining\r\n");
        foreach (Cdr each in cdrs)
        {
            Dispute? dispute = disputes.GetValueOrDefault(each.Session);
            text.Append(Common.Csv.Row(
                each.Session, each.Home, each.Owner, each.Evse, each.Period.From, each.Period.Until,
                each.EnergyWh, each.Total, each.Total.Currency,
                each.State.ToString().ToUpperInvariant(), each.SettledIn ?? dispute?.ChargedIn,
                OwedFor(each, dispute, adjusted)));
        }

        return text.ToString();
    }

    /// <summary>A netted CDR stays settled on the ledger, whatever happens to its charge.</summary>
    internal static (CdrState State, string Text) StateOf(
        Cdr cdr, Dispute? dispute, Dictionary<string, Money>? adjusted = null)
    {
        CdrState state = (cdr.State, dispute?.State) switch
        {
            (CdrState.Settled, DisputeState.Credited) => CdrState.Credited,
            (CdrState.Settled, DisputeState.AwaitsOwner or DisputeState.AwaitsVotes) =>
                CdrState.Disputed,
            _ => cdr.State,
        };
        string word = state != cdr.State && dispute?.Revoked == true
            ? "revoked"
            : state.ToString().ToLowerInvariant();
        string when = state == cdr.State ? "in" : "after period";
        string text = cdr.SettledIn is { } period ? $"{word} {when} {period}" : word;
        Money owed = OwedFor(cdr, dispute, adjusted);
        bool isLower = owed != cdr.Total && (owed.Amount > 0 || state != CdrState.Credited);
        return (state, isLower ? $"{text}, {owed} remains" : text);
    }

    /// <summary>Returns what remains of a CDR after its credits. An open dispute lowers nothing.
    /// </summary>
    internal static Money OwedFor(Cdr cdr, Dispute? dispute, Dictionary<string, Money>? adjusted) =>
        (adjusted?.TryGetValue($"{cdr.Session}", out Money left) == true ? left : (Money?)null)
        ?? dispute?.Remaining
        ?? (cdr.State == CdrState.Credited ? Money.Zero(cdr.Total.Currency) : cdr.Total);

    /// <summary>Adds up a period's statement lines for CDRs, by seller and buyer.</summary>
    internal static string Netted(
        IEnumerable<Cdr> cdrs, IReadOnlyDictionary<ChargeId, Dispute> disputes, int period)
    {
        IEnumerable<string> sums =
            from cdr in cdrs
            let charge = StatementLine.Of(cdr, null, null)
            from line in (disputes.GetValueOrDefault(cdr.Session)?.Parts() ?? [])
                .Select(part => StatementLine.Of(part, charge, null)).Append(charge)
            where line.Period == period && line.Seller != line.Buyer
            group line.IsCreditNote ? -line.Total : line.Total
            by (line.Seller, line.Buyer, line.Total.Currency.Code) into pair
            orderby pair.Key.Seller, pair.Key.Buyer
            let sum = pair.Aggregate((one, other) => one + other)
            select $"  {pair.Key.Seller} bills {pair.Key.Buyer} {sum}\n";
        return string.Concat(sums) is { Length: > 0 } text
            ? $"The invoices of period {period} have these amounts for CDRs and refunds of CDRs:\n"
                + text
            : "";
    }

    private static void Show(
        List<Cdr> cdrs, Dictionary<ChargeId, Dispute> disputes, Dictionary<string, Money> adjusted)
    {
        string[][] rows =
        [
            ["ID", "Ended", "EVSE", "Debtor", "kWh", "Total", "State"],
            .. cdrs.Select(each => (string[])
            [
                Charges.ShortId(each.Session),
                Display.Time(each.Period.Until),
                $"{each.Evse}",
                $"{each.Home}",
                string.Create(CultureInfo.InvariantCulture, $"{each.EnergyWh / 1_000m:0.0##}"),
                $"{each.Total}",
                StateOf(each, disputes.GetValueOrDefault(each.Session), adjusted).Text,
            ]),
        ];
        int[] widths = [.. rows[0].Select((_, column) => rows.Max(row => row[column].Length))];
        foreach (string[] row in cdrs.Count == 0 ? [] : rows)
        {
            Console.WriteLine(
                string.Join("  ", row.Select((cell, i) => cell.PadRight(widths[i]))).TrimEnd());
        }
    }

    /// <summary>Counts the CDRs and adds up what remains of them after credits.</summary>
    internal static string Summary(
        IReadOnlyCollection<Cdr> cdrs, IReadOnlyDictionary<ChargeId, Dispute> disputes,
        Dictionary<string, Money>? adjusted = null)
    {
        Money[] owed =
            [.. cdrs.Select(x => OwedFor(x, disputes.GetValueOrDefault(x.Session), adjusted))];
        int credited = cdrs.Zip(owed).Count(each => each.First.Total != each.Second);
        IEnumerable<string> sums = owed.GroupBy(each => each.Currency)
            .Select(each => $"{new Money(each.Sum(money => money.Amount), each.Key)}");
        return string.Join(", ", [Display.Count(cdrs.Count, "CDR"), .. sums])
            + (credited > 0 ? $" after {Display.Count(credited, "credit")}" : "");
    }

    internal static Task WriteAsync(string file, string text, CancellationToken stop) =>
        SheetOptions.WriteAsync(file, Encoding.UTF8.GetBytes(text), stop);

    internal static Option<Timestamp?> Day(string name, string what) => new(name)
    {
        HelpName = "date",
        Description = what,
        CustomParser = result => OptionValue.Parse<Timestamp?>(result, text =>
            DateOnly.TryParseExact(
                text, "yyyy-MM-dd", CultureInfo.InvariantCulture, DateTimeStyles.None,
                out DateOnly day)
                ? new Timestamp(new DateTimeOffset(day, TimeOnly.MinValue, TimeSpan.Zero)
                    .ToUnixTimeMilliseconds())
                : Timestamp.Parse(WithSeconds(text))),
    };

    /// <summary>People leave out the seconds, as in 2026-12-26T17:30-03:00.</summary>
    private static string WithSeconds(string text) =>
        text.Length > 16 && text[13] == ':' && text[16] is 'Z' or '+' or '-'
            ? text.Insert(16, ":00")
            : text;
}

/// <summary>Filters CDRs.</summary>
/// <param name="Party">Only CDRs that it owes or is owed; null for all.</param>
/// <param name="With">Only CDRs with this company.</param>
/// <param name="Period">Only those that it netted.</param>
/// <param name="State">Only CDRs in this state.</param>
/// <param name="From">Only charges that ended then or later.</param>
/// <param name="Until">Only charges that ended before.</param>
internal sealed record CdrFilter(
    CompanyId? Party,
    CompanyId? With,
    int? Period,
    CdrState? State,
    Timestamp? From,
    Timestamp? Until)
{
    /// <summary>What remains of a CDR that was credited before netting is netted by its dispute.
    /// </summary>
    public bool Takes(Cdr cdr, Dispute? dispute = null) =>
        (Party is not { } party || cdr.Home == party || cdr.Owner == party)
        && (With is not { } with || cdr.Home == with || cdr.Owner == with)
        && (Period is not { } period || cdr.SettledIn == period
            || dispute?.IsChargedIn(period) == true)
        && (State is not { } state || cdr.State == state)
        && !(cdr.Period.Until < From) && !(cdr.Period.Until >= Until);
}
