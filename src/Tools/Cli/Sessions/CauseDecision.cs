using Tomada.Api.Control;
using Tomada.Cli.Publish;
using Tomada.Common;
using Tomada.Primitives;

namespace Tomada.Cli.Sessions;

/// <summary>
/// Decides all sessions of one cause. Each gets its own request and audit entry, so an interrupted
/// run can simply be repeated.
/// </summary>
/// <param name="Action">bill, write-off or dismiss.</param>
/// <param name="Cause">The code of the cause.</param>
/// <param name="Request">The note, and the payer for billing.</param>
/// <param name="IsPreview">Whether nothing is changed.</param>
internal sealed record CauseDecision(
    string Action, string Cause, BillSessionRequest Request, bool IsPreview)
{
    /// <summary>Limits the decision to the sessions of one EVSE.</summary>
    public string? Evse { get; init; }

    public async Task<int> RunAsync(ControlClient control, TextWriter output, CancellationToken ct)
    {
        CpoSessionPageAnswer all = await ListSessions.ReadAsync(
            control, [("review", "true"), ("cause", Cause), ("evse", Evse)], int.MaxValue, ct);
        List<Money?> amounts = [];
        foreach (CpoSessionAnswer each in all.Items)
        {
            try
            {
                amounts.Add(await DecideAsync(control, each, ct));
                output.WriteLine(
                    $"{SessionText.ShortId(each)}  {Display.Time(each.StartedAt)}  {each.Evse}  "
                    + (amounts[^1]?.ToString() ?? "no tariff"));
            }
            catch (UserException rejected) when (rejected.ExitCode == ExitCodes.Failed)
            {
                string text = string.Concat(rejected.Message.Where(x => !char.IsControl(x)));
                output.WriteLine(string.Join('\n', Screen.Wrap(text)));
            }
        }

        output.WriteLine(Summarize(amounts, all.Items.Length));
        return amounts.Count == all.Items.Length ? ExitCodes.Passed : ExitCodes.Failed;
    }

    private async Task<Money?> DecideAsync(
        ControlClient control, CpoSessionAnswer session, CancellationToken ct)
    {
        if (Action == "dismiss" && session is { State: "held" or "charging", Cdr: null })
        {
            throw UserException.Failed(
                $"Cannot dismiss session {SessionText.ShortId(session)}: it is not billed yet.");
        }

        Money? amount = Action == "bill"
            ? BilledOf(await control.PreviewBillAsync(session.Id, Request, ct, Cause))
            : session.Hold?.Amount ?? session.Remaining ?? session.Cost;
        if (!IsPreview)
        {
            await (Action == "bill"
                ? control.BillSessionAsync(session.Id, Request, ct, Cause)
                : control.DecideSessionAsync(session.Id, Action, new(Request.Note), ct, Cause));
        }

        return amount;

        static Money BilledOf(BillPreviewAnswer preview) => preview.Owed?.Amount ?? preview.Amount;
    }

    private string Summarize(List<Money?> amounts, int listed)
    {
        if (listed == 0)
        {
            return $"No session needs review for {Cause}{(Evse is null ? "" : $" at {Evse}")}.";
        }

        (string planned, string done) = Action switch
        {
            "bill" when Request.Payer is { } payer =>
                ($"Would ask {payer} to accept", $"Asked {payer} to accept"),
            "bill" => ("Would bill", "Billed"),
            "write-off" => ("Would write off", "Wrote off"),
            _ => ("Would dismiss", "Dismissed"),
        };
        Money[] sums = ReviewSumAnswer.Add(amounts);
        return $"{(IsPreview ? planned : done)} {amounts.Count} of "
            + Display.Count(listed, "session")
            + (sums.Length == 0 ? "." : $", worth {string.Join(" and ", sums)}.")
            + (IsPreview && amounts.Count > 0 ? " Add --yes to do it." : "");
    }
}
