using System.Text.RegularExpressions;

namespace Tomada.Scenario.Tests.Outside;

/// <summary>
/// A driven trip is paid for, and a stranger with a copy of the log follows it by one command from
/// its reservation to the money.
/// </summary>
internal static class Followed
{
    private static readonly string[] s_way =
        ["reservation", "answer", "session", "cdr", "acceptance", "netting", "payment"];

    public static async Task ToItsPaymentAsync(
        OutsideNetwork network, string trip, CancellationToken stop)
    {
        string paid = await PayAsync(network, stop);
        await Eventually.UntilAsync(
            () => network.C.GetAsync($"/v1/transactions/{paid}/receipt?wait=2s", stop),
            each => each.Status == System.Net.HttpStatusCode.OK,
            $"{network.C.Id} to prove the payment");

        string mirror = Path.Combine(network.NewFolder(), "mirror");
        string receipts = Path.Combine(network.NewFolder(), "receipts");
        Ended copied = await OutsideProcess.RunAsync(
            stop, ["audit", .. await network.C.MirrorCommandAsync(mirror, stop)]);
        Assert.True(copied.ExitCode == 0, copied.ToString());
        Ended followed = await OutsideProcess.RunAsync(
            stop, "audit", "follow", trip, "--mirror", mirror, "--out", receipts);
        Assert.True(followed.ExitCode == 0, followed.ToString());

        // Each step is a file that proves itself, named by its place in the log.
        string[] files = [.. Directory.GetFiles(receipts).Order(StringComparer.Ordinal)];
        Assert.Equal(
            s_way, files.Select(each => Path.GetFileNameWithoutExtension(each)[10..]).Distinct());
        Ended last = await OutsideProcess.RunAsync(
            stop, "audit", "verify-receipt", files[^1], "--policy", Path.Combine(mirror, "policy"));
        Assert.True(last.ExitCode == 0, last.ToString());
        await ClosedBooks.AfterPayingAsync(network, mirror, trip, stop);
        await LoggedAsync(network, trip);
    }

    /// <summary>Both parties log each step with its ID, and the third company does not.</summary>
    private static async Task LoggedAsync(
        OutsideNetwork network, string trip)
    {
        const string Payment = @"Payment \d of period 1, \S+ BRL from br-aaa to br-bbb, is";
        string[] steps =
        [
            $@"Session {trip}/\d/1 started at br-bbb/",
            $@"Session {trip}/\d/1 at br-bbb/\S+ has a CDR .* Wh for .* owed by br-aaa",
            $@"The CDR of session {trip}/\d/1 was accepted",
            $"Trip {trip} of br-aaa is Completed",
            $"{Payment} Instructed", $"{Payment} Reported", $"{Payment} Confirmed",
        ];
        foreach (Company party in (Company[])[network.A, network.B])
        {
            await Eventually.UntilAsync(
                () => Task.FromResult(party.Node.Output),
                log => Regex.IsMatch(log, steps[^1]),
                $"{party.Id} to log the payment");
            Assert.All(steps, step => Assert.Matches(step, party.Node.Output));
        }

        Assert.DoesNotMatch($"{Payment}|at br-bbb/", network.C.Node.Output);
    }

    /// <summary>Closes the period; every debtor pays and every creditor says so.</summary>
    private static async Task<string> PayAsync(OutsideNetwork network, CancellationToken stop)
    {
        string last = await SubmitAsync(network.A, "ClosePeriod", [], stop);
        JsonNode period = (await network.A.GetAsync("/v1/settlements/1", stop)).Json;
        await ClosedBooks.BeforePayingAsync(network, period, stop);
        foreach (JsonNode? payment in period["payments"]!.AsArray())
        {
            JsonObject said = new()
            {
                ["number"] = payment!["number"]!.GetValue<int>(),
                ["referenceHash"] = new string('7', 64),
            };
            await SubmitAsync(Of(payment["from"]), "ReportPayment", said, stop);
            last = await SubmitAsync(Of(payment["to"]), "ConfirmPayment", said, stop);
        }

        return last;

        Company Of(JsonNode? id) =>
            network.All.Single(each => each.Id == id!.GetValue<string>());
    }

    private static async Task<string> SubmitAsync(
        Company company, string kind, JsonObject body, CancellationToken stop)
    {
        JsonNode whole = body.DeepClone();
        whole["period"] = 1;
        Answer answer = await company.SubmitAsync(kind, whole, stop);
        Assert.True(answer.Status == System.Net.HttpStatusCode.OK, $"{kind}: {answer.Text}");
        return answer.Json["id"]!.GetValue<string>();
    }
}
