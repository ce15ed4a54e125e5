using System.Text.RegularExpressions;
using Tomada.Cli.Publish;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Settlement.Statements;

namespace Tomada.Cli.Clearing;

/// <summary>
/// Finds a CDR (trip/leg/attempt) or a penalty or no-show fee (trip/leg) by its ID. The trip can be
/// shortened. For a CDR or an open dispute, the numbers can be omitted if only one matches.
/// </summary>
internal static partial class Charges
{
    private const int ShownDigits = 12;
    private const int MatchesShownMax = 5;

    public static Subject Subject { get; } = new(
        "cdr",
        "The ID that 'company cdrs' or 'company money' shows, or at least its first 8 characters.",
        "a CDR ID (see 'tomada company cdrs')",
        word => IdForm().IsMatch(word));

    public static string ShortId(ChargeId id)
    {
        string full = id.ToString();
        return full[..ShownDigits] + full[full.IndexOf('/', StringComparison.Ordinal)..];
    }

    /// <summary>Returns the only charge that matches, with its total.</summary>
    public static async Task<(ChargeId Id, Money Total)> FindAsync(string word, CompanyNode node)
    {
        MoneyView money = await MoneyView.ReadAsync(node);
        List<Cdr> cdrs = await CdrsCommand.ReadAsync(
            (before, stop) => node.Control.CdrsAsync(word.Split('/')[0], null, before, stop),
            cdr => Matches(word, cdr.Session), null, node.Stop);
        List<(ChargeId Id, Money Total)> known =
        [
            .. money.Disputes.Select(each => (each.Dispute.Session, each.Dispute.Total)),
            .. cdrs.Select(each => ((ChargeId)each.Session, each.Total)),
        ];
        if (word.Count(each => each == '/') == 1)
        {
            known.AddRange(await PenaltiesAsync(money.OpenPeriod, node));
        }

        return Choose(word, known);
    }

    internal static (ChargeId Id, Money Total) Choose(
        string word, IEnumerable<(ChargeId Id, Money Total)> known)
    {
        (ChargeId Id, Money Total)[] found =
            [.. known.Where(each => Matches(word, each.Id)).DistinctBy(each => each.Id)];
        return found switch
        {
            [var only] => only,
            [] => throw Typed.Error(
                $"no charge has the ID '{word}'; list CDRs with 'tomada company cdrs' and disputes "
                + "with 'tomada company money'"),
            _ => throw Typed.Error(
                $"'{word}' matches {found.Length} charges; use one of these IDs:\n  "
                + string.Join("\n  ", found.Take(MatchesShownMax).Select(each => each.Id))),
        };
    }

    private static bool Matches(string word, ChargeId id)
    {
        string[] typed = word.Split('/', 2);
        string[] full = id.ToString().Split('/', 2);
        return full[0].StartsWith(typed[0], StringComparison.Ordinal)
            && (typed.Length == 1 || typed[1] == full[1]);
    }

    /// <summary>Lists the penalties and fees of periods that can still be disputed.</summary>
    private static async Task<List<(ChargeId, Money)>> PenaltiesAsync(int open, CompanyNode node)
    {
        long oldestMs = Timestamp.Parse(node.Status.LedgerNow).UnixMs - LedgerLimits.EndedStaysMs;
        List<(ChargeId, Money)> found = [];
        for (int period = open; period > 0; period--)
        {
            Statement statement =
                await StatementCommand.OpenAsync(node.Control, period, null, node.Stop);
            await foreach (StatementLine line in statement.LinesAsync(node.Stop))
            {
                if (line.Kind is LineKind.Penalty or LineKind.NoShow)
                {
                    found.Add((line.Leg, line.Total));
                }
            }

            if (statement.Period.From.UnixMs < oldestMs)
            {
                break;
            }
        }

        return found;
    }

    [GeneratedRegex(@"^[0-9a-f]{8,64}(/[0-9]{1,2}){0,2}\z")]
    private static partial Regex IdForm();
}
