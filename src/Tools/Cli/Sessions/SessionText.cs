using System.Globalization;
using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using Tomada.Api.Control;
using Tomada.Cli.Publish;
using Tomada.Common;
using Tomada.Primitives;

namespace Tomada.Cli.Sessions;

/// <summary>Formats the sessions at a company's EVSEs.</summary>
internal static class SessionText
{
    private const int ShownDigits = 10;
    private const int LabelWidth = 11;

    public static string Json<T>(T value, JsonTypeInfo<T> type) =>
        JsonSerializer.SerializeToNode(value, type)!.ToJsonString(new() { WriteIndented = true })
        + "\n";

    public static string Table(CpoSessionPageAnswer page)
    {
        string[][] rows =
        [
            ["ID", "Started", "EVSE", "eMSP", "kWh", "Cost", "State"],
            .. page.Items.Select(each => (string[])
            [
                ShortId(each), Display.Time(each.StartedAt), each.Evse, PayerOf(each),
                Kwh(each.EnergyWh), $"{each.Cost}",
                each.Remaining is { } left ? $"{each.State}, {left} remains" : each.State,
            ]),
        ];
        return Table(page, rows);
    }

    public static string ReviewTable(CpoSessionPageAnswer page)
    {
        string[][] rows =
        [
            ["ID", "Started", "EVSE", "Cause", "Amount", "Deadline"],
            .. page.Items.Select(each => (string[])
            [
                ShortId(each), Display.Time(each.StartedAt), each.Evse,
                $"{each.Hold?.Causes[0].Code}", each.Hold?.Amount?.ToString() ?? each.State,
                TimeOf(each.Hold?.Deadline),
            ]),
        ];
        string[][] sums =
        [
            ["Cause", "Sessions", "Not billed", "Next deadline"],
            .. (page.Causes ?? []).Select(each => (string[])
            [
                each.Cause!, $"{each.Count}", string.Join(", ", each.Amounts),
                TimeOf(each.Deadline),
            ]),
        ];
        return Table(page, rows) + (sums.Length > 1 ? $"\n{string.Join('\n', Align(sums))}\n" : "");

        static string TimeOf(Timestamp? time) => time is { } at ? Display.Time(at) : "none";
    }

    public static string ShortId(CpoSessionAnswer session) => session.Id[..ShownDigits];

    /// <summary>Continues "Would bill".</summary>
    public static string Describe(BillPreviewAnswer preview)
    {
        Money amount = preview.Owed?.Amount ?? preview.Amount;
        Money most = preview.Owed?.Uncapped ?? preview.Cost;
        return (preview.Owed is { } owed ? Describe(owed) : $"{amount} at the list price")
            + (most == amount ? "" : $", or {most} if the eMSP raises its cap");
    }

    private static string Describe(OwedAnswer owed) =>
        $"{owed.Amount} to {owed.Payer}{(owed.Plan is null ? "" : $" under the plan {owed.Plan}")}";

    private static string? Describe(BillProposalAnswer? proposal) => proposal is null
        ? null
        : $"{Kwh(proposal.EnergyWh)} kWh for "
            + (proposal.Owed is { } owed ? Describe(owed) : $"{proposal.Cost} at the list price");

    private static string[] Align(string[][] rows)
    {
        int[] widths = [.. rows[0].Select((_, column) => rows.Max(row => row[column].Length))];
        return Array.ConvertAll(rows, row =>
            string.Join("  ", row.Zip(widths, (cell, width) => cell.PadRight(width))).TrimEnd());
    }

    private static string Table(CpoSessionPageAnswer page, string[][] rows)
    {
        string[] lines = Align(rows);
        StringBuilder text = new();
        for (int i = 0; i < rows.Length && page.Items.Length > 0; i++)
        {
            text.AppendLine(lines[i]);
            Field(text, "  Review", i == 0 ? null : page.Items[i - 1].Review);
            Field(text, "  Proposal", i == 0 ? null : Describe(page.Items[i - 1].Hold?.Proposal));
        }

        return text.Append(Display.Count(page.Items.Length, "session"))
            .AppendLine(page.Before is null ? "" : ". There are more: raise --limit or filter.")
            .ToString();
    }

    public static string Details(CpoSessionAnswer session)
    {
        StringBuilder text = new();
        bool isRunning = session.State == "charging";
        Field(text, "Session", session.Id);
        Field(text, "State", session.State);
        Field(text, "EVSE", session.Evse + (session.Connector is { } n ? $", connector {n}" : ""));
        Field(text, "eMSP", PayerOf(session));
        Field(text, "Next eMSP", session.NextPayer);
        Field(text, "Started", Display.Second(session.StartedAt));
        Field(text, isRunning ? "Last read" : "Ended", Display.Second(session.LastAt));
        Field(text, "Energy", $"{Kwh(session.EnergyWh)} kWh");
        Field(
            text, "Reported",
            session.ReportedWh == session.EnergyWh ? null : $"{Kwh(session.ReportedWh)} kWh");
        Field(text, "Claimed", session.ClaimedWh is { } claimed ? $"{Kwh(claimed)} kWh" : null);
        Field(text, "Cost", session.Cost?.ToString());
        Field(text, "By tariff", session.TariffCost?.ToString());
        Field(
            text, "Price",
            session.Owed is { } owed && (owed.Payer, owed.Uncapped) != (session.Home, session.Cost)
                ? Describe(owed)
                : null);
        Field(text, "Doubt", session.Review is null ? session.Doubt : null);
        Field(text, "Credited", session.Remaining is { } left ? $"{left} remains" : null);
        Field(
            text, "Cap",
            session.Cost?.Amount > session.Cap?.Amount
                ? $"{session.Cap}. No more is billed unless the eMSP raises it."
                : session.Cap?.ToString());
        Field(text, "Report by", session.ReportBy is { } by ? Display.Time(by) : null);
        Field(text, session.State == "reporting" ? "Replaces" : "CDR", session.Cdr);
        Field(text, "Stopped", session.StopReason);
        Field(text, "Review", session.Review);
        Field(
            text, "Cause",
            session.Hold is { } hold ? string.Join(", ", hold.Causes.Select(x => x.Code)) : null);
        Field(text, "Proposal", Describe(session.Hold?.Proposal));
        Field(text, "Note", session.Note);
        return text.ToString();
    }

    public static string Details(SessionRequestAnswer request)
    {
        StringBuilder text = new();
        Field(text, "Request", request.Id[..ShownDigits]);
        Field(text, "EVSE", request.Evse);
        Field(text, "Started", Display.Second(request.StartedAt));
        Field(text, "Ended", Display.Second(request.EndedAt));
        Field(text, "Energy", $"{Kwh(request.EnergyWh)} kWh");
        Field(text, "Amount", request.Amount.ToString());
        Field(text, "Driver", request.Driver ?? "unknown");
        Field(text, "Card", request.Card?.ToString(CultureInfo.InvariantCulture));
        Field(text, "Cause", request.Why);
        return text.ToString();
    }

    public static string Csv(IEnumerable<CpoSessionAnswer> sessions) =>
        "id,state,evse,connector,home,free,from,until,energyWh,cost,currency,cdr,review,note,"
        + "remaining\r\n"
        + string.Concat(sessions.Select(each => Common.Csv.Row(
            each.Id, each.State, each.Evse, each.Connector, each.Home, each.Free ? "true" : "false",
            each.StartedAt, each.LastAt, each.EnergyWh, each.Cost, each.Cost?.Currency, each.Cdr,
            each.Review, each.Note, each.Remaining)));

    private static string PayerOf(CpoSessionAnswer session) =>
        session.Partner ?? session.Home ?? (session.Free ? "free" : "none");

    private static string Kwh(long energyWh) =>
        string.Create(CultureInfo.InvariantCulture, $"{energyWh / 1_000m:0.0##}");

    /// <summary>Adds a labeled value, unless it is null. A station's text may hold any character.
    /// </summary>
    private static void Field(StringBuilder text, string label, string? value)
    {
        if (value is null)
        {
            return;
        }

        string plain = string.Concat(value.Select(each => char.IsControl(each) ? ' ' : each));
        string lines = string.Join('\n', Screen.Wrap(new string(' ', LabelWidth) + plain));
        text.Append(label).Append(lines.AsSpan(label.Length)).AppendLine();
    }
}
